import Accounts
import Law
import StoreBase
import Synchronization
import Vault

/// Statement of a card about who a party is, in the hashed form that the store keeps. A class, because cards
/// of a batch often share a statement, and each copy of a struct would have to count its many references.
final class StatedSubject: Sendable {
    /// Equal for all cards that say the same. They have one subject.
    let core: Token
    /// Nil for an organisation, which its BIN identifies.
    let said: StatedIdentity?
    /// Tokens under which the index finds the subject: the core, then those of its ties, then those of searches.
    let keys: [Token]
    /// Number of tokens that linking looks up.
    let tieCount: Int
    /// True for an organisation with a BIN.
    let hasBIN: Bool
    /// True if the card has too few facts to share the subject with others.
    let isOfOneCard: Bool
    /// The statement under the name as in the identity document; nil unless that name has other keys.
    let documentName: StatedSubject?

    /// - Parameter record: name of the card's record. A card with few facts shares its subject with no other.
    convenience init(_ party: PartyIdentity, of record: String, _ blind: BlindIndexKey) {
        guard let facts = PersonFacts(party) else {
            let names = party.entityNames.map(Names.fold).sorted().joined(separator: "|")
            self.init(
                core: blind.token("organisation", party.bin ?? "|" + names), said: nil, blind, hasBIN: party.bin != nil)
            return
        }
        let owner = facts.areEnough ? [] : Array("\(record)|\(party.slot)".utf8)
        let core = facts.core(of: owner)
        let documentName = PersonFacts(asInDocument: party).map { facts in
            let said = StatedIdentity(facts, hash: blind.short)
            let wide = blind.token("document name", bytes: facts.core(of: core))
            return StatedSubject(core: Self.mixing(wide, with: said, blind), said: said, blind)
        }
        let said = StatedIdentity(facts, hash: blind.short)
        self.init(
            core: Self.mixing(blind.token("subject", bytes: core), with: said, blind), said: said, blind,
            isOfOneCard: !facts.areEnough, documentName: documentName)
    }

    /// Returns the hash of the wide keys alone, which is the core of a subject in a store below format 8. The index of
    /// a migrated store keeps it, so a destruction must delete it, too. Nil for an organisation.
    func wideCore(_ blind: BlindIndexKey) -> Token? { said.map { Self.mixing(core, with: $0, blind) } }

    /// Adds the hash of the narrow keys to a token. A second call removes it, so `wideCore` needs only stored rows.
    private static func mixing(_ token: Token, with said: StatedIdentity, _ blind: BlindIndexKey) -> Token {
        let narrow = blind.token("narrow keys", bytes: said.narrowKeys)
        return Token(high: token.high ^ narrow.high, low: token.low ^ narrow.low)
    }

    /// - Parameter isFound: false for destroyed data, to which no search leads.
    init(
        core: Token, said: StatedIdentity?, _ blind: BlindIndexKey, isFound: Bool = true, hasBIN: Bool = false,
        isOfOneCard: Bool = false, documentName: StatedSubject? = nil
    ) {
        self.documentName = documentName
        self.core = core
        self.said = said
        self.hasBIN = hasBIN
        self.isOfOneCard = isOfOneCard
        let ties = said?.ties.map(blind.token) ?? []
        tieCount = 1 + ties.count
        var keys = [core] + ties
        if let said, isFound { keys += said.searchKeys.map(blind.token) }
        self.keys = keys
    }
}

/// Remembers what cards state about parties, while a batch is prepared or applied. The cards of a case follow each
/// other, and most of them state the same about the same persons.
final class StatedSubjects: Sendable {
    private let known = Mutex<[Party: StatedSubject]>([:])
    /// A rebuild of the index reads all cards with one preparer.
    private static let limit = 1_024

    /// Party in any slot. Only its number is hashed if it has one, because different parties rarely share a number.
    private struct Party: Hashable {
        var identity: PartyIdentity

        func hash(into hasher: inout Hasher) {
            if let number = identity.iin ?? identity.bin {
                hasher.combine(number)
            } else {
                hasher.combine(identity)
            }
        }
    }

    func subject(of party: PartyIdentity, in record: String, _ blind: BlindIndexKey) -> StatedSubject {
        var key = Party(identity: party)
        key.identity.slot = 0
        if let stated = known.withLock({ $0[key] }) { return stated }
        let stated = StatedSubject(party, of: record, blind)
        if stated.isOfOneCard { return stated }
        known.withLock { known in
            if known.count >= Self.limit { known = [:] }
            known[key] = stated
        }
        return stated
    }
}

extension Token {
    /// Reads the column `subject.core`. Returns nil unless there are 16 bytes.
    init?(_ bytes: [UInt8]) {
        guard bytes.count == 16 else { return nil }
        func word(_ bytes: ArraySlice<UInt8>) -> UInt64 { bytes.reduce(0) { $0 << 8 | UInt64($1) } }
        self.init(high: word(bytes[..<8]), low: word(bytes[8...]))
    }
}
