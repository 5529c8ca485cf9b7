package import Contract
import Glibc
package import Transport

/// Parser of `HOST:PORT`. An IPv6 host is written in brackets.
package enum HostAndPort {
    package static func parse(_ text: String) -> (host: String, port: Int)? {
        guard let colon = text.lastIndex(of: ":"), let port = Int(text[text.index(after: colon)...]),
            (0...65_535).contains(port)
        else { return nil }
        var host = String(text[..<colon])
        if host.hasPrefix("["), host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
        return host.isEmpty || host.contains("/") ? nil : (host, port)
    }

    /// Returns false for an address that names no single machine and port: wildcards such as `0.0.0.0` and `::`,
    /// multicast, broadcast and port 0.
    package static func isDialable(_ text: String) -> Bool {
        guard let (host, port) = parse(text), port != 0, !isWildcard(host) else { return false }
        guard case .address(let bytes)? = HostName(host) else { return true }
        return bytes.count == 4 ? bytes[0] & 0xF0 != 224 && bytes != [255, 255, 255, 255] : bytes[0] != 255
    }

    /// Returns the address that other nodes get for a node that listens at `listen`. The name of the machine replaces a
    /// wildcard, at which every other node would reach itself.
    package static func announced(_ listen: String, machine: @autoclosure () -> String = HostName.machine) -> String {
        guard let (host, port) = parse(listen), isWildcard(host) else { return listen }
        return "\(machine()):\(port)"
    }

    /// The resolver also reads short forms such as `0`, and IPv4 inside IPv6.
    private static func isWildcard(_ host: String) -> Bool {
        host.allSatisfy { "0.:".contains($0) } || HostName(host) == HostName("::ffff:0.0.0.0")
    }
}

extension BindFailure {
    package var remedy: Sentence {
        switch self {
        case .inUse: "Stop the program that uses the port."
        case .foreignAddress, .other: "Check the network settings of this machine."
        case .forbiddenPort: "A port below 1024 needs the capability CAP_NET_BIND_SERVICE."
        case .unknownHost: "Check the name and the name servers."
        }
    }
}
