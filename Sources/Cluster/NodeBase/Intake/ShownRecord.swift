package import Law
package import Records
import StoreBase
import Wire

/// Record as the author of an amendment sees it.
package struct ShownRecord: Sendable {
    package var record: RecordID
    package var view: Records.RecordView
    /// True if the document id also identifies another record of this kind that is not cancelled.
    package var isAmbiguous = false
    var names = StableEntryNames()
    /// Documents of the record, including hidden data.
    var documents: [ReadDocument] = []
    var hasUnreadBlocks = false
    var destroyedSlots: Set<UInt16> = []
    /// For each list with a destroyed person: the hidden elements, which `view` has until their keys are deleted.
    var destroyedPersons: [FieldNumber: Set<Value>] = [:]
    /// True while another node of the territory can have corrections that this node lacks.
    package var mayLackCorrections = false
}

extension ShownRecord {
    package init(_ record: RecordID, _ read: ReadRecord) {
        self.init(
            record: record, view: read.unrestricted.merged, names: StableEntryNames(read.documents),
            documents: read.unrestricted.documents,
            hasUnreadBlocks: read.documents.contains(where: \.isUnread), destroyedSlots: read.destroyedSlots)
        for list in read.listsWithDestroyed {
            destroyedPersons[list] = view.persons(in: list).subtracting(read.merged.persons(in: list))
        }
    }

    /// Returns the refusal of an amendment that may mean another record, or nil.
    package func problem(of amendment: CheckedDocument) -> Problem? {
        if let kind = documents.first?.entry.kind, kind != amendment.kind.code { return .unknownRecord }
        guard isAmbiguous, amendment.supersedes?.contains("/") != true else { return nil }
        return Problem(
            code: "V011", path: "supersedes",
            message: Labels(
                en: "two records have a document of this sender with this id",
                kk: "осы жіберушінің осы нөмірлі құжаты екі жазбада бар",
                ru: "документ этого отправителя с таким номером есть в двух записях"),
            remedy: Labels(
                en: "write the record's number into supersedes, and submit the document at the node that issued it",
                kk: "supersedes өрісіне жазба нөмірін жазып, құжатты сол нөмірді берген торапқа тапсырыңыз",
                ru: "укажите в supersedes номер записи и передайте документ на узел, который выдал этот номер"))
    }

    /// Returns the errors that a correction would add. Conflicts are resolved one by one, so a value may be missing
    /// until the last resolution. The centre reports it meanwhile.
    private func errors(addedBy correction: CheckedDocument, isLegacy: Bool) -> [Problem] {
        // Another date can put an unchanged article into the wrong Code.
        func misdated(_ values: [FieldValue]) -> [Problem] {
            var card = correction
            card.changes = values.map { .add($0.field, $0.value) }
            return card.datingArticles(correcting: []).problems.filter { $0.severity == .error }
        }
        let before = view.shownValues
        let errors =
            correction.problems(correcting: before, isLegacy: isLegacy)
            + misdated(correction.applied(to: before)).added(to: misdated(before))
        let isPartial = Set(correction.changes.map(\.field)).isStrictSubset(of: view.discrepancies.map(\.field))
        return errors.filter { !isPartial || $0.code != "V009" }
    }

    /// Returns the errors that a planned correction would add. A whole card can also be valid only without the values
    /// that it omits.
    func errors(addedBy plan: CorrectionPlan, isLegacy: Bool) -> [Problem] {
        let found = errors(addedBy: plan.document, isLegacy: isLegacy)
        guard !found.isEmpty, !plan.omitted.isEmpty else { return found }
        let meant = errors(addedBy: plan.withoutOmitted, isLegacy: isLegacy)
        return meant.count < found.count ? meant : found
    }

    /// Returns the writes with two more: the entries that the author saw (`seenEntries`), and the marks. The openings
    /// select one of several records with the same id. The corrections reveal a concurrent one.
    func listingSeen(after writes: [Write], of act: DocumentAct, _ marks: AmendmentMarks) -> [Write] {
        var corrections = documents.indices.filter { documents[$0].entry.act == .correct }
        if act == .correct { corrections = unlisted(among: corrections) + corrections.suffix(Self.listedCorrections) }
        let seen = documents.indices.filter { documents[$0].entry.act.opens } + corrections
        let dots = seen.map { Dot(at: documents[$0].at, place: Dot.placeOfSeen) }.sorted()
        // The lasting names double the list.
        guard (1...Limits.replacedDots / 2).contains(dots.count) else { return writes }
        let place = UInt16(writes.count)
        let list = Write(field: RecordField.cancelled, place: place, value: nil, replaces: dots)
        return writes + [list, marks.write(at: place + 1)]
    }

    /// Returns the positions of the older corrections that no correction lists.
    private func unlisted(among corrections: [Int]) -> [Int] {
        // Nearly each is listed by the next one, so the lists of all others are seldom read.
        let doubted = zip(corrections.dropLast(Self.listedCorrections), corrections.dropFirst()).filter { one, next in
            let dot = Dot(at: documents[one].at, place: Dot.placeOfSeen)
            return !documents[next].entry.writes.contains {
                $0.field == RecordField.cancelled && $0.replaces.contains(dot)
            }
        }
        if doubted.isEmpty { return [] }
        let listed = Set(corrections.flatMap { documents[$0].entry.writes.seenEntries })
        return doubted.map(\.0).filter { !listed.contains(documents[$0].at) }
    }

    /// Number of recent corrections that a correction lists even if it reaches them through another one. That one can
    /// still be on its way to a reader, or be dropped as a retry.
    private static let listedCorrections = 16
}
