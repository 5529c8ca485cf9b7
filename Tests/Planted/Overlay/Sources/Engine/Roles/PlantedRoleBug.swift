import Glibc

/// Planted bugs of the roles. One is switched on at a time.
package enum PlantedRoleBug: String, CaseIterable, Sendable {
    /// The territory shows that it knows a pass before the pass is stored.
    case passNotStored
    /// A new leader judges by passes that another leader has replaced since.
    case passesKeptAcrossLeads
    /// A stamp follows the clock even when the clock goes back.
    case stampsGoBack
    /// A new leader writes before it knows the last stamp and the last number.
    case leadOpensAtOnce
    /// A repeated document is registered again.
    case repeatsTaken
    /// Series of numbers begin again with each start of the node.
    case serialsForgotten
    /// If a document was registered here and elsewhere, the index has the other entry as soon as it arrives.
    case openingOverwritten
    /// A node whose files were copied works as if they were in their place, and uses numbers again.
    case copiedFilesTrusted
    /// A node continues its log although it had already sent or acknowledged later entries.
    case toldIgnored
    /// Entries aside count as moved, and are not appended.
    case suffixDropped
    /// A moved entry does not name its origin.
    case originForgotten
    /// If a moved document also arrived in another way, the index has the moved entry from then on.
    case movedOpeningOverwritten
    /// If a document of a former log was submitted again, the index has the former entry from then on.
    case formerOpeningOverwritten
    /// Entries are moved before the node has restarted with the returned logs, so without data that it cannot open yet.
    case movedBeforeReopened
    /// Local entries of a former log count as equal to those of the centre.
    case formerNotCompared
    /// A former log is restored completely before the local entries of the other logs are compared.
    case formersOneByOne
    /// The node requests local entries from beyond the end of a former log at the centre, which does not have them.
    case endsAskedFor
    /// The node requests the downlink before the former logs are complete.
    case downlinkBeforeFormers
    /// A receipt in a bundle brings the downlink before the former logs are complete.
    case carriedBeforeFormers
    /// A session that has declined the downlink stays open after a receipt completes the former logs.
    case downlinkStaysDeclined
    /// Index rows of entries aside count as rows of the entries that are now in their places.
    case setAsideBelieved
    /// A document counts as a repeat if another territory registered it and this node holds the record.
    case heldTakenForRepeat
    /// The seat of a welcomed node is given again to any node with the same secret.
    case seatGivenAgain
    /// Acts whose entries another leader has overwritten stay in progress, and their callers get no answer.
    case lostActsKept
    /// After an upgrade, a member campaigns although an absent voter can have a later store.
    case absentVoterNotAwaited
    /// A node whose clock is days ahead assigns numbers and leads.
    case wrongClockBelieved
    /// Numbers keep the wrong year after a clock that was ahead is set right.
    case yearFollowsStamp
    /// A follower that fetched a deleted copy is offered that copy again, without end.
    case deletedCopyOffered
    /// A follower that needs a copy while the leader offers one to others gets none.
    case lateFollowerForgotten
    /// A former leader keeps its log for a copy that it no longer offers.
    case logHeldAfterLead
    /// While the disk of a node is full, it keeps all messages of the other nodes in memory.
    case messagesWaitForSpace
    /// A copy of the store begins although the leader's disk has no room for it.
    case copyWithoutSpace
    /// The newest pass counts as proof that an open session is the asker's own, so a copy ends its original's session.
    case passProvesOwnSession
    /// Lists and counts know only the newest seat of a territory.
    case newestSeatAlone
    /// A paired node shows numbers before its partner has acknowledged their entries.
    case answersBeforeCopy
    /// Callers wait ten seconds for a partner that has failed.
    case partnerAwaitedLong
}

extension PlantedRoleBug {
    /// Bug that is switched on for a direct test.
    static let fromEnvironment = getenv("PLANTED_BUG").flatMap { Self(rawValue: String(cString: $0)) }
    /// Planted bug of the simulated run in this task.
    @TaskLocal package static var current: PlantedRoleBug? = fromEnvironment
}

func isPlanted(_ bug: PlantedRoleBug) -> Bool { PlantedRoleBug.current == bug }
