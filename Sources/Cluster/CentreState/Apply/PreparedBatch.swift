import Accounts
import Law
package import Records
package import Roles
package import StoreBase
package import Uplink
package import Vault
package import Wire

/// Proposal that is decoded, verified, decrypted and merged before it is applied. Nothing in it depends on other
/// records, so any thread can prepare it.
package struct PreparedBatch: Sendable {
    package var leaderMilliseconds: UInt64
    package var content: Content
    /// Value of `CentreLaw.editions` at the preparer.
    package var editions: Int

    package init(leaderMilliseconds: UInt64, content: Content, editions: Int = 0) {
        self.leaderMilliseconds = leaderMilliseconds
        self.content = content
        self.editions = editions
    }

    package enum Content: Sendable {
        /// Entries of a territory. `first` is the index of the first one, and `previous` the digest of the log before
        /// it. `leaves` has the hash of each entry's leaf in the tree over all logs.
        case batch(
            author: AuthorNumber, first: EntryIndex, previous: Digest, digest: Digest, leaves: [Digest],
            [PreparedEntry])
        /// Entries of the centre. They get their addresses when they are applied.
        case own([OwnEntry])
        /// Confirmed numbers that a territory received for entries that the centre lost.
        case told(ReceivedNumbers)
        /// The bytes do not match the digest, so no entry is applied.
        case rejected(author: AuthorNumber?, reason: String)
        /// A batch that a later, committed entry rejects.
        case skipped(LoggedRejection)
        /// The entry that rejects an earlier batch.
        case rejection(BatchRejection)
        /// An entry that this program cannot decode.
        case unreadable(author: AuthorNumber?, reason: String)
    }
}

/// A decoded entry of the centre, or the reason why it cannot be decoded. `CentreApply` decides what follows from that.
package struct OwnEntry: Sendable {
    var bytes: [UInt8]
    var read: Result<Entry, WireError>

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        do throws(WireError) {
            read = .success(try EntryCodec.decodeStrictly(bytes))
        } catch {
            read = .failure(error)
        }
    }

    /// True if the entry seats a node. The centre needs the keys of the new author before it prepares more entries.
    package var isSeating: Bool {
        guard case .success(let entry) = read, case .control(let control) = entry.body else { return false }
        return switch control {
        case .seated, .reseated: true
        default: false
        }
    }

    /// True if the entry only records a read of personal data. Such an entry changes nothing but the journal.
    var isAuditedRead: Bool {
        guard case .success(let entry) = read, case .access(let access) = entry.body else { return false }
        return !access.isAct
    }
}

extension PreparedBatch {
    /// True for entries of the centre. They are few and cheap to apply.
    package var isOwn: Bool { if case .own = content { true } else { false } }

    package var isSeating: Bool {
        if case .own(let entries) = content { entries.contains(where: \.isSeating) } else { false }
    }
}

/// Decoded entry with its original bytes.
package struct PreparedEntry: Sendable {
    package var at: LogAddress
    package var bytes: [UInt8]
    package var stamp: Stamp
    /// True if the stamp is too far ahead of the leader's clock. The entry then counts from the leader's day, and its
    /// values are shown after all others.
    package var isSuspect: Bool
    package var body: Body
    /// Address before the entry was moved to another log. Nil if it was not moved.
    package var origin: Origin?
    /// Earlier places of a moved document, with the numbers that it had there.
    package var formerPlaces: [FormerPlace]

    package enum Body: Sendable {
        case document(PreparedDocument)
        case access(AccessEntry)
        case control(ControlEntry)
    }
}

/// Decoded document with everything that follows from it alone. A class, because copies of a struct with some fifty
/// references would be slow.
package final class PreparedDocument: Sendable {
    let entry: DocumentEntry
    let opened: [OpenedBlock]
    /// Id of this document. `entry.record` is the id of the document that opened the record.
    let identity: RecordID
    /// Token of the document's content; nil if it could not be opened.
    let content: Token?
    /// Record that consists of this entry alone. Nil if no edition has the card kind.
    let alone: DescribedRecord?

    init(entry: DocumentEntry, opened: [OpenedBlock], identity: RecordID, content: Token?, alone: DescribedRecord?) {
        self.entry = entry
        self.opened = opened
        self.identity = identity
        self.content = content
        self.alone = alone
    }
}

/// Merged record with all that the store derives from it.
struct DescribedRecord: Sendable {
    var kind: CardKind
    /// Edition by which the territory checked the record.
    var edition: Edition
    /// Edition whose rules judge the record. It is later than `edition` if the territory did not know it yet.
    var judgingEdition: Edition
    /// Sender of the opening document.
    var sender: String
    /// Id that the sender gave to the opening document.
    var document: String
    /// True if a document of the record registers a case. A zero report does not count.
    var isCounted: Bool
    var isOpened: Bool
    var isCancelled: Bool
    var accounted: Day
    /// Day on which reports count the record: `accounted`, or the own day of a card from an earlier register.
    var counted: Day
    /// Own day of a card from an earlier register; otherwise nil.
    var legacyDay: Day?
    /// True if the opening document arrived after its term (rule V006).
    var isLate: Bool
    var accepted: Stamp
    /// Numbers of cases and acts are in the form in which they are compared (`WrittenNumbers`).
    var values: Values
    /// The values with numbers as they were written, for letters.
    var written: Values
    /// `values` without the held ones. Facts and claims follow from these.
    var effective: Values
    /// Holds and confirmations with which the record was merged.
    var holdRows: [HoldRow] = []
    /// The open ones of `holdRows`, with the values that they hold.
    var holds: [Hold] = []
    /// Day on which the last document was accepted.
    var received: Day
    /// True if a block is destroyed or did not open.
    var isPartial: Bool
    /// Numbers of other records that the card states in place of their names.
    var numbers: [FieldValue] = []
    var discrepancies: [FieldNumber]
    /// Fields in which an older correction may have replaced a newer one.
    var fieldsOfUnknownOrder: [FieldNumber] = []
    /// Fields in conflict between documents of the sender.
    var sendersConflicts: [FieldNumber] = []
    /// True while an officer's cancellation waits for a supervisor.
    var hasHeldCancellation = false
    var parties: [DescribedParty]
    /// Search terms of key fields and number plates. They lead to the record.
    var keys: [Token]
    /// Search terms that lead to records about this record's persons. Such records may have arrived earlier.
    var awaiting: [Token]
    /// Names of the records that its reference fields name.
    var named: [String] = []
    /// Search terms that lead to records that name this one.
    var referring: [Token] = []
    /// Tokens of the keys under which findings about other records wait for this one.
    var heard: [Token] = []
    /// Lookups and tokens for applying a new card. Empty for a record from the store.
    var asking = PreparedLookups()
    /// Values for the fact table, in the order of `kind.factColumns`.
    var facts: [FactValue] = []
    /// Greatest stamp of the record's entries.
    var latest: Stamp
    /// Statements of the record about special accounts.
    var claims: [AccountClaim]
    /// Statements that the holds suspend or alter.
    var heldClaims: [AccountClaim] = []
    /// Slots of persons whose data are destroyed.
    var closedSlots: Set<UInt16> = []
    /// Day of the event that the card is about.
    var event: Day?

    var name: String { sender + "/" + document }
}

/// Search tokens and ids that the centre looks up when it applies a new card. They are prepared ahead, because a token
/// is expensive to compute, and one lookup for a whole batch costs little more than one for a single record.
struct PreparedLookups: Sendable {
    /// Search terms of other records that rules about the card, or rules about others, compare with it.
    var terms: [(term: SearchTerm, token: Token)] = []
    var records: [RecordID] = []
    /// Numbers of cases and acts, with the tokens that stand for them in derived tables.
    var numbers: [(number: String, token: String)] = []

    mutating func add(_ term: SearchTerm, _ blind: BlindIndexKey) {
        if terms.contains(where: { $0.term == term }) { return }
        terms.append((term, blind.token(term.domain, term.text)))
    }
}

struct DescribedParty: Sendable {
    var slot: UInt16
    /// Statement of the card about who the party is. Nil for destroyed data.
    var stated: StatedSubject?
}

/// Entry of a record with its decrypted blocks.
package struct CentreDocument: Sendable {
    package var at: LogAddress
    package var stamp: Stamp
    package var isSuspect: Bool
    package var entry: DocumentEntry
    package var opened: [OpenedBlock]
    /// The confirmed number of this document.
    package var confirmed: Serial
    /// Destroyed parts of the record; nil if there are none.
    var closure: DestroyedRecordParts?
    /// Cards whose numbers the document states, by number.
    var numbered: [String: NumberedCard] = [:]
    package var memory: RecordMemory?

    package var openedWrites: [Write] { opened.flatMap(\.writes) }

    /// Fields that the document writes or removes, with repetitions.
    var writtenFields: [FieldNumber] { entry.writes.map(\.field) + openedWrites.map(\.field) }
}

extension [CentreDocument] {
    /// Cards whose numbers the documents state, by number.
    var numberedCards: [String: NumberedCard] {
        reduce(into: [:]) { cards, document in
            if !document.numbered.isEmpty { cards.merge(document.numbered) { $1 } }
        }
    }
}

extension CentreDocument: OpenedDocument {}
