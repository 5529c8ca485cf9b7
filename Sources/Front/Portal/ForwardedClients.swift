import Contract
import NodeBase
import Synchronization

/// Clients of the reads that other nodes have forwarded. The forwarding node gives each read a random ticket, and sends
/// a cancellation with that ticket when the client leaves.
final class ForwardedClients: Sendable {
    struct Key: Hashable {
        var asker: ForwardingPeer
        var ticket: String
    }

    let parts = ResponseParts()
    private let running = Mutex<[Key: ClientPresence]>([:])
    private static let mark = Array("cancel\n".utf8)

    static func cancellation(of ticket: String) -> [UInt8] { mark + Array(ticket.utf8) }

    /// Returns false if the message is not a cancellation.
    func cancel(_ message: [UInt8], from asker: ForwardingPeer) -> Bool {
        guard message.starts(with: Self.mark) else { return false }
        let key = Key(asker: asker, ticket: String(decoding: message.dropFirst(Self.mark.count), as: UTF8.self))
        running.withLock { $0[key] }?.leave()
        parts.release(key)
        return true
    }

    /// - Parameter key: nil for a request without a ticket.
    func track(_ key: Key?, _ body: @Sendable () async -> Reply) async -> Reply {
        guard let key else { return await body() }
        let client = ClientPresence()
        running.withLock { $0[key] = client }
        defer { running.withLock { $0[key] = nil } }
        return await ClientPresence.$current.withValue(client) { await body() }
    }
}

extension Answering {
    /// Forwards a request. Cancels an interruptible one if its client leaves, or if no response arrives.
    func send(_ question: Question) async throws(NodeError) -> [UInt8] {
        let operation = question.call.operation
        // The response to a check must not queue behind parts, and that to a write cannot be requested again.
        guard operation.workload != .checks, operation.isRead || operation.isInterruptible
        else { return try await node.forward(Forwarding.bytes(question)) }
        let client = operation.isInterruptible ? ClientPresence.current : nil
        // A follower falls back to the leader after an interrupted count.
        guard client?.hasLeft != true else { throw .clientLeft }
        let ticket = String(UInt64.random(in: 0...UInt64.max), radix: 16)
        let watch = client.map { client in
            Task.detached {
                repeat { try await Task.sleep(for: .milliseconds(200)) } while !client.hasLeft
                await cancel(ticket)
            }
        }
        defer { watch?.cancel() }
        do throws(NodeError) {
            let first = try await node.forward(Forwarding.bytes(question, ticket: ticket))
            return try await forwardedClients.parts.complete(first, ticket: ticket, through: node, for: client)
        } catch {
            Task.detached { await cancel(ticket) }
            throw error
        }
    }

    /// Ignores failures: without a cancellation, the other node just completes the request.
    private func cancel(_ ticket: String) async {
        _ = try? await node.forward(ForwardedClients.cancellation(of: ticket))
    }
}
