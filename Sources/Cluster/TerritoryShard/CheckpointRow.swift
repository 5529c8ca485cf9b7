import Storage
import Vault

/// Stores the centre's newest checkpoint, in the transaction of the downlink items that it covers.
///
/// The checkpoint is row 0 of `notices`.
enum CheckpointRow {
    static func save(_ checkpoint: [UInt8], _ connection: Connection) throws {
        try connection.statement("INSERT OR REPLACE INTO notices(id, code, text) VALUES(0, 'checkpoint', ?)")
            .run(Hex.encode(checkpoint))
    }

    /// Returns no bytes if the centre has sent no checkpoint.
    static func load(_ connection: Connection) throws -> [UInt8] {
        try connection.row("SELECT text FROM notices WHERE id = 0") { Hex.decode($0.text(0)) } ?? []
    }
}
