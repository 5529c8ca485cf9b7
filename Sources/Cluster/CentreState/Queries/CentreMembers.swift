package import Consensus
import Records
package import Storage
import Vault

/// Nodes of the centre, by the numbers of their seats.
extension CentreStore {
    package struct StoredMember: Hashable, Sendable {
        package var replica: ReplicaID
        package var name: String
        /// Address as HOST:PORT.
        package var address: String

        package init(replica: ReplicaID, name: String, address: String) {
            self.replica = replica
            self.name = name
            self.address = address
        }
    }

    /// Returns every node of the centre that ever reported an address, removed nodes included, ascending by number.
    package func members() throws(StorageError) -> [StoredMember] {
        try file.read { try Self.members($0) }
    }

    static func members(_ connection: Connection) throws -> [StoredMember] {
        return try connection.rows("SELECT number, name, address FROM member ORDER BY number") {
            StoredMember(replica: ReplicaID(UInt64($0.integer(0))), name: $0.text(1), address: $0.text(2))
        }
    }

    /// Returns the first leaf number that no applied entry of the centre has used for a block.
    package func nextOwnLeaf() throws(StorageError) -> UInt64 {
        try file.read { connection in
            var counters = CentreCounters(connection: connection)
            return UInt64(try counters.value(CentreCounters.leaf))
        }
    }
}

/// Recoveries of the centre from one node's store after a lost quorum.
extension CentreStore {
    /// Returns the generation of the last recovery that this store has applied.
    package func generation() throws(StorageError) -> UInt32 {
        try file.read { try Self.generation($0) }
    }

    static func generation(_ connection: Connection) throws -> UInt32 {
        return try connection.row("SELECT IFNULL(MAX(generation), 0) FROM recovery") { UInt32(clamping: $0.integer(0)) }
            ?? 0
    }
}

extension CentreApply {
    /// Seats the node that continues the centre under a new number. Every number that is assigned later is then
    /// greater.
    func takeRecovery(_ recovery: Recovery, at: LogAddress) throws {
        let number = AuthorNumber(recovery.number)
        let genesis = LogChain.genesis(cluster: store.cluster, author: number.number)
        let seat = try connection.statement(
            """
            INSERT OR IGNORE INTO author(number, role, territory, name, seat, last, digest)
            VALUES(?, 'centre', 'centre', ?, (SELECT COUNT(*) + 1 FROM author WHERE territory = 'centre'), 0, ?)
            """)
        try seat.run(Int64(number.number), recovery.name, genesis.digest.bytes)
        seated(CentreAuthor(number: number, territory: "centre", last: 0, digest: genesis.digest, salt: nil))
        let member = try connection.statement("INSERT OR REPLACE INTO member(number, name, address) VALUES(?, ?, ?)")
        try member.run(Int64(number.number), recovery.name, recovery.address)
        let row = try connection.statement("INSERT OR IGNORE INTO recovery(generation, number, at) VALUES(?, ?, ?)")
        try row.run(Int64(recovery.generation), Int64(number.number), at.packed)
        try beginGathering(recovery, at: at)
    }
}
