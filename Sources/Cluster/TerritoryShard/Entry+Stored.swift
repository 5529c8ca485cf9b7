package import Records
package import Storage
import Wire

extension Entry {
    /// Decodes an entry of a shard. The node has decoded each entry before it stored it, so a failure is damage.
    package init(stored bytes: [UInt8], at address: LogAddress) throws(StorageError) {
        guard let entry = try? EntryCodec.decode(bytes) else {
            throw .damaged(file: "store.sqlite", what: "entry \(address.index) of author \(address.author.number)")
        }
        self = entry
    }
}
