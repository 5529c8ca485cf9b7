import Foundation
import Glibc
import Synchronization

/// TCP ports for nodes under test.
package enum Ports {
    /// Sockets that reserve the most recent ports, oldest first.
    private static let reservations = Mutex<[Int32]>([])
    /// Keeps the process well below the usual limit of 1,024 open files.
    private static let reservationLimit = 256

    /// Returns a port that stays reserved before its node starts and while the node is down.
    ///
    /// A socket stays bound to the port without listening, so the kernel assigns the port to no other socket. A server
    /// can still bind it with `SO_REUSEADDR`.
    package static func free() throws -> Int {
        let descriptor = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = loopback(0)
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isBound = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, size) == 0 && getsockname(descriptor, $0, &size) == 0
            }
        }
        guard isBound else {
            defer { close(descriptor) }
            throw Child.Failure(description: "no free port found: \(String(cString: strerror(errno)))")
        }
        var yes: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
        reservations.withLock { sockets in
            sockets.append(descriptor)
            if sockets.count > reservationLimit { close(sockets.removeFirst()) }
        }
        return Int(in_port_t(bigEndian: address.sin_port))
    }
}

/// TCP socket that listens on loopback.
package final class Listener: Sendable {
    package let port: Int
    let descriptor: Int32

    package init(port: Int) throws {
        self.port = port
        descriptor = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var yes: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
        var address = loopback(port)
        let bound = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard bound == 0, listen(descriptor, 64) == 0 else {
            Glibc.close(descriptor)
            throw Child.Failure(description: "port \(port) is taken: \(String(cString: strerror(errno)))")
        }
    }

    package func close() {
        // Only this wakes a thread that waits in `accept`.
        shutdown(descriptor, Int32(SHUT_RDWR))
        Glibc.close(descriptor)
    }
}

func loopback(_ port: Int) -> sockaddr_in {
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_port = in_port_t(port).bigEndian
    address.sin_addr.s_addr = in_addr_t(0x7F00_0001).bigEndian
    return address
}

/// Connection that sends and receives plain bytes, as a stranger or a broken client does.
package final class RawSocket {
    private let descriptor: Int32

    /// Connects to a port on loopback.
    package init(port: Int) throws {
        descriptor = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = loopback(port)
        let code = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard code == 0 else { throw Child.Failure(description: "port \(port): \(String(cString: strerror(errno)))") }
        limitReading(seconds: 20)
    }

    /// Connects to a Unix socket.
    package init(path: String) throws {
        descriptor = Glibc.socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        let room = MemoryLayout.size(ofValue: address.sun_path)
        guard path.utf8.count < room else { throw Child.Failure(description: "\(path) is too long for a socket") }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: Array(path.utf8)) }
        let code = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard code == 0 else { throw Child.Failure(description: "\(path): \(String(cString: strerror(errno)))") }
        limitReading(seconds: 20)
    }

    private func limitReading(seconds: Int) {
        var limit = timeval(tv_sec: seconds, tv_usec: 0)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
    }

    /// - Returns: the number of bytes that were sent before the other side closed.
    @discardableResult
    package func send(_ bytes: some Sequence<UInt8>) -> Int {
        let all = Array(bytes)
        var sent = 0
        while sent < all.count {
            let count = all[sent...].withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            guard count > 0 else { break }
            sent += count
        }
        return sent
    }

    /// Ends the sending direction.
    package func finishSending() {
        shutdown(descriptor, Int32(SHUT_WR))
    }

    /// Receives bytes until the other side closes. `isClosed` is false if the other side was silent for 20 s, or if
    /// `most` bytes have come.
    package func receiveAll(most: Int = 1 << 20) -> (bytes: [UInt8], isClosed: Bool) {
        var all: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while all.count < most {
            let count = recv(descriptor, &buffer, buffer.count, 0)
            // A reset is an end as well, because the other side reads nothing more.
            if count == 0 || (count < 0 && errno == ECONNRESET) { return (all, true) }
            guard count > 0 else { return (all, false) }
            all.append(contentsOf: buffer[..<count])
        }
        return (all, false)
    }

    deinit {
        close(descriptor)
    }
}

/// HTTP exchange with hand-written bytes, so that no library corrects a wrong request.
package struct RawHTTP {
    package var status: Int
    package var head: String
    package var body: [UInt8]

    package var json: Reading { get throws { try Reading(body) } }

    /// Sends a whole request over a node's socket and reads the answer to its end.
    package static func exchange(
        socket: String, _ method: String, _ target: String, type: String = "application/json", body: [UInt8] = []
    ) throws -> RawHTTP {
        let connection = try RawSocket(path: socket)
        let head =
            "\(method) \(target) HTTP/1.1\r\nHost: node\r\nConnection: close\r\nContent-Type: \(type)\r\n"
            + "Content-Length: \(body.count)\r\n\r\n"
        connection.send(Array(head.utf8) + body)
        return try RawHTTP(connection.receiveAll().bytes)
    }

    /// Parses an answer as it came over the socket.
    package init(_ bytes: [UInt8]) throws {
        let end = Array("\r\n\r\n".utf8)
        guard let split = bytes.firstRange(of: end) else {
            throw Child.Failure(description: "no HTTP answer: \(String(decoding: bytes.prefix(300), as: UTF8.self))")
        }
        head = String(decoding: bytes[..<split.lowerBound], as: UTF8.self)
        status = head.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
        let rest = Array(bytes[split.upperBound...])
        body = head.lowercased().contains("transfer-encoding: chunked") ? Self.unchunked(rest) : rest
    }

    private static func unchunked(_ bytes: [UInt8]) -> [UInt8] {
        var body: [UInt8] = []
        var rest = bytes[...]
        while let line = rest.firstIndex(of: 0x0A) {
            let digits = String(decoding: rest[..<line], as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
            guard let size = Int(digits, radix: 16), size > 0, rest.distance(from: line, to: rest.endIndex) > size
            else { break }
            body.append(contentsOf: rest[(line + 1)...].prefix(size))
            rest = rest[(line + 1)...].dropFirst(size + 2)
        }
        return body
    }
}
