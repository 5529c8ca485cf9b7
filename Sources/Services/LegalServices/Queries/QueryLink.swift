import Contract
import Law
import NodeBase
import Reports

/// Link from the counted cards to those of another kind. Without a choice, it is the one that forms use.
struct QueryLink {
    let kind: CardKind
    let exists: Bool
    /// Reference fields of the linked kind, and of the counted kind.
    private(set) var inward: [FactColumn] = []
    private(set) var outward: [FactColumn] = []
    /// Keys for cards without a reference.
    private(set) var caseKey: FactJoin.Key?
    private(set) var personKey: FactJoin.Key?
    /// Further ways to the linked card, through joined cases.
    private(set) var joined: [(key: FactJoin.Key, bridge: FactJoin.Bridge?)] = []

    /// - Parameters:
    ///   - choice: one of `QueryRequest.links`.
    ///   - reach: test for the cards that the caller may count.
    init(from own: CardKind, to other: CardKind, exists: Bool, choice: String?, reach: FactTest, _ edition: Edition)
        throws(NodeError)
    {
        (kind, self.exists) = (other, exists)
        guard own.code != other.code else {
            throw NodeError(
                .invalid, "Each card of \(own.code) would be linked to itself. Nothing was counted.",
                remedy: "Choose another card kind.", field: exists ? "with" : "without")
        }
        if choice == nil { (inward, outward) = (other.references(to: own), own.references(to: other)) }
        if inward.contains(where: other.requires) || outward.contains(where: own.requires) { return }
        if choice != "case", let slot = own.personSlot, let linked = other.personSlot {
            personKey = .subject(own: slot, other: linked)
        }
        if choice != "person", let number = own.caseNumber, let linked = other.caseNumber {
            caseKey = .columns(own: number, other: linked)
            if inward.isEmpty, outward.isEmpty { followJoinedCases(from: own, (number, linked), reach: reach, edition) }
        }
        if choice == "person", personKey == nil {
            let code = own.personSlot == nil ? own.code : other.code
            throw NodeError(
                .invalid,
                "\(code) has no person of its own to link by. Nothing was counted.",
                remedy: "Choose another card kind.", field: "link")
        }
        guard caseKey != nil || personKey != nil || !(inward + outward).isEmpty else {
            throw NodeError(
                .invalid, "No field links \(own.code) to \(other.code). Nothing was counted.",
                remedy: "Choose another card kind.", field: exists ? "with" : "without")
        }
    }

    /// An offence and its persons keep the number of their case, and are decided in the case that it was joined to.
    /// Two cards about one person are linked in either direction.
    private mutating func followJoinedCases(
        from own: CardKind, _ cases: (own: FactColumn, other: FactColumn), reach: FactTest, _ edition: Edition
    ) {
        guard let offence = edition.kinds.first(where: { $0.joinedCase != nil }), let former = offence.caseNumber,
            let main = offence.joinedCase
        else { return }
        let isOfOffence = [own, kind].map { $0.code == offence.code || !$0.references(to: offence).isEmpty }
        let key = FactJoin.Key.columns(own: cases.own, other: cases.other)
        func bridge(_ from: FactColumn, _ to: FactColumn) -> FactJoin.Bridge {
            .init(kind: offence.code, test: .all([reach, .present(main)]), from: from, to: to)
        }
        if personKey != nil || isOfOffence == [true, false] {
            joined.append(
                own.code == offence.code ? (.columns(own: main, other: cases.other), nil) : (key, bridge(former, main)))
        }
        if personKey != nil || isOfOffence == [false, true] {
            joined.append(
                kind.code == offence.code ? (.columns(own: cases.own, other: main), nil) : (key, bridge(main, former)))
        }
    }

    /// Returns the joins that require or exclude a linked card that passes a test.
    func joins(testing test: FactTest) -> [FactJoin] {
        func join(_ keys: [FactJoin.Key?]) -> FactJoin {
            FactJoin(kind: kind.code, test: test, accounted: nil, keys: keys.compactMap(\.self), exists: exists)
        }
        var joins = inward.map { join([.reference(other: $0)]) }
        joins += outward.map { join([.columns(own: $0, other: .cardName)]) }
        if caseKey != nil || personKey != nil {
            var plain = join([caseKey, personKey])
            plain.test = .all([test] + inward.map { .not(.present($0)) })
            if !outward.isEmpty { plain.ownTest = .all(outward.map { .not(.present($0)) }) }
            joins.append(plain)
        }
        for way in joined {
            var further = join([way.key, personKey])
            further.bridge = way.bridge
            joins.append(further)
        }
        guard exists, var first = joins.first else { return joins }
        first.alternatives = Array(joins.dropFirst())
        return [first]
    }
}

extension CardKind {
    /// Slot of the person whom the card is about.
    var personSlot: UInt16? {
        fields.compactMap { if case .person(let slot) = $0.placement { slot } else { nil } }.min()
    }

    fileprivate var caseNumber: FactColumn? { factColumns.first { $0.path.field == field(role: .caseNumber)?.number } }
    fileprivate var joinedCase: FactColumn? { factColumns.first { $0.name == "joined_case_no" } }

    fileprivate func requires(_ column: FactColumn) -> Bool { field(column.path.field)?.requirement == .required }

    fileprivate func references(to other: CardKind) -> [FactColumn] {
        factColumns.filter { column in
            guard column.storage == .text, case .reference(let kinds)? = field(column.path.field)?.type else {
                return false
            }
            return kinds.contains(other.code)
        }
    }
}
