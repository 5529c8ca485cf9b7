/// Limits of sizes and times for both ends of the link.
package enum UplinkLimits {
    /// Version of the messages.
    package static let version: UInt32 = 1
    /// Maximum bytes of entries in one batch (design, "Link"): about 1,500 documents, which share the cost of a sync.
    /// A larger batch would need several times its size in memory at the centre, where it is received, proposed,
    /// prepared and applied.
    package static let batchBytes = 1 << 20
    /// Minimum size of a batch on a slow link: two seconds at 64 kbit/s.
    package static let leastBatchBytes = 16 << 10
    /// Size of the first batch of a session, when the speed of the link is unknown.
    package static let firstBatchBytes = 32 << 10
    /// Maximum number of entries in one batch. Their digests take about 20 ms.
    package static let batchEntries = 16_384
    /// Maximum number of batches in flight: one in transit, one being applied, and one that keeps the link busy. More
    /// would only wait in front of a slow link and delay all other messages.
    package static let maxBatchesInFlight = 3
    /// Maximum bytes of entries in flight from one territory.
    package static let windowBytes: UInt32 = 3 << 20
    /// Minimum of that window if many links share the centre's memory: two seconds at 1 Mbit/s.
    package static let leastWindowBytes: UInt32 = 256 << 10
    /// Maximum bytes of downlink items in flight to one territory.
    package static let downlinkWindowBytes = 2 << 20
    /// Maximum bytes of downlink items that a territory holds back until both logs are compared: the window, and a
    /// message that can exceed it by one large item.
    package static let unreadBytes = downlinkWindowBytes + 2 * downlinkBytes
    /// Maximum bytes of items in one downlink message.
    package static let downlinkBytes = 512 << 10
    /// Maximum number of items in one downlink message.
    package static let downlinkItems = 1 << 12
    /// Maximum bytes of receipts in one `told` message: about 100,000 entries.
    package static let numberReportBytes = 512 << 10
    /// Downlink position in the hello of a node that must first receive its former logs.
    package static let noDownlink: UInt64 = .max
    /// Maximum backlog that is accepted: more than a log can have. A damaged value must not overflow a sum.
    package static let backlog: UInt64 = 1 << 40
    /// Size of a session token in bytes.
    package static let sessionTokenBytes = 16
    /// Time to an acknowledgement below which the next batches are twice as large.
    package static let quickMilliseconds: UInt64 = 1_000
    /// Time to an acknowledgement above which the next batches are half as large. So a batch takes about two seconds to
    /// transmit.
    package static let slowMilliseconds: UInt64 = 4_000
    /// Time after which a keep-alive is sent.
    package static let keepAliveMilliseconds: UInt64 = 3_000
    /// Time without a message after which the other end counts as disconnected.
    package static let deadMilliseconds: UInt64 = 9_000
    /// Pause before the next dial. It doubles from the first to the last of these values.
    package static let dialPauses: ClosedRange<UInt64> = 200...5_000
    /// Number of rounds of dials that follow each other after `quickPause` while the centre elects a leader.
    package static let quickRounds = 16
    package static let quickPause: ClosedRange<UInt64> = 100...150
    /// Time limit for each phase of a dial if another route is ready.
    package static let hurriedMilliseconds: UInt64 = 1_000
    /// Bandwidth of an idle connection. Unsuccessful dials back off towards this rate.
    package static let idleBytesPerSecond: UInt64 = 25
    /// Longest pause after such dials, unless the cap demands more.
    package static let longestPause: UInt64 = 300_000
    /// Number of refusals after which a node that needs a new seat dials again at once.
    package static let quickRefusals = 2
    /// Pause after a refusal that only an operator can end.
    package static let refusedPause: ClosedRange<UInt64> = 15_000...30_000
}
