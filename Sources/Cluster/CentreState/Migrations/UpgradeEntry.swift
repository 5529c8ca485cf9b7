import Consensus
import Records
import Storage
import Wire

/// Applies the upgrade entry, and handles entries that cannot be decoded.
extension CentreApply {
    /// Stores whether this store is the one that the leader has named. Only the first entry of a release counts.
    ///
    /// - Throws: `StorageError.outdated` for an entry of a later release, before another entry is applied.
    func take(_ raise: LevelRaise, at: LogAddress) throws {
        guard raise.level <= Level.newest.number else {
            throw StorageError.outdated(
                what: "The centre's group was upgraded to release \(raise.level)",
                needed: "\(raise.software) or a later release")
        }
        // The migration has done the work of all entries that earlier releases have left in the log.
        guard raise.level == Level.newest.number, let index = raise.upgradedAfter else { return }
        try connection.statement("INSERT OR IGNORE INTO level(number, software, at) VALUES(?, ?, ?)")
            .run(Int64(raise.level), raise.software, at.packed)
        guard connection.changes > 0 else { return }
        upgrade.follow(entryAfter: LogIndex(index))
        try upgrade.save(in: connection)
    }

    /// Stops the node before an entry that cannot be decoded. Leaders before release 3 committed such entries, and
    /// their voters skipped them. So this node skips them, too.
    ///
    /// - Parameter what: the entry, and what is wrong with it.
    func skipUnreadable(_ what: String) throws {
        let leader = try leaderSoftware()
        let major = leader?.split(separator: " ").last.flatMap { UInt32($0.prefix { $0 != "." }) }
        if let major, major < 3 { return }
        throw StorageError.outdated(
            what: "The centre has committed what this program cannot read: \(what)",
            needed: leader.map { "\($0) or a later release" }
                ?? "the release that the leader runs (`esep node status` there names it)")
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
