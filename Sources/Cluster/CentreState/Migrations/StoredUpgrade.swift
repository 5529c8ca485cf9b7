import Consensus
import Records
package import Storage
import Wire

/// Only row of the table `upgrade`: the release of a store, and its state in the upgrade to that release.
///
/// The row can differ between voters, so no digest covers it, and no other row may depend on it.
struct StoredUpgrade: Sendable {
    /// Release to which the store was migrated.
    private(set) var level = Level.newest
    /// Release of the last upgrade entry, or of the store's beginning.
    private(set) var groupLevel = Level.newest
    /// Applied index at the last migration. Nil if the store began with its release.
    private var upgradedAfter: LogIndex?
    private var stage = Stage.current
    /// True if a recovery has made this store the one that counts, whatever an upgrade entry says.
    private var isAdopted = false

    private enum Stage: String { case current, pending, behind }

    static let table = "upgrade"
    static let ofNewStore = StoredUpgrade()

    private init() {}

    /// - Parameter before: the row before the migration. Stores of releases up to 7 have none.
    init(migratedAt applied: LogIndex, from former: Level, _ before: StoredUpgrade?) {
        groupLevel = before?.groupLevel ?? former
        upgradedAfter = applied
        // The rows of a store that is behind differ from those of other voters, even at the same index.
        stage = before?.stage == .behind ? .behind : .pending
    }

    /// Returns nil for a store that no migration has reached, also before its schema has the table.
    init?(readingFrom connection: Connection) throws {
        guard try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = ?", Self.table) else { return nil }
        let row = try connection.statement("SELECT level, group_level, upgraded_after, state, is_adopted FROM upgrade")
        defer { row.reset() }
        guard try row.next() else { return nil }
        guard let stage = Stage(rawValue: row.text(3)) else {
            throw StorageError.damaged(file: connection.file, what: "the state of its upgrade is unknown")
        }
        level = Level(number: UInt32(clamping: row.integer(0)))
        groupLevel = Level(number: UInt32(clamping: row.integer(1)))
        upgradedAfter = row.optionalInteger(2).map { LogIndex(UInt64(clamping: $0)) }
        self.stage = stage
        isAdopted = row.integer(4) != 0
    }

    /// Returns the row, or a pending state for a store without one. Throws for a store of a later release.
    static func admitting(_ connection: Connection) throws -> StoredUpgrade {
        let upgrade = try StoredUpgrade(readingFrom: connection) ?? ofOldStore(connection)
        guard upgrade.level <= .newest else {
            throw StorageError.outdated(
                what: "The centre's store was migrated to release \(upgrade.level.number)",
                needed: "esep \(upgrade.level.number) or a later release")
        }
        return upgrade
    }

    private static func ofOldStore(_ connection: Connection) throws -> StoredUpgrade {
        let level = try CentreStore.level(connection)
        var upgrade = StoredUpgrade(migratedAt: 0, from: level, nil)
        upgrade.level = level
        return upgrade
    }

    var isMigrated: Bool { level == .newest }

    var state: UpgradeState {
        switch stage {
        case .current: .current
        case .pending: .pending(after: upgradedAfter ?? 0)
        case .behind: .behind
        }
    }

    /// Compares the store with the one that the first upgrade entry of this release names.
    mutating func follow(entryAfter leaders: LogIndex) {
        groupLevel = .newest
        stage = isAdopted || stage == .pending && upgradedAfter == leaders ? .current : .behind
    }

    func save(in connection: Connection) throws {
        try connection.statement(
            """
            INSERT OR REPLACE INTO upgrade(id, level, group_level, upgraded_after, state, is_adopted)
            VALUES(1, ?, ?, ?, ?, ?)
            """
        ).run(
            Int64(level.number), Int64(groupLevel.number), upgradedAfter.map { Int64($0.number) }, stage.rawValue,
            isAdopted)
    }

    /// Makes a store the one that counts, and returns its row; nil for a store without one. An upgrade entry can still
    /// wait in the log, and must not put the only voter behind.
    static func adopt(_ file: DatabaseFile) throws(StorageError) -> StoredUpgrade? {
        try file.transaction { connection in
            guard var upgrade = try StoredUpgrade(readingFrom: connection) else { return nil }
            upgrade.isAdopted = true
            if upgrade.stage == .behind { upgrade.stage = .current }
            // No upgrade entry of this release is applied yet, so the survivor must propose one.
            if upgrade.groupLevel < upgrade.level { upgrade.stage = .pending }
            try upgrade.save(in: connection)
            return upgrade
        }
    }
}

extension CentreStore {
    /// Reads the release whose rules the group of this store has applied last.
    static func level(_ connection: Connection) throws -> Level {
        if let upgrade = try StoredUpgrade(readingFrom: connection) { return upgrade.groupLevel }
        // Files of the first release have no such table.
        guard try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'level'") else { return .first }
        let number = try connection.row("SELECT number FROM level ORDER BY number DESC LIMIT 1") { $0.integer(0) }
        return number.map { Level(number: UInt32(clamping: $0)) } ?? .first
    }
}

extension StoppedCentreFiles {
    package func isBehind() throws(StorageError) -> Bool {
        try file.read { try StoredUpgrade(readingFrom: $0)?.state == .behind }
    }

    /// As `CentreStore.adoptOwnState`.
    package func adoptOwnState() throws(StorageError) { _ = try StoredUpgrade.adopt(file) }
}
