package import Law
import Storage

/// Keeps the column cache of a large store loaded, up to date and saved, so that no request waits for a table scan.
/// The work is done in short steps, and counts can run in between.
package struct ColumnUpkeep: Sendable {
    struct Limits {
        /// A smaller store loads the columns of any form in a fraction of a second.
        var records: Int64 = 200_000
        /// Rows that were changed or scanned, after which the cache is saved again.
        var unsavedRows = 20_000
        /// Pause after saving, as a multiple of its duration. It is a tenth as long if the files were deleted.
        var pauseFactor = 50
        var pauseAfterFailure = Duration.seconds(3_600)
    }

    /// The columns are preloaded again whenever this changes.
    private struct Need: Equatable {
        var day: Day
        var editions: Int
        var losses: Int
    }

    private let store: CentreStore
    private let limits: Limits
    private var isActive = false
    private var need: Need?
    private var preload: ColumnPreload?
    private var saving: ColumnSaving?
    private var nextSave = ContinuousClock.now
    private var nextRenewal = ContinuousClock.now
    /// State of the cache when the files were last checked.
    private var checked: FactColumns.Progress?
    /// `Progress.rows` when the last save began; nil if the files are missing.
    private var savedRows: Int? = 0

    package init(of store: CentreStore) { self.init(of: store, Limits()) }

    init(of store: CentreStore, _ limits: Limits) {
        self.store = store
        self.limits = limits
        // Existing files must be deleted after a destruction, even if the store is small now.
        isActive = SmallFile.exists(ColumnFiles.folder(ofStore: store.file.path))
    }

    package var isUseful: Bool { isActive || store.recordCount.latest >= limits.records }

    /// Returns true if another step is due at once. Otherwise call it again in about a second. An error ends only the
    /// current preload or save, and requests load their own columns.
    package mutating func step(on day: Day, newPreload: () throws -> ColumnPreload) throws -> Bool {
        guard isUseful else { return false }
        isActive = true
        let progress = try follow()
        let current = Need(day: day, editions: store.law.editions, losses: progress.losses)
        if need != current {
            need = current
            preload = try newPreload()
        }
        if var running = preload {
            preload = nil
            if try running.step() { preload = running }
            return true
        }
        let isDue = savedRows.map { progress.rows - $0 >= limits.unsavedRows && .now >= nextSave }
        if saving == nil, isDue ?? (.now >= nextRenewal) {
            savedRows = progress.rows
            saving = ColumnSaving(of: store)
        }
        return try save()
    }

    /// Reads the changed rows, and deletes outdated files.
    private mutating func follow() throws -> FactColumns.Progress {
        let (progress, areOutdated) = try store.columns.read(store) { count, connection in
            let progress = try count.refresh()
            return (progress, try progress != checked && ColumnFiles(of: store, connection)?.areCurrent != true)
        }
        if areOutdated { try removeFiles() }
        checked = progress
        return progress
    }

    private mutating func save() throws -> Bool {
        guard var running = saving else { return false }
        saving = nil
        do {
            if try running.step() { saving = running }
            nextSave = .now + running.duration * limits.pauseFactor
            nextRenewal = .now + running.duration * limits.pauseFactor / 10
            return saving != nil
        } catch {
            nextRenewal = .now + limits.pauseAfterFailure
            // The store needs the space more than the cache does.
            try removeFiles()
            throw error
        }
    }

    private mutating func removeFiles() throws(StorageError) {
        (saving, savedRows) = (nil, nil)
        try SmallFile.removeFolder(ColumnFiles.folder(ofStore: store.file.path))
    }
}
