package import Accounts
package import Law
package import Vault

extension BlindIndexKey {
    /// Returns the token under which the index has a key of persons. The key consists of hashes, which are not spread
    /// evenly.
    package func token(_ tie: PersonTie) -> Token {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(17)
        for word in [tie.high, tie.low] {
            withUnsafeBytes(of: word.littleEndian) { bytes.append(contentsOf: $0) }
        }
        let high = short(bytes)
        bytes.append(1)
        return Token(high: high, low: short(bytes))
    }

    /// Returns a document's tokens in a territory's index. A change needs a new `IndexFile.termsVersion`.
    ///
    /// - Parameter opens: false for an amendment, whose values are only the changed ones.
    package func searchTokens(of values: Values, kind: CardKind, in edition: Edition, document: String, opens: Bool)
        -> [Token]
    {
        var stated = values
        if !opens {
            // A corrected spelling from the identity document belongs to no party without another fact.
            let surnames = kind.fields.filter { $0.role == .surname && values.text($0.number) == nil }
            stated = Values(values.all + surnames.map { FieldValue(field: $0.number, value: .text("")) })
        }
        let parties = kind.parties(in: stated)
        let terms = edition.searchTerms(of: values, kind: kind, document: document) + parties.flatMap(\.lookupTerms)
        var tokens = terms.map { token($0.domain, $0.text) }
        for party in parties { tokens += NameSearch.keys(of: party, isCorrection: !opens).map(token) }
        guard !parties.isEmpty else { return tokens }
        var seen = Set<Token>(minimumCapacity: tokens.count)
        return tokens.filter { seen.insert($0).inserted }
    }
}
