/// Rules by which offices are opened, closed and succeeded.
extension Registry {
    /// True if an order has named the territory or a node of it has joined.
    package func isKnown(_ territory: String) -> Bool { bodies[territory] != nil || isSeated(territory) }

    /// Checks an order that opens an office, closes an office, or replaces the node of an office. Other orders have
    /// checks of their own.
    package func check(_ act: TerritoryAct) throws(Refusal) {
        let territory = act.territory
        switch act.verb {
        case .added:
            guard !isKnown(territory) else { throw Refusal("territory-known", "\(territory) exists already") }
        case .abandoned where isClosed(territory): break
        case .retired, .closing, .abandoned:
            guard isKnown(territory) else { throw Refusal("territory-unknown", "no territory \(territory) is known") }
            guard !isClosed(territory) else { throw Refusal("territory-closed", "\(territory) was closed already") }
            if act.successor.isEmpty { return }
            guard act.successor != territory else {
                throw Refusal("successor", "\(territory) cannot succeed itself")
            }
            if let reason = obstacle(toHolder: act.successor) { throw Refusal("successor", reason) }
        case .reseated:
            // A single node of a closed office can still be shut out.
            guard isKnown(territory), !isClosed(territory) || !act.name.isEmpty else {
                throw Refusal("territory-unknown", "\(territory) is not known, or was closed")
            }
        case .drained, .resumed:
            guard isClosed(territory) else { throw Refusal("territory-open", "\(territory) is not closed") }
        case .handed, .capped: break
        }
    }

    /// Returns the reason for which a territory cannot hold records, or nil if it can.
    package func obstacle(toHolder territory: String) -> String? {
        if isClosed(territory) { return "\(territory) was closed" }
        guard isKnown(territory) else {
            return "no territory \(territory) is known: add it, or let a node of it join"
        }
        return hasDownlink(territory) ? nil : "the centre holds every record"
    }

    /// Returns the office that receives the records of a closed office, or an empty text if there is none. If the
    /// successor was closed, too, the successor's successor receives them.
    package func heir(of closed: String) -> String {
        var heir = bodies[closed]?.successor ?? ""
        while let next = bodies[heir], next.isClosed { heir = next.successor }
        return heir
    }
}
