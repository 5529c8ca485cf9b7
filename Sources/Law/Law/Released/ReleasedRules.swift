/// The account rules of an edition that was made before level 4. `rules_2` replaces `rules` for the same card kinds.
package struct ReleasedRules: Hashable, Sendable {
    struct Later: Hashable, Sendable {
        var rule: AccountRule
        /// 2 for a rule that only held at the second level, which no group has any more.
        var level: Int?
    }

    var first: [AccountRule]
    var later: [Later]

    /// Returns the rules that hold.
    ///
    /// - Parameter source: the same type in the edition whose `rules_2` apply. If this edition has other rules for the
    ///   card kinds that they concern, it changed the law there, and its own rules stay.
    func rules(completedBy source: ReleasedRules) -> [AccountRule] {
        // A rule for level 2 alone repeats that of the first level. If the edition changed it, only this kind keeps its
        // own rules.
        let own = Set(source.later.filter { $0.level == 2 }.map(\.rule.kind))
            .filter { rules(for: [$0]) != source.rules(for: [$0]) }
        let later = source.later.filter { !own.contains($0.rule.kind) }
        let replaced = Set(later.map(\.rule.kind))
        guard rules(for: replaced) == source.rules(for: replaced) else { return first }
        return first.filter { !replaced.contains($0.kind) } + later.filter { $0.level != 2 }.map(\.rule)
    }

    /// Returns the rules of the first level for these card kinds.
    func rules(for kinds: Set<String>) -> [AccountRule] {
        first.filter { kinds.contains($0.kind) }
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
    package static let laterTests: Set = ["R301", "R302", "R303", "R802", "V712"]

    /// True for an edition that was exported by release 0.1.0. It lacks the additions of later releases.
    var isOfFirstRelease: Bool {
        isFormer && !accountTypes.contains { !($0.former?.later.isEmpty ?? true) }
            && !nationalTests.contains { Self.laterTests.contains($0.code) }
    }

    /// Returns the edition with the additions of an earlier one.
    func completed(by source: Edition) -> Edition {
        let types = accountTypes.map { type in
            type.completed(by: source.accountTypes.first { $0.code == type.code } ?? type)
        }
        let added = source.nationalTests.filter { Self.laterTests.contains($0.code) }
        return with(accountTypes: types, nationalTests: (nationalTests + added).sorted { $0.code < $1.code })
    }
}
