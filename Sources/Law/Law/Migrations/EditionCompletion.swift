// An edition that could not be renewed takes what it lacks from the edition before it.

extension Catalogue {
    /// Completes editions that were made with an earlier release. They lack texts of later rules, and can lack later
    /// rules for accounts and for the states of offences.
    static func completed(_ editions: [Edition]) -> [Edition] {
        var completed: [Edition] = []
        var source: Edition?
        for var edition in editions {
            if let source, edition.isOfFirstRelease {
                edition = edition.completed(by: source)
            } else {
                source = edition
            }
            if edition.offences == nil, let earlier = completed.last, earlier.offences != nil {
                edition = edition.with(derived: earlier.derived)
            }
            let rules = completed.last.map(edition.completedRules)
            completed.append(
                rules.map { $0.count == edition.rules.count ? edition : edition.with(rules: $0) } ?? edition)
        }
        return completed
    }
}

extension AccountType {
    /// - Parameter source: the same type of an edition that has later rules.
    fileprivate func completed(by source: AccountType) -> AccountType {
        guard let former, let other = source.former else { return self }
        var type = self
        type.added = added ?? source.added
        type.rules = former.rules(completedBy: other)
        if type.rules != former.first {
            type.states += source.states.filter { state in !states.contains { $0.code == state.code } }
        }
        return type
    }
}

extension Edition {
    /// Rules whose tests release 0.1.0 does not have.
    private static let laterTests: Set = ["R301", "R302", "R303", "R802", "V712"]

    /// True for an edition that was exported by release 0.1.0. It lacks the additions of later releases.
    fileprivate var isOfFirstRelease: Bool {
        accountTypes.contains { $0.former != nil }
            && !accountTypes.contains { !($0.former?.later.isEmpty ?? true) }
            && !nationalTests.contains { Self.laterTests.contains($0.code) }
    }

    /// Returns the edition with the additions of an earlier one.
    fileprivate func completed(by source: Edition) -> Edition {
        let types = accountTypes.map { type in
            type.completed(by: source.accountTypes.first { $0.code == type.code } ?? type)
        }
        let added = source.nationalTests.filter { Self.laterTests.contains($0.code) }
        return with(accountTypes: types, nationalTests: (nationalTests + added).sorted { $0.code < $1.code })
    }

    /// Codes of the rules that later releases added to the program's own edition.
    static let laterRules = Set(["D006", "D007", "D008", "D009", "P010", "P011", "R373", "R802", "V020"])
        .union((301...323).map { "R\($0)" })
        .union((1...9).map { "P00\($0)" })

    /// Returns the rules, with later rules that this edition lacks. Their messages need texts.
    fileprivate func completedRules(by earlier: Edition) -> [Rule] {
        var missing = earlier.rules.filter { Self.laterRules.contains($0.code) && rule($0.code) == nil }
        for place in missing.indices { missing[place].isBorrowed = true }
        return missing.isEmpty ? rules : (rules + missing).sorted { $0.code < $1.code }
    }
}
