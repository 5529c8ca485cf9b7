import Contract
import Law

/// Difference between the stored values of a record and the form in which an officer changed them.
///
/// The form carries the values that it was made from. So only changes of this officer are sent, even if another officer
/// has corrected the record since.
struct RecordChange {
    let draft: CardDraft
    let stored: JSONValue

    /// Returns the changed fields for a correction, by dotted path.
    func changes(of fields: [Field]) -> [JSONValue.Member] {
        let before = TypedCard(values: stored, of: draft.kind, in: draft.visit.language)
        let making = CardDocument(kind: draft.kind, edition: draft.edition, day: draft.visit.today)
        let old = making.members(of: before, fields: fields)
        let new = making.members(of: draft.typed, fields: fields)
        return fields.compactMap { field in
            let (before, after) = (value(field, in: old), value(field, in: new))
            guard before != after else { return nil }
            let change = field.isSet ? set(field, before, after) : after ?? .null
            return change.map { .init(field.path, $0) }
        }
    }

    private func value(_ field: Field, in members: [JSONValue.Member]) -> JSONValue? {
        members.first { $0.name == field.path }?.value
    }

    /// Returns `{"add":[…],"remove":[…]}`, or nil if only the order differs. Removed elements are written as stored.
    private func set(_ field: Field, _ before: JSONValue?, _ after: JSONValue?) -> JSONValue? {
        let (old, new) = (elements(before), elements(after))
        let stored = elements(self.stored[field.path])
        // The form shows every stored element, so both lists have the same order.
        let removed = zip(old, stored).filter { !new.contains($0.0) }.map(\.1)
        let added = new.filter { !old.contains($0) }
        var members: [JSONValue.Member] = []
        if !removed.isEmpty { members.append(.init("remove", .array(removed))) }
        if !added.isEmpty { members.append(.init("add", .array(added))) }
        return members.isEmpty ? nil : .object(members)
    }

    private func elements(_ value: JSONValue?) -> [JSONValue] {
        if case .array(let elements)? = value { elements } else { [] }
    }
}

// MARK: Unsaved corrections

extension RecordChange {
    private static func seen(_ field: Field) -> String { field.path + "~seen" }
    private static func gone(_ field: Field) -> String { field.path + "~gone" }

    /// Returns a text by which a begun form recognises a stored value.
    private static func hash(_ value: JSONValue) -> String { PageFile.hash(of: value.bytes()) }

    /// Returns what the officer typed, without the values of the record. Hashes say which values the texts replace.
    func ownTexts(of fields: [Field]) -> TypedCard {
        let before = TypedCard(values: stored, of: draft.kind, in: draft.visit.language)
        var own = TypedCard()
        for field in fields {
            let value = stored[field.path] ?? .null
            var gone: [Int] = []
            var texts: [(name: String, all: [String])] = []
            if field.type == .group {
                let numbers = draft.typed.elements(of: field)
                gone = elements(value).indices.filter { !numbers.contains($0) }
                for number in numbers {
                    for member in field.members {
                        texts += changed(member, named: "\(field.path).\(number).\(member.path)", before)
                    }
                }
            } else if field.isSet {
                let (old, new) = (before.all(field.path), draft.typed.all(field.path).filter { !$0.isEmpty })
                gone = old.indices.filter { !new.contains(old[$0]) }
                let added = new.filter { !old.contains($0) }
                if !added.isEmpty { texts.append((field.path, added)) }
            } else {
                texts = changed(field, named: field.path, before)
            }
            guard !texts.isEmpty || !gone.isEmpty else { continue }
            for (name, all) in texts { own.set(name, to: all) }
            own.set(Self.seen(field), to: ([value] + elements(value)).map(Self.hash))
            own.set(Self.gone(field), to: gone.map { String($0) })
        }
        return own
    }

    /// Returns the texts of a field's controls that differ from the stored ones.
    private func changed(_ field: Field, named name: String, _ before: TypedCard) -> [(name: String, all: [String])] {
        // A form shows `188` for the stored code `CC-188`.
        let search = field.codeList.flatMap(draft.edition.codeList).map { CodeSearch(list: $0, day: draft.visit.today) }
        return [name, TypedCard.unknownBox(of: name)].compactMap { name -> (name: String, all: [String])? in
            let (old, new) = (before[name], draft.typed[name])
            let isSame = old == new || search.map { $0.shown(old) == $0.shown(new) } ?? false
            return isSame ? nil : (name, [new])
        }
    }

    /// Returns the form of the record with texts from `ownTexts(of:)`, which may be about an earlier state of it.
    func texts(with own: TypedCard, of fields: [Field]) -> TypedCard {
        var texts = TypedCard(values: stored, of: draft.kind, in: draft.visit.language)
        for field in fields where !own.all(Self.seen(field)).isEmpty {
            let old = Array(own.all(Self.seen(field)).dropFirst())
            let present = elements(stored[field.path]).map(Self.hash)
            func place(_ number: Int) -> Int? {
                old.indices.contains(number) ? present.firstIndex(of: old[number]) : nil
            }
            let gone = own.all(Self.gone(field)).compactMap { Int($0) }.compactMap(place)
            if field.type == .group {
                for number in gone { texts.remove("\(field.path).\(number)") }
                var next = present.count
                for number in own.elements(of: field) {
                    let found = place(number)
                    for member in field.members {
                        let source = "\(field.path).\(number).\(member.path)"
                        texts.take("\(field.path).\(found ?? next).\(member.path)", from: source, of: own)
                    }
                    if found == nil { next += 1 }
                }
            } else if field.isSet {
                let left = texts.all(field.path).enumerated().filter { !gone.contains($0.offset) }.map(\.element)
                texts.set(field.path, to: left + own.all(field.path))
            } else {
                texts.take(field.path, from: field.path, of: own)
            }
        }
        return texts
    }

    /// Returns a problem for each typed field whose stored value has changed since the officer saw it.
    ///
    /// Sets are left out, because a correction adds and removes single elements of them.
    func conflicts(with own: TypedCard, of fields: [Field]) -> [DocumentProblemAnswer] {
        let words = FieldWords(edition: draft.edition, visit: draft.visit)
        return fields.compactMap { field in
            let value = stored[field.path] ?? .null
            guard !field.isSet, let seen = own.all(Self.seen(field)).first, seen != Self.hash(value) else { return nil }
            // A second click sends the form again, and the record already has the typed value.
            if changes(of: [field]).isEmpty { return nil }
            let text = words.text(value, of: field)
            let shown = text.count > Self.lettersMost ? text.prefix(Self.lettersMost) + "…" : text
            return DocumentProblemAnswer(
                code: "", field: field.path, message: draft.visit(Self.changed) + " «\(shown)»",
                remedy: draft.visit(Self.saveAgain))
        }
    }

    /// A long text is cut in a remark. The page of the record shows all of it.
    private static let lettersMost = 300

    private static let changed = Labels(
        en: "the record has changed since you opened this page. It now says",
        kk: "бұл бетті ашқаныңыздан бері жазба өзгерді. Қазіргі мәні:",
        ru: "с тех пор как вы открыли эту страницу, запись изменилась. Теперь в ней:")
    private static let saveAgain = Labels(
        en: "if your value is right, save again", kk: "сіздің мәніңіз дұрыс болса, қайта сақтаңыз",
        ru: "если верно ваше значение, сохраните ещё раз")
}
