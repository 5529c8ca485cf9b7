import Contract
import NodeBase
import Synchronization

/// Transfer of large forwarded responses in parts, so that a wanted check on the same link waits for one part at most.
///
/// The receiver requests each part. Priorities at the sender would not suffice, because socket buffers and relays can
/// hold minutes of a slow link's traffic.
///
///     responder: parts\nLENGTH    receiver: part\nTICKET OFFSET COUNT    responder: part\nBYTES
final class ResponseParts: Sendable {
    private struct Held {
        var bytes: [UInt8]
        var expiry: Task<Void, any Error>
    }

    private static let offerMark = Array("parts\n".utf8)
    private static let partMark = Array("part\n".utf8)

    private let capacity: Int
    private let lifetime: Duration
    private let held = Mutex<[ForwardedClients.Key: Held]>([:])
    /// Keeps a single part in transit to this node, however many lists are being fetched.
    private let link = SerialAccess(waitingMost: Limits.questions)

    /// - Parameter capacity: total bytes of the responses that wait for their receivers.
    init(capacity: Int = 256 << 20, lifetime: Duration = .seconds(300)) {
        self.capacity = capacity
        self.lifetime = lifetime
    }

    // MARK: Responder

    /// Holds a response and returns an offer of its parts. Returns the response itself if it is small or has no room.
    func offer(_ response: [UInt8], as key: ForwardedClients.Key) -> [UInt8] {
        guard response.count > 2 * PartSize.smallest else { return response }
        return held.withLock { held in
            guard held.values.reduce(response.count, { $0 + $1.bytes.count }) <= capacity else { return response }
            held[key] = Held(bytes: response, expiry: scheduleExpiry(of: key))
            return Self.offerMark + String(response.count).utf8
        }
    }

    private func scheduleExpiry(of key: ForwardedClients.Key) -> Task<Void, any Error> {
        Task.detached {
            try await Task.sleep(for: self.lifetime)
            self.release(key)
        }
    }

    func release(_ key: ForwardedClients.Key) {
        held.withLock { $0.removeValue(forKey: key) }?.expiry.cancel()
    }

    /// Returns nil if the message requests no part. The part is empty if this node does not hold it.
    func part(for message: [UInt8], from asker: ForwardingPeer) -> [UInt8]? {
        guard let words = Self.text(of: message, after: Self.partMark)?.split(separator: " ") else { return nil }
        guard words.count == 3, let offset = UInt32(words[1]), let count = UInt32(words[2]) else {
            return Self.partMark
        }
        let key = ForwardedClients.Key(asker: asker, ticket: String(words[0]))
        let rest = (held.withLock { $0[key]?.bytes } ?? []).dropFirst(Int(offset))
        if rest.count <= count { release(key) }
        return Self.partMark + rest.prefix(Int(count))
    }

    private static func text(of message: [UInt8], after mark: [UInt8]) -> String? {
        message.starts(with: mark) ? String(decoding: message.dropFirst(mark.count), as: UTF8.self) : nil
    }

    // MARK: Receiver

    /// Returns the whole response. Fetches its parts if `first` is an offer.
    func complete(
        _ first: [UInt8], ticket: String, through node: any NodeService, for client: ClientPresence?
    ) async throws(NodeError) -> [UInt8] {
        guard let length = Self.text(of: first, after: Self.offerMark).flatMap({ Int($0) }),
            length <= Limits.forwardedBytes
        else { return first }
        // Local lists can occupy the caller's threads, and a transfer must not hold the link while it waits for them.
        let transfer = Task.detached { () async -> Result<[UInt8], NodeError> in
            do throws(NodeError) {
                return .success(try await self.fetch(length, ticket, node, client))
            } catch {
                return .failure(error)
            }
        }
        return try await transfer.value.get()
    }

    private func fetch(
        _ length: Int, _ ticket: String, _ node: any NodeService, _ client: ClientPresence?
    ) async throws(NodeError) -> [UInt8] {
        var response: [UInt8] = []
        var size = PartSize()
        while response.count < length {
            let request = Self.partMark + "\(ticket) \(response.count) \(size.bytes)".utf8
            let (part, elapsed) = try await link.runAlone { () async throws(NodeError) -> ([UInt8], Duration) in
                guard client?.hasLeft != true else { throw .clientLeft }
                let begun = ContinuousClock.now
                let part = try await node.forward(request)
                return (part, ContinuousClock.now - begun)
            }
            guard part.starts(with: Self.partMark), part.count > Self.partMark.count else {
                throw node.identity.role == .centre ? NodeError.movedLead : NodeError.lostParts
            }
            response += part.dropFirst(Self.partMark.count)
            size.adapt(to: elapsed)
        }
        return response
    }
}

/// Size of the next part, chosen so that a part occupies the link for about a quarter of a second, or one round trip.
struct PartSize {
    static let smallest = 8 << 10
    private static let largest = 1 << 20

    private(set) var bytes = smallest
    /// Duration of the latest part of the smallest size, as an estimate of the link's latency.
    private var roundTrip = Duration.zero

    mutating func adapt(to elapsed: Duration) {
        roundTrip = bytes == Self.smallest ? elapsed : min(roundTrip, elapsed)
        let (transit, target) = (elapsed - roundTrip, max(.milliseconds(250), roundTrip))
        if transit > target {
            bytes = max(Self.smallest, bytes / 2)
        } else if transit * 2 < target {
            bytes = min(Self.largest, bytes * 2)
        }
    }
}

extension NodeError {
    fileprivate static let lostParts = NodeError(
        .timedOut, "The centre's response did not arrive completely, so nothing is shown.",
        remedy: "Ask for less, for example a smaller limit, or repeat the query later.")
}
