import Law

/// Properties of a card kind's fields that every document needs, computed once for each kind.
struct KindLookup: Sendable {
    let kind: CardKind
    /// Key fields with the domains of their search terms.
    let keys: [(field: FieldNumber, domain: String)]
    let plates: [FieldPath]
    /// Places in `factColumns` of the columns with numbers of cases, acts or registrations.
    let numberFacts: [Int]
    /// True at the number of each field that accumulates values.
    private let accumulating: [Bool]

    init(_ kind: CardKind) {
        self.kind = kind
        keys = kind.fields.filter(\.isKey).map { ($0.number, kind.code + "." + $0.path) }
        plates = kind.fields.flatMap { field in
            field.members.filter { $0.role == .plate }.map { FieldPath(field: field.number, member: $0.number) }
        }
        numberFacts = kind.factColumns.indices.filter { kind.factColumns[$0].hasWrittenNumber }
        let greatest = kind.fields.map { Int($0.number) }.max() ?? 0
        var accumulating = [Bool](repeating: false, count: greatest + 1)
        for field in kind.fields { accumulating[Int(field.number)] = field.accumulates }
        self.accumulating = accumulating
    }

    func accumulates(_ field: FieldNumber) -> Bool {
        Int(field) < accumulating.count && accumulating[Int(field)]
    }

    static func all(of catalogue: Catalogue) -> [ObjectIdentifier: KindLookup] {
        var plans: [ObjectIdentifier: KindLookup] = [:]
        for edition in catalogue.editions {
            for kind in edition.kinds { plans[ObjectIdentifier(kind)] = KindLookup(kind) }
        }
        return plans
    }
}
