import Foundation
import Glibc
import Synchronization

/// Messages to the service manager that started this process, such as systemd. `sd_notify(3)` describes the protocol.
enum ServiceManager {
    /// Reports that the node answers requests, so that `systemctl start` returns. Does nothing if no service manager
    /// waits for the report.
    static func reportReady() {
        guard let name = getenv("NOTIFY_SOCKET") else { return }
        send("READY=1", to: String(cString: name))
    }

    private static let isStuck = Mutex(Probe { false })

    /// A `Mutex` must not hold a closure directly (`Storage/Callback`).
    private struct Probe { let call: @Sendable () -> Bool }

    /// Feeds the watchdog of the service manager, if it has one, except while the probe of `starve(while:)` holds. Call
    /// this before the node opens its files: the watchdog outlives a `Restart`, and opening a store can take hours.
    static func feedWatchdog() {
        let environment = ProcessInfo.processInfo.environment
        guard let name = environment["NOTIFY_SOCKET"], let limit = environment["WATCHDOG_USEC"].flatMap({ UInt64($0) }),
            limit > 0, environment["WATCHDOG_PID"].map({ $0 == "\(getpid())" }) ?? true
        else { return }
        let pause = Int32(clamping: max(10, limit / 4_000))
        // A thread of its own, because a busy node can delay the shared ones.
        Thread.detachNewThread {
            while true {
                let probe = isStuck.withLock { $0 }
                if !probe.call() { send("WATCHDOG=1", to: name) }
                poll(nil, 0, pause)
            }
        }
    }

    /// Lets the service manager end this process if the probe holds for the time of its watchdog.
    static func starve(while probe: @escaping @Sendable () -> Bool) { isStuck.withLock { $0 = Probe(call: probe) } }

    /// - Parameter name: a path, or `@` and the name of an abstract socket.
    private static func send(_ message: String, to name: String) {
        var path = Array(name.utf8)
        if path.first == UInt8(ascii: "@") { path[0] = 0 }
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        guard path.count > 1, path.count < MemoryLayout.size(ofValue: address.sun_path) else { return }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path) }
        // The length of an abstract name counts. After a path, one zero follows.
        let zero = path[0] == 0 ? 0 : 1
        let length = (MemoryLayout.offset(of: \sockaddr_un.sun_path) ?? 0) + path.count + zero
        let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        let bytes = Array(message.utf8)
        _ = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                sendto(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL), $0, socklen_t(length))
            }
        }
    }
}
