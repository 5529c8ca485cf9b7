import CSQLite

extension Connection {
    /// Nil for a database without a file.
    var filter: DatabaseFilter? { FileLayer.filter(of: handle) }

    var hasChecksums: Bool { filter?.format?.hasChecksums ?? true }

    /// Leaves room for checksums in a new database, and in the copies of `VACUUM`. Existing pages keep their format.
    func reserveChecksumBytes() {
        var bytes = PageFormat.reservedBytes
        sqlite3_file_control(handle, "main", SQLITE_FCNTL_RESERVE_BYTES, &bytes)
    }

    /// Verifies all pages, also free ones, and describes the mismatches.
    ///
    /// - Precondition: the file is complete without its write-ahead log.
    /// - Parameter goesOn: called after each 256 pages; an error that it throws ends the check.
    func mismatchingPages(
        limit: Int, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) -> [String] {
        guard let filter else { return [] }
        var findings: [String] = []
        var next: Int? = 1
        while let first = next, findings.count < limit {
            try goesOn()
            switch try filter.scan(from: first, count: 256) {
            case .sound(let following):
                next = following
            case .mismatch(let page):
                findings.append(PageDamage.mismatch(ofPage: page))
                filter.note(PageDamage.mismatch(ofPage: page))
                next = page + 1
            }
        }
        return findings
    }

    /// Returns the error for a result code, and records a damaged page.
    func failure(_ code: Int32, message: String) -> StorageError {
        let detail = code == FileLayer.mismatch ? filter?.lastMismatch ?? "a checksum does not match" : message
        let error = StorageError(sqlite: code, message: detail, file: file)
        guard error.isPageDamage else { return error }
        filter?.note(detail)
        metDamage = metDamage ?? error
        return error
    }
}
