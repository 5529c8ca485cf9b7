import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// The values of a card on which one hold rests, also after its confirmation.
struct HeldDoubt {
    private let record: ReadRecord
    private let rendering: Rendering
    private let hold: Hold?
    /// The national tests that can have caused the hold.
    private let tests: [NationalTest]

    init(_ stored: StoredHold, in record: ReadRecord, _ catalogue: Catalogue) {
        let values = record.kind.datingArticles(record.computedValues, in: record.edition, isAboutPerson: false)
        let received = Day(milliseconds: record.documents.map(\.stamp.milliseconds).max() ?? 0)
        let day = record.kind.documentDay(in: values) ?? received
        let edition = catalogue.edition(judging: record.kind, on: day, after: record.edition)
        let (finding, kind) = (stored.finding, edition.kind(record.kind.code) ?? record.kind)
        (self.record, rendering) = (record, Rendering(catalogue: catalogue))
        hold = edition.hold(code: finding.code, path: finding.path, in: values, of: kind, received: received)
        tests = edition.nationalTests.filter { ($0.code, $0.kind, $0.path) == (finding.code, kind.code, finding.path) }
    }

    private var held: [FieldValue] { if case .values(let values)? = hold?.extent { values } else { [] } }

    var heldValues: JSONValue { json(held, of: record) }

    /// The held codes, such as a mark. Cards are alike only if these are equal. Amounts and days differ on each card.
    var heldCodes: Set<FieldValue> {
        Set(held.filter { record.kind.field($0.field).map { $0.codeList != nil || $0.type == .group } ?? false })
    }

    /// Those of `heldCodes` that an answer may show without an audit log entry.
    var clearCodes: JSONValue {
        let codes = heldCodes
        return json(held.filter { codes.contains($0) && record.kind.placement(of: $0.field) == .clear }, of: record)
    }

    /// True if two cards disagree. Only their papers show which is right, so no decision covers many such cards.
    var isContradiction: Bool {
        if hold?.code == HeldCancellation.code { return true }
        return tests.contains { test in
            guard case .found(let search) = test.probe, test.holds != .nothing else { return false }
            return !search.differing.isEmpty || test.holds == .reference && search.evidence == nil
        }
    }

    /// Returns the card's values that the rule reads.
    ///
    /// - Parameter isCompared: true to add the case and the persons, because another record is shown beside the card.
    func doubtedValues(isCompared: Bool) -> JSONValue {
        let doubted = hold?.doubtedFields ?? []
        return values(of: record) { doubted.contains($0.number) || isCompared && $0.identifies }
    }

    /// Returns the values of the other record that correspond to the doubted ones, with its case and its persons.
    func comparedValues(of other: ReadRecord) -> JSONValue {
        var paths = Set((hold?.doubtedFields ?? []).compactMap { record.kind.field($0)?.path })
        for test in tests {
            guard case .found(let search) = test.probe else { continue }
            let pairs = [search.key, search.before].compactMap(\.self) + search.equal + search.differing
            paths.formUnion((pairs + test.restatements.map(\.fields)).map(\.otherPath))
        }
        return values(of: other) { paths.contains($0.path) || $0.identifies }
    }

    private func values(of record: ReadRecord, where isShown: (Field) -> Bool) -> JSONValue {
        json(record.computedValues.all.filter { record.kind.field($0.field).map(isShown) ?? false }, of: record)
    }

    private func json(_ values: [FieldValue], of record: ReadRecord) -> JSONValue {
        let fields = Dictionary(grouping: values, by: \.field).sorted { $0.key < $1.key }
        return rendering.fields(
            fields.map { ShownField(field: $0.key, values: $0.value.map(\.value)) }, kind: record.kind.code)
    }
}

extension Field {
    /// True if the field says which case or person a card is about.
    fileprivate var identifies: Bool {
        [.caseNumber, .iin, .bin, .surname, .name, .patronymic, .birthDay, .entityName].contains(role)
    }
}
