package import Storage

extension CentreStore {
    /// Runs the schema steps that a closed store lacks, and leaves it closed. Earlier releases then refuse the store.
    /// Throws for a store of another node or of a later release.
    package static func updateSchema(path: String, owner: FileOwner) throws(StorageError) {
        let file = try DatabaseFile(
            path: path, schema: CentreSchema.schema, owner: owner, durability: .durable,
            pageSize: CentreSchema.pageBytes
        ) { _ = try StoredUpgrade.admitting($0) }
        try file.closeWhole()
    }
}
