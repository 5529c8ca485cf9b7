import CSQLite
import Foundation
import Law
import Records
import Roles
import Synchronization
import Uplink
import Vault
import Wire

/// Counts the syncs of a connection's write-ahead log or database file, and makes them fail on demand. It replaces
/// SQLite's functions for the file.
final class SyncGauge: Sendable {
    private struct Watched {
        /// Address of SQLite's own function table.
        var methods: UInt
        var count = 0
        var fails = false
        var during: (@Sendable () -> Void)?
    }

    private static let watched = Mutex<[UInt: Watched]>([:])
    private let key: UInt

    /// Starts counting. Call this inside a transaction of the connection.
    ///
    /// - Parameter during: called in the middle of each sync.
    init(_ handle: OpaquePointer?, ofDatabase: Bool = false, during: (@Sendable () -> Void)? = nil) {
        var file: UnsafeMutablePointer<sqlite3_file>?
        let which = ofDatabase ? SQLITE_FCNTL_FILE_POINTER : SQLITE_FCNTL_JOURNAL_POINTER
        sqlite3_file_control(handle, "main", which, &file)
        guard let file, let methods = file.pointee.pMethods else { preconditionFailure("no such file is open") }
        let key = UInt(bitPattern: file)
        let table = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        table.initialize(to: methods.pointee)
        table.pointee.xSync = { file, flags in
            let key = UInt(bitPattern: file)
            let (address, fails, during) = SyncGauge.watched.withLock { watched in
                watched[key]?.count += 1
                return (watched[key]?.methods ?? 0, watched[key]?.fails ?? false, watched[key]?.during)
            }
            during?()
            // This is SQLITE_IOERR_FSYNC, a macro that Swift cannot import.
            if fails { return SQLITE_IOERR | 4 << 8 }
            return UnsafePointer<sqlite3_io_methods>(bitPattern: address)?.pointee.xSync(file, flags) ?? SQLITE_IOERR
        }
        let address = UInt(bitPattern: methods)
        SyncGauge.watched.withLock { $0[key] = Watched(methods: address, during: during) }
        file.pointee.pMethods = UnsafePointer(table)
        self.key = key
    }

    var count: Int { Self.watched.withLock { $0[key]?.count ?? 0 } }

    func fail() { Self.watched.withLock { $0[key]?.fails = true } }
}
