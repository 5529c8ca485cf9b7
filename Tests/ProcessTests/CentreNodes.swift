import Foundation
import TestSupport
import Testing

/// Members of one centre, each in a real process.
protocol CentreNodes {
    var nodes: [Seat] { get }
}

extension CentreNodes {
    /// Waits until a running node leads, and returns that node.
    func leader() throws -> Seat {
        var found: Seat?
        try untilTrue("a leader") {
            for seat in nodes where seat.node?.isRunning ?? false {
                guard let name = try? seat.status()["leader"].text,
                    let leader = nodes.first(where: { $0.name == name }), leader.node?.isRunning ?? false
                else { continue }
                found = leader
                return true
            }
            return false
        }
        return try #require(found)
    }

    /// Ends the members at one applied index, and returns the digest of each one's state.
    ///
    /// A leader can append an entry while the members end. They then start again, unless two differ at the same
    /// index: the start could repair that difference.
    func digests(of members: [Seat]? = nil) throws -> [String] {
        let members = members ?? nodes
        for _ in 0..<5 {
            // Waiting for each end in turn would give the others time for an election.
            for node in members.compactMap(\.node) where node.isRunning { kill(node.id, SIGKILL) }
            for seat in members { seat.kill() }
            let states = try members.map { seat in
                let state = try seat.json(["node", "verify"]).list.first { $0["check"].text == "state" }
                return try #require(state?["finding"].text)
            }
            let indexes = Set(states.map { $0.prefix { $0 != "," } })
            if indexes.count == 1 || Set(states).count > indexes.count { return states }
            for seat in members { try seat.start() }
            try settle(members)
        }
        throw Child.Failure(description: "the members never ended at one applied index")
    }

    func settle(_ members: [Seat]? = nil) throws {
        try untilTrue("all have applied the same") {
            let applied = try leader().status()["members"].list.map { $0["applied"].integer ?? 0 }
            return applied.count == (members ?? nodes).count && Set(applied).count == 1
        }
    }
}
