import CentreState
import Foundation
package import Storage
import StoreBase
import TerritoryShard

/// Schema versions in the databases of a stopped node.
package enum SchemaVersions {
    /// Offset of `PRAGMA user_version` in the header of an SQLite file.
    private static let offset: UInt64 = 60

    /// Returns an error for the first file that a newer program has written. Returns nil if this program knows all.
    ///
    /// Only the headers are read, so nothing changes. While the newest header is still in a write-ahead log, the check
    /// at the opening of the file finds the difference. A newer index does not count, because it can be rebuilt.
    package static func newerFile(keyring: String, store: String, isCentre: Bool) -> StorageError? {
        let files = [(keyring, Keyring.schema), (store, isCentre ? CentreSchema.schema : TerritorySchema.schema)]
        for (path, schema) in files {
            let known = schema.steps.count + 1
            if let found = version(of: path), found > known {
                return .newer(file: path, known: known, found: found)
            }
        }
        return nil
    }

    private static func version(of path: String) -> Int? {
        guard let file = FileHandle(forReadingAtPath: path) else { return nil }
        defer { try? file.close() }
        guard (try? file.seek(toOffset: offset)) != nil, let bytes = try? file.read(upToCount: 4), bytes.count == 4
        else { return nil }
        return bytes.reduce(0) { $0 << 8 | Int($1) }
    }
}
