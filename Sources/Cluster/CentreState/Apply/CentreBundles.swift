package import Records
package import Storage

extension CentreStore {
    /// Returns the public keys that bundles were sealed to, in the order of their numbers. The last one is in use.
    package func bundleEpochs() throws(StorageError) -> [BundleEpoch] {
        try file.read { try Self.bundleEpochs($0) }
    }

    static func bundleEpochs(_ connection: Connection) throws -> [BundleEpoch] {
        let select = try connection.statement("SELECT number, key, open_from FROM bundle_epoch ORDER BY number")
        var epochs: [BundleEpoch] = []
        while try select.next() {
            epochs.append(
                BundleEpoch(
                    number: UInt32(clamping: select.integer(0)), key: select.bytes(1),
                    openFrom: UInt32(clamping: select.integer(2)), officer: ""))
        }
        return epochs
    }
}
