package import Consensus
package import Records
import Roles
package import Storage
import StoreBase

/// Keys of destroyed blocks, which every node of the centre deletes.
package struct CentreErasures {
    let store: CentreStore

    /// Order to delete the key of one block. Orders are numbered from 1, equally at every node.
    package struct Order: Hashable, Sendable {
        package var number: UInt64
        package var author: AuthorNumber
        package var leaf: UInt64
        package var index: LogIndex
    }

    /// Returns the next orders whose act is on this node's disk. After a power loss the node applies the last entries
    /// of the log again, and needs all keys for the entries before the act.
    package func orders(after number: UInt64, limit: Int) throws(StorageError) -> [Order] {
        let orders = try store.file.read { connection in
            return try connection.rows(
                "SELECT n, author, leaf, idx FROM erased_key WHERE n > ? ORDER BY n LIMIT ?",
                Int64(number), Int64(limit)
            ) {
                Order(
                    number: UInt64($0.integer(0)), author: AuthorNumber(UInt32($0.integer(1))),
                    leaf: UInt64($0.integer(2)), index: LogIndex(UInt64($0.integer(3))))
            }
        }
        guard let last = orders.last else { return [] }
        if store.file.durableMark < last.index.number { try makeDurable() }
        let durable = LogIndex(store.file.durableMark)
        return orders.filter { $0.index <= durable }
    }

    private func makeDurable() throws(StorageError) { try CentreStore.makeDurable(store.file) }

    /// Returns the number of the last order; 0 if there is none.
    package func last() throws(StorageError) -> UInt64 {
        try store.file.read { connection in
            return try connection.row("SELECT IFNULL(MAX(n), 0) FROM erased_key") { UInt64($0.integer(0)) } ?? 0
        }
    }

    /// Returns true if the key of a block must be deleted. The block is closed from then on, also while a node still
    /// has the key.
    static func isErased(_ block: SealedBlock, by author: AuthorNumber, _ connection: Connection) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM erased_key WHERE author = ? AND leaf = ?", Int64(author.number), Int64(block.leaf))
    }

    /// Stores that an author's node has deleted the keys of a matter's data, if the entry confirms that.
    static func note(_ access: AccessEntry, by author: AuthorNumber, _ connection: Connection) throws {
        guard access.action == PersonalAct.erasedAction, author != .centre else { return }
        let insert = try connection.statement("INSERT OR IGNORE INTO confirmed_erasure(matter, author) VALUES(?, ?)")
        try insert.run(Int64(clamping: access.position), Int64(author.number))
    }

    /// Returns the territories that have confirmed the destruction of a matter's data.
    package func territories(confirming matter: UInt32) throws(StorageError) -> Set<String> {
        try store.file.read { connection in
            let seats = try Self.confirmations(of: matter, among: CentreSeats(connection: connection).all(), connection)
            return Set(seats.given.map(\.territory)).subtracting(seats.awaited.map(\.territory))
        }
    }

    /// Returns the seats that have confirmed a destruction, and those in use that still have to.
    static func confirmations(
        of matter: UInt32, among all: [CentreSeat], _ connection: Connection
    ) throws -> (given: [CentreSeat], awaited: [CentreSeat]) {
        let authors = try connection.rows("SELECT author FROM confirmed_erasure WHERE matter = ?", Int64(matter)) {
            AuthorNumber(UInt32($0.integer(0)))
        }
        // Each node in use has keys of its own. It needs no confirmation if a seat that it continues gave one.
        let awaited = all.filter { seat in
            seat.isInUse && !([seat] + all.succeeded(by: seat.author)).contains { authors.contains($0.author) }
        }
        return (all.filter { authors.contains($0.author) }, awaited)
    }

    /// Returns the stamps of the destructions, by matter.
    package func stamps() throws(StorageError) -> [UInt32: Stamp] {
        let register = store.lawInForce.current.personal
        return try store.file.read { try Self.stamps(of: register, $0) }
    }

    static func stamps(of register: PersonalRegister, _ connection: Connection) throws -> [UInt32: Stamp] {
        let stamps = try connection.rows(
            """
            SELECT journal.stamp FROM decision CROSS JOIN journal ON journal.at = decision.at
            WHERE journal.action = ? ORDER BY decision.at
            """, PersonalAct.Verb.destroy.action
        ) { Stamp(bits: UInt64(bitPattern: $0.integer(0))) }
        return Dictionary(uniqueKeysWithValues: zip(register.destroyed, stamps))
    }

    /// Returns the territories that count for a destruction, each with true if it has confirmed. All that have ever had
    /// a node count. A closed body gets no acts, so it counts only if it had the data.
    ///
    /// This follows from the log alone: a new leader has not heard of any territory yet.
    package func holders(of matter: PersonalRegister.Matter) throws(StorageError) -> [String: Bool] {
        let bodies = Dictionary(try store.seats().map { ($0.territory, $0.isInUse) }) { $0 || $1 }
        let confirmed = try territories(confirming: matter.number)
        let had = bodies.values.contains(false) ? try store.personalData.territories(thatHad: matter.parts) : []
        var holders: [String: Bool] = [:]
        for (territory, isOpen) in bodies where isOpen || had.contains(territory) {
            holders[territory] = confirmed.contains(territory)
        }
        return holders
    }

    /// Returns the last order of a matter, and the number of its blocks. Nil if it has none.
    package func last(of matter: UInt32) throws(StorageError) -> (number: UInt64, blocks: UInt64)? {
        try store.file.read { connection in
            let select = try connection.statement("SELECT MAX(n), COUNT(*) FROM erased_key WHERE matter = ?")
            select.bind(Int64(matter))
            defer { select.reset() }
            guard try select.next(), !select.isNull(0) else { return nil }
            return (UInt64(select.integer(0)), UInt64(select.integer(1)))
        }
    }
}
