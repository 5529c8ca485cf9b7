extension PersonGroup {
    /// Fit of the person of a decision to a person of the same matter.
    enum Fit {
        case none
        /// Only an official can say that the decision is about this person.
        case doubtful
        /// Nothing contradicts, and the name is the same: up to its alphabet, or by wide keys beside a number or paper.
        case clear
    }

    /// Compares the person whom a decision names with a person of its matter. A matter has few persons, so missing
    /// facts do not count against the pair.
    func fit(_ other: PersonGroup) -> Fit {
        if isParted(from: other) { return .none }
        let isNear = hasNearName(to: other) && hasNearSurname(to: other) || isExchanged(other)
        guard isNear || sharesNumber(with: other) || sharesPaper(with: other) else { return .none }
        // Father and son can have one name.
        if hasOtherNumber(than: other), hasOtherBirth(than: other) { return .none }
        let isContradicted =
            hasOtherNumber(than: other) || hasOtherPaper(than: other) || hasOtherBirth(than: other)
            || hasOtherFather(than: other) || differs(from: other)
        // An arrested man who gives his brother's name must not go free by the decision that clears the brother.
        let isUnproven = isByOwnWords && other.hasProof || other.isByOwnWords && hasProof
        let isNamed = sharesName(with: other) && sharesSurname(with: other) || isExchanged(other)
        let isIdentified = sharesNumber(with: other) || sharesPaper(with: other) || hasExactName(of: other)
        return isNamed && isIdentified && !isContradicted && !isUnproven ? .clear : .doubtful
    }

    /// True if a decision about the other person can mean this one, clearly or in doubt.
    package func mayBeMeant(by other: PersonGroup) -> Bool { other.fit(self) != .none }

    private var hasProof: Bool { !numbers.isEmpty || !papers.isEmpty }

    private func isExchanged(_ other: PersonGroup) -> Bool {
        names.contains(where: other.surnames.contains) && surnames.contains(where: other.names.contains)
    }
}
