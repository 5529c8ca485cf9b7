package import Vault

/// Request for a new seat (writer identity), because the node's log cannot continue (design, "Lost data"). It replaces
/// the hello, or follows during a session. A repeated request with the same seed gets the same author.
package struct Reseat: Hashable, Sendable {
    /// Reason why the log cannot continue.
    package enum Cause: UInt8, Hashable, Sendable, CaseIterable {
        case behind = 1
        case diverged = 2
    }

    package var cluster: [UInt8]
    package var version: UInt32
    /// Author of the log that cannot continue, and the last index of that log.
    package var author: UInt32
    package var last: UInt64
    package var cause: Cause
    /// Seed of the new author's key tree.
    package var treeSeed: Secret
    package var wallMilliseconds: UInt64
    /// Latest session token of the node. If it is also the latest at the centre, an open session of this author belongs
    /// to this node, not to a copy.
    package var pass: [UInt8]

    package init(
        cluster: [UInt8], version: UInt32, author: UInt32, last: UInt64, cause: Cause, treeSeed: Secret,
        wallMilliseconds: UInt64, pass: [UInt8] = []
    ) {
        self.pass = pass
        self.cluster = cluster
        self.version = version
        self.author = author
        self.last = last
        self.cause = cause
        self.treeSeed = treeSeed
        self.wallMilliseconds = wallMilliseconds
    }
}

/// New seat, with the logs of the territory's former seats at the centre. Those logs no longer grow.
package struct Reseated: Hashable, Sendable {
    package var author: UInt32
    package var seat: UInt32
    /// Former logs, ascending by author.
    package var formers: [FormerLog]
    /// Keys of the former logs, without those of destroyed blocks.
    package var keys: [Key] = []

    /// Maximum number of keys. Their 250 KB must cross a slow link before the node's request times out.
    package static let keysMost = 5_000

    /// Node of an author's key tree.
    package struct Key: Hashable, Sendable {
        package var author: UInt32
        package var node: KeyNode

        package init(author: UInt32, node: KeyNode) {
            self.author = author
            self.node = node
        }
    }

    package init(author: UInt32, seat: UInt32, formers: [FormerLog]) {
        self.author = author
        self.seat = seat
        self.formers = formers
    }
}

/// Log of a former seat, as the centre has it. `node.json` stores it under the names of these properties.
package struct FormerLog: Codable, Hashable, Sendable {
    package var author: UInt32
    package var seat: UInt32
    package var last: UInt64
    /// Last index that the seat's node reported. The centre never received the entries after `last`.
    package var told: UInt64

    package init(author: UInt32, seat: UInt32, last: UInt64, told: UInt64) {
        self.author = author
        self.seat = seat
        self.last = last
        self.told = told
    }
}

/// Request for entries of a former log after one that the node has. A `Batch` answers. If the digest differs from the
/// centre's, the batch starts with the first entry of the log.
package struct FormerLogRequest: Hashable, Sendable {
    package var author: UInt32
    package var after: UInt64
    package var digest: Digest
    package var maximumBytes: UInt32

    package init(author: UInt32, after: UInt64, digest: Digest, maximumBytes: UInt32) {
        self.author = author
        self.after = after
        self.digest = digest
        self.maximumBytes = maximumBytes
    }
}
