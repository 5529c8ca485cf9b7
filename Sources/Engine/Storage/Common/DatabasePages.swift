/// View of an open database for the background scan. It verifies pages, and gives no access to rows.
package struct DatabasePages: Sendable {
    package typealias Check = @Sendable (_ first: Int, _ count: Int) throws(StorageError) -> Int?

    /// Name of the file in its folder.
    package let name: String
    package let pageBytes: Int
    package let hasChecksums: Bool
    /// Returns the first mismatch that a query or a check has met in the file.
    package let damage: @Sendable () -> StorageError?
    /// Verifies pages as `DatabaseFile.checkPages` does.
    package let check: Check

    /// - Parameter name: name or path of the file.
    package init(
        name: String, pageBytes: Int, hasChecksums: Bool, damage: @escaping @Sendable () -> StorageError?,
        check: @escaping Check
    ) {
        self.name = name.split(separator: "/").last.map { String($0) } ?? name
        self.pageBytes = pageBytes
        self.hasChecksums = hasChecksums
        self.damage = damage
        self.check = check
    }

    package init(_ file: DatabaseFile, pageBytes: Int = 4096) {
        self.init(
            name: file.path, pageBytes: pageBytes, hasChecksums: file.hasChecksums, damage: { file.damage },
            check: { first, count throws(StorageError) -> Int? in try file.checkPages(from: first, count: count) })
    }
}

extension Keyring {
    package var pages: DatabasePages { DatabasePages(file) }
}

extension NodeIndex {
    package var pages: DatabasePages { DatabasePages(file, pageBytes: IndexLimits.pageBytes) }
}
