import Storage

/// File with a note about backups that exists, but cannot be read.
struct UnreadableBackupNote: Error {
    let path: String

    /// Reads a note. Returns nil only if the file does not exist.
    static func value<Value: Decodable>(at path: String) throws(UnreadableBackupNote) -> Value? {
        let bytes: [UInt8]?
        do { bytes = try SmallFile.read(path, limit: 1 << 20) } catch { throw UnreadableBackupNote(path: path) }
        guard let bytes else { return nil }
        guard let value: Value = BackupJSON.value(bytes) else { throw UnreadableBackupNote(path: path) }
        return value
    }
}
