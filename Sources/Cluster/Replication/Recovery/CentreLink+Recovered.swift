import NodeBase
import Transport
import Wire

/// Check that a territory makes on its first contact with a recovered centre. A recovery is void if the old quorum
/// survived, and a territory that had followed it could not return to the real centre.
extension CentreLink {
    private enum Earlier { case leads, follows, silent }

    /// An election takes about a second. Voters that a recovery has excluded stop as soon as they learn of it.
    private static let tries = 10
    private static let pauseForElection = Duration.milliseconds(200)

    /// Returns true if a node at another known address leads the centre that this territory has followed until now.
    func hasEarlierQuorum(beside recovered: String) async -> Bool {
        for _ in 0..<Self.tries {
            switch await earlierCentre(Set(addresses.dialled + addresses.former).subtracting([recovered])) {
            case .leads: return true
            case .silent: return false
            case .follows: break
            }
            do { try await Task.sleep(for: Self.pauseForElection) } catch { return false }
        }
        return false
    }

    private func earlierCentre(_ others: Set<String>) async -> Earlier {
        await withTaskGroup(of: Earlier.self) { group in
            for address in others { group.addTask { await answer(at: address) } }
            var best = Earlier.silent
            for await answer in group where answer != .silent && best != .leads { best = answer }
            return best
        }
    }

    private func answer(at address: String) async -> Earlier {
        guard let (host, port) = HostAndPort.parse(address), let connection = try? await connect(host, port) else {
            return .silent
        }
        defer { hangUp(connection) }
        guard connection.peer?.role == .centre else { return .silent }
        var messages = connection.messages.makeAsyncIterator()
        guard case .centre(let map)? = try? await messages.next(), addresses.admits(map), !addresses.isLater(map) else {
            return .silent
        }
        return map.isLeader ? .leads : .follows
    }
}
