import Records
import Wire

/// Moves quarantined entries into this node's current log (design, "Lost data").
///
/// When a log diverges from the centre's, the entries that only this node has are quarantined. The last phase of the
/// recovery appends them again under the new author, a bounded number in each turn. An entry keeps its original address
/// as its `origin`, however often it moves. Its new address is stored in the same transaction, so an interrupted move
/// resumes where it stopped.
extension Territory {
    /// True while quarantined entries are being moved. New documents must wait, because one may be a retry of a
    /// quarantined document. The move starts only after the restart that rebuilds the index. Before that, the node
    /// cannot decrypt the blocks of former seats, and the index has stale addresses.
    ///
    /// Unreadable entries stay in quarantine until their edition or key arrives. They do not block new documents.
    var isMoving: Bool { canMove && !restoring.isMoveBlocked }

    private var canMove: Bool {
        state.aside > 0 && !state.awaitsDownlink && !state.mustRebuildIndex && restoring.trust == .confirmed && hasIndex
    }

    /// Asks the shell for the next quarantined entries, re-encrypted for the next free log indices. If the disk is
    /// full, `retryMoving` asks later.
    mutating func continueMoving(_ work: inout TurnContext) {
        guard canMove, hasSpace else { return }
        appendStart(&work)
        restoring.moveAskedAt = work.moment.steadyMilliseconds
        work.turn.immediateEffects.append(.moveQuarantined)
    }

    /// Requests quarantined entries again after a timeout, for example because the disk was full.
    mutating func retryMoving(_ work: inout TurnContext) {
        guard work.moment.steadyMilliseconds >= restoring.moveAskedAt + TerritoryLimits.moveAgainMilliseconds else {
            return
        }
        continueMoving(&work)
    }

    /// Appends the quarantined entries that the shell has re-encrypted for the indices from `first` on.
    ///
    /// - Parameter entries: empty if no quarantined entry is readable. `retryMoving` then asks again.
    mutating func take(moved entries: [MovedEntry], first: EntryIndex, _ work: inout TurnContext) {
        guard !entries.isEmpty else {
            if !restoring.isMoveBlocked {
                work.turn.remarks.append(
                    "\(state.aside) entries cannot be read and stay in quarantine: see `esep node status`")
            }
            restoring.isMoveBlocked = true
            return
        }
        // If another entry was appended at `first` meanwhile, the shell must re-encrypt for later indices.
        guard hasSpace, first == state.last + 1 else { return continueMoving(&work) }
        for moved in entries {
            do throws(WireError) {
                let to = try moved.stands == nil ? append(moved, &work) : moved.stands
                work.turn.moved.append(MovedRow(row: moved.row, to: to))
            } catch {
                if !restoring.isMoveBlocked { work.turn.remarks.append("an entry cannot be moved: \(error)") }
                restoring.isMoveBlocked = true
                return
            }
            state.aside -= min(state.aside, 1)
            work.turn.isDurable = true
        }
        if state.aside == 0 {
            work.turn.remarks.append(
                "all entries that were quarantined are now in the log of author \(seat.author.number)")
        }
        continueMoving(&work)
    }

    private mutating func append(_ moved: MovedEntry, _ work: inout TurnContext) throws(WireError) -> LogAddress? {
        let numbering = (serials, state.counters)
        let at = LogAddress(author: seat.author, index: state.last + 1)
        let entry = moved.entry
        var indexed: AppendedEntry.Indexed?
        var body = entry.body
        switch entry.body {
        case .control: return nil
        case .access: break
        case .document(var document):
            document.number = number(of: document, moved)
            body = .document(document)
            guard var identity = moved.identity else { break }
            if let known = work.known(identity), known.record != document.record {
                identity = document.indexKey(beside: known)
            }
            let before = work.known(document.record)
            indexed = AppendedEntry.Indexed(
                document, identity: identity, at: at, content: moved.content, tokens: moved.tokens, joining: before,
                isRepeat: before.map { isOwn($0.at.author) } ?? false)
        }
        do throws(WireError) {
            try append(
                Entry(
                    stamp: entry.stamp, seen: entry.seen, body: body, origin: moved.origin,
                    formerPlaces: entry.formerPlaces), indexed: indexed, &work)
        } catch {
            (serials, state.counters) = numbering
            throw error
        }
        if let indexed, indexed.document.at == at { work.written[indexed.identity] = indexed.document }
        return at
    }

    /// Returns the old number if it belongs to this seat's series, otherwise a new one of the same year.
    private mutating func number(of document: DocumentEntry, _ moved: MovedEntry) -> Serial {
        if moved.keepsNumber {
            serials.raise(kind: document.kind, to: document.number, in: &state.counters)
            return document.number
        }
        // The series does not run out in practice: no log of 2^40 entries has 2^32 documents of one kind in a year.
        return serials.next(kind: document.kind, year: document.number.year, in: &state.counters) ?? document.number
    }
}
