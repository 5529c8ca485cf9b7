import Records
import Roles
import Storage
import Uplink
import Vault

/// Reads the seats of territories, which are the same at every node of the centre. `RaftStore` has the state of a seat
/// that only one node knows.
struct CentreSeats {
    let connection: Connection

    private static let select = """
        SELECT author.number, author.name, author.territory, author.seat, author.last, author.digest,
            IFNULL(downlink_end.last, 0), author.successor, IFNULL(author.closed, ''),
            gathering.generation, gathering.downlink, gathering.own, gathering.told, gathering.waived,
            IFNULL(line_cap.rate, 0), IFNULL(line_cap.open_from, 0), IFNULL(line_cap.open_to, 0), author.key,
            gathering.generation = (SELECT value FROM counter WHERE name = '\(CentreCounters.skippingGeneration)'),
            body.closed_by, body.successor
        FROM author LEFT JOIN downlink_end ON downlink_end.territory = author.territory
            LEFT JOIN line_cap ON line_cap.territory = author.territory
            LEFT JOIN body ON body.code = author.territory
            LEFT JOIN gathering ON gathering.author = author.number
        WHERE author.role = 'territory'
        """

    /// Returns the seats of all territories in the order of their authors.
    func all() throws -> [CentreSeat] {
        let rows = try connection.statement(Self.select + " ORDER BY author.number")
        var seats: [CentreSeat] = []
        while try rows.next() { seats.append(try seat(rows)) }
        return seats
    }

    func seat(of author: AuthorNumber) throws -> CentreSeat? {
        let rows = try connection.statement(Self.select + " AND author.number = ?")
        rows.bind(Int64(author.number))
        guard try rows.next() else { return nil }
        defer { rows.reset() }
        return try seat(rows)
    }

    private func seat(_ row: Statement) throws -> CentreSeat {
        guard let digest = Digest(row.bytes(5)) else {
            throw StorageError.damaged(file: connection.file, what: "the digest of author \(row.integer(0))")
        }
        var seat = CentreSeat(
            author: AuthorNumber(UInt32(row.integer(0))), name: row.text(1), territory: row.text(2),
            seat: UInt32(row.integer(3)), frontier: EntryIndex(row.integer(4)), digest: digest,
            downlinkLast: UInt64(row.integer(6)), closed: row.text(8))
        seat.successor = row.optionalInteger(7).map { AuthorNumber(UInt32($0)) }
        seat.cap = BandwidthCap(
            bytesPerSecond: UInt32(clamping: row.integer(14)), from: UInt16(clamping: row.integer(15)),
            to: UInt16(clamping: row.integer(16)))
        seat.key = row.isNull(17) ? nil : Digest(row.bytes(17))
        if !row.isNull(19) {
            seat.officeClosure =
                SeatClosure.body(territory: seat.territory, act: row.text(19), successor: row.text(20)).sentence
        }
        if let generation = row.optionalInteger(9) {
            seat.gathering = NumberRecovery(
                generation: UInt32(clamping: generation), downlink: DownlinkPosition(row.integer(10)),
                own: EntryIndex(row.integer(11)), told: row.optionalInteger(12).map { EntryIndex($0) },
                isWaived: row.integer(13) != 0)
            seat.gathering?.isSkipped = row.optionalInteger(18) == 1
        }
        return seat
    }
}

/// Named counters for confirmed numbers, subjects and the centre's own documents. No number is assigned twice.
struct CentreCounters {
    let connection: Connection
    private var values: [String: Int64] = [:]
    private var changed: Set<String> = []

    init(connection: Connection) {
        self.connection = connection
    }

    static func confirmed(_ year: UInt16) -> String { "confirmed/\(year)" }
    /// Name of the counter with the greatest number of a year that is reserved for a lost entry.
    static func told(_ year: UInt16) -> String { "told/\(year)" }
    /// Name of the counter with the generation of the last recovery that has skipped numbers.
    static let skippingGeneration = "skipping generation"
    /// Beginning of the names of skipped ranges. The last number before the range follows, and the value is its end.
    static let skippedAfter = "skipped/"
    static let subject = "subject"
    /// Name of the counter with the `PersonLinkingState` in force.
    static let persons = "persons"
    /// Name of the counter with the leader's clock when the numbers of persons changed.
    static let personsSince = "persons since"
    /// Name of the counter that is 1 until the acts from before a `PersonDerivation` are read.
    static let unreadActs = "unread acts"
    /// Name of the counter with the leader's clock when the accounts of new rules replaced the others.
    static let rulesSince = "rules since"
    /// Name of the counter with a subject that is tied to too many unlike ones; 0 if there is none.
    static let crowd = "crowd"
    /// Name of the counter of steps that derived records again (`Derivation`).
    static let derived = "derived"
    /// Name of the counter with the centre's next free leaf number.
    static let leaf = "leaf"
    static func own(_ kind: String, _ year: UInt16) -> String { "own/\(kind)/\(year)" }
    /// Name of the counter that is 1 if a card named a record by a number that no record had yet.
    static let awaitedNumbers = "awaited numbers"
    /// Name of the counter of records whose amendments wait for an opening (`EarlyAmendments`).
    static let earlyRecords = "early records"

    mutating func next(_ name: String) throws -> Int64 {
        let next = try value(name) + 1
        set(name, next)
        return next
    }

    mutating func value(_ name: String) throws -> Int64 {
        if let held = values[name] { return held }
        let select = try connection.statement("SELECT value FROM counter WHERE name = ?")
        select.bind(name)
        let value = try select.next() ? select.integer(0) : 0
        select.reset()
        values[name] = value
        return value
    }

    mutating func set(_ name: String, _ value: Int64) {
        values[name] = value
        changed.insert(name)
    }

    mutating func save() throws {
        let insert = try connection.statement("INSERT OR REPLACE INTO counter(name, value) VALUES(?, ?)")
        for name in changed.sorted() {
            try insert.run(name, values[name] ?? 0)
        }
        changed.removeAll()
    }

    /// Returns the last provisional numbers of the centre's own documents.
    func ownSeries() throws -> [SerialCounter] {
        let select = try connection.statement(
            "SELECT name, value FROM counter WHERE name >= 'own/' AND name < 'own0' ORDER BY name")
        var series: [SerialCounter] = []
        while try select.next() {
            let parts = select.text(0).split(separator: "/")
            guard parts.count == 3, let year = UInt16(parts[2]) else { continue }
            series.append(SerialCounter(kind: String(parts[1]), year: year, last: UInt32(select.integer(1))))
        }
        return series
    }
}
