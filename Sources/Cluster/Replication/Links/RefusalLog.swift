import Logging
import Synchronization
import Transport

/// Counter and log of refused messages. The same reason of the same sender is logged once a minute.
final class RefusalLog: Sendable {
    private struct State {
        var total: UInt64 = 0
        var pauses = RefusalThrottle()
    }

    private let state = Mutex(State())
    private let logger: Logger

    init(logger: Logger) {
        self.logger = logger
    }

    var count: UInt64 { state.withLock { $0.total } }

    func note(_ sender: String, _ reason: String) {
        let skipped = state.withLock { state in
            state.total += 1
            return state.pauses.skippedBefore(sender, reason, now: .now)
        }
        guard let skipped else { return }
        logger.warning(
            "a message is refused: \(reason)", metadata: ["from": "\(sender)", "others_since": "\(skipped)"])
    }
}

/// Reasons that were logged within the last minute. The caller passes the time.
struct RefusalThrottle {
    private static let pause = Duration.seconds(60)
    /// Maximum number of remembered senders. All further senders count as one.
    private static let sendersMost = 1_024
    /// Maximum number of reasons that are logged for one sender within a minute. Without this limit a sender could fill
    /// the log, because a reason can contain text of the sender.
    private static let reasonsMost = 8
    private static let others = "others"

    private struct Sender {
        var reasons: [String: ContinuousClock.Instant] = [:]
        var skipped = 0
    }

    private var senders: [String: Sender] = [:]

    /// Decides whether to log a refusal. Returns nil if not, otherwise the number of this sender's refusals that were
    /// not logged since the last logged one.
    mutating func skippedBefore(_ name: String, _ reason: String, now: ContinuousClock.Instant) -> Int? {
        func isRecent(_ written: ContinuousClock.Instant) -> Bool { now - written < Self.pause }
        if senders[name] == nil, senders.count >= Self.sendersMost {
            senders = senders.filter { $0.value.reasons.values.contains(where: isRecent) }
        }
        let isShared = senders[name] == nil && senders.count >= Self.sendersMost
        let (name, reason) = isShared ? (Self.others, "") : (name, reason)
        var sender = senders[name] ?? Sender()
        defer { senders[name] = sender }
        sender.reasons = sender.reasons.filter { isRecent($0.value) }
        guard sender.reasons[reason] == nil, sender.reasons.count < Self.reasonsMost else {
            sender.skipped += 1
            return nil
        }
        sender.reasons[reason] = now
        defer { sender.skipped = 0 }
        return sender.skipped
    }
}

extension TransportError {
    /// True if the peer sent malformed data. This counts as a refused message, not only as a closed connection.
    var isBadInput: Bool {
        switch self {
        case .badFrame, .badCompression, .badMessage, .wrongVersion, .wrongCluster, .strangerMayOnlyJoin: true
        case .refused, .silent, .tooManyConnections, .backlogFull, .cannotBind, .cannotReach, .badCertificate, .closed:
            false
        }
    }
}
