package import Records
import Vault

/// Scratch state of one call to `Territory.step`, which is one event-loop iteration.
///
/// It collects the writes and effects in `turn`. The store's rows are read before the call, so lookups overlay them
/// with the changes made since.
struct TurnContext {
    var turn = TerritoryTurn()
    let moment: Moment
    let before: TerritoryState
    private let rows: TerritoryRows
    /// Stored entries of a former log, for the comparison with an incoming batch.
    var local: [[UInt8]] { rows.local }
    /// Address of the first entry in `local`.
    var localFirst: LogAddress?
    var digests: [LogAddress: Digest] { rows.digests }
    /// Documents written in this turn. They override `rows`, so that a retry or correction in the same turn finds them.
    var written: [RecordID: KnownDocument] = [:]
    /// For each former log that this turn truncates, the last entry shared with the centre. Later ones are quarantined.
    var quarantinedAfter: [AuthorNumber: EntryIndex] = [:]
    /// Documents that this turn has copied from another node's log. Their content is known only after the commit.
    var copied: Set<RecordID> = []
    var drafts = 0
    var bytes = 0
    var downlinkToAcknowledge: DownlinkPosition?

    init(rows: TerritoryRows, moment: Moment, before: TerritoryState) {
        self.rows = rows
        self.moment = moment
        self.before = before
    }

    func known(_ identity: RecordID) -> KnownDocument? {
        written[identity] ?? rows.documents[identity]
    }

    /// Like `known`, but returns nil if the document's entry was quarantined, so that its indexed address is stale.
    func current(_ identity: RecordID) -> KnownDocument? {
        guard let known = known(identity) else { return nil }
        guard written[identity] == nil else { return known }
        if let common = quarantinedAfter[known.at.author], known.at.index > common { return nil }
        return rows.setAside.contains(identity) ? nil : known
    }
}

extension AppendedEntry.Indexed {
    /// Builds the index row for a document that was received or moved, rather than registered in this turn. The
    /// document either opens a record or joins one. Returns nil if it joins a record that the index lacks.
    ///
    /// - Parameters:
    ///   - before: the index row of the document's record, if there is one.
    ///   - isRepeat: true if `before` is a local registration of the same document. An opening document then keeps that
    ///     row, so a retry still returns the local number.
    init?(
        _ document: DocumentEntry, identity: RecordID, at: LogAddress, content: Token? = nil,
        tokens: [Token] = [], joining before: KnownDocument?, isRepeat: Bool
    ) {
        let opens = document.act.opens
        if opens, isRepeat, let before {
            self.init(identity: identity, document: before, tokens: tokens)
            return
        }
        guard let opening = opens && before == nil ? at : before?.opening else { return nil }
        let known = KnownDocument(
            at: at, content: content, record: document.record, opening: opening, number: document.number,
            kind: document.kind)
        self.init(identity: identity, document: known, tokens: tokens)
    }
}

extension DocumentEntry {
    /// Identity of this document. `record` identifies the record that it belongs to.
    package var identity: RecordID {
        let name = RecordName.id(sender: sender, document: document)
        return RecordID(high: name.high, low: name.low)
    }

    /// Returns this document's key in a territory's index, normally its id. If a document of another record has the
    /// same id, a correction or cancellation gets a derived key. It then neither joins that record nor overwrites its
    /// row.
    ///
    /// - Parameter known: the indexed document with this id.
    package func indexKey(beside known: KnownDocument?) -> RecordID {
        guard !act.opens, let known, known.record != record else { return identity }
        let key = RecordName.id(sharing: (record.high, record.low), openedBy: sender + "/" + document)
        return RecordID(high: key.high, low: key.low)
    }

    /// Keys of the index rows that a turn needs to store this document.
    var indexReads: [RecordID] { act.opens ? [record] : [record, identity] }
}
