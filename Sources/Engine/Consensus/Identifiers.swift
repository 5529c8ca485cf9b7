/// Number of one member of the group. A number is never reused: a node that lost its disk or was removed gets a new
/// one. `Membership.highest` enforces that.
package struct ReplicaID: Hashable, Comparable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }

    package init(integerLiteral value: UInt64) {
        number = value
    }

    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }

    package var description: String { "\(number)" }
}

/// Period with at most one leader, in ascending order (thesis §3.3). Zero is the time before the first election.
package struct Term: Hashable, Comparable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }

    package init(integerLiteral value: UInt64) {
        number = value
    }

    package var next: Term { Term(number + 1) }

    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }

    package var description: String { "\(number)" }
}

/// Index in the Raft log, from 1. Zero is before the first entry.
package struct LogIndex: Hashable, Strideable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }

    package init(integerLiteral value: UInt64) {
        number = value
    }

    package var next: LogIndex { LogIndex(number + 1) }

    /// Index before this one; zero stays zero.
    package var previous: LogIndex { LogIndex(number == 0 ? 0 : number - 1) }

    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }

    /// `Strideable` would compare by the distance, which traps on numbers from a damaged file.
    package static func == (left: Self, right: Self) -> Bool { left.number == right.number }

    package func distance(to other: LogIndex) -> Int { Int(other.number) - Int(number) }

    package func advanced(by count: Int) -> LogIndex { LogIndex(UInt64(Int(number) + count)) }

    package var description: String { "\(number)" }
}

/// Index and term of an entry. Together they identify its content, because a term has one leader, which writes each
/// index once.
package struct LogPosition: Hashable, Sendable, CustomStringConvertible {
    package var index: LogIndex
    package var term: Term

    package init(index: LogIndex, term: Term) {
        self.index = index
        self.term = term
    }

    /// Position before the first entry.
    package static let zero = LogPosition(index: 0, term: 0)

    /// Thesis §3.6.1: the higher last term wins; with equal terms, the longer log.
    package func isAtLeastAsUpToDate(as other: LogPosition) -> Bool {
        term > other.term || (term == other.term && index >= other.index)
    }

    package var description: String { "\(index)/\(term)" }
}

/// Number of a write in one run of a replica, ascending without gaps. A stored token means that this write and all
/// earlier ones are durable.
package struct WriteToken: Hashable, Comparable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }

    package init(integerLiteral value: UInt64) {
        number = value
    }

    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }

    package var description: String { "w\(number)" }
}
