package import Vault

/// Message on the link between a territory and the centre.
///
/// A session starts with `hello` and `welcome` or `refused`. Then the territory sends batches and receives frontiers,
/// and the centre sends downlink items and receives acknowledgements. Both send keep-alives. Authors, indices and
/// positions are plain integers, because this module does not know records.
package enum UplinkMessage: Hashable, Sendable {
    case hello(Hello)
    case welcome(Welcome)
    case refused(Refusal)
    case batch(Batch)
    case frontier(Frontier)
    case downlink(Downlink)
    /// The territory has stored its downlink up to this position.
    case downlinkTaken(position: UInt64)
    /// Sent at intervals. `backlog` is the number of the territory's entries without an acknowledgement; the centre
    /// sends 0. `isRestoring` is true while a restored territory may still add earlier entries with their old stamps.
    /// `hasStopped` is true once the node has stored the closure of its office, and registers nothing more.
    case keepAlive(wallMilliseconds: UInt64, backlog: UInt64, isRestoring: Bool = false, hasStopped: Bool = false)
    /// National query that a territory forwards for one of its callers. The bytes are opaque here and never stored.
    case question(number: UInt64, bytes: [UInt8])
    /// Answer to the query with this number, in the same session. Never stored.
    case answer(number: UInt64, bytes: [UInt8])
    /// Request for a new seat, in place of a hello or during a session. `reseated` or `refused` answers and ends the
    /// session.
    case reseat(Reseat)
    case reseated(Reseated)
    /// Request for entries of a former log, answered by `former`. The next request waits for the answer.
    case formerAsked(FormerLogRequest)
    case former(Batch)
    /// Sent once before the welcome, after the centre was recovered with loss. One or more `told` messages answer it.
    case recovered(RecoveryNotice)
    case told(ReceivedNumbers)
    /// The other logs of the territory. Sent before the welcome if there are any, and after changes.
    case logs([TerritoryLog])
    /// The node's replicas of those logs. Sent after the first `logs`, and after changes.
    case copies([LogCopy])
    /// Entries of another log of the territory, whose own node is absent. `logs` answers.
    case carried(BundledBatch)
}

/// First message of a territory in a session.
package struct Hello: Hashable, Sendable {
    package var cluster: [UInt8]
    package var version: UInt32
    package var author: UInt32
    package var last: UInt64
    package var digest: Digest
    /// Session token from the last welcome; empty in the first hello.
    package var pass: [UInt8]
    /// Last stored downlink position. `UplinkLimits.noDownlink` if the node cannot store downlink items yet.
    package var downlink: UInt64
    package var wallMilliseconds: UInt64
    /// Checkpoint that came with the last stored downlink items; empty if there was none.
    package var checkpoint: [UInt8]

    package init(
        cluster: [UInt8], version: UInt32, author: UInt32, last: UInt64, digest: Digest, pass: [UInt8],
        downlink: UInt64, wallMilliseconds: UInt64, checkpoint: [UInt8] = []
    ) {
        self.checkpoint = checkpoint
        self.cluster = cluster
        self.version = version
        self.author = author
        self.last = last
        self.digest = digest
        self.pass = pass
        self.downlink = downlink
        self.wallMilliseconds = wallMilliseconds
    }
}

/// The centre's answer to a hello, with its frontier and the session token for the next hello.
package struct Welcome: Hashable, Sendable {
    package var frontier: Frontier
    package var pass: [UInt8]
    package var wallMilliseconds: UInt64
    /// Maximum bytes of entries in flight: sent, and not yet covered by a frontier.
    package var windowBytes: UInt32
    /// Last downlink position that the centre has for this territory.
    package var downlinkLast: UInt64
    /// True if the centre can read batches in the slim form. A node that knows this form then uses it.
    package var takesSlimBatches: Bool
    /// Reason why the centre discards the batches of this session; nil if it accepts them.
    package var logRefusal: String?
    /// Closure of the node's office; nil while it is open. The node must stop registering, and send its last entries.
    package var closure: String?

    package init(
        frontier: Frontier, pass: [UInt8], wallMilliseconds: UInt64, windowBytes: UInt32, downlinkLast: UInt64,
        takesSlimBatches: Bool = false
    ) {
        self.takesSlimBatches = takesSlimBatches
        self.frontier = frontier
        self.pass = pass
        self.wallMilliseconds = wallMilliseconds
        self.windowBytes = windowBytes
        self.downlinkLast = downlinkLast
    }
}

/// Refusal of a hello or of a later message. It ends the session.
package struct Refusal: Hashable, Sendable, Error {
    package enum Code: UInt8, Hashable, Sendable, CaseIterable {
        case wrongCluster = 1
        case wrongVersion = 2
        case unknownAuthor = 3
        /// The author belongs to another territory than the certificate.
        case wrongName = 4
        /// The centre has entries that the territory lacks, because the node was restored from an older copy.
        case behind = 5
        /// Both logs have the same index with different digests.
        case diverged = 6
        /// The session token is stale, so a second copy of the data directory is in use. Only the latest token is
        /// valid, or its predecessor while the latest is unused.
        case cloned = 7
        case badBatch = 8
        case notLeader = 9
        case overloaded = 10
        /// The message is not allowed in this state, or is larger than agreed.
        case badMessage = 11
        /// The office was closed or has another node. The centre no longer accepts this one.
        case retired = 12

        /// False if the cause is the state of the centre, so that the refusal says nothing about the node or its log.
        package var isAboutLog: Bool { self != .notLeader && self != .overloaded }

        /// False if the same node can be accepted a moment later.
        package var isLasting: Bool {
            switch self {
            case .badBatch, .notLeader, .overloaded, .badMessage: false
            case .wrongCluster, .wrongVersion, .unknownAuthor, .wrongName, .behind, .diverged, .cloned, .retired: true
            }
        }
    }

    package var code: Code
    /// Message for the operator: the finding and the next step.
    package var reason: String

    package init(code: Code, reason: String) {
        self.code = code
        self.reason = reason
    }
}

/// Consecutive entries of one author, with the first index and the chained digest after the last entry. The digests
/// between are derived.
package struct Batch: Hashable, Sendable {
    package var author: UInt32
    package var first: UInt64
    package var entries: [[UInt8]]
    package var digest: Digest
    /// True if the message omits data that the receiver can derive. `entries` are complete in both forms.
    package var isSlim: Bool

    package init(author: UInt32, first: UInt64, entries: [[UInt8]], digest: Digest, isSlim: Bool = false) {
        self.isSlim = isSlim
        self.author = author
        self.first = first
        self.entries = entries
        self.digest = digest
    }
}

/// Last entry of an author's log that the centre has stored on a quorum.
package struct Frontier: Hashable, Sendable {
    package var author: UInt32
    package var index: UInt64
    package var digest: Digest

    package init(author: UInt32, index: UInt64, digest: Digest) {
        self.author = author
        self.index = index
        self.digest = digest
    }
}

/// Consecutive items of a territory's downlink. An item's bytes are opaque here (`Wire.DownlinkItem`).
package struct Downlink: Hashable, Sendable {
    package var first: UInt64
    package var items: [[UInt8]]
    /// The centre's authenticated statement of a state that has these items. It is opaque to territories.
    package var checkpoint: [UInt8]

    package init(first: UInt64, items: [[UInt8]], checkpoint: [UInt8] = []) {
        self.checkpoint = checkpoint
        self.first = first
        self.items = items
    }
}
