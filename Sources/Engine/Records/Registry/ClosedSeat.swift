/// Signed copy of the closure or replacement of a seat. Territories return it to a centre that has lost the original.
package struct ClosedSeat: Hashable, Sendable {
    package var territory: String
    package var author: UInt32
    /// Digest of the node's public key; empty if the centre never learned it.
    package var key: [UInt8]
    /// A `SeatClosure.sentence`.
    package var reason: String

    package init(territory: String, author: UInt32, key: [UInt8], reason: String) {
        self.territory = territory
        self.author = author
        self.key = key
        self.reason = reason
    }

    /// Returns true for each seat of the closed node. With its key, the node can get a new seat from a restored centre.
    package func covers(_ author: AuthorNumber, of territory: String, key: [UInt8]?) -> Bool {
        territory == self.territory && (author.number == self.author || key == self.key)
    }
}

/// Seats and offices whose closure has a signed copy.
package struct SignedClosures: Sendable {
    /// Author numbers by territory.
    package private(set) var seats: [String: Set<UInt32>] = [:]
    package private(set) var offices: Set<String> = []

    package init() {}

    package mutating func apply(_ decision: Decision) {
        if case .seatClosed(let seat) = decision.matter { seats[seat.territory, default: []].insert(seat.author) }
        if case .officeClosed(let territory, _) = decision.matter { offices.insert(territory) }
    }
}
