import Foundation
import NIOCore

extension HostLookup {
    /// Returns the addresses that a server must bind so that other machines reach it by this name; empty if the name
    /// does not resolve.
    ///
    /// - Parameter isForNodes: true for a port that admits only nodes, and is thus safe on every interface.
    package func listenAddresses(for host: String, isForNodes: Bool) async -> [String] {
        if case .address? = HostName(host) { return [host] }
        let resolved = await addresses(of: host)
        let local = resolved.filter(Self.isLocal)
        // Binding a foreign address gives the error that the operator needs.
        guard !local.isEmpty else { return Array(resolved.prefix(1)) }
        let labels = host.lowercased().split(separator: ".")
        guard labels.last != "localhost" else { return [local[0]] }
        // Installers map a machine's own name to loopback in /etc/hosts, while others get its real address from DNS.
        let isHidden = local.allSatisfy(["127.0.0.1", "127.0.1.1", "::1"].contains)
        let isOwnName =
            local.contains("127.0.1.1") || labels.first == HostName.machine.lowercased().split(separator: ".").first
        return isHidden && (isForNodes || isOwnName) ? ["0.0.0.0"] : local
    }

    private static func isLocal(_ text: String) -> Bool {
        guard let address = try? SocketAddress(ipAddress: text, port: 0) else { return false }
        let descriptor = socket(address.protocol.rawValue, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        return address.withSockAddr { bind(descriptor, $0, socklen_t($1)) == 0 }
    }
}

extension HostName {
    /// Name of this machine.
    package static var machine: String {
        var name = [UInt8](repeating: 0, count: 256)
        guard gethostname(&name, 255) == 0, name[0] != 0 else { return "localhost" }
        return String(decoding: name.prefix { $0 != 0 }, as: UTF8.self)
    }
}

/// Reason why a server cannot listen at an address.
package enum BindFailure: Error, Hashable, Sendable, CustomStringConvertible {
    case inUse, foreignAddress, forbiddenPort, unknownHost
    case other(String)

    package init(_ error: any Error) {
        switch (error as? IOError)?.errnoCode {
        case EADDRINUSE: self = .inUse
        case EADDRNOTAVAIL: self = .foreignAddress
        case EACCES, EPERM: self = .forbiddenPort
        default: self = error as? BindFailure ?? .other("\(error)")
        }
    }

    package var description: String {
        switch self {
        case .inUse: "another program uses this address"
        case .foreignAddress: "this machine does not have this address"
        case .forbiddenPort: "this account may not use this port"
        case .unknownHost: "the host name is unknown"
        case .other(let text): text
        }
    }
}

extension TransportError {
    package var bindFailure: BindFailure {
        if case .cannotBind(_, let reason) = self { reason } else { .other("\(self)") }
    }
}
