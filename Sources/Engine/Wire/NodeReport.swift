/// Condition of a node, for the operators of the centre. A territory sends it after the welcome, and again after a
/// noticeable change. A member of the centre sends it in its `PeerState`. Release and level are in the greeting.
package struct NodeReport: Hashable, Sendable {
    /// Result of a task that operators repeat, such as a backup.
    package struct Outcome: Hashable, Sendable {
        /// Time of the last success, in Unix milliseconds; 0 if there was none or it is not known.
        package var milliseconds: UInt64
        /// True if a later attempt failed.
        package var hasFailedSince: Bool

        package init(milliseconds: UInt64 = 0, hasFailedSince: Bool = false) {
            self.milliseconds = milliseconds
            self.hasFailedSince = hasFailedSince
        }
    }

    /// Message of the node's log.
    package struct LoggedError: Hashable, Sendable {
        package var milliseconds: UInt64
        package var text: String

        package init(milliseconds: UInt64, text: String) {
            self.milliseconds = milliseconds
            self.text = text
        }
    }

    /// Cards that the node refused to the program of a sender in one month.
    package struct Refused: Hashable, Sendable {
        package var sender: String
        /// Month of the refusals: `2026-11`.
        package var month: String
        package var count: UInt64

        /// Largest number of such elements in a report.
        package static let most = 1_000

        package init(sender: String, month: String, count: UInt64) {
            self.sender = sender
            self.month = month
            self.count = count
        }
    }

    /// Free space on the disk of the node's directory.
    package var freeBytes: UInt64
    /// End of the node's certificate, in Unix seconds.
    package var certificateEnd: UInt64
    package var backup: Outcome
    /// Last rehearsed restore of a backup.
    package var rehearsal: Outcome
    /// Last serious error; nil if there was none since the start of the node.
    package var error: LoggedError?
    /// First end of a certificate that the operator gave for HTTPS, in Unix seconds, if it is near. Otherwise 0.
    package var webCertificateEnd: UInt64
    package var refused: [Refused]
    /// Disks that have a new number: 1 or 2. It is 0 for a node without a partner.
    package var copies: UInt32 = 0
    /// Time since which `copies` is 1, in Unix milliseconds. Otherwise 0.
    package var oneCopySince: UInt64 = 0
    /// Time of the oldest backup of the node's keys that still exists, in Unix milliseconds; 0 if there is none.
    package var oldestKeysMilliseconds: UInt64 = 0
    /// True if a database of the node has no page checksums yet.
    package var lacksChecksums = false
    /// Name of a database in which the node has found damage; empty if it knows none.
    package var damagedFile = ""

    package init(
        freeBytes: UInt64, certificateEnd: UInt64, backup: Outcome = Outcome(), rehearsal: Outcome = Outcome(),
        error: LoggedError? = nil, webCertificateEnd: UInt64 = 0, refused: [Refused] = []
    ) {
        self.freeBytes = freeBytes
        self.certificateEnd = certificateEnd
        self.backup = backup
        self.rehearsal = rehearsal
        self.error = error
        self.webCertificateEnd = webCertificateEnd
        self.refused = refused
    }

    /// Returns true if an operator should see this report in place of `last`. The free space changes with every
    /// document, so it counts only after a change by a tenth.
    package func differsNoticeably(from last: NodeReport) -> Bool {
        var other = last
        other.freeBytes = freeBytes
        let change = freeBytes > last.freeBytes ? freeBytes - last.freeBytes : last.freeBytes - freeBytes
        return other != self || change > last.freeBytes / 10
    }
}

extension NodeReport: WireMessage {
    static var blank: NodeReport { NodeReport(freeBytes: 0, certificateEnd: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &freeBytes, "free bytes")
        try coder.value(2, &certificateEnd, "certificate")
        try coder.check(certificateEnd <= Self.latest / 1_000, .outOfRange("time"))
        try coder.value(3, &backup, "backup")
        try coder.value(4, &rehearsal, "rehearsal")
        try coder.value(5, &error, "error")
        try coder.value(6, &webCertificateEnd, "web certificate")
        try coder.check(webCertificateEnd <= Self.latest / 1_000, .outOfRange("time"))
        try coder.list(7, &refused, "refused cards", most: Refused.most)
        try coder.value(8, &copies, "copies")
        try coder.value(9, &oneCopySince, "time")
        try coder.value(10, &oldestKeysMilliseconds, "time")
        try coder.check(max(oneCopySince, oldestKeysMilliseconds) <= Self.latest, .outOfRange("time"))
        try coder.value(11, &lacksChecksums, "checksums")
        try coder.value(12, &damagedFile, "damaged file")
    }

    /// Latest time that a report can name, in Unix milliseconds: the year 9999. Later ones cannot be written as a date.
    fileprivate static let latest: UInt64 = 253_402_300_799_000
}

extension NodeReport.Outcome: WireMessage {
    static var blank: Self { Self() }
    var isLeftOut: Bool { self == Self() }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &milliseconds, "time")
        try coder.check(milliseconds <= NodeReport.latest, .outOfRange("time"))
        try coder.value(2, &hasFailedSince, "failed")
    }
}

extension NodeReport.Refused: WireMessage {
    static var blank: Self { Self(sender: "", month: "", count: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &sender, "sender")
        try coder.value(2, &month, "month")
        try coder.value(3, &count, "refused cards")
        // Counts of all nodes and months are added up.
        try coder.check(count <= 1 << 40, .outOfRange("count"))
    }
}

extension NodeReport.LoggedError: WireMessage {
    static var blank: Self { Self(milliseconds: 0, text: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &milliseconds, "time")
        try coder.check(milliseconds <= NodeReport.latest, .outOfRange("time"))
        try coder.value(2, &text, "error")
    }
}
