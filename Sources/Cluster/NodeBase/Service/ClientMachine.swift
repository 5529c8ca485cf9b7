import Glibc

/// Machine of a client, as far as its IP address shows it.
package enum ClientMachine {
    /// Returns the IPv4 address, or the network part of the IPv6 address, because an IPv6 machine has many addresses.
    /// Nil for any other text.
    package static func bytes(of address: String) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 16)
        if inet_pton(AF_INET, address, &bytes) == 1 { return Array(bytes.prefix(4)) }
        guard inet_pton(AF_INET6, address, &bytes) == 1 else { return nil }
        // An IPv6 socket reports IPv4 clients as ::ffff:a.b.c.d.
        let mapped = [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF]
        return bytes.starts(with: mapped) ? Array(bytes.suffix(4)) : Array(bytes.prefix(8))
    }
}
