/// The successors of closed offices. They register late documents from the regions of these offices.
package struct Successions: Hashable, Sendable {
    private var successors: [String: String] = [:]

    package init() {}

    package mutating func apply(_ decision: Decision) {
        guard case .succession(let closed, let successor) = decision.matter else { return }
        successors[closed] = successor.isEmpty ? nil : successor
    }

    package func successor(of closed: String) -> String? { successors[closed] }

    /// Returns the closed offices whose regions belong to this territory now. A successor can be closed, too.
    package func regions(of territory: String) -> Set<String> {
        Set(successors.keys.filter { last($0) == territory })
    }

    /// Returns true if this territory is or was a successor of the closed office. It can be closed itself by now.
    package func hasSucceeded(_ territory: String, to closed: String) -> Bool {
        var body = closed
        // The number of steps is limited, because orders can form a cycle.
        for _ in successors {
            guard let successor = successors[body] else { return false }
            if successor == territory { return true }
            body = successor
        }
        return false
    }

    private func last(_ closed: String) -> String {
        var territory = closed
        // The number of steps is limited, because orders can form a cycle.
        for _ in successors { territory = successors[territory] ?? territory }
        return territory
    }
}
