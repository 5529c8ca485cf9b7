/// Authors (log writers) and territorial offices as of one entry of the centre's log. Its functions decide which
/// administrative operation of the centre takes effect. They read no clock and no store, so every voter decides alike.
package struct Registry: Sendable {
    package struct Author: Hashable, Sendable {
        package var territory: String
        /// Author that replaced this one. Its log ends there.
        package var successor: AuthorNumber?
        /// Reason for which the centre accepts no more of this author's log. Nil while the centre accepts it.
        package var closed: String?

        package init(territory: String, successor: AuthorNumber? = nil, closed: String? = nil) {
            self.territory = territory
            self.successor = successor
            self.closed = closed
        }
    }

    /// Territorial office that an order has opened or closed. An office that only has a node has no such row.
    package struct Body: Hashable, Sendable {
        package var isClosed: Bool
        /// Office that receives the records of a closed office. Empty if there is none.
        package var successor: String

        package init(isClosed: Bool = false, successor: String = "") {
            self.isClosed = isClosed
            self.successor = successor
        }
    }

    /// Refusal of an administrative operation. The entry stays in the log and has no effect.
    package struct Refusal: Error, Hashable, Sendable {
        package var code: String
        package var reason: String

        package init(_ code: String, _ reason: String) {
            self.code = code
            self.reason = reason
        }
    }

    package var authors: [AuthorNumber: Author]
    package var bodies: [String: Body]

    package init(authors: [AuthorNumber: Author], bodies: [String: Body]) {
        self.authors = authors
        self.bodies = bodies
    }

    package func isClosed(_ territory: String) -> Bool { bodies[territory]?.isClosed ?? false }

    /// True if a node of the territory has ever joined. The first author, the centre's, is not counted.
    package func isSeated(_ territory: String) -> Bool {
        authors.contains { $0.key != .centre && $0.value.territory == territory }
    }

    /// True if the centre sends entries there. The centre has no downlink to itself, and a closed office has none.
    package func hasDownlink(_ territory: String) -> Bool {
        territory != authors[.centre]?.territory && !isClosed(territory)
    }
}

extension Registry.Author {
    /// Returns the reason for which the centre rejects every batch of this author, or nil if it accepts batches.
    package func rejection(as number: AuthorNumber) -> String? {
        successor == nil ? closed : "author \(number.number) is succeeded: its log is over"
    }
}
