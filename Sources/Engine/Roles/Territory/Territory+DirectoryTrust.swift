import Uplink

/// Trust in a node's files after a start: only a node with the files that it last wrote may assign numbers.
///
/// 1. If an older copy of the files was restored, its next numbers may already be issued. The machine itself detects
///    copied files. Only the centre can detect the restored image of a whole machine or file system.
/// 2. So a node assigns no numbers until the centre answers. It continues without an answer if a dial fails, if the
///    connection closes first, or after `TerritoryLimits.startupWaitMilliseconds`.
/// 3. A node with copied files assigns no numbers under its old author. If the centre admits it, the node first sends
///    the entries that it has, because their numbers are already issued. Then it requests a new seat.
package enum DirectoryTrust: Hashable, Sendable {
    case confirmed
    /// The files seem to be those of the last run, but the centre has not confirmed it.
    case unconfirmed
    /// The files were copied from another place.
    case copied
}

extension Territory {
    static let copiedReason = """
        these files were copied here, and the original may have registered more documents, so this seat could assign \
        a number twice. The node requests a new seat as soon as it reaches the centre
        """

    mutating func beginStartCheck(_ work: inout TurnContext) {
        switch restoring.trust {
        case .confirmed: work.turn.effectsAfterCommit.append(.startDecided)
        case .unconfirmed:
            restoring.waitsUntil = work.moment.steadyMilliseconds + TerritoryLimits.startupWaitMilliseconds
        case .copied:
            work.turn.remarks.append(behindPartnerFence ?? Self.copiedReason)
            work.turn.effectsAfterCommit.append(.startDecided)
        }
    }

    /// Ends the wait after a start. The node assigns numbers from now on, unless the centre has refused it.
    ///
    /// - Parameter why: reason why there was no answer; nil if the centre answered.
    mutating func startServing(unconfirmedBecause why: String?, _ work: inout TurnContext) {
        guard restoring.trust == .unconfirmed else { return }
        restoring.trust = .confirmed
        if let why { work.turn.remarks.append("\(why): issuing provisional numbers offline") }
        if unavailability == nil || isMoving { appendStart(&work) }
        continueMoving(&work)
        work.turn.effectsAfterCommit.append(.startDecided)
    }

    mutating func endStartWait(_ work: inout TurnContext) {
        guard restoring.trust == .unconfirmed, work.moment.steadyMilliseconds >= restoring.waitsUntil else { return }
        // After a crash the index is complete by now. Rebuilding a lost index can take minutes, so callers get a
        // refusal instead of waiting. The check begins again when the node can connect.
        guard hasIndex else { return work.turn.effectsAfterCommit.append(.startDecided) }
        startServing(unconfirmedBecause: "the centre has not answered since the start", &work)
    }

    /// Requests a new seat for copied files once the centre has all their entries. The request ends the stream of this
    /// session.
    mutating func requestSeatIfCopied(_ work: inout TurnContext) {
        guard restoring.trust == .copied, isStreaming, state.frontier == state.last, !state.isCloned else { return }
        prepareReseat(.behind, &work)
        guard let reseat = reseat(work) else { return }
        work.turn.remarks.append("the centre has all entries of the copied files: requesting a new seat")
        perform(uplink.reseat(reseat, now: work.moment.steadyMilliseconds), &work)
    }
}
