package import Simulation

/// Bugs in the nodes' loop and disks. Each breaks a rule that `TerritoryTurn` or `CentreTurn` sets for the node. They
/// are switched on one at a time, to prove that the system rung finds them.
package enum PlantedNodeBug: String, CaseIterable, Sendable {
    /// A territory releases promises before the turn is committed.
    case territoryPromisesBeforeCommit
    /// Received items are stored one turn late. A restart between the two turns loses a receipt.
    case receiptsStoredLater
    /// A turn that met a full disk is not undone: the role continues as if the turn were stored.
    case fullTurnNotUndone
    /// Entries that the index lacks after a start are not added.
    case indexNotCompleted
    /// The first start creates the mark file, instead of the join. Copies from between the two assign equal numbers.
    case placeUnknownBeforeStart
    /// A voter votes although its directory was restored from a copy.
    case putBackVotes
    /// The seed of an author's key tree stays in the keyring, and all deleted keys follow from it.
    case seedKept
    /// A node of the centre applies entries whose keys the others deleted before they sent theirs.
    case oldStoreWithNewKeys
    /// After its keyring was restored, a node seals new blocks with keys that it has used.
    case keyNumbersRepeat
    /// A destruction counts as complete although territories with a new seat have not confirmed it.
    case receiptWithoutNewSeats
}

extension SystemWorld {
    /// Names of the bugs that this build can switch on.
    package static var bugs: [String] { Planting.bugs + PlantedNodeBug.allCases.map(\.rawValue) }

    var nodeBug: PlantedNodeBug? { planted.flatMap { PlantedNodeBug(rawValue: $0) } }

    /// Runs the seed and deletes its files. Returns nil if every check passed and the system healed in time.
    package func run() -> Violation? { Planting.run(with: planted) { simulate() } }
}
