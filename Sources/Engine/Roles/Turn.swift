package import Basics
package import Records
package import Vault

/// Identifies a caller who waits for an answer. The shell assigns the number.
package struct Ticket: Hashable, Sendable {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }
}

/// Identifies one authenticated connection. The shell assigns the number and never reuses it.
package struct Session: Hashable, Sendable {
    package var number: UInt64

    package init(_ number: UInt64) {
        self.number = number
    }
}

/// Wall-clock and monotonic time of a turn (one event-loop iteration). The shell reads both clocks once a turn.
package struct Moment: Hashable, Sendable {
    /// Milliseconds since 1970 (UTC) by the node's own clock.
    package var wallMilliseconds: UInt64
    /// Milliseconds since the start of the process, by a clock that never jumps.
    package var steadyMilliseconds: UInt64

    package init(wallMilliseconds: UInt64, steadyMilliseconds: UInt64) {
        self.wallMilliseconds = wallMilliseconds
        self.steadyMilliseconds = steadyMilliseconds
    }
}

/// Document that is checked and encrypted, but has no number, timestamp or index yet.
package struct Draft: Sendable {
    package var act: DocumentAct
    /// For an opening, the record's id. For a correction or cancellation, the id of the document that it replaces: the
    /// opening of the record or a later correction. The turn then finds the record.
    package var record: RecordID
    /// Id of this document. It equals `record` unless the document corrects or cancels another.
    package var identity: RecordID
    /// Keyed digest of the content. It separates a repeated document from different content under the same id. Only the
    /// index stores it.
    package var content: Token
    package var kind: String
    package var edition: Day
    package var sender: String
    package var document: String
    package var writes: [Write]
    package var blocks: [SealedBlock]
    /// Blind tokens of the search terms, for this node's index.
    package var tokens: [Token]

    package init(
        act: DocumentAct, record: RecordID, identity: RecordID, content: Token, kind: String, edition: Day,
        sender: String, document: String, writes: [Write], blocks: [SealedBlock], tokens: [Token]
    ) {
        self.act = act
        self.record = record
        self.identity = identity
        self.content = content
        self.kind = kind
        self.edition = edition
        self.sender = sender
        self.document = document
        self.writes = writes
        self.blocks = blocks
        self.tokens = tokens
    }
}

/// Document that the node's index contains, with its address and the digest of its content.
package struct KnownDocument: Hashable, Sendable {
    package var at: LogAddress
    /// Nil if the node could not decrypt the block with the content.
    package var content: Token?
    /// Record of the document, and the address of the record's opening. For an opening, both are the document's own.
    package var record: RecordID
    package var opening: LogAddress
    package var number: Serial
    package var kind: String

    package init(
        at: LogAddress, content: Token?, record: RecordID, opening: LogAddress, number: Serial, kind: String
    ) {
        self.at = at
        self.content = content
        self.record = record
        self.opening = opening
        self.number = number
        self.kind = kind
    }
}

/// Result of one draft.
package enum SubmitOutcome: Hashable, Sendable {
    /// Stored under this provisional number.
    case registered(at: LogAddress, number: Serial)
    /// The same id and content were registered before under this number.
    case repeated(at: LogAddress, number: Serial)
    /// An earlier document with this id has other content. Nothing was stored.
    case otherContent
    /// Refused with a rule's code, such as V011. Nothing was stored.
    case refused(code: String, field: String)
    /// The entry would not decode, for the given reason. Nothing was stored.
    case unreadable(String)
    /// The node cannot register now, and stored nothing. The sender can submit the same document later.
    case unavailable(Unavailability)
}

/// Reason why a node accepts no documents at present. Reads are still served.
package enum Unavailability: Hashable, Sendable {
    case diskFull
    /// This node appends no documents. The text gives the reason, for example a refusal by the centre
    /// (design, "Lost data") or a wrong clock, and the remedy.
    case readOnly(String)
    /// This kind and year have no serials left, or another limit of the format is reached.
    case exhausted(String)
    /// The node has just started, and does not know yet if the centre has the same log.
    case starting
    /// The search index is not complete yet, so the node cannot tell if a document repeats another one.
    case indexing
    /// The centre is overloaded or is changing its leader.
    case busy
    /// The centre assigns no number until the territories have resent the entries that it lost.
    case recoveringNumbers
    /// The entry may be stored or not, for example because the leader changed. The text gives the reason.
    case indefinite(String)
}

/// Entry that a turn has decided to append, index and apply.
package struct AppendedEntry: Sendable {
    package var at: LogAddress
    package var entry: Entry
    /// Encoded entry. The same bytes are stored, hashed and sent.
    package var bytes: [UInt8]
    /// Data of a document for the store and the index; nil for access and control entries.
    package var indexed: Indexed?

    package struct Indexed: Sendable {
        package var identity: RecordID
        package var document: KnownDocument
        package var tokens: [Token]

        package init(identity: RecordID, document: KnownDocument, tokens: [Token]) {
            self.identity = identity
            self.document = document
            self.tokens = tokens
        }
    }

    package init(at: LogAddress, entry: Entry, bytes: [UInt8], indexed: Indexed?) {
        self.at = at
        self.entry = entry
        self.bytes = bytes
        self.indexed = indexed
    }
}
