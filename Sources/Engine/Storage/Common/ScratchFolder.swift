#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Folder for temporary files that only its owner can read. It is deleted with this value and contains no folders.
final class ScratchFolder: Sendable {
    let path: String

    init() throws(StorageError) {
        let path = try SmallFile.makeTemporaryFolder(in: getenv("TMPDIR").map { String(cString: $0) } ?? "/tmp")
        self.path = path
    }

    deinit {
        // An error is harmless: remaining files are in a folder for temporary files.
        try? SmallFile.removeFolder(path)
    }
}

extension SmallFile {
    /// Makes a new folder of mode 0700 with a free name, and returns its path.
    package static func makeTemporaryFolder(in parent: String) throws(StorageError) -> String {
        var template = Array("\(parent)/esep-XXXXXX".utf8CString)
        guard let made = mkdtemp(&template) else { throw failure(parent) }
        return String(cString: made)
    }
}
