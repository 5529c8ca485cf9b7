/// First message of each side of a connection. It describes the node that sends it.
package struct Greeting: Hashable, Sendable {
    /// `Limits.version` of the node.
    package var version: UInt32
    package var cluster: [UInt8]
    package var software: String
    /// Major version of the node's program.
    package var level: Level
    /// Number drawn at random at each start of the node's process; 0 from a program that does not send it.
    package var life: UInt64
    /// Major version of the node's group, if the node belongs to the centre. It rises with the upgrade entry, because
    /// a member with an older program stops when it hears a higher one.
    package var groupLevel: Level
    /// Clock of the node, in milliseconds since 1970; 0 from a program that does not send it.
    package var wallMilliseconds: UInt64
    /// Last index of the node's Raft log, if the node belongs to the centre; 0 if the index is not sent.
    package var logEnd: UInt64

    package init(
        version: UInt32, cluster: [UInt8], software: String, level: Level = .first, life: UInt64 = 0,
        groupLevel: Level = .first, wallMilliseconds: UInt64 = 0, logEnd: UInt64 = 0
    ) {
        self.logEnd = logEnd
        self.wallMilliseconds = wallMilliseconds
        self.version = version
        self.cluster = cluster
        self.software = software
        self.level = level
        self.life = life
        self.groupLevel = groupLevel
    }
}

extension Greeting: WireMessage {
    static var blank: Greeting { Greeting(version: 0, cluster: [], software: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &version, "version")
        try coder.value(2, &cluster, "cluster")
        try coder.value(3, &software, "software")
        try coder.value(4, &level, "level")
        try coder.fixed(5, &life, "life")
        try coder.value(6, &groupLevel, "level")
        try coder.value(7, &wallMilliseconds, "time")
        try coder.value(8, &logEnd, "index")
    }
}

/// Level 1 is left out.
extension Level: NumberValue {
    var coded: UInt64 { self == .first ? 0 : UInt64(number) }

    init?(coded: UInt64) {
        guard let number = UInt32(exactly: coded) else { return nil }
        self.init(number: max(1, number))
    }
}
