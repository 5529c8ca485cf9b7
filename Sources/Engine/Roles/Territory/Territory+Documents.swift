import Records
import Vault
import Wire

/// Registration of documents and accesses: each gets an address and a timestamp, and a document also gets a number.
extension Territory {
    mutating func submit(_ draft: Draft, _ work: inout TurnContext) -> SubmitOutcome {
        // A retried document keeps its number, whatever the node's state. A document that another territory registered
        // is not a retry, even if this node holds the record: it gets a number here for the same record.
        if let known = work.known(draft.identity), isOwn(known.at.author) {
            return outcome(ofRepeat: draft, of: known, isPlaced: work.current(draft.identity) != nil)
        }
        if let registrationStop { return .unavailable(registrationStop) }
        appendStart(&work)
        let at = LogAddress(author: seat.author, index: state.last + 1)
        let (record, opening): (RecordID, LogAddress)
        // If true, intake has already read the record. The index has only one of several records with the same id.
        let namesOpening = !draft.act.opens && !draft.writes.seenEntries.isEmpty
        switch draft.act {
        case .register, .zero:
            let held = work.current(draft.identity)
            (record, opening) = (draft.identity, held.map { isOwn($0.at.author) ? at : $0.opening } ?? at)
        case .correct, .cancel:
            guard let superseded = work.current(draft.record) else {
                guard work.known(draft.record) == nil else {
                    return .unavailable(
                        .readOnly(
                            "the corrected document is still being moved into this node's new log: try again later"))
                }
                guard !state.awaitsDownlink, !state.mustRebuildIndex else {
                    return .unavailable(
                        .readOnly(
                            """
                            the restored node may lack the corrected document: try again when the node has received \
                            the centre's data
                            """))
                }
                return .refused(code: "V011", field: "supersedes")
            }
            guard namesOpening || superseded.kind == draft.kind else {
                return .refused(code: "V011", field: "form_code")
            }
            (record, opening) = (namesOpening ? draft.record : superseded.record, superseded.opening)
        }
        let stamp = state.stamp.next(now: work.moment.wallMilliseconds)
        let year = numberYear(of: stamp, at: work.moment, by: clock)
        guard let number = serials.next(kind: draft.kind, year: year, in: &state.counters) else {
            return .unavailable(.exhausted("no provisional number is left for \(draft.kind) this year"))
        }
        var document = DocumentEntry(
            act: draft.act, record: record, kind: draft.kind, edition: draft.edition, number: number,
            sender: draft.sender, document: draft.document, writes: draft.writes, blocks: draft.blocks)
        if !draft.act.opens, !namesOpening, copy(of: opening.author.number) != nil {
            // The amendment can reach the centre before the other log, and its record id can be another territory's,
            // too. This write names the opening. It replaces a value that no opening has, so it changes nothing.
            let unwritten = Dot(at: opening, place: .max)
            document.writes.append(Write(field: RecordField.cancelled, place: .max, value: nil, replaces: [unwritten]))
        }
        let known = KnownDocument(
            at: at, content: draft.content, record: record, opening: opening, number: number, kind: draft.kind)
        let indexed = AppendedEntry.Indexed(identity: draft.identity, document: known, tokens: draft.tokens)
        do throws(WireError) {
            try append(Entry(stamp: stamp, seen: state.downlink, body: .document(document)), indexed: indexed, &work)
        } catch {
            serials.undoNext(kind: draft.kind, year: year, in: &state.counters)
            return .unreadable("\(error)")
        }
        work.written[draft.identity] = known
        return .registered(at: at, number: number)
    }

    /// Returns the outcome of a draft whose id this territory has registered before.
    ///
    /// - Parameter isPlaced: false for a document that was quarantined, until its entry is moved into the new log.
    private func outcome(ofRepeat draft: Draft, of known: KnownDocument, isPlaced: Bool) -> SubmitOutcome {
        let isComparable = known.content != nil && isPlaced
        guard isComparable || !(state.awaitsDownlink || state.mustRebuildIndex) else {
            return .unavailable(
                .readOnly(
                    """
                    this document was registered before the node was restored, and cannot be compared yet: try \
                    again when the node has received the centre's data
                    """))
        }
        if known.content == nil,
            state.formers.contains(where: { $0.author == known.at.author && $0.kind == .partner })
        {
            return .unavailable(
                .readOnly("the partner has registered this document, and this node cannot open it: submit it there")
            )
        }
        guard known.content == draft.content else { return .otherContent }
        return .repeated(at: known.at, number: known.number)
    }

    /// Returns true for the author of the current seat or of another seat of this territory.
    func isOwn(_ author: AuthorNumber) -> Bool {
        author == seat.author || state.formers.contains { $0.author == author }
    }

    mutating func record(_ entry: AccessEntry, for ticket: Ticket, _ work: inout TurnContext) {
        if let unavailability {
            work.turn.effectsAfterCommit.append(.answer(ticket, [.unavailable(unavailability)]))
            return
        }
        appendStart(&work)
        do throws(WireError) {
            try append(.access(entry), &work)
        } catch {
            return work.turn.effectsAfterCommit.append(.answer(ticket, [.unavailable(.exhausted("\(error)"))]))
        }
        let at = LogAddress(author: seat.author, index: state.last)
        work.turn.effectsAfterCommit.append(.recorded(ticket, at: at))
    }

    /// Appends the waiting start entry, which contains the salt of this run. It must precede every entry that is
    /// encrypted with that salt.
    mutating func appendStart(_ work: inout TurnContext) {
        guard hasSpace, let control = start else { return }
        start = nil
        do throws(WireError) {
            try append(.control(control), &work)
        } catch {
            preconditionFailure("the start entry does not decode: \(error)")
        }
    }

    /// Appends an entry of the audit log.
    mutating func append(_ body: Entry.Body, _ work: inout TurnContext) throws(WireError) {
        let stamp = state.stamp.next(now: work.moment.wallMilliseconds)
        try append(Entry(stamp: stamp, seen: state.downlink, body: body), indexed: nil, &work)
    }

    /// The only way into this node's log. Throws without a change if the entry would not decode.
    mutating func append(_ entry: Entry, indexed: AppendedEntry.Indexed?, _ work: inout TurnContext) throws(WireError) {
        let bytes = try EntryCodec.encodeVerified(entry)
        state.last += 1
        state.digest = LogChain.digest(after: state.digest, bytes)
        state.stamp = max(state.stamp, entry.stamp)
        let at = LogAddress(author: seat.author, index: state.last)
        work.turn.appended.append(AppendedEntry(at: at, entry: entry, bytes: bytes, indexed: indexed))
        work.turn.isDurable = true
        work.bytes += bytes.count
    }
}
