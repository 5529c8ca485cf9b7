import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase

/// Confirms held cards, and takes confirmations back.
struct HeldOperations {
    let cards: CentreCards

    private var store: CentreStore { cards.store }
    private var acts: CentreActs { cards.queries.acts }

    /// Number of cards that an answer counts. Each card with held values is opened for it.
    private static let countedMost = 10_000

    func add(to handlers: inout Handlers) {
        handlers[.listHeld] = HeldRows(cards: cards).list
        handlers[.confirmHeld] = { call throws(NodeError) in .value(try await confirm(call.request(), call.caller)) }
        handlers[.reopenHeld] = { call throws(NodeError) in .value(try await reopen(call.request(), call.caller)) }
    }

    // MARK: Confirming

    private func confirm(_ request: HeldConfirmRequest, _ caller: Caller) async throws(NodeError) -> HeldConfirmAnswer {
        let position = try await acts.confirmedReadIndex(.cards)
        let (stored, caller) = try await record(request.number, basis: request.basis, caller)
        if let answer = repeatedCancellation(request, of: stored, at: position) { return answer }
        let hold = try hold(meantBy: request, of: stored)
        let isCancellation = hold.finding.code == HeldCancellation.code
        let hasCorrections =
            isCancellation ? stored.documents.contains(where: \.entry.changesValues) : stored.documents.count > 1
        let seen = try seen(in: request, hasCorrections: hasCorrections, of: hold, at: position)
        let doubt = try doubt(of: hold)
        let matching = try request.allLike ? all(like: hold, doubt, through: seen) : hold.isConfirmed ? [] : [hold]
        var chosen = Array(matching.prefix(HeldConfirmRequest.cardsMost))
        let remaining = matching.count - chosen.count
        if isCancellation {
            try await cards.confirmCancellation(
                of: ConfirmedNumber(hold.number).text, at: seen, isDryRun: request.isDryRun, caller)
        } else {
            chosen = try await commit(chosen, seen: seen, isAlone: !request.allLike, isDryRun: request.isDryRun, caller)
        }
        var answer = HeldConfirmAnswer(
            code: hold.finding.code, field: hold.finding.path, kind: hold.kind, body: hold.sender, seen: String(seen),
            numbers: chosen.map { ConfirmedNumber($0.number).text })
        (answer.searches, answer.remaining) = (UInt64(chosen.count(where: \.isSearch)), UInt64(remaining))
        (answer.values, answer.isDone) = (doubt.clearCodes, !request.isDryRun)
        return answer
    }

    /// Returns the answer to a request whose cancellation is in force already. That leaves no row of a hold.
    private func repeatedCancellation(
        _ request: HeldConfirmRequest, of stored: StoredRecord, at position: UInt64
    ) -> HeldConfirmAnswer? {
        guard request.code?.uppercased() ?? HeldCancellation.code == HeldCancellation.code,
            !stored.documents.cancellationRequests.isEmpty, let record = cards.queries.read(stored),
            record.merged.isCancelled
        else { return nil }
        var answer = HeldConfirmAnswer(
            code: HeldCancellation.code, field: record.kind.field(role: .act)?.path ?? "", kind: record.kind.code,
            body: record.documents[0].entry.sender, seen: String(position), numbers: [])
        answer.isDone = !request.isDryRun
        return answer
    }

    private func doubt(of hold: StoredHold) throws(NodeError) -> HeldDoubt {
        let number = ConfirmedNumber(hold.number).text
        guard let record = try NodeError.translated(store.records.record(at: hold.anchor)).flatMap(cards.queries.read)
        else { throw NodeError(.damaged, "Record \(number) cannot be read.", remedy: "Run `esep node verify`.") }
        return HeldDoubt(hold, in: record.unrestricted, cards.catalogue)
    }

    /// Returns one open hold of each card that is like the example. A supervisor has doubted a reopened card on
    /// purpose, so such a card is left out.
    private func all(
        like example: StoredHold, _ doubt: HeldDoubt, through seen: UInt64
    ) throws(NodeError) -> [StoredHold] {
        guard !doubt.isContradiction else {
            throw NodeError(
                .refused, "Cards that contradict another card are decided one by one. Nothing was changed.",
                remedy: "Compare both cards with their papers, and confirm this one without --all-like.",
                field: "all_like")
        }
        let filter = HoldFilter(
            sender: example.sender, code: example.finding.code, path: example.finding.path, kind: example.kind,
            through: seen)
        let (reopened, codes) = (try NodeError.translated(store.journal.reopenedRecords()), doubt.heldCodes)
        var (found, last): ([StoredHold], [Int64]?) = ([], nil)
        repeat {
            let page = try NodeError.translated(
                store.holds.queue(filter, after: last, limit: HeldConfirmRequest.cardsMost))
            for hold in page where hold.anchor != found.last?.anchor && !reopened.contains(hold.number) {
                guard hold.extent == example.extent else { continue }
                if hold.extent == .values, try self.doubt(of: hold).heldCodes != codes { continue }
                found.append(hold)
            }
            last = page.last?.sortKey
        } while last != nil && found.count < Self.countedMost
        return Array(found.prefix(Self.countedMost))
    }

    /// Returns the hold that a request names. A confirmed one serves a repeat, and the next part of a long list.
    private func hold(meantBy request: HeldConfirmRequest, of stored: StoredRecord) throws(NodeError) -> StoredHold {
        func isMeant(_ hold: StoredHold) -> Bool {
            request.code?.uppercased() ?? hold.finding.code == hold.finding.code
                && request.field ?? hold.finding.path == hold.finding.path
        }
        let number = ConfirmedNumber(stored.confirmed).text
        let open = try NodeError.translated(store.holds.of(stored.anchor))
        // With the confirmed ones, a repeated request cannot fall on another hold that has begun since.
        let all = try open + NodeError.translated(store.holds.confirmations(of: stored.anchor))
        let meant = all.filter(isMeant)
        guard !open.isEmpty || !meant.isEmpty else { throw .notHeld(number) }
        let isClear =
            Set(meant.map { [$0.finding.code, $0.finding.path] }).count == 1 || open.isEmpty && !request.allLike
        guard let hold = meant.first, isClear else {
            let names = Set(all.map { "\($0.finding.code) \($0.finding.path)" })
            let list = names.sorted().joined(separator: ", ")
            throw NodeError(
                .invalid, "The request must name one hold of \(number): \(list). Nothing was changed.",
                remedy: "Give --code, and also --field if one rule doubts several fields.", field: "code")
        }
        guard hold.isConfirmable else {
            throw NodeError(
                .conflict, "A confirmation cannot release \(number). Nothing was changed.",
                remedy: "Correct the doubted field, or cancel the card.", field: "number")
        }
        return hold
    }

    /// Returns the Raft index through which the supervisor has seen the cards.
    private func seen(
        in request: HeldConfirmRequest, hasCorrections: Bool, of hold: StoredHold, at position: UInt64
    ) throws(NodeError) -> UInt64 {
        let number = ConfirmedNumber(hold.number).text
        // The store can have applied more since the read index was confirmed.
        let present = max(position, hold.version)
        guard let text = request.seen else {
            // A card without corrections has only one version that the supervisor can have seen.
            guard hasCorrections, !hold.isConfirmed else { return present }
            // The count of like cards is the step that shows the version.
            if request.allLike, request.isDryRun { return present }
            throw NodeError(
                .conflict, "Card \(number) has been corrected, and the request names no version. Nothing was changed.",
                remedy: "Check the card with `esep held list --number \(number)`, and give its --seen.", field: "seen")
        }
        guard let seen = UInt64(text), seen <= present else {
            throw NodeError(
                .invalid, "The centre has never shown the version \(text). Nothing was changed.",
                remedy: "Give the value from `esep held list` or from a dry run.",
                field: "seen")
        }
        // The example says which cards are alike, so it must be the one that was counted.
        guard hold.isConfirmed && !request.allLike || hold.version <= seen else { throw .changedSinceSeen(number) }
        return seen
    }

    /// Returns the holds that are now confirmed.
    ///
    /// - Parameter isAlone: false to skip cards that have changed meanwhile.
    private func commit(
        _ holds: [StoredHold], seen: UInt64, isAlone: Bool, isDryRun: Bool, _ caller: Caller
    ) async throws(NodeError) -> [StoredHold] {
        var confirmed: [StoredHold] = []
        do throws(NodeError) {
            for first in stride(from: 0, to: holds.count, by: HoldAct.mostAtOnce) {
                let part = holds[first...].prefix(HoldAct.mostAtOnce)
                let entries = try part.map { hold throws(NodeError) -> OwnAct in
                    let finding = HoldAct.Finding(code: hold.finding.code, path: hold.finding.path)
                    let act = HoldAct.confirm(hold.number, [finding])
                    return .access(try acts.access(act.action, [], at: seen, terms: "", caller))
                }
                let outcomes = try await isDryRun ? acts.dryRun(entries) : acts.commit(entries)
                for (hold, outcome) in zip(part, outcomes) {
                    switch outcome {
                    case .recorded: confirmed.append(hold)
                    case .refused(let code, _) where !isAlone && ["changed", "not-held"].contains(code): continue
                    default: throw Self.error(outcome, ConfirmedNumber(hold.number).text)
                    }
                }
            }
        } catch {
            guard !confirmed.isEmpty, !isDryRun else { throw error }
            throw NodeError(
                error.code, "The request stopped after it had confirmed \(confirmed.count) cards.",
                remedy: "Repeat the command to confirm the others.", isDefinite: false)
        }
        return confirmed
    }

    // MARK: Taking back

    private func reopen(_ request: HeldReopenRequest, _ caller: Caller) async throws(NodeError) -> DecisionAnswer {
        let position = try await acts.confirmedReadIndex(.cards)
        let (stored, caller) = try await record(request.number, basis: request.basis, caller)
        let entry = try acts.access(HoldAct.reopen(stored.confirmed).action, [], at: position, terms: "", caller)
        let outcome = try await acts.commit([.access(entry)])[0]
        if case .recorded = outcome { return DecisionAnswer() }
        // A repeat finds the card held.
        if case .refused("not-confirmed", _) = outcome, try !NodeError.translated(store.holds.of(stored.anchor)).isEmpty
        {
            return DecisionAnswer()
        }
        throw Self.error(outcome, ConfirmedNumber(stored.confirmed).text)
    }

    /// Returns a record, and the caller with the basis of the decision. The basis outlives a destruction of the
    /// record's persons, so it must not name them.
    private func record(
        _ number: String, basis: String, _ caller: Caller
    ) async throws(NodeError) -> (StoredRecord, Caller) {
        let stored = try await cards.queries.found(WrittenNumbers.record(number), caller).stored
        let subjects = try NodeError.translated(store.records.subjects(of: stored.anchor))
        let persons = try NodeError.translated(store.subjects.identities(of: Set(subjects)))
        try AuditLogWords.requireNameless([basis], about: persons)
        var caller = caller
        caller.basis = basis
        return (stored, caller)
    }

    private static func error(_ outcome: OwnOutcome, _ number: String) -> NodeError {
        switch outcome {
        case .refused("changed", _): .changedSinceSeen(number)
        case .refused("not-held", _): .notHeld(number)
        case .refused("not-confirmed", _):
            NodeError(
                .conflict, "Card \(number) has no confirmation. Nothing was changed.",
                remedy: "See `esep held list --confirmed`.", field: "number")
        case .refused("deriving", _):
            NodeError(
                .busy, "The centre is still deriving its cards again. Nothing was changed.",
                remedy: "Repeat the command when `esep cluster status` shows no derivation.")
        case .refused(_, let reason): NodeError(.conflict, "Refused: \(reason).", remedy: "See `esep held list`.")
        default:
            NodeError(
                .noLeader, "It is not known whether the act was committed.",
                remedy: "Repeat the command. A repeat is harmless.", isDefinite: false)
        }
    }
}

extension NodeError {
    static func notHeld(_ number: String) -> NodeError {
        NodeError(
            .conflict, "Card \(number) is not held. Nothing was changed.",
            remedy: "A correction or a cancellation may have released it. See `esep held list`.", field: "number")
    }

    fileprivate static func changedSinceSeen(_ number: String) -> NodeError {
        NodeError(
            .conflict, "Card \(number) has changed since you saw it. Nothing was changed.",
            remedy: "Check the card with `esep held list --number \(number)`, and give its --seen.", field: "seen")
    }
}
