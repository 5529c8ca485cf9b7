import Glibc

/// Planted bugs of the link. One is switched on at a time.
package enum PlantedLinkBug: String, CaseIterable, Sendable {
    /// The centre sends a frontier as soon as a batch arrives, before the batch is applied.
    case frontierToldBeforeQuorum
    /// The centre sends a territory the frontier that a bundle has reached, even if the bundle is from another copy of
    /// the log.
    case frontierOfAnotherTold
    /// Items of the downlink leave in the wrong order.
    case downlinkOutOfOrder
    /// A territory accepts items of the downlink before both logs are compared.
    case downlinkBeforeComparison
    /// The centre accepts a second copy of a node, whatever pass the copy has.
    case cloneNotFenced
    /// A territory accepts a receipt although the digest is not that of its log.
    case receiptTrusted
    /// The centre accepts a piece of a bundle although its entries do not lead to its digest.
    case pieceNotProven
    /// A leader whose turns stand still claims the lead, and territories dial it first again.
    case stalledLeaderKept
    /// A territory that reaches only followers does not use their relays.
    case relayUnused
    /// A node whose newer entries have overtaken its hello accepts the refusal as restored from an older copy.
    case overtakenHelloFences
}

extension PlantedLinkBug {
    /// Bug that is switched on for a direct test.
    static let fromEnvironment = getenv("PLANTED_BUG").flatMap { Self(rawValue: String(cString: $0)) }
    /// Planted bug of the simulated run in this task.
    @TaskLocal package static var current: PlantedLinkBug? = fromEnvironment
}

func isPlanted(_ bug: PlantedLinkBug) -> Bool { PlantedLinkBug.current == bug }
