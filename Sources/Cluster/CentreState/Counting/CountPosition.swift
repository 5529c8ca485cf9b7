package import Consensus
package import Records
import Roles
import Storage
import StoreBase

/// Position in the Raft log at which a count was made, with the frontiers there. The log up to `index` determines all
/// values, so every voter gives the same count for the same position.
package struct CountPosition: Hashable, Sendable {
    package struct Frontier: Hashable, Sendable {
        package var territory: String
        /// Name of the node, if its territory has several in use.
        package var node: String?
        /// Author of a seat in use, and the number of its entries that the centre holds.
        package var author: AuthorNumber
        package var last: UInt64
        /// Unix milliseconds at which the last entry was accepted. Nil without an entry, or if the clock was wrong.
        package var acceptedMilliseconds: UInt64?
        /// Unix milliseconds at which the first entry of the territory was accepted, whatever its node was then. Nil
        /// without an entry, or if the clock was wrong.
        package var beganMilliseconds: UInt64?
        /// True if the body was closed. The centre accepts no entries from a closed body.
        package var isClosed: Bool
        /// True if the last entry is the start of a node that continues for a restored one. Earlier entries can follow
        /// with their old stamps.
        package var isRestoring: Bool

        package init(
            territory: String, author: AuthorNumber, last: UInt64, acceptedMilliseconds: UInt64? = nil,
            isClosed: Bool = false, isRestoring: Bool = false
        ) {
            self.territory = territory
            self.author = author
            self.last = last
            self.acceptedMilliseconds = acceptedMilliseconds
            self.isClosed = isClosed
            self.isRestoring = isRestoring
        }
    }

    package var index: LogIndex
    /// Leader's time in the last applied proposal, in Unix milliseconds. Nil before the first proposal.
    package var milliseconds: UInt64?
    /// Frontiers of the watched seats, ascending by territory.
    package var frontiers: [Frontier]
    /// Questions to officials whether two persons are one.
    package var openQuestions = 0
    package var closedLoads: [ClosedLoad] = []
    /// True while a legacy register is open without a decision that states which periods it covers.
    package var hasUnconfirmedRegisters = false
}

extension CountPosition {
    /// Describes a count at a territory's node, which has no position in the Raft log.
    ///
    /// - Parameter began: Unix milliseconds of the territory's first entry.
    package init(territory: String, author: AuthorNumber, began: UInt64, now: UInt64, _ senders: SenderRegister) {
        var frontier = Frontier(territory: territory, author: author, last: 0, acceptedMilliseconds: now)
        frontier.beganMilliseconds = began
        self.init(
            index: LogIndex(0), milliseconds: now, frontiers: [frontier], closedLoads: senders.closedLoads,
            hasUnconfirmedRegisters: !senders.unconfirmedRegisters.isEmpty)
    }
}

extension CentreStore {
    /// Returns the position of a snapshot.
    ///
    /// - Parameter past: an earlier position to describe instead. Its open questions are not known.
    func position(_ connection: Connection, at past: PastFacts? = nil) throws -> CountPosition {
        let leader = try past?.milliseconds ?? Self.leaderMilliseconds(connection)
        var seats = try CentreSeats(connection: connection).all()
        if let past { seats = past.seats(among: seats) }
        let closed = Set(try Self.bodies(connection).filter { $0.closedBy != nil }.map(\.code))
        let restored = Set(try connection.rows("SELECT author FROM reseat") { AuthorNumber(UInt32($0.integer(0))) })
        let firstAuthors = Dictionary(seats.filter { $0.frontier > 0 }.map { ($0.territory, $0.author) }) {
            min($0, $1)
        }
        let watched = seats.watched
        let frontiers = watched.map { seat in
            var frontier = CountPosition.Frontier(
                territory: seat.territory, author: seat.author, last: seat.frontier,
                isClosed: closed.contains(seat.territory) && !seat.isInUse,
                isRestoring: restored.contains(seat.author))
            if watched.count(where: { $0.territory == seat.territory }) > 1 { frontier.node = seat.name }
            return frontier
        }
        let reading = CentreReading(store: self, connection: connection)
        let senders = past == nil ? law.nation.senders : try duties.senders(connection, at: past)
        let questions = try connection.statement("SELECT COUNT(*) FROM question")
        defer { questions.reset() }
        return CountPosition(
            index: try past?.index ?? Self.applied(connection), milliseconds: leader == 0 ? nil : leader,
            frontiers: try frontiers.map { frontier in
                guard frontier.last > 0 else { return frontier }
                var frontier = frontier
                let address = LogAddress(author: frontier.author, index: frontier.last)
                let entry = try reading.entry(address)
                frontier.acceptedMilliseconds = try reading.isSuspect(address) ? nil : entry.stamp.milliseconds
                let isStart = if case .control(.started) = entry.body { true } else { false }
                frontier.isRestoring = frontier.isRestoring && isStart
                let first = LogAddress(author: firstAuthors[frontier.territory] ?? frontier.author, index: 1)
                frontier.beganMilliseconds =
                    try reading.isSuspect(first) ? nil : reading.entry(first).stamp.milliseconds
                return frontier
            }, openQuestions: try past == nil && questions.next() ? Int(questions.integer(0)) : 0,
            closedLoads: senders.closedLoads, hasUnconfirmedRegisters: !senders.unconfirmedRegisters.isEmpty)
    }
}
