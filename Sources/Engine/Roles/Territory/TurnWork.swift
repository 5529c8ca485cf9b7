package import Records
import Vault

/// Working state of one turn.
struct TurnWork {
    var turn = TerritoryTurn()
    let moment: Moment
    let before: TerritoryState
    private let rows: TerritoryRows
    /// Stored entries of a former log, for the comparison with an incoming batch.
    var local: [[UInt8]] { rows.local }
    /// Address of the first entry in `local`.
    var localFirst: LogAddress?
    var digests: [LogAddress: Digest] { rows.digests }
    /// Documents that this turn has written, so that it recognises their repeats and corrections.
    var written: [RecordID: KnownDocument] = [:]
    /// Last common entry of each former log whose later entries this turn sets aside.
    var asideAfter: [AuthorNumber: EntryIndex] = [:]
    /// Documents that this turn has copied from another node's log. Their content is known only after the commit.
    var copied: Set<RecordID> = []
    var drafts = 0
    var bytes = 0
    var takenUpTo: DownlinkPosition?

    init(rows: TerritoryRows, moment: Moment, before: TerritoryState) {
        self.rows = rows
        self.moment = moment
        self.before = before
    }

    func known(_ identity: RecordID) -> KnownDocument? {
        written[identity] ?? rows.documents[identity]
    }

    /// Returns the indexed document, or nil if its address no longer holds that entry.
    func current(_ identity: RecordID) -> KnownDocument? {
        guard let known = known(identity) else { return nil }
        guard written[identity] == nil else { return known }
        if let common = asideAfter[known.at.author], known.at.index > common { return nil }
        return rows.setAside.contains(identity) ? nil : known
    }
}

extension AppendedEntry.Indexed {
    /// Decides whether a document that was not registered in this turn opens a record or joins one. Returns nil if the
    /// document joins a record that the index does not know.
    ///
    /// - Parameters:
    ///   - before: indexed document of the record.
    ///   - isRepeat: true if `before` is the same document, registered here as well. An opening then joins that record,
    ///     and a repeat still gets the number from here.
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

    /// Returns the key of this document in a territory's index. An amendment gets a key of its own if a document of
    /// another record has its id, so that it neither joins that record nor replaces its row.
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
