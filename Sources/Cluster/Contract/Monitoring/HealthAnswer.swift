/// Member `health` of `GET /v1/node`: values for monitoring systems.
package struct HealthAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Health", Self.self)

    /// Position of a centre's node in the group.
    package struct Group: PlainAnswer {
        /// True if this node leads the centre.
        package var isLeader: Bool
        package var term: UInt64
        /// The last committed and the last applied index of the Raft log.
        package var committed: UInt64
        package var applied: UInt64

        private enum CodingKeys: String, CodingKey {
            case isLeader = "leads", term, committed, applied
        }

        package init(isLeader: Bool, term: UInt64, committed: UInt64, applied: UInt64) {
            self.isLeader = isLeader
            self.term = term
            self.committed = committed
            self.applied = applied
        }
    }

    /// True if there is no hindrance.
    package private(set) var isReady: Bool
    /// Reason why a territory's node cannot register documents, or a node of the centre cannot answer. Nil if it can.
    package var hindrance: String? {
        didSet { isReady = hindrance == nil }
    }
    package var openFiles: UInt64
    package var openFilesMost: UInt64
    /// Bytes of the write-ahead logs of all databases.
    package var logBytes: UInt64
    /// Lead of this machine's clock over those of other nodes; nil if no other clock is known.
    @OptionalMember package var clockAheadMilliseconds: Int64?
    /// Seconds since a territory's last contact with the centre; nil at the centre.
    @OptionalMember package var lastContactSeconds: UInt64?
    /// Seconds for which a territory's entries have waited on the line without one arriving; absent while they arrive.
    @OptionalMember package var stalledSeconds: UInt64?
    /// Nil at a territory.
    @OptionalMember package var group: Group?

    private enum CodingKeys: String, CodingKey {
        case isReady, hindrance, openFiles, openFilesMost = "open_files_limit", logBytes = "wal_bytes",
            clockAheadMilliseconds = "clock_ahead_ms", lastContactSeconds, stalledSeconds, group
    }

    package init(
        hindrance: String?, clockAheadMilliseconds: Int64?, openFiles: UInt64, openFilesMost: UInt64, logBytes: UInt64,
        lastContactSeconds: UInt64? = nil, group: Group? = nil
    ) {
        isReady = hindrance == nil
        self.hindrance = hindrance
        self.clockAheadMilliseconds = clockAheadMilliseconds
        self.openFiles = openFiles
        self.openFilesMost = openFilesMost
        self.logBytes = logBytes
        self.lastContactSeconds = lastContactSeconds
        self.group = group
    }
}
