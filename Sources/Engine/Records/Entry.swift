package import Basics

/// An entry of an author's log. Author and index are not part of it; the digest chain binds them to it.
package struct Entry: Hashable, Sendable {
    package var stamp: Stamp
    /// The author's position in the downlink when it wrote the entry.
    package var seen: DownlinkPosition
    package var body: Body
    /// The first address of an entry that was moved here from a log that could not continue; nil if the entry was
    /// written here.
    package var origin: Origin?
    /// The earlier log positions of a moved document, the oldest first.
    package var formerPlaces: [FormerPlace]

    package enum Body: Hashable, Sendable {
        case document(DocumentEntry)
        case access(AccessEntry)
        case control(ControlEntry)
    }

    package init(
        stamp: Stamp, seen: DownlinkPosition, body: Body, origin: Origin? = nil, formerPlaces: [FormerPlace] = []
    ) {
        self.stamp = stamp
        self.seen = seen
        self.body = body
        self.origin = origin
        self.formerPlaces = formerPlaces
    }
}

/// The position of an entry in a log that diverged (design, "Lost data"). The digest is that of the chain after the
/// entry, so it identifies the entry and all entries before it. For a document that the centre has lost, it is a digest
/// of territory and entry. An origin is accepted once, even if its entry is moved several times.
package struct Origin: Hashable, Sendable {
    package var at: LogAddress
    /// 32 bytes.
    package var digest: [UInt8]

    package init(at: LogAddress, digest: [UInt8]) {
        self.at = at
        self.digest = digest
    }
}

/// A position that a moved document had in an earlier log, with the numbers that people were given for it there. The
/// numbers appear on printouts, so they must resolve to the document wherever it is now (design, "Lost data").
package struct FormerPlace: Hashable, Sendable {
    package var at: LogAddress
    /// The seat of the log's author, which is part of the provisional number; 0 if unknown. The centre may have lost
    /// that seat.
    package var seat: UInt32
    package var provisional: Serial
    /// The confirmed number that the territory had received; nil if there was none.
    package var confirmed: Serial?

    package init(at: LogAddress, seat: UInt32, provisional: Serial, confirmed: Serial? = nil) {
        self.at = at
        self.seat = seat
        self.provisional = provisional
        self.confirmed = confirmed
    }

    /// True for a document that the centre has written and lost.
    package var isOfCentre: Bool { at.author == .centre }

    /// Returns the provisional number as printed, or nil if its seat is unknown.
    ///
    /// - Parameters:
    ///   - territory: the territory of the document's author.
    ///   - kind: the card kind of the document.
    package func provisionalText(territory: String, kind: String) -> String? {
        let (place, seat) = isOfCentre ? ("centre", 1) : (territory, self.seat)
        return seat == 0 ? nil : ProvisionalNumber(territory: place, kind: kind, number: provisional, seat: seat).text
    }
}

/// The effect of a document on its record.
package enum DocumentAct: UInt8, Hashable, Sendable, CaseIterable {
    case register = 1
    case correct = 2
    case cancel = 3
    /// A zero report: there were no cases of a card kind in a period.
    case zero = 4

    /// True if the entry opens a record, unless the record has already arrived another way.
    package var opens: Bool { self == .register || self == .zero }
}

package struct DocumentEntry: Hashable, Sendable {
    package var act: DocumentAct
    package var record: RecordID
    package var kind: String
    /// The first day of the catalogue edition that checked the document.
    package var edition: Day
    /// Year and serial of the provisional number. The log determines territory and author.
    package var number: Serial
    package var sender: String
    /// The sender's id of this document. For a correction it is the id of the correcting document.
    package var document: String
    /// The unencrypted values: facts and service fields.
    package var writes: [Write]
    package var blocks: [SealedBlock]

    package init(
        act: DocumentAct, record: RecordID, kind: String, edition: Day, number: Serial, sender: String,
        document: String, writes: [Write], blocks: [SealedBlock]
    ) {
        self.act = act
        self.record = record
        self.kind = kind
        self.edition = edition
        self.number = number
        self.sender = sender
        self.document = document
        self.writes = writes
        self.blocks = blocks
    }
}

/// A number within a year. There are no gaps in the sequence to which it belongs.
package struct Serial: Hashable, Sendable {
    package var year: UInt16
    package var serial: UInt32

    package init(year: UInt16, serial: UInt32) {
        self.year = year
        self.serial = serial
    }
}

/// A write to one field: a new value, the dots that it replaces, or both. A removal from a set has no value.
///
/// `place` and the entry's address are the dot of the value. Places are unique in an entry, across its unencrypted
/// writes and all its blocks.
package struct Write: Hashable, Sendable {
    package var field: FieldNumber
    package var place: UInt16
    package var value: Value?
    package var replaces: [Dot]

    package init(field: FieldNumber, place: UInt16, value: Value?, replaces: [Dot] = []) {
        self.field = field
        self.place = place
        self.value = value
        self.replaces = replaces
    }
}

/// The encrypted writes of one person, or of the free text, in one entry. `Vault` encrypts and decrypts them.
package struct SealedBlock: Hashable, Sendable {
    /// The number of the block's key in the author's key tree. Gaps are allowed.
    package var leaf: UInt64
    /// The part of the card: 0 for free text (with content digest and signature), 1… for persons, `numbersSlot` for
    /// numbers of cases and official acts.
    package var slot: UInt16
    /// The length of the plaintext before compression.
    package var rawLength: UInt32
    /// The compressed plaintext, encrypted by `Sealing`: ciphertext and tag.
    package var sealed: [UInt8]

    /// The slot of the numbers of cases, official acts and registrations (`CardKind.writtenNumbers`). No
    /// personal-data order restricts it, because registers and statistics depend on these numbers.
    package static let numbersSlot: UInt16 = .max

    package init(leaf: UInt64, slot: UInt16, rawLength: UInt32, sealed: [UInt8]) {
        self.leaf = leaf
        self.slot = slot
        self.rawLength = rawLength
        self.sealed = sealed
    }
}

/// An audit log entry about a read of personal data (Law 510 Art. 9.4; design, "National query"). The encrypted block
/// holds the legal basis and the purpose.
package struct AccessEntry: Hashable, Sendable {
    /// The officer, or the operator's system account.
    package var officer: String
    /// The action: `person.find`, `account.list`, `record.show`, …
    package var action: String
    /// The numbers of the subjects found.
    package var subjects: [UInt64]
    /// The Raft index at which the result was read.
    package var position: UInt64
    package var block: SealedBlock?
    /// The search terms of an action in `searches`. They have a key of their own, so that a destruction can delete them
    /// and leave the officer's reasons. A stored entry can have them in `block`.
    package var terms: SealedBlock?

    /// The slot of `terms`; `block` has slot 0.
    package static let termsSlot: UInt16 = 1
    /// Action of answer sheets and certificates.
    package static let disclosure = "person.disclose"
    /// Action of a report that a wanted person has asked for a certificate. The terms name the search.
    package static let wantedApplicant = "wanted.applicant"
    /// Action of an officer's decision about a standing. The terms hold the decision.
    package static let standingDecision = "standing.decide"
    /// Action of a request for a certificate that waits for such a decision.
    package static let standingAwaited = "standing.awaited"
    package static let standingActions: Set<String> = [standingDecision, standingAwaited]
    /// Actions whose search terms can name a person. The terms of other actions are numbers of records and entries.
    package static let searches: Set<String> = [
        "journal.show", disclosure, "person.find", "personal.plan", standingDecision, wantedApplicant,
    ]

    package init(
        officer: String, action: String, subjects: [UInt64], position: UInt64, block: SealedBlock?,
        terms: SealedBlock? = nil
    ) {
        self.officer = officer
        self.action = action
        self.subjects = subjects
        self.position = position
        self.block = block
        self.terms = terms
    }

    /// The block that can name a person; nil if there is none.
    package var naming: SealedBlock? { terms ?? (Self.searches.contains(action) ? block : nil) }
}

/// Actions of `ControlEntry.member` that do more than add an entry to the audit log.
package enum MemberAction {
    /// A recovered centre stops waiting for territories that have not yet reported the confirmed numbers they had
    /// received.
    package static let goesOn = "goes-on"
    /// Binds the seat of a territory's node to a key. `address` is the key's digest in hexadecimal digits.
    package static let certified = "certified"
    /// A recovery has left out the entry `number` of the Raft log. `name` describes the entry, and `address` says why
    /// it could not be applied.
    package static let entryLeftOut = "entry-left-out"
}

/// Administrative operations on the cluster itself.
package enum ControlEntry: Hashable, Sendable {
    /// A node started. `nonceSalt` is the random number in all its nonces from now on (design, "Formats").
    case started(nonceSalt: UInt64, software: String)
    /// The centre issued a join token. Only its hash is stored.
    case tokenIssued(hash: [UInt8], role: String, territory: String, expires: UInt64, officer: String)
    /// A node used a token and got a seat as a new author. `seat` counts the seats of one territory from 1. Author and
    /// seat are assigned when the entry is applied. In the proposal `seat` identifies the seed of the new author's key
    /// tree, because two nodes that join with the same token at once have two seeds. A stored entry can have 0.
    case seated(tokenHash: [UInt8], name: String, role: String, territory: String, author: AuthorNumber, seat: UInt32)
    /// An action on a node of the centre, identified by the number of its seat. `listens` sets the node's address.
    /// `MemberAction` lists further actions with an effect. All others (`add`, `promote`, `remove`, …) only record in
    /// the audit log what an operator did; the Raft log defines the group.
    case member(action: String, number: UInt64, name: String, address: String, officer: String)
    /// A decision of the centre that applies on every node.
    case decision(Decision)
    /// The centre lost its quorum and continues from one node's store.
    case recovered(Recovery)
    /// The centre made a new key to which bundles are encrypted.
    case bundleEpoch(BundleEpoch)
    /// A territory continues under a new author, because the log of `former` could not continue (`cause` says why), or
    /// because all its logs were lost with the disk (`former` is 0). `secretHash` is the hash of the new key tree's
    /// seed or of the token used. With a token, `seat` identifies the seed, as in `seated`.
    case reseated(
        secretHash: [UInt8], name: String, territory: String, former: AuthorNumber, cause: ReseatCause,
        author: AuthorNumber, seat: UInt32)
    /// A territorial office was opened, closed, or given another node or a bandwidth cap.
    case territory(TerritoryAct)
    /// A record got another holder.
    case transferred(RecordTransfer)
    /// The centre continues with a new release.
    case levelRaised(LevelRaise)
}

/// The recovery of a centre that lost its quorum. From now on one node with a new number decides alone. All earlier
/// node numbers are invalid, so nodes from before the recovery can no longer act for the centre.
package struct Recovery: Hashable, Sendable {
    /// The number of this recovery, counted from 1.
    package var generation: UInt32
    /// The new number of the node, and of its seat. It is above every number that may have been assigned before.
    package var number: UInt32
    package var name: String
    package var address: String
    /// The index of the last entry in the node's Raft log. Later entries, which only other nodes had, are lost.
    package var kept: UInt64
    package var officer: String

    package init(
        generation: UInt32, number: UInt32, name: String, address: String, kept: UInt64, officer: String
    ) {
        self.generation = generation
        self.number = number
        self.name = name
        self.address = address
        self.kept = kept
        self.officer = officer
    }
}

/// The reason why a territory's node got a new author.
package enum ReseatCause: UInt8, Hashable, Sendable, CaseIterable {
    /// The node was restored from an older copy.
    case behind = 1
    /// The node was restored from an older copy and then wrote new entries.
    case diverged = 2
    /// The disk was lost, and the centre sends the shard back.
    case rebuilt = 3
}
