import Glibc

/// Planted bugs of the stores. One is switched on at a time.
package enum PlantedStoreBug: String, CaseIterable, Sendable {
    /// The last territory that opened a record is its only holder.
    case holderSetOverwritten
    /// The counter of confirmed numbers is not stored if one transaction applies several proposals.
    case confirmedGivenTwice
    /// A holder receives only the keys of the free text.
    case keysNotGranted
    /// The stored applied index is one lower than that of the stored rows.
    case appliedIndexApart
    /// Entries of others on a record are stored, but not linked to the record.
    case amendmentNotLinked
    /// Adopted entries are moved even if the centre returns them at their old places.
    case adoptedThoughWhole
    /// An entry that is moved twice names its second place as origin, instead of the first.
    case firstOriginLost
    /// The centre forgets the numbers that a document had before it was moved to another log.
    case formerNumbersForgotten
    /// A moved document gets a new confirmed number, although people were given one.
    case movedNumbersLost
    /// A territory forgets the numbers of documents that were set aside.
    case numbersGoneWithAside
    /// A moved entry finds the entries that it names only among those that were set aside with it.
    case namedInOneStretch
    /// Only the log of the present seat is adopted from another copy.
    case ownLogAdoptedAlone
    /// A log can continue although another seat has succeeded it.
    case formerGoesOn
    /// A node whose seat already has a successor does not learn this, and repeats its request.
    case successorNotTold
    /// A node whose seat was closed gets a new seat on request.
    case closedSeatedAnew
    /// A new seat ends all logs of its territory, and only the newest seat gets one.
    case newSeatEndsAll
    /// A correction that returns before the opening of its record is never linked to the record.
    case unlinkedForgotten
    /// If the opening of a record is set aside, no other entry of the record becomes its opening.
    case openingGoneWithAside
    /// After a restart during a restore, the index still names the copy of a card that was set aside.
    case asideStaysIndexed
    /// A closed body hands over the records that it opened first or received, but not those that it opened as well.
    case handedFirstAlone
    /// Records of a closed body go to its successor although the successor is closed, too.
    case handedToClosed
    /// A replica that restarts from a copy claims to have acknowledged entries that arrived with the copy and were not
    /// kept.
    case droppedEntriesPromised
    /// Reports keep the wrong day after a leader whose clock was ahead.
    case dayStaysAhead
    /// A node of the centre deletes keys before the act that destroys the data is on its disk.
    case keysDeletedBeforeAct
    /// A node of the centre deletes the keys that another one had deleted when it sent its own.
    case deletionsTakenFromCopy
    /// The keys of corrections that arrive after the destruction of their record stay.
    case lateBlocksKept
    /// The keys of entries that were set aside and moved stay. Their old bytes stay readable.
    case asideKeysKept
    /// Territories still get the keys of destroyed blocks.
    case destroyedKeysGranted
    /// Facts that followed from destroyed data, such as an age, are computed again without them.
    case factsComputedAgain
    /// After a destroyed person in a list, the other persons move to other slots.
    case slotsShifted
    /// A destroyed record keeps the number of its subject, so the person's other records lead to it.
    case namedNumberKept
    /// The records of one case can be destroyed in part.
    case caseSplit
    /// Keys are deleted although entries that were set aside need them to be moved.
    case neededKeysDeleted
    /// The keys of receipts stay after their use, and so do the keys of blocks in the receipts.
    case replyKeyKept
    /// A checkpoint that copied nothing, because another program ran one, counts as complete.
    case busyCheckpointBelieved
    /// Text in a card that looks like the header of a frame counts as a later frame of the Raft log.
    case textTakenForFrame
    /// A frame that the Raft log lost after an orderly stop is taken for an interrupted write.
    case stopForgotten
    /// A card's code can give its table the name of an index, and no decision is tried before it is committed.
    case editionEndsVoters
    /// Territories drop the editions that the centre has lost, and the centre stores their cards without persons.
    case editionStaysLost
    /// A restore compares only the authors of data and keys, so it accepts keys from before a new authority.
    case keysJudgedByAuthors
    /// An edition can drop a card kind, and destructions read each card by the newest edition.
    case newestKindRead
    /// An edition can add a card kind that a later edition lacks.
    case laterEditionIgnored
    /// Copies of one directory ask for a new seat with the same secret, and get the same author number.
    case seedSharedByCopies
    /// A new seat forgets the mark of the directory, so its first start trusts copied files.
    case placeForgottenAtSeat
}

extension PlantedStoreBug {
    /// Bug that is switched on for a direct test.
    static let fromEnvironment = getenv("PLANTED_BUG").flatMap { Self(rawValue: String(cString: $0)) }
    /// Planted bug of the simulated run in this task.
    @TaskLocal package static var current: PlantedStoreBug? = fromEnvironment
}

package func isPlanted(_ bug: PlantedStoreBug) -> Bool { PlantedStoreBug.current == bug }
