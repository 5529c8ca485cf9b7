import NodeBase
import Storage
import TestSupport
import Testing

/// Three voters that release 7 stopped at different applied indexes, and one territory (`Tests/Archive/voters/make`).
/// The nodes have free ports, and are not started yet.
struct StoredVoters: CentreNodes {
    let archive: StoredCluster
    /// The former leader is first. Each further voter has applied fewer entries.
    let nodes: [Seat]

    var territory: Seat { archive.territories[0] }

    init() throws {
        let archive = try StoredCluster("Tests/Archive/voters/7.0.0.txz")
        self.archive = archive
        nodes = [archive.centre] + ["centre-2", "centre-3"].map { Seat(name: $0, directory: archive.folder.path($0)) }
        let addresses = try nodes.map { _ in "127.0.0.1:\(try Ports.free())" }
        for (node, address) in zip(nodes, addresses) {
            node.environment = archive.clock
            try StoredCluster.configure(node, "listen", address)
            try store(addresses, at: node)
        }
        territory.extra = []
        for node in nodes + [territory] {
            try StoredCluster.configure(node, "centre", addresses)
            let move = ["node", "moved", "--complete"]
            let sentence = try #require(try archive.run(move, at: node).output.split(separator: "\"").dropFirst().first)
            try archive.run(move + ["--sentence", String(sentence)], at: node)
        }
    }

    /// Members dial the addresses in their stores, and no leader can write new ones before they are connected.
    /// The edit enters each store's digest at another index, so only a snapshot can make the stores equal.
    private func store(_ addresses: [String], at node: Seat) throws {
        let store = try Connection(path: NodeDirectory(node.directory).store)
        for (member, address) in zip(nodes, addresses) {
            try store.execute("UPDATE member SET address = '\(address)' WHERE name = '\(member.name)'")
        }
        try store.close()
    }

    /// Returns the first column of a query at each stopped voter.
    func rows(_ query: String) throws -> [[String]] {
        try nodes.map { node in
            let store = try Connection(path: NodeDirectory(node.directory).store)
            let rows = try store.texts(query)
            try store.close()
            return rows
        }
    }

    /// Returns the response that the former leader gave about the wanted person, after the link to the cancelled card.
    func formerWantedCheck() throws -> Reading { try Reading(TestFile.bytes(archive.folder.path("facts/linked"))) }
}
