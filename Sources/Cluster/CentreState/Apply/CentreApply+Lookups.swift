import Accounts
import Law
import Records
import Roles
import Storage
import Vault

/// Looks up records and subjects, the changes of this transaction included.
extension CentreApply {
    /// Returns the newest document with this id, or nil if the centre has none.
    func known(_ identity: RecordID) throws -> KnownDocument? { try indexing.known(identity) }

    /// Returns the numbers of records or subjects that a search term leads to.
    func values(of token: Token) throws -> [UInt64] {
        try store.withoutErased(indexing.values(of: token), connection)
    }

    /// Returns the subject with the greatest number.
    func lastSubject() throws -> SubjectNumber {
        SubjectNumber(UInt64(try counters.value(CentreCounters.subject)))
    }

    /// Returns the anchors of the first records of a subject.
    func records(of subject: SubjectNumber, limit: Int, in set: TableSet = .present) throws -> [Int64] {
        let select = try statements[.selectLinks, in: set]
        select.bind(Int64(subject.number), Int64(limit))
        var records: [Int64] = []
        while try select.next() { records.append(select.integer(0)) }
        return records
    }

    /// Returns the first records of a subject with their kinds, as many as a national rule sees.
    func kindsOfRecords(of subject: SubjectNumber) throws -> [(anchor: Int64, kind: String)] {
        try (linkedCards ?? LinkedCards(statements)).cards(about: subject)
    }

    /// Returns the records of a subject that the rules about searches see. 64 fines must not hide the release or
    /// the escape that follows them.
    func kindsOfRecords(ofSought subject: SubjectNumber) throws -> [(anchor: Int64, kind: String)] {
        let first = try kindsOfRecords(of: subject)
        guard first.count == CentreLimits.nationRecords,
            // An organisation has no statement, and can get thousands of fines a day.
            try connection.holds("SELECT 1 FROM said WHERE subject = ?", Int64(subject.number))
        else { return first }
        return try kindsOfManyRecords(of: subject)
    }

    /// Returns the first records of each kind about a subject, so that many fines hide no other card.
    func firstRecordsOfEachKind(of subject: SubjectNumber) throws -> [(anchor: Int64, kind: String)] {
        let cards = try kindsOfRecords(ofSought: subject)
        guard cards.count > CentreLimits.nationRecords else { return cards }
        var counts: [String: Int] = [:]
        return cards.filter { card in
            counts[card.kind, default: 0] += 1
            return counts[card.kind, default: 0] <= CentreLimits.nationRecords
        }
    }

    /// Returns the records of one kind that another card about a subject can concern. Each notice of a search concerns
    /// the person's other notices, so only the first ones of these are returned.
    func recordsToJudge(of kind: String, about subject: SubjectNumber) throws -> [Int64] {
        let first = try kindsOfRecords(of: subject)
        let isSearch = law.searchKinds.contains(kind)
        let isComplete = first.count < CentreLimits.nationRecords || isSearch && first.allSatisfy { $0.kind == kind }
        let cards = try isComplete ? first : kindsOfManyRecords(of: subject)
        let anchors = cards.filter { $0.kind == kind }.map(\.anchor)
        return isSearch ? Array(anchors.prefix(CentreLimits.nationRecords)) : anchors
    }

    /// Returns the records of a subject up to the greater limit, `CentreLimits.soughtRecords`.
    func kindsOfManyRecords(of subject: SubjectNumber) throws -> [(anchor: Int64, kind: String)] {
        if let cards = linkedCards?.sought[subject] { return cards }
        let select = try statements[.selectLinkedKinds]
        select.bind(Int64(subject.number), Int64(CentreLimits.soughtRecords))
        var cards: [(anchor: Int64, kind: String)] = []
        while try select.next() { cards.append((select.integer(0), select.text(1))) }
        linkedCards?.sought[subject] = cards
        return cards
    }

    /// Returns the subjects of a record in the order of their slots.
    func parties(of anchor: Int64, in set: TableSet = .present) throws -> [(slot: UInt16, subject: SubjectNumber)] {
        let select = try statements[.selectParties, in: set]
        select.bind(anchor)
        var parties: [(slot: UInt16, subject: SubjectNumber)] = []
        while try select.next() {
            parties.append((UInt16(select.integer(0)), SubjectNumber(UInt64(select.integer(1)))))
        }
        return parties
    }

    /// Returns the stored subjects of a record by slot.
    func slots(of anchor: Int64, in set: TableSet = .present) throws -> [UInt16: SubjectNumber] {
        Dictionary(uniqueKeysWithValues: try parties(of: anchor, in: set).map { ($0.slot, $0.subject) })
    }

    /// Reads records, with the cards of this transaction from memory.
    var reading: CentreReading {
        CentreReading(store: store, connection: connection, newCards: newCards, linked: linkedCards)
    }

    /// Reads the entries of a record and merges them.
    func describe(_ anchor: Int64) throws -> DescribedRecord? {
        let reading = self.reading
        return try reading.record(anchor).flatMap { try reading.describe($0, preparer) }
    }
}

/// Limits on what one decision reads.
enum CentreLimits {
    /// Records with one key or subject that a national rule reads, unless further ones can reverse its result.
    static let nationRecords = 64
    /// Records of one subject among which a rule looks for cards of a kind.
    static let soughtRecords = 4_096
    /// Records that are judged or derived again at once because a record that they name has arrived.
    static let awaitingRecords = 256
}
