import Accounts
package import Law
import Vault

/// Recognises persons in the search terms of audit log entries.
package struct AuditedPersonMatcher: Sendable {
    private let persons: [PartyIdentity]
    private let numbers: Set<String>
    /// Keys by which a search finds the persons.
    private let keys: Set<PersonTie>

    /// Length of an IIN or BIN.
    private static let numberLength = 12

    package init(_ persons: [PartyIdentity]) {
        self.persons = persons
        numbers = Set(persons.flatMap { [$0.iin, $0.bin].compactMap(\.self) })
        keys = Set(persons.flatMap { Self.keys(of: $0, hash: Self.localHash) })
    }

    /// True if no search can name the persons.
    package var isEmpty: Bool { numbers.isEmpty && keys.isEmpty }

    /// Returns true if search terms contain a number of the persons, or if a search by them would find one of the
    /// persons now.
    package func isNamed(in terms: String) -> Bool {
        Self.words(of: terms).contains(where: numbers.contains)
            || !keys.isDisjoint(with: Self.keys(ofSearch: terms, hash: Self.localHash))
    }

    /// Returns terms of which each search that names the persons has at least one; nil if there are no such terms.
    func indexTerms(_ key: BlindIndexKey) -> [AuditTerm]? {
        guard numbers.allSatisfy({ $0.count == Self.numberLength }) else { return nil }
        return numbers.map(AuditTerm.soughtNumber)
            + persons.flatMap { Self.keys(of: $0, hash: key.short) }.map(AuditTerm.soughtKey)
    }

    static func indexTerms(ofSearch terms: String, _ key: BlindIndexKey) -> [AuditTerm] {
        words(of: terms).filter { $0.count == numberLength }.map(AuditTerm.soughtNumber)
            + keys(ofSearch: terms, hash: key.short).map(AuditTerm.soughtKey)
    }

    private static func words(of terms: String) -> [String] {
        terms.split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    /// Hash for keys that are compared with each other and not with stored ones.
    private static func localHash(_ bytes: [UInt8]) -> UInt64 { UInt64(bitPattern: Int64(bytes.hashValue)) }

    private static func keys(ofSearch terms: String, hash: ([UInt8]) -> UInt64) -> [PersonTie] {
        // The first word says what was searched for. The name of a sole trader contains that of a person.
        guard terms.hasPrefix("name ") || terms.hasPrefix("organisation ") else { return [] }
        return keys(of: PartyIdentity(soughtBy: terms), hash: hash)
    }

    /// Returns the keys of an identity document and of any two facts. A search shares one with each card that it finds.
    private static func keys(of party: PartyIdentity, hash: ([UInt8]) -> UInt64) -> [PersonTie] {
        guard let facts = PersonFacts(party) else { return [] }
        let stated = StatedIdentity(facts, hash: hash)
        return stated.numberKeys + stated.datedKeys + stated.wordKeys + stated.repeatedWordKeys
    }
}

extension PartyIdentity {
    /// Reads the terms of a search by name from the journal: `name`, surname, first name, birth date, patronymic and
    /// number of a paper. An empty word stands for a missing surname, first name or birth date.
    fileprivate init(soughtBy terms: String) {
        self.init(slot: 0, isEntity: false)
        let words = terms.split(separator: " ", omittingEmptySubsequences: false).dropFirst().map(String.init)
        let names = words.filter { !$0.contains(where: \.isNumber) }
        name = Name(
            surname: names.first ?? "", name: names.dropFirst().filter { !$0.isEmpty }.joined(separator: " "),
            patronymic: "")
        birthDay = words.lazy.compactMap { Day(text: $0) }.first
        // A number can have its letters apart: N 12345678.
        documentNumbers = (words + zip(words, words.dropFirst()).map { $0 + $1 })
            .filter { $0.contains(where: \.isNumber) }
    }
}
