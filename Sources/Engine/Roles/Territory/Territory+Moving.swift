import Records
import Wire

/// Last phase after a diverged log (design, "Lost data"): entries that were set aside are appended under the new
/// author. Each turn appends a bounded number. Each entry keeps its first origin, however often it moves. Its new
/// address is stored in the same transaction, so an interrupted move continues where it stopped.
extension Territory {
    /// True while entries that were set aside are moved. Documents wait, because a new one may repeat one of them. The
    /// move starts only after the restart with a new index. Before that, the node cannot open the blocks of former
    /// seats, and the index has old addresses.
    ///
    /// Entries that cannot be read stay aside until their edition or key arrives. Documents do not wait for them.
    var isMoving: Bool { canMove && !restoring.isMoveHeld }

    private var canMove: Bool {
        state.aside > 0 && !state.awaitsDownlink && !state.mustRebuildIndex && restoring.trust == .confirmed && hasIndex
    }

    /// Requests the next entries, sealed for the places after the end of the log. Without space, `retryMoving` requests
    /// them later.
    mutating func continueMoving(_ work: inout TurnWork) {
        guard canMove, hasSpace else { return }
        appendStart(&work)
        restoring.moveAskedAt = work.moment.steadyMilliseconds
        work.turn.immediateEffects.append(.moveAside)
    }

    /// Repeats a request without an answer, for example after a full disk.
    mutating func retryMoving(_ work: inout TurnWork) {
        guard work.moment.steadyMilliseconds >= restoring.moveAskedAt + TerritoryLimits.moveAgainMilliseconds else {
            return
        }
        continueMoving(&work)
    }

    /// - Parameter entries: empty if none of the waiting entries can be read. `retryMoving` then asks again.
    mutating func take(moved entries: [MovedEntry], first: EntryIndex, _ work: inout TurnWork) {
        guard !entries.isEmpty else {
            if !restoring.isMoveHeld {
                work.turn.remarks.append("\(state.aside) entries cannot be read and stay aside: see `esep node status`")
            }
            restoring.isMoveHeld = true
            return
        }
        // If another entry took the place, the shell must seal the entries again for later places.
        guard hasSpace, first == state.last + 1 else { return continueMoving(&work) }
        for moved in entries {
            do throws(WireError) {
                let to = try moved.stands == nil ? append(moved, &work) : moved.stands
                work.turn.moved.append(MovedRow(row: moved.row, to: to))
            } catch {
                if !restoring.isMoveHeld { work.turn.remarks.append("an entry cannot be moved: \(error)") }
                restoring.isMoveHeld = true
                return
            }
            state.aside -= min(state.aside, 1)
            work.turn.isDurable = true
        }
        if state.aside == 0 {
            work.turn.remarks.append(
                "all entries that were set aside are now in the log of author \(seat.author.number)")
        }
        continueMoving(&work)
    }

    private mutating func append(_ moved: MovedEntry, _ work: inout TurnWork) throws(WireError) -> LogAddress? {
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
        // In practice no log of 2^40 entries has 2^32 documents of one kind in a year.
        return serials.next(kind: document.kind, year: document.number.year, in: &state.counters) ?? document.number
    }
}
