package import Records
package import Storage

/// Downlink that starts again at its first item. The shard skips or replaces what it already holds.
extension TerritoryStore {
    /// Lets the centre send the whole downlink again. Its items bring the keys of other authors' blocks.
    package func restartDownlink() throws(StorageError) {
        try file.transaction { connection in
            try connection.execute("UPDATE state SET downlink = 0")
            // Notices have no address, so the shard could not recognise repeated ones.
            try connection.execute("DELETE FROM notices WHERE id > 0")
        }
    }

    /// Returns true if the shard already holds the decision at this address.
    package func holdsDecision(_ at: LogAddress) throws(StorageError) -> Bool {
        try file.read { connection in
            return try connection.holds("SELECT 1 FROM decisions WHERE at = ?", at.packed)
        }
    }
}
