import Accounts
import Law
import Records
import Storage
import StoreBase

/// Decrypts what cards state about one watched person. Blocked data are included, and destroyed data are not.
struct WatchedCards {
    /// A person on a card that is neither a query nor cancelled.
    struct Party: Hashable, Sendable {
        var anchor: Int64
        var slot: UInt16
        /// Number of the record's amendments. Its values change only together with this number.
        var amendments: Int64
        var subject: SubjectNumber
        var kind: String
        /// True if the subject does not determine the names: a BIN or a ruling has given it to the card.
        var hasOwnNames: Bool
        var documentName: Int64?
        /// True if corrections have replaced somebody on the card.
        var hasFormer: Bool
        var hasHolds: Bool
    }

    /// The part of a card that a later reading of the same person reuses.
    struct Stated: Sendable {
        var identities: [PartyIdentity]
        var caseOfOffence: String?
        /// True if the card is one document without a hold or a conflict. It then has no other readings or versions.
        var isPlain: Bool
    }

    /// A stored record with its merged values.
    struct Card {
        var stored: CentreReading.Record
        var merged: DescribedRecord
    }

    private let reading: CentreReading
    private let preparer: CentrePreparer
    /// Statements from an earlier reading of the same person.
    private let known: [Party: Stated]
    /// The last opened record. Most persons have one card, which is asked several questions.
    private var last: Card?

    /// Statements of the cards that were read in full.
    private(set) var stated: [Party: Stated] = [:]
    /// Records that are damaged, or have a block that did not open.
    private(set) var unread: Set<Int64> = []
    /// Subjects whose cards decide whether a former statement counts.
    private(set) var formerSubjects: Set<SubjectNumber> = []

    init(_ reading: CentreReading, _ preparer: CentrePreparer, known: [Party: Stated]) {
        self.reading = reading
        self.preparer = preparer
        self.known = known
    }

    private var connection: Connection { reading.connection }

    /// Returns nil if the record cannot be merged, which counts as unread.
    mutating func card(_ anchor: Int64) throws -> Card? {
        if let last, last.stored.anchor == anchor { return last }
        do {
            guard let stored = try reading.record(anchor) else { return nil }
            if stored.documents.contains(where: { !$0.unread.isEmpty }) { unread.insert(anchor) }
            if var merged = preparer.merge(stored) {
                if let closure = stored.closure { merged.addClosedParties(closure) }
                last = Card(stored: stored, merged: merged)
                return last
            }
        } catch let error as StorageError where error.isRowDamage {
            // A damaged card must not stop the checks of everybody else.
        }
        unread.insert(anchor)
        return nil
    }

    /// Returns where cards describe a subject, by anchor. A card that an official has found to be about somebody else
    /// than it says does not lead to that person.
    func parties(of subject: SubjectNumber) throws -> [Party] {
        try connection.rows(
            """
            SELECT link.record, party.slot, (SELECT count(*) FROM amendment WHERE amendment.record = link.record),
                subject.numbered OR parted.at IS NOT NULL, name.subject,
                EXISTS(SELECT 1 FROM former WHERE former.record = link.record), record.kind,
                EXISTS(SELECT 1 FROM hold WHERE hold.record = link.record)
            FROM subject CROSS JOIN link ON link.subject = subject.number
            CROSS JOIN record ON record.at = link.record
            CROSS JOIN party ON party.record = link.record AND party.subject = link.subject
            LEFT JOIN parted ON parted.record = party.record AND parted.slot = party.slot
            LEFT JOIN document_name AS name ON name.record = party.record AND name.slot = party.slot
            WHERE subject.number = ? AND subject.matter IS NULL AND link.event IS NOT NULL AND IFNULL(parted.at, 0) = 0
            ORDER BY link.record
            """, Int64(subject.number)
        ) { row in
            Party(
                anchor: row.integer(0), slot: UInt16(row.integer(1)), amendments: row.integer(2), subject: subject,
                kind: row.text(6),
                hasOwnNames: row.integer(3) != 0, documentName: row.optionalInteger(4), hasFormer: row.integer(5) != 0,
                hasHolds: row.integer(7) != 0)
        }
    }

    // MARK: Present statements

    /// Returns the statements of these parties. Of cards with one subject and one name as in the document, only the
    /// first is opened, because they say the same.
    ///
    /// - Parameter covered: parties whose statements the caller has.
    mutating func statements(of parties: [Party], besides covered: Set<Party> = []) throws -> [PartyIdentity] {
        func content(_ party: Party) -> [Int64] { [Int64(party.subject.number), party.documentName ?? 0] }
        var seen = Set(covered.filter { !$0.hasOwnNames }.map(content))
        var statements: [PartyIdentity] = []
        for party in parties where !covered.contains(party) {
            guard party.hasOwnNames || seen.insert(content(party)).inserted else { continue }
            statements += try read(party)?.identities ?? []
        }
        return statements
    }

    /// Returns the statement of a notice's party; nil unless the card is plain.
    mutating func plainNotice(of party: Party) throws -> Stated? {
        guard party.amendments == 0, !party.hasHolds, let own = try read(party), own.isPlain else { return nil }
        return own
    }

    /// Opens the party's card, unless the last reading has done so.
    private mutating func read(_ party: Party) throws -> Stated? {
        var own = known[party]
        if own == nil, let card = try card(party.anchor) {
            own = Stated(
                identities: Self.statements(in: party.slot, of: card.merged), caseOfOffence: card.merged.caseOfOffence,
                isPlain: card.stored.documents.count == 1 && card.stored.holds.isEmpty
                    && card.merged.discrepancies.isEmpty)
        }
        if !unread.contains(party.anchor) { stated[party] = own }
        return own
    }

    /// Returns the displayed statement of a slot, and then those with the other values of its conflicts.
    func readings(in slot: UInt16, of card: Card) -> [PartyIdentity] {
        let (record, shown) = (card.merged, Self.statements(in: slot, of: card.merged))
        // In another reading of a list, somebody else can have the slot.
        guard !record.discrepancies.isEmpty, slot < record.kind.firstSlotOfList ?? .max else { return shown }
        let view = preparer.law.nation.view(of: card.stored.documents, as: record.kind, isSuspect: \.isSuspect)
        return shown + view.readings.flatMap { Self.statements(in: slot, of: record, $0) }
    }

    /// Returns the statement of a slot, and another one if the identity document has another name.
    private static func statements(in slot: UInt16, of record: DescribedRecord, _ values: Values? = nil)
        -> [PartyIdentity]
    {
        guard !record.closedSlots.contains(slot) else { return [] }
        return statements(in: slot, among: record.kind.parties(in: values ?? record.values))
    }

    private static func statements(in slot: UInt16, among parties: [PartyIdentity]) -> [PartyIdentity] {
        guard var party = parties.first(where: { $0.slot == slot }) else { return [] }
        party.slot = 0
        guard let name = party.documentName, name != party.name else { return [party] }
        var other = party
        (other.name, other.previousNames, other.details) = (name, [], [:])
        return [party, other]
    }

    // MARK: Former statements

    /// Returns what a card stated about its person before corrections, without the IIN or BIN. A statement that any
    /// card still makes belongs to that card's person.
    mutating func formerStatements(of party: Party) throws -> [PartyIdentity] {
        guard party.hasFormer else { return [] }
        let rows = try connection.rows("SELECT place, slot, subject FROM former WHERE record = ?", party.anchor) {
            (place: $0.integer(0), slot: UInt16($0.integer(1)), subject: SubjectNumber(UInt64($0.integer(2))))
        }
        var (slot, subject) = (party.slot, party.subject)
        var statements: [PartyIdentity] = []
        var values: EarlierValues?
        for (place, step) in Dictionary(grouping: rows, by: \.place).sorted(by: { $0.key > $1.key }) {
            // If somebody was taken off a list, the next person has only moved into the slot.
            if let moved = step.first(where: { $0.subject == subject }) {
                slot = moved.slot
            } else if let replaced = step.first(where: { $0.slot == slot }) {
                subject = replaced.subject
                formerSubjects.insert(subject)
                guard try SearchRows(reading.store, connection).person(describedAs: subject) == nil,
                    let card = try card(party.anchor)
                else { continue }
                let earlier = try values ?? EarlierValues(card, preparer, connection)
                values = earlier
                statements += self.statements(in: slot, of: card, earlier, before: place)
            }
        }
        return statements.map(\.withoutNumber)
    }

    /// Returns the last statement of a slot that a check can find; empty if there was none.
    func lastSearchable(in slot: UInt16, of card: Card) throws -> [PartyIdentity] {
        guard card.stored.documents.count > 1 else { return [] }
        let earlier = try EarlierValues(card, preparer, connection)
        for place in earlier.placesFromLast {
            let statements = statements(in: slot, of: card, earlier, before: place)
            if statements.contains(where: \.isSearchable) { return statements }
        }
        return []
    }

    /// - Parameter place: place of an amendment in the order in which the record's entries were applied.
    private func statements(in slot: UInt16, of card: Card, _ earlier: EarlierValues, before place: Int64)
        -> [PartyIdentity]
    {
        let stored = card.stored
        // Slots of a list change with each correction, so any destruction in the list counts.
        if stored.closure?.parts.contains(where: { $0.slot == slot || $0.element != nil }) ?? false { return [] }
        return Self.statements(in: slot, among: earlier.parties(before: place))
    }
}

extension PartyIdentity {
    /// True if a check can find somebody by this statement.
    var isSearchable: Bool { ownNumber != nil || bin != nil || PlainPerson(self).isSearchable }

    var withoutNumber: PartyIdentity {
        var statement = self
        (statement.iin, statement.bin) = (nil, nil)
        return statement
    }
}
