import Records
package import Storage
import Wire

extension CentreStore {
    /// Returns the time and the program of the first leader's start; nil before that entry is applied.
    package func founding() throws(StorageError) -> (milliseconds: UInt64, software: String)? {
        let first: [Entry] = try file.read { connection in
            let select = try connection.statement(
                """
                SELECT bytes FROM archive WHERE at BETWEEN \(LogAddress(author: .centre, index: 1).packed)
                AND \(LogAddress(author: .centre, index: 8).packed) ORDER BY at
                """)
            defer { select.reset() }
            var entries: [Entry] = []
            while try select.next() { entries.append(try EntryCodec.decode(select.bytes(0))) }
            return entries
        }
        for entry in first {
            if case .control(.started(_, let software)) = entry.body { return (entry.stamp.milliseconds, software) }
        }
        return nil
    }
}
