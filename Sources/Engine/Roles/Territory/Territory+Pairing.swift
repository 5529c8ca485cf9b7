import Records
import Uplink

/// Phase of the pairing, and the answers that wait for the second copy.
extension Territory {
    /// Exchanges entries, decides the phase and releases answers. It runs after all inputs, so an acknowledgement that
    /// waited behind a long turn still counts.
    mutating func settlePartnership(_ work: inout TurnContext) {
        guard var pair = partnership.take() else { return }
        defer { partnership = pair }
        holdAnswers(&pair, &work)
        requestPartnerEntries(&pair, &work)
        // The node registers nothing before its index is complete, so the startup timeout begins then.
        if !hasIndex, pair.isStarting { pair.heardAt = work.steady }
        pair.held.release(upTo: pair.pairing.acknowledged, into: &work.turn.effectsAfterCommit)
        decidePhase(&pair, &work)
        auditPhase(&pair, &work)
        sendToPartner(&pair, &work)
        if let reason = withholding(pair) {
            // The centre's copy is a second copy, too.
            let last = LogAddress(author: seat.author, index: max(pair.pairing.acknowledged, state.frontier))
            pair.held.withhold(after: last, because: reason, into: &work.turn.effectsAfterCommit)
        } else if !pair.holdsAnswers {
            pair.held.release(upTo: .max, into: &work.turn.effectsAfterCommit)
        }
    }

    private func holdAnswers(_ pair: inout Partnership, _ work: inout TurnContext) {
        var others: [TerritoryTurn.EffectAfterCommit] = []
        for effect in work.turn.effectsAfterCommit {
            switch effect {
            case .answer(let ticket, let all): pair.held.add(.outcomes(ticket, all), of: seat.author, now: work.steady)
            case .recorded(let ticket, let at):
                pair.held.add(.recorded(ticket, at: at), of: seat.author, now: work.steady)
            default: others.append(effect)
            }
        }
        work.turn.effectsAfterCommit = others
    }

    /// Returns why numbers without a second copy are not shown; nil if they wait or are shown.
    private func withholding(_ pair: Partnership) -> String? {
        if pair.isBehindPartner {
            return "the partner has other entries of this log, so the number may be in use already"
        }
        guard pair.settings.requiresCopy, !pair.holdsAnswers else { return nil }
        return "two copies are required, and the partner has not stored the document"
    }

    private func decidePhase(_ pair: inout Partnership, _ work: inout TurnContext) {
        let limit = PartnerLimits.waitMilliseconds
        let isLate = pair.holdsAnswers && pair.held.oldest.map { work.steady >= $0 + limit } ?? false
        if isLate || work.steady >= pair.heardAt + limit || pair.isBehindPartner {
            guard pair.pairing.phase != .alone else { return pair.remark(&work) }
            if pair.holdsAnswers { pair.rest.noteLoss(now: work.steady) }
            if pair.link != nil || pair.pairing.reason == nil { pair.pairing.reason = Self.silence }
            (pair.goal, pair.isStarting) = (nil, false)
            return pair.enter(.alone, &work)
        }
        guard let link = pair.link, let sent = link.sent else { return pair.remark(&work) }
        guard pair.pairing.phase != .paired else { return pair.pairing.reason = nil }
        pair.isStarting = false
        guard work.steady >= pair.rest.until else {
            pair.pairing.reason = "the partner has just failed, and is trusted again within a minute"
            return pair.remark(&work)
        }
        pair.pairing.reason = nil
        if pair.pairing.phase == .alone { pair.enter(.catchingUp, &work) }
        // Under load the partner never has the newest entry. So the goal is fixed when little is left to send.
        if pair.goal == nil, link.isNearEnd || sent.index >= work.before.last { pair.goal = state.last }
        let copied = state.formers.first { $0.author == link.author }?.held ?? 0
        guard let goal = pair.goal, pair.pairing.acknowledged >= goal, copied >= link.last else { return }
        pair.goal = nil
        pair.enter(.paired, &work)
    }

    /// Appends an audit entry for a new phase. While numbers have one copy, each phase gets one entry at most.
    private mutating func auditPhase(_ pair: inout Partnership, _ work: inout TurnContext) {
        let phase = pair.pairing.phase
        guard !pair.journalled.contains(phase), phase != .catchingUp || pair.link?.sent != nil else { return }
        guard unavailability == nil, hasIndex, clock.fault == nil else { return }
        // Without a seat of a partner, the territory has one node.
        guard
            let log = state.formers.last(where: {
                $0.author == pair.pairing.partner ?? $0.author && $0.kind == .partner
            })
        else { return }
        pair.journalled = phase == .paired ? [phase] : pair.journalled.subtracting([.paired]).union([phase])
        appendStart(&work)
        let control = ControlEntry.member(
            action: Pairing.action + phase.rawValue, number: UInt64(log.seat), name: log.name, address: "", officer: "")
        do {
            try append(.control(control), &work)
        } catch {
            work.turn.remarks.append("the audit log cannot store the partner's state: \(error)")
        }
    }
}

extension Pairing {
    /// Prefix of the action of a `ControlEntry.member` that records a phase. The name of the phase follows it.
    package static let action = "partner."
}

extension Partnership {
    fileprivate mutating func enter(_ phase: Pairing.Phase, _ work: inout TurnContext) {
        if pairing.phase == .paired || phase == .paired { pairing.sinceMilliseconds = work.moment.wallMilliseconds }
        pairing.phase = phase
        if phase == .paired {
            remarked = nil
            work.turn.remarks.append("paired: each number is on two disks")
        }
        remark(&work)
    }

    fileprivate mutating func remark(_ work: inout TurnContext) {
        guard pairing.phase == .alone, let reason = pairing.reason, reason != remarked else { return }
        remarked = reason
        let effect = settings.requiresCopy ? "documents are refused" : "new numbers have one copy"
        work.turn.remarks.append("alone, \(effect): \(reason)")
    }
}
