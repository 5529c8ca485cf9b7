/// File `place` in the folder of a Raft log. It identifies the file that marked the directory at the last start, so a
/// log that was restored from a copy contains an older identity.
package struct RaftDirectoryMark: DirectoryMarkKeeping {
    private let path: String
    private static let limit = 100

    /// - Parameter log: folder of the Raft log.
    package init(log: String) {
        path = log + "/place"
    }

    package func place() throws(StorageError) -> InodeMark? {
        guard let bytes = try SmallFile.read(path, limit: Self.limit) else { return nil }
        guard let place = InodeMark(text: String(decoding: bytes, as: UTF8.self).prefix { $0 != "\n" }) else {
            throw .damaged(file: path, what: "it does not name a file")
        }
        return place
    }

    package func keep(_ place: InodeMark?) throws(StorageError) {
        guard let place else {
            try SmallFile.remove([path])
            return try SmallFile.syncFolder(of: path)
        }
        try SmallFile.replace(path, with: Array((place.text + "\n").utf8))
    }

    /// Copies the identity to a log that replaces this one, or to its copy.
    package func copy(to other: RaftDirectoryMark) throws(StorageError) {
        if let place = try place() { try other.keep(place) }
    }
}
