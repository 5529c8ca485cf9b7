import Synchronization

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Damaged pages that the connections of this process have met. A node polls them, so it reacts even if the code that
/// met the damage has handled the error.
package enum PageDamage {
    /// Identity of a file. A repair puts another file at the same path.
    struct File: Hashable {
        private let device: UInt64
        private let inode: UInt64

        init?(_ path: String) {
            var status = stat()
            guard stat(path, &status) == 0 else { return nil }
            device = UInt64(status.st_dev)
            inode = UInt64(status.st_ino)
        }
    }

    private struct Use {
        var connections = 0
        var finding: String?
    }

    private static let uses = Mutex<[File: Use]>([:])
    fileprivate static let sentence = "a page is not what was written"

    /// Returns the first damage in a database. The finding ends when the last connection to the file closes.
    package static func finding(in path: String) -> StorageError? {
        guard let file = File(path), let detail = uses.withLock({ $0[file]?.finding }) else { return nil }
        return error(detail, in: path)
    }

    static func error(_ detail: String, in path: String) -> StorageError {
        .damaged(file: path, what: "\(sentence) (\(detail))")
    }

    static func mismatch(ofPage number: Int) -> String { "page \(number) does not match its checksum" }

    static func note(_ detail: String, in file: File?) {
        guard let file else { return }
        uses.withLock { if $0[file]?.finding == nil { $0[file]?.finding = detail } }
    }

    static func opened(_ file: File) { uses.withLock { $0[file, default: Use()].connections += 1 } }

    static func closed(_ file: File) {
        uses.withLock { uses in
            uses[file]?.connections -= 1
            if uses[file]?.connections == 0 { uses[file] = nil }
        }
    }
}

extension StorageError {
    /// True if a checksum or SQLite has found a damaged page. Such damage can hide any number of rows.
    package var isPageDamage: Bool {
        if case .damaged(_, let what) = self { what.hasPrefix(PageDamage.sentence) } else { false }
    }
}
