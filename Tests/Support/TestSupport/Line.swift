import Foundation
import Glibc
import Synchronization

/// Line of a territory: a relay on loopback that a test can cut and mend. It has a thread for each direction.
package final class Line: Sendable {
    package let port: Int
    private let target: Int
    private let bytesPerSecond: Int?
    private let breaksAfter: Int
    private let state = Mutex(State())

    private struct State {
        var listener: Listener?
        /// Descriptors of the open connections.
        var open: Set<Int32> = []
        var carried = 0
    }

    /// Opens a line to a port on loopback.
    ///
    /// - Parameter bytesPerSecond: speed of each connection in each direction; nil for no limit.
    /// - Parameter breaksAfter: bytes in one direction after which each connection breaks.
    package init(to target: Int, bytesPerSecond: Int? = nil, breaksAfter: Int = .max) throws {
        self.breaksAfter = breaksAfter
        port = try Ports.free()
        self.target = target
        self.bytesPerSecond = bytesPerSecond
        try mend()
    }

    package var address: String { "127.0.0.1:\(port)" }

    /// Bytes that were sent towards the target, over all connections.
    package var carried: Int { state.withLock { $0.carried } }

    /// Accepts connections again.
    package func mend() throws {
        let listener = try Listener(port: port)
        state.withLock { $0.listener = listener }
        Thread.detachNewThread { [self] in
            while true {
                let near = accept(listener.descriptor, nil, nil)
                guard near >= 0 else { return }
                relay(near)
            }
        }
    }

    /// Ends all connections and refuses new ones.
    package func cut() {
        state.withLock { state in
            state.listener?.close()
            state.listener = nil
            for descriptor in state.open { shutdown(descriptor, Int32(SHUT_RDWR)) }
        }
    }

    private func relay(_ near: Int32) {
        let far = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = loopback(target)
        let code = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(far, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        let isUp = state.withLock { state in
            guard code == 0, state.listener != nil else { return false }
            state.open.formUnion([near, far])
            return true
        }
        guard isUp else {
            close(near)
            close(far)
            return
        }
        let ends = RelayEnds()
        for (from, to) in [(near, far), (far, near)] {
            Thread.detachNewThread { [self] in
                pump(from, to) { [self] count in
                    if from == near { state.withLock { $0.carried += count } }
                }
                if ends.isLast() {
                    // Before a descriptor is closed it leaves the set, because its number can be used again at once.
                    state.withLock { state in state.open.subtract([near, far]) }
                    close(near)
                    close(far)
                }
            }
        }
    }

    /// Number of pieces that a slow line sends per second.
    private static let pieces = 20

    private func pump(_ from: Int32, _ to: Int32, _ note: (Int) -> Void) {
        var buffer = [UInt8](repeating: 0, count: bytesPerSecond.map { max(1, $0 / Self.pieces) } ?? 65_536)
        var left = breaksAfter
        while left > 0 {
            let count = recv(from, &buffer, min(left, buffer.count), 0)
            guard count > 0 else { break }
            left -= count
            note(count)
            var sent = 0
            while sent < count {
                let step = buffer[sent..<count].withUnsafeBytes {
                    send(to, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
                }
                guard step > 0 else { break }
                sent += step
            }
            if sent < count { break }
            // Waits for the time only, because no descriptor is given.
            if bytesPerSecond != nil { poll(nil, 0, Int32(1_000 / Self.pieces)) }
        }
        shutdown(from, Int32(SHUT_RDWR))
        shutdown(to, Int32(SHUT_RDWR))
    }
}

/// Reports which of the two threads of a connection ends last.
private final class RelayEnds: Sendable {
    private let left = Mutex(2)

    func isLast() -> Bool {
        left.withLock { left in
            left -= 1
            return left == 0
        }
    }
}
