/// The account rules of an edition that was made before level 4. `rules_2` replaces `rules` for the same card kinds.
package struct ReleasedRules: Hashable, Sendable {
    struct Later: Hashable, Sendable {
        var rule: AccountRule
        /// 2 for a rule that only held at the second level, which is never applied.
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

extension AccountLoader {
    /// Reads `rules` and `rules_2` of an edition that was made before level 4.
    func formerRules(_ cell: Cell) throws(CatalogueDefect) -> ReleasedRules {
        var rules = ReleasedRules(first: [], later: [])
        for rule in try cell.elements("rules") { rules.first.append(try self.rule(rule, isLater: false)) }
        guard readsLater else { return rules }
        for cell in try cell.elements("rules_2") {
            let level = try cell.member("level")?.integer()
            guard level ?? 2 == 2 || level == 3 else { throw cell.defect("a level of a rule is 2 or 3") }
            rules.later.append(.init(rule: try rule(cell, isLater: true), level: level.map(Int.init)))
        }
        return rules
    }
}

extension EditionValidator {
    /// Finds account rules of an earlier release that were changed in `rules`, but not in `rules_2`, which comes first.
    func forgottenRules(of edition: Edition) -> [CatalogueDefect] {
        guard edition.accountTypes.contains(where: { $0.former != nil }) else { return [] }
        let released = try? ReleasedLaw.catalogue(at: 3).edition(on: edition.from).accountTypes
        var found: [CatalogueDefect] = []
        for type in edition.accountTypes {
            guard let own = type.former, let earlier = released?.first(where: { $0.code == type.code })?.former else {
                continue
            }
            for kind in Set(own.later.map(\.rule.kind)).sorted() {
                guard own.rules(for: [kind]) != earlier.rules(for: [kind]),
                    own.later.filter({ $0.rule.kind == kind }) == earlier.later.filter({ $0.rule.kind == kind })
                else { continue }
                found.append(
                    CatalogueDefect(
                        file: "account_types.json",
                        place: line(of: "\"code\":\"\(type.code)\"", in: "account_types.json"),
                        reason: "account type \(type.code) has a change for \(kind) in rules and none in rules_2",
                        remedy: "make the change in rules_2, too: it replaces rules"))
            }
        }
        return found
    }
}
