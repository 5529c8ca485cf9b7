package import Storage

extension CentreStore {
    package var pages: DatabasePages {
        let own = DatabasePages(file, pageBytes: CentreSchema.pageBytes)
        return DatabasePages(
            name: own.name, pageBytes: own.pageBytes, hasChecksums: own.hasChecksums, damage: { self.damage },
            check: own.check)
    }

    package var indexPages: DatabasePages { index.pages }
}
