import Law

/// The registers of wanted and missing persons, and the card kinds on which their entries depend.
struct SearchInputs {
    let types: Set<String>
    private(set) var kinds: Set<String> = []

    init(_ catalogue: Catalogue) {
        let searches = catalogue.editions.flatMap(\.accountTypes).filter { type in
            type.states.contains { $0.code == StoredAccount.wanted }
        }
        types = Set(searches.map(\.code))
        for edition in catalogue.editions {
            for type in edition.accountTypes where types.contains(type.code) {
                for rule in type.rules { kinds.formUnion(rule.kindsRead(in: edition)) }
            }
        }
    }
}

extension AccountRule {
    /// Returns the rule's own card kind, and the kinds of other cards that decide its effect or its persons.
    fileprivate func kindsRead(in edition: Edition) -> [String] {
        var kinds = [kind] + followUps.map(\.kind)
        if let named { kinds.append(named.kind) }
        if case .partiesOf(let field) = subject, case .reference(let others)? = edition.kind(kind)?.field(field)?.type {
            kinds += others
        }
        return kinds
    }
}

extension Set<String> {
    /// The texts as the list of an SQL `IN`.
    var sqlList: String {
        "(" + sorted().map { "'" + $0.replacing("'", with: "''") + "'" }.joined(separator: ", ") + ")"
    }
}
