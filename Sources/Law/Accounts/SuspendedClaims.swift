package import Law

extension [AccountClaim] {
    /// Returns the claims that a card still makes while it contradicts the records with these names. It then neither
    /// changes nor ends their entries, and they do not end its own.
    package func despite(contradicting names: Set<String>) -> [AccountClaim] {
        guard !names.isEmpty else { return self }
        let keys = Set(names.map { "=" + $0 })
        return compactMap { claim in
            if keys.contains(claim.scope.key) {
                // A late payment opens a debt and ends it. Half of that would make a debtor.
                let isEnded = contains { $0.scope == claim.scope && $0.effect == .end }
                return claim.effect == .open && !isEnded ? claim : nil
            }
            if claim.followUps.contains(where: { $0.common.map(names.contains) ?? false }) { return nil }
            guard let named = claim.named, names.contains(named.name), claim.scope.key.hasPrefix("=") else {
                return claim
            }
            var alone = claim
            alone.named = nil
            return named.isOptional ? alone : nil
        }
    }
}

extension AccountEvent {
    /// True if the event does not count yet. A wanted notice opens at once, so that a mistyped date hides nobody.
    package func isPending(on today: Day) -> Bool { day > today && !(effect == .open && state == "WANTED") }
}
