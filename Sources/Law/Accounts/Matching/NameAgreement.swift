/// The likeness of surname, first name and patronymic of a question and a card. A part is nil if one side lacks it.
///
/// The rule is monotone: it only asks for enough agreement, and for no contradiction. A true fact does not contradict,
/// so adding it to a question removes no hit. No threshold may depend on how many facts a question has.
struct NameAgreement {
    var surname: WordLikeness?
    var name: WordLikeness?
    var patronymic: WordLikeness?
    /// True if the surname was compared with the first name, and the reverse.
    var isCrossed: Bool

    /// The lowest `percent` of a surname that is enough with the birthday, whatever the first name is.
    private static let tellingSurname = 92
    /// The lowest sum of two words that are enough with the birthday, although neither is enough alone.
    private static let twoFaintWords = 115
    /// The lowest sum of two words that are enough without a birth date.
    private static let twoWords = 160

    func fit(birth: PlainBirth.Agreement, isOtherSex: Bool) -> PersonFit {
        let isExact =
            name?.isExact == true && (surname?.isExact == true || !isCrossed && patronymic?.isExact == true)
        if isExact, birth >= .firstOfYear, !isOtherSex { return .close }
        return isEnough(birth: birth, isOtherSex: isOtherSex) ? .loose : .none
    }

    private func isEnough(birth: PlainBirth.Agreement, isOtherSex: Bool) -> Bool {
        if words(atLeast: WordLikeness.same) + (birth >= .firstOfYear ? 1 : 0) >= 3 { return true }
        switch birth {
        case .different: return false
        case .missing: return hasTwoWords
        case .mistaken: return hasTwoWords || anchored >= WordLikeness.strong && lowest >= WordLikeness.mistyped
        case .year, .firstOfYear: return isEnoughWithYear
        case .birthday:
            if isEnoughWithYear || words(atLeast: WordLikeness.strong) >= 2 { return true }
            if isCrossed { return false }
            // A surname with a birthday is rare. The first name can be the one by which the neighbours call the person.
            let isTelling = surname?.percent ?? 0 >= Self.tellingSurname
            if isTelling, !isOtherSex, patronymic?.percent ?? .max >= WordLikeness.faint { return true }
            guard lowest >= WordLikeness.faint else { return false }
            return words(atLeast: WordLikeness.mistyped) > 0 || hasTwoInitials
                || bestPair { $0.isInitial ? 0 : $0.percent } >= Self.twoFaintWords
        }
    }

    /// True if two parts agree at least in their initials.
    private var hasTwoInitials: Bool { bestPair { $0.isSimilar ? 1 : 0 } == 2 }

    private var isEnoughWithYear: Bool { anchored >= WordLikeness.near && !isContradicted }

    private var hasTwoWords: Bool {
        guard anchored >= WordLikeness.strong, !isContradicted else { return false }
        return bestPair { $0.percent >= WordLikeness.mistyped ? $0.percent : 0 } >= Self.twoWords
    }

    /// Many strangers share a first name and a year, so the surname must be closer than the other words.
    private var isContradicted: Bool {
        lowest < WordLikeness.weak || surname.map { !$0.isSimilar && !$0.hasOneMistake } ?? false
    }

    private var anchored: Int { max(surname?.anchored ?? 0, name?.anchored ?? 0, patronymic?.anchored ?? 0) }

    private var lowest: Int { min(surname?.percent ?? .max, name?.percent ?? .max, patronymic?.percent ?? .max) }

    private func words(atLeast percent: Int) -> Int {
        let counts = values { !$0.isInitial && $0.percent >= percent ? 1 : 0 }
        return counts.0 + counts.1 + counts.2
    }

    private func bestPair(_ value: (WordLikeness) -> Int) -> Int {
        let (first, second, third) = values(value)
        return first + second + third - min(first, second, third)
    }

    private func values(_ value: (WordLikeness) -> Int) -> (Int, Int, Int) {
        (surname.map(value) ?? 0, name.map(value) ?? 0, patronymic.map(value) ?? 0)
    }

    /// 5 for each word that is the same, 4 if it stands in another place, 3 if it is near, and -3 if it differs.
    var points: Int {
        let points = values { word in
            if word.isInitial { return word.percent > 0 ? 1 : -1 }
            if word.percent == WordLikeness.same { return isCrossed ? 4 : 5 }
            return word.isSimilar ? 3 : word.percent >= WordLikeness.weak ? 0 : -3
        }
        return points.0 + points.1 + points.2
    }
}
