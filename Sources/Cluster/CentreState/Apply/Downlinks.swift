import Records
import Storage

/// Appends items to the downlinks of territories.
struct Downlinks {
    private let connection: Connection
    private let statements: CentreStatements
    /// Last position of each downlink that this transaction has extended.
    private(set) var ends: [String: UInt64] = [:]
    /// Spans of items that are complete since `DownlinkPacking` has last looked, numbered from 1.
    var full: [(territory: String, span: UInt64)] = []

    init(_ connection: Connection, _ statements: CentreStatements) {
        self.connection = connection
        self.statements = statements
    }

    mutating func send(_ bytes: [UInt8], to territory: String) throws {
        try insert(territory, at: nil, bytes: bytes)
    }

    /// Appends the address of an entry. The keys of its blocks are added when the entry is sent, so this file never
    /// contains them.
    mutating func send(entry at: LogAddress, to territory: String) throws {
        try insert(territory, at: at, bytes: nil)
    }

    private mutating func insert(_ territory: String, at: LogAddress?, bytes: [UInt8]?) throws {
        let position = try end(of: territory) + 1
        ends[territory] = position
        if position.isMultiple(of: DownlinkPacking.span) { full.append((territory, position / DownlinkPacking.span)) }
        let insert = try statements[.insertDownlink]
        try insert.run(territory, Int64(position), at?.packed, bytes)
        let end = try statements[.updateDownlinkEnd]
        try end.run(territory, Int64(position))
    }

    func end(of territory: String) throws -> UInt64 {
        if let held = ends[territory] { return held }
        return try connection.row("SELECT last FROM downlink_end WHERE territory = ?", territory) {
            UInt64($0.integer(0))
        } ?? 0
    }
}
