import Accounts
import Vault

// Derived tables have tokens in place of the numbers of cases, acts and registrations. Courts publish their
// acts under these numbers, so a copied file would name convicted persons by them. Equal numbers have equal tokens, and
// accounts, figures and rules only compare them. Answers read the numbers from the cards.

extension BlindIndexKey {
    /// Returns the token of a number in the form in which numbers are compared (`WrittenNumbers`).
    func numberToken(_ number: String) -> String {
        token("number", number).hex
    }
}

extension AccountScope {
    /// Returns the scope as a table has it. A scope that was read from such a table stays as it is.
    func sealed(by key: BlindIndexKey) -> AccountScope {
        sealed(token: key.numberToken)
    }

    /// - Parameter token: returns the token of a number.
    fileprivate func sealed(token: (String) -> String) -> AccountScope {
        guard key.hasPrefix("#") else { return self }
        return AccountScope(type: type, key: "~" + token(String(key.dropFirst())))
    }
}

extension CentreApply {
    /// Returns the token of a number. The facts, events and accounts of a card ask for the same ones.
    func numberToken(_ number: String) -> String {
        if let known = numberTokens[number] { return known }
        let token = store.blind.numberToken(number)
        numberTokens[number] = token
        return token
    }

    func sealed(_ scope: AccountScope) -> AccountScope { scope.sealed(token: numberToken) }
}
