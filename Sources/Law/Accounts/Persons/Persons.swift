/// Tells who is who: divides subjects into persons. The rules, in this order:
///
/// 1. An official has decided.
/// 2. One number: the IIN and the first name are the same, and surname, father's name or birth date agrees.
/// 3. One paper: the same with the number of an identity document.
/// 4. One birth date and full name, up to the alphabet, and nothing that both state differs. Also one number or paper
///    with nearly the same first name.
/// 5. A card that states a number or paper and no first name belongs to the only person who has it, too.
///
/// A rule joins two only if everybody whom either of them fits can be one person. So a card that fits two different
/// persons joins neither. If an official has parted these two, the card joins the one whom it resembles more.
package enum Persons {
    /// The largest number of unlike subjects that are compared with each other. In a larger set only officials'
    /// decisions and equal numbers or papers count, so that no card can stop the centre.
    ///
    /// Subjects that differ only in numbers and papers of their own are alike and count at most twice. So thousands of
    /// namesakes, or of papers of one person, stay far below the limit, and a further card parts nobody.
    package static let maxUnlike = 1_000

    /// True if there are too many unlike subjects to compare all of them.
    static func areTooMany(_ tied: [KnownSubject]) -> Bool {
        tied.count > maxUnlike && AlikeSubjects(tied).kept.count > maxUnlike
    }

    /// Returns the persons among subjects that are all tied, directly or through others (`PersonFinder`). The result
    /// depends on the set alone, never on its order.
    static func among(_ tied: [KnownSubject]) -> [PersonGroup] {
        guard tied.count > 1 else { return tied.map { PersonGroup([$0]) } }
        let members = tied.sorted { $0.number < $1.number }
        let alike = AlikeSubjects(members)
        guard alike.kept.count <= maxUnlike else { return byNumberAlone(members) }
        let drafts = joined(Draft.decided(alike.kept.map { members[$0] }))
        return alike.completed(drafts.map(\.members)).map { PersonGroup($0) }
    }

    /// True if the rules would join two that are compared with nobody else.
    static func wouldJoin(_ one: PersonGroup, _ other: PersonGroup) -> Bool {
        if one.names.isEmpty, one.sharesHolder(with: other) { return other.canInclude(nameless: one) }
        return !one.contradicts(other) && isOneByAllFacts(one, other)
    }

    /// Members of a person, with everything that they say.
    struct Draft {
        var members: [KnownSubject]
        var group: PersonGroup

        init(_ members: [KnownSubject]) {
            self.members = members
            group = PersonGroup(members)
        }

        init(joining drafts: [Draft]) {
            self = drafts.count == 1 ? drafts[0] : Draft(drafts.flatMap(\.members))
        }
    }

    private static func joined(_ drafts: [Draft]) -> [Draft] {
        var drafts = drafts
        for rule in [isOneNumber, isOnePaper, isOneByAllFacts] where drafts.count > 1 {
            drafts = joined(drafts, by: rule)
        }
        return drafts.count > 1 ? nameless(drafts) : drafts
    }

    // MARK: Rules

    private static func isOneNumber(_ one: PersonGroup, _ other: PersonGroup) -> Bool {
        one.sharesNumber(with: other) && one.hasSameName(as: other) && one.sharesOneMore(with: other)
    }

    private static func isOnePaper(_ one: PersonGroup, _ other: PersonGroup) -> Bool {
        one.sharesPaper(with: other) && one.hasSameName(as: other) && one.sharesOneMore(with: other)
    }

    private static func isOneByAllFacts(_ one: PersonGroup, _ other: PersonGroup) -> Bool {
        if one.sharesNumber(with: other) || one.sharesPaper(with: other) {
            return one.hasNearName(to: other) && one.sharesOneMore(with: other)
        }
        // An arrested man who gives his brother's name must not make the brother an accused.
        return one.isByOwnWords == other.isByOwnWords && one.hasSimilarFullName(to: other)
            && one.hasExactName(of: other) && !one.differs(from: other)
    }

    /// Joins those whom a rule fits, unless one of them also fits somebody who cannot be the same person.
    private static func joined(_ drafts: [Draft], by rule: (PersonGroup, PersonGroup) -> Bool) -> [Draft] {
        let all = drafts.indices
        let groups = drafts.map(\.group)
        let pairs = withoutBridges(fitting(groups, rule), groups)
        guard !pairs.isEmpty else { return drafts }
        /// For each draft, itself and everybody whom it fits.
        var fits = all.map { Positions([$0], of: drafts.count) }
        for (one, other) in pairs {
            fits[one].insert(other)
            fits[other].insert(one)
        }
        var foes = all.map { _ in Positions([], of: drafts.count) }
        for one in all {
            for other in all[(one + 1)...] where drafts[one].group.contradicts(drafts[other].group) {
                foes[one].insert(other)
                foes[other].insert(one)
            }
        }
        /// For each draft, everybody who contradicts somebody whom it fits.
        let foesOfFits = fits.map { $0.union(of: foes) }
        var clusters = Clusters(count: drafts.count)
        for (one, other) in pairs
        where foesOfFits[one].isDisjoint(with: fits[one]) && foesOfFits[other].isDisjoint(with: fits[other])
            && foesOfFits[one].isDisjoint(with: fits[other])
        {
            clusters.join(one, other)
        }
        return clusters.all.flatMap { cluster in
            let members = Positions(cluster, of: drafts.count)
            let isOne = cluster.allSatisfy { foes[$0].isDisjoint(with: members) }
            return isOne ? [Draft(joining: cluster.map { drafts[$0] })] : cluster.map { drafts[$0] }
        }
    }

    /// Returns the positions of persons whom a rule fits. After an official has parted two persons, the cards of one of
    /// them would often fit the other, too, and leave their own person.
    private static func fitting(
        _ persons: [PersonGroup], _ rule: (PersonGroup, PersonGroup) -> Bool
    ) -> [(one: Int, other: Int)] {
        var pairs: [(one: Int, other: Int)] = []
        for one in persons.indices {
            for other in persons.indices[(one + 1)...] where rule(persons[one], persons[other]) {
                pairs.append((one, other))
            }
        }
        let parted = persons.filter { !$0.others.isEmpty }
        guard !parted.isEmpty else { return pairs }
        return pairs.filter { one, other in
            let (first, second) = (persons[one], persons[other])
            return !first.isParted(from: second) && !belongs(first, rather: parted, than: second, rule)
                && !belongs(second, rather: parted, than: first, rule)
        }
    }

    /// Removes the pairs by name of a card that fits two different names, because it lacks the part in which they
    /// differ. A card without a father's name would otherwise join the sons of two fathers.
    private static func withoutBridges(
        _ pairs: [(one: Int, other: Int)], _ persons: [PersonGroup]
    ) -> [(one: Int, other: Int)] {
        guard pairs.count > 1 else { return pairs }
        func isByName(_ one: Int, _ other: Int) -> Bool {
            !persons[one].sharesNumber(with: persons[other]) && !persons[one].sharesPaper(with: persons[other])
        }
        var names: [Int: Set<ExactNames<UInt32>>] = [:]
        for (one, other) in pairs {
            for (card, fitted) in [(one, other), (other, one)]
            where persons[card].exact.fathers.isEmpty || persons[card].exact.marks.isEmpty {
                names[card, default: []].insert(persons[fitted].exact)
            }
        }
        let bridges = Set(names.filter { persons[$0.key].exact.cannotChoose(among: $0.value) }.keys)
        return pairs.filter {
            !((bridges.contains($0.one) || bridges.contains($0.other)) && isByName($0.one, $0.other))
        }
    }

    /// True if an official has parted `other` from somebody whom `one` fits, too, and resembles more.
    private static func belongs(
        _ one: PersonGroup, rather parted: [PersonGroup], than other: PersonGroup,
        _ rule: (PersonGroup, PersonGroup) -> Bool
    ) -> Bool {
        !other.others.isEmpty
            && parted.contains { $0.isParted(from: other) && rule(one, $0) && one.resembles($0, moreThan: other) }
    }

    /// Joins cards that state a number or paper and no first name to the only person who has it, too. If several
    /// persons have it, such a card can be about any of them.
    private static func nameless(_ drafts: [Draft]) -> [Draft] {
        var joins: [(card: Int, person: Int)] = []
        for card in drafts.indices where drafts[card].group.names.isEmpty {
            let own = drafts[card].group
            let bearers = drafts.indices.filter { $0 != card && drafts[$0].group.sharesHolder(with: own) }
            let named = bearers.filter { !drafts[$0].group.names.isEmpty }
            // If nobody has a first name, cards without a surname belong to the only one with a surname.
            let surnamed = bearers.filter { !drafts[$0].group.surnames.isEmpty }
            let known = !named.isEmpty ? named : surnamed.isEmpty ? bearers : own.surnames.isEmpty ? surnamed : []
            guard known.count == 1 || named.isEmpty && surnamed.isEmpty else { continue }
            joins += known.filter { drafts[$0].group.canInclude(nameless: own) }.map { (card, $0) }
        }
        guard !joins.isEmpty else { return drafts }
        var clusters = Clusters(count: drafts.count)
        for join in joins {
            // An official can have parted two such cards. Then neither belongs to the person.
            let isClear = joins.allSatisfy { other in
                other.person != join.person || !drafts[other.card].group.isParted(from: drafts[join.card].group)
            }
            if isClear { clusters.join(join.card, join.person) }
        }
        return clusters.all.map { cluster in Draft(joining: cluster.map { drafts[$0] }) }
    }

    // MARK: Large sets

    /// Joins subjects with the same number and first name, and those that officials have joined. If a subject has no
    /// number, its papers count instead.
    private static func byNumberAlone(_ members: [KnownSubject]) -> [PersonGroup] {
        let drafts = Draft.decided(members)
        var clusters = Clusters(count: drafts.count)
        var first: [[UInt64]: Int] = [:]
        for (place, draft) in drafts.enumerated() {
            for number in draft.group.numbers.isEmpty ? draft.group.papers : draft.group.numbers {
                for name in draft.group.names {
                    let bearer = first[[number, UInt64(name.key)], default: place]
                    first[[number, UInt64(name.key)]] = bearer
                    clusters.join(bearer, place)
                }
            }
        }
        return clusters.all.flatMap { cluster in
            let whole = PersonGroup(cluster.flatMap { drafts[$0].members })
            return whole.isParted(from: whole) ? cluster.map { drafts[$0].group } : [whole]
        }
    }
}

extension Persons.Draft {
    /// Returns the subjects as officials have joined them. If officials have also parted some of them, their answers
    /// contradict each other, and the subjects stay apart.
    fileprivate static func decided(_ members: [KnownSubject]) -> [Self] {
        var clusters = Clusters(count: members.count)
        for (place, member) in members.enumerated() {
            for same in member.same {
                if let other = members.firstIndex(where: { $0.number == same }) { clusters.join(place, other) }
            }
        }
        return clusters.all.flatMap { cluster in
            let whole = Self(cluster.map { members[$0] })
            return whole.group.isParted(from: whole.group) ? cluster.map { Self([members[$0]]) } : [whole]
        }
    }
}

extension PersonGroup {
    /// True if a card with the person's number and without a first name can be about the person.
    fileprivate func canInclude(nameless other: PersonGroup) -> Bool {
        !contradicts(other) && (surnames.isEmpty || other.surnames.isEmpty || hasNearSurname(to: other))
    }
}
