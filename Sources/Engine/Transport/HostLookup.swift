import Foundation
import Synchronization

/// Resolves host names for nodes and for the client, outside the time limits of their connections.
package final class HostLookup: Sendable {
    /// Blocks until it has the IP addresses of a name. They are empty for an unknown name, and nil if no name server
    /// responds.
    package typealias Resolver = @Sendable (String) -> [String]?

    package static let shared = HostLookup(resolver: systemAddresses)

    private struct Entry {
        /// Result of the last lookup that a name server answered.
        var addresses: [String] = []
        var preferred: String?
        var isRunning = false
        var finishedLookups = 0
    }

    /// Wait for a lookup if earlier addresses are known. A slow resolver thus delays only the first connection.
    private static let refreshTimeout = Duration.milliseconds(100)
    private static let maxNames = 1_024
    private static let maxAddresses = 32

    private let resolver: Resolver
    private let timeout: Duration
    private let entries = Mutex<[String: Entry]>([:])

    /// - Parameter timeout: by default, longer than the C library needs to try three name servers twice.
    package init(timeout: Duration = .seconds(35), resolver: @escaping Resolver) {
        (self.timeout, self.resolver) = (timeout, resolver)
    }

    /// Returns the IP addresses of a host in the order in which to try them; empty if it does not resolve.
    package func addresses(of host: String) async -> [String] {
        if case .address? = HostName(host) { return [host] }
        let before = startLookup(of: host)
        let deadline = ContinuousClock.now + (before.addresses.isEmpty ? timeout : Self.refreshTimeout)
        var (entry, pause) = (before, Duration.milliseconds(1))
        // Polling lets a cancelled task leave a lookup, which itself cannot be cancelled.
        while entry.finishedLookups == before.finishedLookups, ContinuousClock.now < deadline, !Task.isCancelled {
            try? await Task.sleep(for: pause)
            pause = min(pause * 2, .milliseconds(25))
            entry = entries.withLock { $0[host] } ?? entry
        }
        return entry.addresses.filter { $0 == entry.preferred } + entry.addresses.filter { $0 != entry.preferred }
    }

    /// Puts an address that has worked first.
    package func prefer(_ address: String, for host: String) { entries.withLock { $0[host]?.preferred = address } }

    /// Starts a lookup unless one is running, so that a hung resolver occupies one thread for each name.
    private func startLookup(of host: String) -> Entry {
        let before = entries.withLock { entries in
            if entries.count >= Self.maxNames { entries = entries.filter(\.value.isRunning) }
            defer { entries[host, default: Entry()].isRunning = true }
            return entries[host] ?? Entry()
        }
        guard !before.isRunning else { return before }
        Thread.detachNewThread { [self] in
            let found = resolver(host)
            entries.withLock { entries in
                if let found { entries[host]?.addresses = Array(found.prefix(Self.maxAddresses)) }
                entries[host]?.isRunning = false
                entries[host]?.finishedLookups += 1
            }
        }
        return before
    }

    private static func systemAddresses(of host: String) -> [String]? {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(host, nil, &hints, &list)
        guard status == 0, let list else { return [EAI_AGAIN, EAI_SYSTEM].contains(status) ? nil : [] }
        defer { freeaddrinfo(list) }
        var addresses: [String] = []
        for info in sequence(first: list.pointee, next: { $0.ai_next?.pointee }) {
            var text = [UInt8](repeating: 0, count: 128)
            guard getnameinfo(info.ai_addr, info.ai_addrlen, &text, 128, nil, 0, NI_NUMERICHOST) == 0 else { continue }
            let address = String(decoding: text.prefix { $0 != 0 }, as: UTF8.self)
            if !addresses.contains(address) { addresses.append(address) }
        }
        return addresses
    }
}
