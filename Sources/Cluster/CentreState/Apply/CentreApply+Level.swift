import Consensus
package import Records
import Roles
import Storage
import StoreBase
package import Wire

/// Applies raises of the group's level, and handles entries that cannot be decoded.
extension CentreApply {
    /// Puts a new level in force from the next entry on. A program that does not support the level stops here, before
    /// it applies another entry.
    func take(_ raise: LevelRaise, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        let level = Level(number: raise.level)
        let highest = store.levelInForce.highest
        guard level <= highest else { throw StorageError(above: highest, raise) }
        guard level > raised else {
            return .refused(code: "level", reason: "the group works at level \(raised.number) already")
        }
        let insert = try connection.statement("INSERT INTO level(number, software, at) VALUES(?, ?, ?)")
        try insert.run(Int64(level.number), raise.software, at.packed)
        let (isFromBelowFour, isFromBelowFive, before) = (raised < .fourth, raised < .fifth, law.nation)
        if raised < .sixth, level >= .sixth { try AuditIndex(apply: self).begin() }
        if raised < .sixth, level >= .sixth { try RecordTermIndex(apply: self).begin() }
        if raised < .sixth, level >= .sixth { try AccountTerritoryIndex(apply: self).begin() }
        if raised < .seventh, level >= .seventh { try judge.beginValidatingCorrected() }
        if raised < .seventh, level >= .seventh { try RestrictionPropagation(apply: self).forgetAllAbsentPersons() }
        try FactTable.rename(law.tables, for: level, in: connection)
        self.raise(to: level)
        try decisions.makeTables()
        if isFromBelowFive, level >= .fifth {
            try EventOrder.sortByScope(in: connection)
            try pastRows.begin()
        }
        try feedChanges.restart()
        try derivation.followRaise(since: before, isFromBelowFour: isFromBelowFour)
        if isFromBelowFour, level >= .fourth { try downlinkPacking.begin() }
        for matter in law.nation.personal.destroyed where isFromBelowFive { try fingerprints.note(matter) }
        try tree.begin(with: Array(authors.values))
        return .recorded(at: at, index: index)
    }

    /// Returns true if the level in force allows this entry of the centre. A raise itself is always allowed.
    func allows(_ entry: Entry) -> Bool {
        if case .control(.levelRaised) = entry.body { return true }
        return entry.level <= level
    }

    /// Stops the node before an entry that cannot be decoded. Skips the entry in a log that release 0.1.0 wrote, as
    /// that release did: it can be one of the last entries, which a node applies after its upgrade.
    ///
    /// - Parameter what: the entry, and what is wrong with it.
    func skipUnreadable(_ what: String) throws {
        guard raised < .third else { throw StorageError(unreadable: what, leader: try leaderSoftware()) }
    }

    /// Returns the program of the last leader, or nil if unknown. Each leader begins with an entry about its start.
    private func leaderSoftware() throws -> String? {
        let select = try connection.statement(
            "SELECT bytes FROM archive WHERE at = (SELECT max(at) FROM salt WHERE at >= ? AND at < ?)")
        defer { select.reset() }
        let first = LogAddress(author: .centre, index: 0).packed
        select.bind(first, first + 1 << 40)
        guard try select.next(), let entry = try? EntryCodec.decode(select.bytes(0)),
            case .control(.started(_, let software)) = entry.body
        else { return nil }
        return software
    }
}

extension StorageError {
    /// Creates an error for a group whose level this node does not support.
    ///
    /// - Parameters:
    ///   - highest: highest level of this node.
    ///   - raise: the level of the group, and the program that raised it.
    package init(above highest: Level, _ raise: LevelRaise) {
        self =
            raise.level <= Level.newest.number
            ? .heldBack(at: highest.number, group: raise.level)
            : .outdated(
                what: """
                    The centre's group works at level \(raise.level), and this program knows the levels up to \
                    \(Level.newest.number)
                    """, needed: "\(raise.software) or a later release")
    }

    /// - Parameter leader: program of the leader, if it is known.
    fileprivate init(unreadable what: String, leader: String?) {
        self = .outdated(
            what: "The centre has committed what this program cannot read: \(what)",
            needed: leader.map { "\($0) or a later release" }
                ?? "the release that the leader runs (`esep node status` there names it)")
    }
}

extension CentreStore {
    /// Reads the last raise of the group's level. Returns nil if it was never raised.
    static func raise(_ connection: Connection) throws -> LevelRaise? {
        let select = try connection.statement("SELECT number, software FROM level ORDER BY number DESC LIMIT 1")
        defer { select.reset() }
        guard try select.next() else { return nil }
        return LevelRaise(level: UInt32(clamping: select.integer(0)), software: select.text(1))
    }

    /// Reads the level of the group.
    ///
    /// - Parameter highest: highest level of this node.
    /// - Throws: an error if this node does not support the level.
    static func level(_ connection: Connection, highest: Level) throws -> Level {
        // Files of the first release have no such table.
        let tables = try connection.statement("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = 'level'")
        defer { tables.reset() }
        guard try tables.next(), let raise = try raise(connection) else { return .first }
        guard raise.level <= highest.number else { throw StorageError(above: highest, raise) }
        return Level(number: raise.level)
    }
}
