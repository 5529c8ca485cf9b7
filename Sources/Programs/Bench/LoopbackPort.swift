import Foundation
import Terminal

/// Free TCP ports for the servers of a benchmark or the demo.
enum LoopbackPort {
    /// Outgoing connections use higher ports, so they cannot occupy the port of a kept node between two runs.
    private static let range: Range<UInt16> = 20_000..<32_000

    /// Reserves a port until this process ends.
    ///
    /// A socket stays bound without listening, so later reservations of any process skip the port, even while its
    /// server is down. The server can still bind the port with `SO_REUSEADDR`.
    static func reserve() throws(Failure) -> UInt16 {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else {
            throw Failure(
                "A socket could not be opened: \(String(cString: strerror(errno))).",
                remedy: "Raise the limit of open files (ulimit -n), and try again.")
        }
        guard let port = range.shuffled().first(where: { tryBinding(descriptor, to: $0) }) else {
            close(descriptor)
            throw Failure(
                "No port from \(range.lowerBound) to \(range.upperBound - 1) is free on 127.0.0.1.",
                remedy: "Stop a program that uses these ports, and try again.")
        }
        var isReusable: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isReusable, socklen_t(MemoryLayout<Int32>.size))
        return port
    }

    private static func tryBinding(_ descriptor: Int32, to port: UInt16) -> Bool {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        return withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}
