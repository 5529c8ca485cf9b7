import NIOConcurrencyHelpers
import NIOCore

/// Enforces a listener's connection limits. A *stranger* is a connection whose peer has no verified certificate yet.
///
/// A new connection can evict a stranger that has sent nothing, so idle connections cannot exhaust the slots. The limit
/// on strangers per address is below the total limit, so no address can lock out the others.
struct ConnectionSlots {
    struct Stranger {
        var id: UInt64
        var address: String
        var channel: any Channel
        var traffic: NIOLockedValueBox<Traffic>

        var isSilent: Bool { traffic.withLockedValue { $0.wireIn == 0 } }
    }

    enum Answer {
        case taken(id: UInt64)
        /// A place was taken from this connection, which must be closed.
        case takenFrom(any Channel, id: UInt64)
        case full
    }

    private var connections = 0
    /// Strangers, the oldest first.
    private var strangers: [Stranger] = []
    private var next: UInt64 = 0

    mutating func take(
        _ channel: any Channel, from address: String, _ traffic: NIOLockedValueBox<Traffic>, _ limits: Configuration
    ) -> Answer {
        let isOfAddress = strangers.count { $0.address == address } >= limits.strangerLimitOfAddress
        var former: (any Channel)?
        if isOfAddress || strangers.count >= limits.strangerLimit || connections >= limits.connectionLimit {
            guard let place = strangers.firstIndex(where: { (!isOfAddress || $0.address == address) && $0.isSilent })
            else { return .full }
            former = strangers.remove(at: place).channel
        }
        next += 1
        connections += 1
        strangers.append(Stranger(id: next, address: address, channel: channel, traffic: traffic))
        return former.map { .takenFrom($0, id: next) } ?? .taken(id: next)
    }

    /// Removes a connection from the strangers after its certificate was verified.
    mutating func markVerified(_ id: UInt64) { strangers.removeAll { $0.id == id } }

    mutating func free(_ id: UInt64) {
        markVerified(id)
        connections -= 1
    }
}
