/// An order of the centre about a territorial office: the office is opened, closed, gets another node, or a bandwidth
/// cap.
package struct TerritoryAct: Hashable, Sendable {
    package enum Verb: UInt8, Hashable, Sendable, CaseIterable {
        /// Opens an office before its node joins.
        case added = 1
        /// Closes an office and its seats at once, as earlier programs did. Its records go to the successor.
        case retired = 2
        /// Gives an office another node. The centre ignores its earlier nodes, or the one node that `name` names.
        case reseated = 3
        /// Transfers the next part of a closed office's records to its successor. The centre determines the records
        /// when it applies the order.
        case handed = 4
        /// Limits the speed and the hours at which an office's data uses the link.
        case capped = 5
        /// Closes an office. The centre accepts the log of each of its nodes until `drained` or `abandoned` ends it.
        case closing = 6
        /// Ends the log of the seat in `name`, whose node has acknowledged the closure.
        case drained = 7
        /// Closes an office if it is still open, and ends all its logs with whatever they have not delivered.
        case abandoned = 8
        /// Accepts the log of the seat in `name` again, because its node can have entries that the closure cut off.
        case resumed = 9

        /// The name of the order in the audit log.
        package var action: String {
            switch self {
            case .added: "territory.added"
            case .retired, .closing: "territory.retired"
            case .reseated: "territory.reseated"
            case .handed: "territory.handed"
            case .capped: "territory.capped"
            case .drained: "territory.drained"
            case .abandoned: "territory.abandoned"
            case .resumed: "territory.resumed"
            }
        }
    }

    package var verb: Verb
    package var territory: String
    /// The territory that gets the records of a closed office; empty if none does.
    package var successor: String
    /// The name of a new office. For `reseated`: the only node to close; empty for all.
    package var name: String
    /// The limit of `capped` in bytes per second; 0 for no limit.
    package var rate: UInt32
    /// The minutes of the day (UTC+5) between which data may flow, for `capped`.
    package var from: UInt16
    package var to: UInt16
    package var act: Decision.Act

    package init(
        verb: Verb, territory: String, successor: String = "", name: String = "", rate: UInt32 = 0, from: UInt16 = 0,
        to: UInt16 = 0, act: Decision.Act
    ) {
        self.rate = rate
        self.from = from
        self.to = to
        self.verb = verb
        self.territory = territory
        self.successor = successor
        self.name = name
        self.act = act
    }
}

/// The transfer of a record to another territory. The holders of a record are a set like any other: the address of this
/// entry is the dot of the new holder, and `releases` names the dots that the author saw and replaces.
package struct RecordTransfer: Hashable, Sendable {
    package var record: RecordID
    /// The new holder; empty if holders are only released.
    package var to: String
    /// The dots of holders that get no more entries of the record: the openings and transfers that made them holders.
    package var releases: [LogAddress]
    package var act: Decision.Act

    package init(record: RecordID, to: String, releases: [LogAddress] = [], act: Decision.Act) {
        self.record = record
        self.to = to
        self.releases = releases
        self.act = act
    }
}

/// The territories that hold a record: those that opened or received it, without those that were released. Both are
/// grow-only sets, so openings, transfers and releases can arrive in any order.
package struct RecordHolders: Hashable, Sendable {
    package struct Holder: Hashable, Sendable {
        package var dot: LogAddress
        package var territory: String
    }

    private var added: Set<Holder> = []
    private var released: Set<LogAddress> = []

    package init() {}

    package mutating func add(_ territory: String, dot: LogAddress) {
        added.insert(Holder(dot: dot, territory: territory))
    }

    /// Releases a holder. The release can arrive before the holder itself.
    package mutating func release(_ dot: LogAddress) { released.insert(dot) }

    package mutating func merge(_ other: RecordHolders) {
        added.formUnion(other.added)
        released.formUnion(other.released)
    }

    /// The present holders, ascending by dot.
    package var holders: [Holder] {
        added.filter { !released.contains($0.dot) }.sorted { $0.dot.packed < $1.dot.packed }
    }

    /// The territories of the present holders, ascending, without duplicates.
    package var territories: [String] { Set(holders.map(\.territory)).sorted() }
}
