package import Law
import Records
import StoreBase

/// A sender's correction that repeats the whole card, reduced to its differences from that sender's previous version.
/// A repeated value therefore undoes no correction by an officer.
struct WholeCard {
    /// The correction without the repeated values.
    private(set) var difference: CheckedDocument
    /// Fields that the correction only repeats.
    private(set) var repeated: Set<FieldNumber> = []
    /// The sender's previous version.
    let previous: [FieldNumber: [FieldVersion]]

    /// Returns nil if the correction omits a required field. Each of its values is then an intended change.
    init?(_ correction: CheckedDocument, after documents: [ReadDocument]) {
        let kind = correction.kind
        let own = documents.filter { $0.entry.sender == correction.sender }
        let addresses = Set(own.map(\.at))
        let previous = documents.merge(as: kind).version(statedBy: addresses.contains)
        let stated = Set(correction.changes.map(\.field))
        let required = kind.fields.filter {
            $0.requirement == .required && !$0.isOfAct && $0.filling == nil && previous[$0.number]?.isEmpty == false
        }
        guard own.contains(where: \.entry.act.opens), required.allSatisfy({ stated.contains($0.number) }) else {
            return nil
        }
        self.previous = previous
        difference = correction
        let isReadable = own.allSatisfy { $0.opened.count == $0.entry.blocks.count }
        let lists = correction.wholeLists
        for field in stated.sorted() where isReadable || kind.placement(of: field) == .clear {
            let before = FieldState(field: field, isSet: true, versions: previous[field] ?? []).distinctValues
            if lists.contains(field) {
                difference.replaceList(field, withDifferenceFrom: before)
            } else {
                let unchanged: FieldChange = before.first.map { .set(field, $0) } ?? .clear(field)
                difference.changes.removeAll { $0 == unchanged }
            }
        }
        repeated = stated.subtracting(difference.changes.map(\.field))
    }

    /// Returns a warning for each repeated value that the record no longer has.
    func warnings(against shown: Records.RecordView) -> [Problem] {
        repeated.sorted().compactMap { number in
            guard let field = difference.kind.field(number), field.requirement != .computed,
                Set((previous[number] ?? []).map(\.value)) != Set(shown.elements(of: number))
            else { return nil }
            var warning = Problem(
                code: "V011", path: field.path,
                message: Labels(
                    en: "the card repeats a value that another correction has changed; the record keeps that change",
                    kk: "карточка басқа түзету өзгерткен мәнді қайталайды; жазбада сол өзгеріс сақталады",
                    ru: "карточка повторяет значение, изменённое другим исправлением; в записи остаётся это изменение"),
                remedy: Labels(
                    en: "if your value is right, send a correction with only this field",
                    kk: "сіздің мәніңіз дұрыс болса, тек осы өрісі бар түзету жіберіңіз",
                    ru: "если верно ваше значение, передайте исправление только с этим полем"))
            warning.severity = .warning
            return warning
        }
    }
}

extension ReadRecord {
    /// Returns true if a stored correction is the reduced form of this whole card.
    package func isWholeCard(_ card: CheckedDocument, storedAs stored: ReadDocument) -> Bool {
        let earlier = documents.filter { $0.entry.act.opens || $0.stamp < stored.stamp }
        guard detectsAllConflicts, let difference = WholeCard(card, after: earlier)?.difference else { return false }
        return DocumentContent(of: stored, kind: kind, wholeLists: difference.wholeLists, in: values(after: stored))
            .isRepeated(by: difference)
    }
}
