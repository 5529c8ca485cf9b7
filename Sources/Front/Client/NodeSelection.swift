package import Terminal

/// Result of `GET /readyz` at one address. The request carries no credential.
package enum Probe: Sendable {
    /// - Parameter cluster: the header `Esep-Cluster`; nil if the server does not send it.
    case responded(cluster: String?, isReady: Bool)
    case failed(Failure)
}

/// Addresses that may receive the requests of a command, chosen by their probes.
package struct NodeSelection {
    /// Ready nodes first, otherwise in the user's order. Never empty.
    package let addresses: [String]
    package let cluster: String?
    /// Reasons for skipping the other addresses.
    package let skipped: [Failure]

    /// - Parameter expected: cluster of the user's sign-in; nil if the addresses only have to agree with each other.
    package init(_ probes: [(address: String, probe: Probe)], expected: String?) throws(Failure) {
        var usable: [(address: String, cluster: String?, isReady: Bool)] = []
        var skipped: [Failure] = []
        for (address, probe) in probes {
            switch probe {
            case .failed(let failure): skipped.append(failure)
            case .responded(let cluster, _) where expected != nil && cluster != expected:
                skipped.append(
                    Failure(
                        "The server at \(address) does not identify itself as the cluster that you signed in to.",
                        remedy: "Nothing was sent. Check the address. If it is right, sign in again with --address."))
            case .responded(let cluster, let isReady): usable.append((address, cluster, isReady))
            }
        }
        guard !usable.isEmpty else { throw Failure(joining: skipped) }
        let named = usable.filter { $0.cluster != nil }
        if let first = named.first, let other = named.first(where: { $0.cluster != first.cluster }) {
            throw Failure(
                "\(first.address) and \(other.address) belong to different clusters or territories. Nothing was sent.",
                remedy: "List only the members of one centre, or the nodes of one territory.", exit: 64)
        }
        // A server that names no cluster can be any program, so it is the last resort.
        if !named.isEmpty { usable = named }
        addresses = (usable.filter(\.isReady) + usable.filter { !$0.isReady }).map(\.address)
        cluster = named.first?.cluster
        self.skipped = skipped
    }

    /// Time that the other addresses get after the first ready node has responded.
    private static let grace = Duration.seconds(1)

    /// Probes all addresses at the same time, so that a dead machine delays a command only by `grace`.
    ///
    /// - Parameter takesFirstReady: true to wait for no other address if the first one is ready, and only briefly
    ///   otherwise.
    static func probing(
        _ addresses: [String], expected: String?, takesFirstReady: Bool = false,
        _ probe: @escaping @Sendable (String) async -> Probe
    ) async throws -> NodeSelection {
        let results = await withTaskGroup(of: (String, Probe)?.self) { group in
            for address in addresses { group.addTask { (address, await probe(address)) } }
            var results: [String: Probe] = [:]
            while results.count < addresses.count, case let (address, result)?? = await group.next() {
                results[address] = result
                guard case .responded(let cluster, true) = result, expected == nil || cluster == expected else {
                    continue
                }
                if takesFirstReady, address == addresses[0] { break }
                group.addTask {
                    try? await Task.sleep(for: takesFirstReady ? grace / 4 : grace)
                    return nil
                }
            }
            group.cancelAll()
            return results
        }
        return try NodeSelection(
            addresses.map { ($0, results[$0] ?? .failed(Failure("The node at \($0) did not respond in time."))) },
            expected: expected)
    }
}
