package import Contract
import Law
package import NodeBase
import Records
import Storage

/// Record with the fields by which lists show it (`Presentation`).
struct ListedCard {
    /// The record, and the later steps that have replaced one of its values, the oldest first.
    var records: [ReadRecord]
    private let fields: [Field]
    private let follows: [String]
    private let rendering: Rendering
    /// Present state of the proceeding, if a shown field has the states as its codes.
    private var state: JSONValue.Member?

    init(_ record: ReadRecord, at node: some DocumentService, _ rendering: Rendering) throws(NodeError) {
        // Today's edition decides, so that all cards of a kind are listed alike.
        let presentation = node.catalogue.edition(on: Day(milliseconds: node.now())).presentation
        self.rendering = rendering
        let follows = presentation.of(record.kind).follows
        (self.follows, fields, records) = (follows, presentation.shown(of: record.kind), [record])
        guard let proceeding = record.edition.proceeding(openedBy: record.kind.code) else { return }
        let stateField = fields.first { $0.codeList == proceeding.code }
        guard !follows.isEmpty || stateField != nil, let found = try node.proceeding(openedBy: record) else { return }
        state = stateField.map { .init($0.path, .string(found.state.state.code)) }
        records += found.state.steps.map(found.record(of:)).filter { step in
            follows.contains { path in step.kind.field(path: path).flatMap { step.values.first($0.number) } != nil }
        }
    }

    /// True if a shown value is sealed, and so can name a person.
    var hasSealedValues: Bool { values(where: { field, _ in field.placement != .clear }) != .object([]) }

    /// Returns an object with the admitted values by dotted path.
    func values(where admits: (Field, CardKind) -> Bool) -> JSONValue {
        let cards = records.map { (kind: $0.kind, values: $0.computedValues) }
        let members = fields.compactMap { shown -> JSONValue.Member? in
            if state?.name == shown.path { return admits(shown, cards[0].kind) ? state : nil }
            for card in follows.contains(shown.path) ? Array(cards.reversed()) : [cards[0]] {
                guard let field = card.kind.field(path: shown.path) else { continue }
                let values = card.values[field.number].map { rendering.value($0.value, of: field) }
                guard let first = values.first else { continue }
                return admits(field, card.kind) ? .init(field.path, field.isSet ? .array(values) : first) : nil
            }
            return nil
        }
        return .object(members)
    }
}

/// Values by which lists show records. Those that are stored in clear come with the list, and the others are a look.
extension DocumentService {
    /// Returns the values of listed records that name nobody. A role that opens no records gets only the facts of the
    /// proceedings that it decides.
    package func clearValues(of numbers: [String], for caller: Caller) throws(NodeError) -> [JSONValue] {
        let rendering = Rendering(catalogue: catalogue)
        return try numbers.map { number throws(NodeError) in
            guard let record = try record(numbered: number) else { return .null }
            let steps = record.edition.proceeding(openedBy: record.kind.code)?.steps ?? []
            let decides = steps.contains { $0.roles.contains(caller.stepRole ?? "") }
            guard caller.seesPersons || decides else { return .null }
            // The values can come from other cards, such as the last step.
            let card = try SkippedRecords.skipping("a card linked to \(number)") { () throws(NodeError) in
                try ListedCard(record, at: self, rendering)
            }
            return card?.values { field, kind in
                caller.seesPersons ? field.placement == .clear : field.isFact && !kind.isSealed(field.number)
            } ?? .null
        }
    }

    /// Returns all values by which lists show the records, after the journal has the look at the sealed ones.
    ///
    /// - Parameter journal: stores the look, and returns the records as far as they may be shown.
    package func described(
        _ records: [(number: String, record: ReadRecord)],
        journal: ([ReadRecord]) async throws(NodeError) -> [ReadRecord]
    ) async throws(NodeError) -> [RecordDescriptionAnswer] {
        let rendering = Rendering(catalogue: catalogue)
        var cards = try records.map { one throws(NodeError) in try ListedCard(one.record, at: self, rendering) }
        let sealed = cards.indices.filter { cards[$0].hasSealedValues }
        var shown = try await sealed.isEmpty ? [] : journal(sealed.flatMap { cards[$0].records })[...]
        for place in sealed {
            let count = cards[place].records.count
            (cards[place].records, shown) = (Array(shown.prefix(count)), shown.dropFirst(count))
        }
        return zip(records, cards).map { RecordDescriptionAnswer(number: $0.number, about: $1.values { _, _ in true }) }
    }
}
