/// Fit of a card to the facts of a question or of another card. It decides who is shown, and never joins anybody.
///
/// Two cards alone decide it. So a further card can add persons to an answer, and cannot remove one.
package enum PersonFit: Comparable, Sendable {
    case none
    /// Fits with a mistake or with few facts. Strangers fit so, too, so only persons with an open entry are shown.
    case loose
    /// A number or a paper is the same. Or first name and birth date are the same, with surname or father's name.
    case close
}

extension SoughtPerson {
    /// The result of comparing one fact.
    enum Agreement { case same, near, missing, different }

    /// Returns how well a card fits. Different IINs are not considered: `PersonLookup` knows those of all cards.
    package func fit(_ other: StatedIdentity) -> PersonFit {
        guard !other.isOfAnother else { return .none }
        if said.number != nil && said.number == other.number || sharesPaper(with: other) { return .close }
        let (surname, name) = (Self.agreement(said.surnames, other.surnames), nameAgreement(with: other))
        let (father, birth) = (fatherAgreement(with: other), birthAgreement(with: other.births))
        let isOtherSex = said.sex != nil && other.sex != nil && said.sex != other.sex
        let crossed = [Self.agreement(said.surnames, other.names), Self.agreement(said.names, other.surnames)]
        let isCrossed = crossed.allSatisfy { $0 == .same }
        if birth == .same, !isOtherSex, isCrossed || name == .same && (surname == .same || father == .same) {
            return .close
        }
        if sharesDigits(with: other) { return .loose }
        // A surname with a birthday is rare. The first name can be the one by which the neighbours call the person.
        let isBirthday = said.births.contains { !$0.isFirstOfYear && other.births.contains($0) }
        if surname == .same, isBirthday, father != .different, !isOtherSex { return .loose }
        return areEnough([surname, name, father, birth]) || areEnough(crossed + [father, birth]) ? .loose : .none
    }

    /// True if series and digits of a paper are equal, and its state does not differ.
    func sharesPaper(with other: StatedIdentity) -> Bool {
        said.papers.contains(where: other.papers.contains) && !hasOtherState(than: other)
    }

    /// True if the digits of a paper are equal. A filler or a paper of another state does not count if name and birth
    /// date both differ.
    func sharesDigits(with other: StatedIdentity) -> Bool {
        guard said.paperDigits.contains(where: other.paperDigits.contains) else { return false }
        guard said.papers.isEmpty || other.papers.isEmpty || hasOtherState(than: other) else { return true }
        let names = [Self.agreement(said.surnames, other.surnames), nameAgreement(with: other)]
        let isCrossed = Self.share(said.surnames, other.names) && Self.share(said.names, other.surnames)
        return isCrossed || !names.contains(.different) || birthAgreement(with: other.births) != .different
    }

    private func hasOtherState(than other: StatedIdentity) -> Bool {
        said.citizenship != nil && other.citizenship != nil && said.citizenship != other.citizenship
    }

    /// True if three facts are the same, or if two are and no other differs. Two equal facts alone would show a
    /// stranger in 6 of 100 checks.
    private func areEnough(_ facts: [Agreement]) -> Bool {
        let same = facts.count { $0 == .same }
        if facts.contains(.different) { return same >= 3 }
        return same + (isVague ? facts.count { $0 == .near } : 0) >= 2
    }

    private func nameAgreement(with other: StatedIdentity) -> Agreement {
        let whole = Self.agreement(said.names, other.names)
        switch whole {
        case .same, .near: return whole
        case .different:
            let isPart = Self.share(said.names, other.nameParts) || Self.share(said.nameParts, other.names)
            return isPart ? .near : .different
        case .missing:
            // The field of the surname can have the whole name.
            let isInSurname =
                Self.hasBoth(said.surnames, other.surnames, other.names)
                || Self.hasBoth(other.surnames, said.surnames, said.names)
            return isInSurname ? .same : Self.agreement(initial: nameInitial, other.names)
        }
    }

    private func fatherAgreement(with other: StatedIdentity) -> Agreement {
        said.fathers.isEmpty
            ? Self.agreement(initial: fatherInitial, other.fathers) : Self.agreement(said.fathers, other.fathers)
    }

    func birthAgreement(with births: [StatedIdentity.Birth]) -> Agreement {
        guard !births.isEmpty, said.hasBirth || hasYear else { return .missing }
        if births.contains(where: said.births.contains) { return .same }
        return births.contains { nearBirths.contains($0.day) } ? .near : .different
    }

    static func agreement(initial: UInt8?, _ words: [StatedIdentity.Word]) -> Agreement {
        guard let initial, !words.isEmpty else { return .missing }
        return words.contains { $0.initial == initial } ? .near : .different
    }

    private static func agreement(_ one: [StatedIdentity.Word], _ other: [StatedIdentity.Word]) -> Agreement {
        guard !one.isEmpty, !other.isEmpty else { return .missing }
        if share(one, other) { return .same }
        if one.contains(where: { word in other.contains { $0.sound == word.sound || $0.isNearly(word) } }) {
            return .near
        }
        // The hashes of a very short name do not tell whether one letter is wrong.
        return one.contains { word in other.contains { $0.isTooShort(toCompareWith: word) } } ? .missing : .different
    }

    private static func share(_ one: [StatedIdentity.Word], _ other: [StatedIdentity.Word]) -> Bool {
        one.contains { word in other.contains { $0.key == word.key } }
    }

    /// True if `words` have a surname and, as another word, a first name.
    private static func hasBoth(
        _ words: [StatedIdentity.Word], _ surnames: [StatedIdentity.Word], _ names: [StatedIdentity.Word]
    ) -> Bool {
        words.count > 1 && share(words, names) && share(words.filter { !share([$0], names) }, surnames)
    }
}

extension StatedIdentity.Word {
    /// True if one word has at most three letters and the other at most four. A word of four has five hashes.
    fileprivate func isTooShort(toCompareWith other: Self) -> Bool {
        min(nearly.count, other.nearly.count) == 0 && max(nearly.count, other.nearly.count) <= 5
    }
}
