/// View of an open database for the background scan. It verifies pages, and gives no access to rows.
package struct DatabasePages: Sendable {
    private let file: DatabaseFile
    package let pageBytes: Int

    package init(_ file: DatabaseFile, pageBytes: Int = 4096) {
        self.file = file
        self.pageBytes = pageBytes
    }

    /// Name of the file in its folder.
    package var name: String { file.path.split(separator: "/").last.map(String.init) ?? file.path }

    package var hasChecksums: Bool { file.hasChecksums }

    /// First mismatch that a query or a check has met in the file.
    package var damage: StorageError? { file.damage }

    /// Verifies pages as `DatabaseFile.checkPages` does.
    package func check(from first: Int, count: Int) throws(StorageError) -> Int? {
        try file.checkPages(from: first, count: count)
    }
}

extension Keyring {
    package var pages: DatabasePages { DatabasePages(file) }
}

extension NodeIndex {
    package var pages: DatabasePages { DatabasePages(file, pageBytes: IndexLimits.pageBytes) }
}
