import Contract
import Logging
import NIOCore
import NodeBase
import Synchronization

/// Counts the connections of each client address, so that one machine cannot take all places of the network API.
final class AddressPlaces: Sendable {
    private struct State {
        var counts: [[UInt8]: Int] = [:]
        var warned: ContinuousClock.Instant?
    }

    private let state = Mutex(State())
    private let most: Int
    private let logger: Logger

    init(most: Int, logger: Logger) {
        self.most = most
        self.logger = logger
    }

    /// Returns false if the address has no place left. The place is free again when the channel closes.
    func take(for channel: any Channel) -> Bool {
        guard let text = channel.remoteAddress?.ipAddress, let address = Self.machine(text) else { return true }
        guard take(address) else {
            warn(text)
            return false
        }
        channel.closeFuture.whenComplete { _ in self.free(address) }
        return true
    }

    func take(_ address: [UInt8]) -> Bool {
        state.withLock { state in
            let count = state.counts[address, default: 0]
            guard count < most else { return false }
            state.counts[address] = count + 1
            return true
        }
    }

    func free(_ address: [UInt8]) {
        state.withLock { state in
            let count = state.counts[address, default: 1] - 1
            state.counts[address] = count > 0 ? count : nil
        }
    }

    private func warn(_ address: String) {
        let isFirst = state.withLock { state in
            let now = ContinuousClock.now
            guard state.warned.map({ now - $0 > .seconds(60) }) ?? true else { return false }
            state.warned = now
            return true
        }
        guard isFirst else { return }
        logger.warning("\(address) has \(most) connections to the HTTP API, so further ones are refused")
    }

    /// Returns the bytes that identify a machine. Nil for this machine: a proxy on it brings the connections of many
    /// clients.
    static func machine(_ text: String) -> [UInt8]? {
        guard let machine = ClientMachine.bytes(of: text) else { return nil }
        if machine.count == 4 { return machine[0] == 127 ? nil : machine }
        return Network.isLoopback(text) ? nil : machine
    }
}
