import Consensus
import NodeBase
import Transport
import Wire

/// Request for the group's keys by a member that does not run. It neither votes nor listens meanwhile.
struct KeyFetch: Sendable {
    /// Keys of one peer in the parts that it has sent, with its state from before the keys.
    struct Supply: Sendable {
        var state: PeerState
        var parts: [KeyringCopy]
    }

    let identity: Transport.Identity
    let addresses: Set<String>
    let suppliers: KeySuppliers

    /// Time after which no new round begins. The other members may be starting, too.
    static let patienceMinutes = 5
    private static let pause = Duration.seconds(2)
    private static let tick = Duration.milliseconds(500)
    /// Ticks that one peer has for its answer, and ticks between two requests.
    private static let ticksMost = 120
    private static let ticksPerRequest = 10

    /// Returns the keys of enough peers, those of the most advanced peer first. Nil if too few answer in time.
    func run() async -> [Supply]? {
        let end = ContinuousClock.now + .seconds(60 * Self.patienceMinutes)
        while ContinuousClock.now < end {
            if let supplies = await round() { return supplies }
            do { try await Task.sleep(for: Self.pause) } catch { return nil }
        }
        return nil
    }

    private func round() async -> [Supply]? {
        await withTaskGroup(of: Supply?.self, returning: [Supply]?.self) { group in
            for address in addresses { group.addTask { await ask(address) } }
            defer { group.cancelAll() }
            var supplies: [Supply] = []
            for await case let supply? in group {
                supplies.append(supply)
                guard suppliers.areEnough(supplies.map(\.state)) else { continue }
                return supplies.sorted { $0.state.applied > $1.state.applied }
            }
            return nil
        }
    }

    private func ask(_ address: String) async -> Supply? {
        let inquiry = VoterInquiry(identity: identity, logEnd: suppliers.last.number)
        guard let connection = await inquiry.connect(to: address) else { return nil }
        defer { connection.close("the keys are read") }
        guard let replica = connection.peer?.replica, replica != identity.name.replica else { return nil }
        return await withTaskCancellationHandler {
            await read(from: replica, on: connection)
        } onCancel: {
            connection.close("other members have sent the keys")
        }
    }

    private func read(from replica: ReplicaID, on connection: Transport.Connection) async -> Supply? {
        var messages = connection.messages.makeAsyncIterator()
        let asking = Task { try await Self.keepAsking(on: connection) }
        defer { asking.cancel() }
        var supply: Supply?
        while let message = try? await messages.next() {
            switch message {
            case .peer(.state(let state)) where supply == nil && state.replica == replica:
                supply = Supply(state: state, parts: [])
                connection.post(.peer(.keysWanted), .control)
            // A secret with another number is being stored on a quorum, to which this member must not count now.
            case .peer(.keys(number: 0, let part)):
                supply?.parts.append(part)
                guard (supply?.parts.count ?? 0) <= KeyringCopy.mostParts else { return nil }
                if part.isLastPart { return part.holdsAuthority(of: identity) ? supply : nil }
            default: break
            }
        }
        return nil
    }

    /// Repeats the request, because a peer that has just started knows no members yet. Ends the connection in time.
    private static func keepAsking(on connection: Transport.Connection) async throws {
        for count in 1...ticksMost {
            try await Task.sleep(for: tick)
            let isDue = count.isMultiple(of: ticksPerRequest) && connection.traffic.pendingIn == 0
            // A peer closes a silent connection. It ignores this acknowledgement.
            connection.post(.peer(isDue ? .keysWanted : .keysKept(number: 0)), .control)
        }
        connection.close("the keys took too long")
    }
}

extension KeyringCopy {
    /// Returns true if the copy has the private key of the CA that a node trusts.
    func holdsAuthority(of identity: Transport.Identity) -> Bool {
        (try? Authority.held(identity) { name in secrets.first { $0.name == name }?.bytes }) != nil
    }
}
