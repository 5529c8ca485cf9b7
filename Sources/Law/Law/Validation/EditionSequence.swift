/// Validates an edition against the others in a catalogue. Each edition is a full copy of the law, so only this check
/// keeps the sequence consistent: stored cards stay readable, and no edition reverts an earlier one by mistake.
struct EditionSequence {
    let edition: Edition
    let base: Catalogue
    /// Returns the place of a text in a file of the edition.
    var line: (_ text: String, _ file: String) -> String = { _, _ in "" }

    /// Earlier editions, the nearest first.
    private var earlier: [Edition] { base.editions.filter { $0.from < edition.from }.reversed() }
    private var replaced: Edition? { base.editions.first { $0.from == edition.from } }
    private var later: [Edition] { base.editions.filter { $0.from > edition.from } }
    /// The first edition has checked the cards from before its first day, too.
    private var before: Edition { earlier.first ?? base.editions[0] }
    private var ending: String { "\"to\":\"\(edition.from.adding(days: -1).text)\"" }

    /// - Parameter today: nil if no later edition can be replaced any more.
    func defects(on today: Day?) -> [CatalogueDefect] {
        var found = changedFields(among: earlier + later)
        found += removedCodes(of: earlier.reversed()) + removedRules()
        if let previous = earlier.first { found += removedKinds(of: previous) }
        found += replacementDefects().filter { !found.contains($0) }
        return found + lackingLater(on: today)
    }

    /// Finds what the edition lacks to read the cards of the edition with the same first day. A territory without a
    /// line does not learn of the replacement, and registers cards under the replaced one. A card names only the day.
    func replacementDefects() -> [CatalogueDefect] {
        guard let replaced else { return [] }
        var found = removedKinds(of: replaced) + removedCodes(of: [replaced])
        if replaced.kinds.first?.dictionary != edition.kinds.first?.dictionary {
            found.append(
                CatalogueDefect(
                    file: "dictionary.json", place: "",
                    reason: "the words differ from those of the replaced edition: cards can be compressed with those",
                    remedy: "keep this file of the replaced edition, and change it in an edition for another day"))
        }
        for kind in replaced.kinds {
            guard let own = edition.kind(kind.code).map({ FieldMeanings($0) }) else { continue }
            let others = earlier.compactMap { $0.kind(kind.code) }.map { FieldMeanings($0) }
            for field in FieldMeanings(kind).fields where !own.has(field) {
                // Stored editions can contradict each other. The earlier one then decides.
                guard others.first(where: { $0.knows(field) })?.has(field) ?? true else { continue }
                found.append(
                    CatalogueDefect(
                        file: kind.code + ".json", place: "",
                        reason: "\(field.path), number \(field.number) of the replaced edition, is missing or changed",
                        remedy: "keep the field as it is, because cards can contain it; it can become optional"))
            }
        }
        return found
    }

    /// Lists changes that do not last: those that the next edition undoes, and those of the replaced edition that this
    /// one undoes. Both can be intended.
    func remarks() -> [String] {
        let (own, former) = (EditionParts(edition), EditionParts(before))
        var remarks: [String] = []
        if let replaced {
            remarks.append("It replaces the edition of \(replaced.from.text).")
            remarks += EditionParts(replaced).changes(since: former, undoneBy: own).map {
                "It drops what the replaced edition changed: \($0.name) in \($0.file)."
            }
        }
        if let next = later.first {
            remarks += own.changes(since: former, undoneBy: EditionParts(next)).map {
                "The edition of \(next.from.text) undoes the change of \($0.name) in \($0.file)."
            }
        }
        return remarks
    }

    // MARK: Fields

    fileprivate var contradictsEarlierFields: Bool { !changedFields(among: earlier).isEmpty }

    /// Finds fields whose number, path, type or place differs from that in another edition.
    ///
    /// - Parameter others: for each field, the first of these editions that has its number or its path decides.
    private func changedFields(among others: [Edition]) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        for kind in edition.kinds {
            let file = kind.code + ".json"
            var open = FieldMeanings(kind).fields
            for other in others where !open.isEmpty {
                guard let held = other.kind(kind.code).map({ FieldMeanings($0) }) else {
                    continue
                }
                let source = other === before ? "" : " (edition of \(other.from.text))"
                for field in open {
                    guard let reason = held.contradiction(of: field) else { continue }
                    found.append(
                        CatalogueDefect(
                            file: file, place: line("\"path\":\"\(field.path)\"", file), reason: reason + source,
                            remedy: "give a new field a number of its own, and leave the old one as it was"))
                }
                open.removeAll(where: held.knows)
            }
        }
        return found
    }

    // MARK: Removed parts

    private func removedKinds(of other: Edition) -> [CatalogueDefect] {
        other.kinds.filter { edition.kind($0.code) == nil }.map { kind in
            CatalogueDefect(
                file: kind.code + ".json", place: "",
                reason: "card kind \(kind.code) is missing: stored cards of it must stay correctable",
                remedy: "keep the card with its example and end it: \(ending)")
        }
    }

    /// Finds codes of other editions that the edition lacks. A code can be ended, but not removed: stored records,
    /// sealed values and later corrections can contain it, and no check can exclude that.
    private func removedCodes(of others: [Edition]) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        // Forms change freely, and a request keeps the code of an indicator that no form has any more.
        for list in others.flatMap(\.codeLists) where list.name != EditionLoader.indicatorList {
            let own = edition.codeList(list.name)
            for code in list.codes where own?.code(code.code) == nil {
                let file = EditionParts.file(ofList: list.name)
                let defect = CatalogueDefect(
                    file: file, place: line("\"name\":\"\(list.name)\"", file),
                    reason: "code \(code.code) of the list \(list.name) is missing: records can contain it",
                    remedy: "keep the code and end it: \(ending)")
                if !found.contains(defect) { found.append(defect) }
            }
        }
        return found
    }

    /// Finds rules and account types of the edition before that the edition lacks.
    private func removedRules() -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        let before = before
        // An edition that could not be renewed can lack the later rules of the program's own edition. It borrows them.
        let isOwn = EditionSource.ownDays.contains(before.from)
        for rule in before.rules
        where edition.rule(rule.code) == nil && !rule.isBorrowed && !(isOwn && Edition.laterRules.contains(rule.code)) {
            found.append(
                CatalogueDefect(
                    file: "rules.json", place: "", reason: "\(rule.code) is missing",
                    remedy: "keep the rule with its words and end it: \(ending)"))
        }
        for type in before.accountTypes where !edition.accountTypes.contains(where: { $0.code == type.code }) {
            found.append(
                CatalogueDefect(
                    file: "account_types.json", place: "", reason: "account type \(type.code) is missing",
                    remedy: "keep the type with the status `excluded`: its entries are still read"))
        }
        return found
    }

    // MARK: The next edition

    /// Finds what the edition adds and the next one lacks. An edition that has begun cannot be replaced. Before such an
    /// edition, additions hold for the days between the two, such as the articles of a former law.
    private func lackingLater(on today: Day?) -> [CatalogueDefect] {
        guard let next = later.first else { return [] }
        guard let today, next.from > today else {
            let added = edition.kinds.map(\.code).filter { before.kind($0) == nil && next.kind($0) == nil }
            return added.filter { !edition.hasEnded($0, on: next.from) }.map { kind in
                CatalogueDefect(
                    file: kind + ".json", place: "",
                    reason: "the edition of \(next.from.text) has begun, and lacks card kind \(kind)",
                    remedy: "end the card before that day: \"to\":\"\(next.from.adding(days: -1).text)\"")
            }
        }
        return EditionParts(edition).additions(since: EditionParts(before), lackingIn: EditionParts(next)).map { part in
            CatalogueDefect(
                file: part.file, place: "",
                reason: "the edition of \(next.from.text) lacks \(part.name), which this edition adds",
                remedy: "first replace that edition: export it to a folder \(next.from.text), add this, and enact it")
        }
    }
}

/// The fields of a card kind as stored entries depend on them.
private struct FieldMeanings {
    /// A member of a set has the path of its set in front.
    private(set) var fields: [Field] = []
    private var byNumber: [FieldNumber: Int] = [:]
    private var byPath: [String: Int] = [:]

    init(_ kind: CardKind) {
        for field in kind.fields {
            fields.append(field)
            for var member in field.members {
                member.path = field.path + "." + member.path
                fields.append(member)
            }
        }
        for (position, field) in fields.enumerated() {
            byNumber[field.number] = position
            byPath[field.path] = position
        }
    }

    func knows(_ field: Field) -> Bool { byNumber[field.number] != nil || byPath[field.path] != nil }

    func has(_ field: Field) -> Bool { knows(field) && contradiction(of: field) == nil }

    /// Returns why a field of another edition cannot read the values of this kind; nil if it can.
    func contradiction(of field: Field) -> String? {
        guard let held = byNumber[field.number].map({ fields[$0] }) else {
            return byPath[field.path].map {
                "\(field.path) had number \(fields[$0].number), and has \(field.number) now"
            }
        }
        if held.path != field.path {
            return "number \(field.number) belonged to \(held.path) and now belongs to \(field.path)"
        }
        if !held.type.reads(as: field.type) || held.isSet != field.isSet {
            return "\(field.path) has another type than before"
        }
        // Free text without a `place` is read from either part.
        let places = [held, field].map { $0.isSealedByDefault ? Placement.clear : $0.placement }
        return held.placement == field.placement || places[0] == places[1]
            ? nil : "\(field.path) is stored in another part of the entry than before"
    }
}

extension FieldType {
    /// True if values of this type can be read as the other type. Limits and lists may change.
    fileprivate func reads(as other: FieldType) -> Bool {
        switch (self, other) {
        case (.text, .text), (.code, .code), (.integer, .integer), (.day, .day), (.time, .time), (.flag, .flag),
            (.iin, .iin), (.bin, .bin), (.settlement, .settlement), (.reference, .reference), (.group, .group):
            true
        case (.decimal(let scale), .decimal(let later)): scale == later
        default: false
        }
    }
}

extension Catalogue {
    /// Returns why an edition could not read the cards of the edition with the same first day; nil if it can, or if
    /// there is no such edition.
    package func defect(ofReplacingBy edition: Edition) -> CatalogueDefect? {
        EditionSequence(edition: edition, base: self).replacementDefects().first
    }

    /// Returns true if the catalogue can read every card that was registered under this edition.
    package func readsCards(of other: Edition) -> Bool {
        guard let own = editions.first(where: { $0.from == other.from }) else { return false }
        return adding(other).defect(ofReplacingBy: own) == nil
    }

    /// Names the parts that editions have added up to `earlier`, and that `later` lacks.
    package func additions(upTo earlier: Edition, lackingIn later: Edition) -> [String] {
        EditionParts(earlier).additions(since: EditionParts(editions[0]), lackingIn: EditionParts(later)).map(\.name)
    }

    /// Returns true if a field of the edition has another meaning in an earlier one.
    package func contradictsEarlierFields(_ edition: Edition) -> Bool {
        EditionSequence(edition: edition, base: self).contradictsEarlierFields
    }
}
