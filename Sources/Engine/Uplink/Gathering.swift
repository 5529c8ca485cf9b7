/// Request for the confirmed numbers that a node received from a centre that has since lost data
/// (design, "Centre behind"). It precedes the welcome, and names the last positions that the recovered centre still
/// has.
package struct RecoveryNotice: Hashable, Sendable {
    /// Generation of the recovered centre.
    package var generation: UInt32
    package var author: UInt32
    /// Last entry of the author that the centre still has. The node sends later ones again.
    package var frontier: UInt64
    /// Last valid position of the territory's downlink. Later items came from the lost data.
    package var downlink: UInt64
    /// Last entry of the centre's own log that still exists.
    package var own: UInt64

    package init(generation: UInt32, author: UInt32, frontier: UInt64, downlink: UInt64, own: UInt64) {
        self.generation = generation
        self.author = author
        self.frontier = frontier
        self.downlink = downlink
        self.own = own
    }
}

/// Confirmed numbers that a node received for entries that the centre has lost. Those entries get the same numbers
/// again. Items are opaque here (`Wire.DownlinkItem`). They are in ascending order, without gaps, from the entry after
/// the frontier on.
package struct ReceivedNumbers: Hashable, Sendable {
    package var author: UInt32
    /// Last entry for which the node has received a number, up to this message.
    package var through: UInt64
    package var items: [[UInt8]]
    /// True in the last message of the report.
    package var isLast: Bool
    /// True if a partner (another node of the author's territory) has sent the report. The centre sets this. It then
    /// stops waiting for the author's own node, and still asks that node if it returns.
    package var isByPartner = false

    package init(author: UInt32, through: UInt64, items: [[UInt8]], isLast: Bool) {
        self.author = author
        self.through = through
        self.items = items
        self.isLast = isLast
    }
}
