import Storage

/// File with a note about backups that exists, but cannot be read.
struct UnreadNote: Error {
    let path: String

    /// Reads a note. Returns nil only if the file does not exist.
    static func value<Value: Decodable>(at path: String) throws(UnreadNote) -> Value? {
        let bytes: [UInt8]?
        do { bytes = try SmallFile.read(path, limit: 1 << 20) } catch { throw UnreadNote(path: path) }
        guard let bytes else { return nil }
        guard let value: Value = BackupJSON.value(bytes) else { throw UnreadNote(path: path) }
        return value
    }
}
