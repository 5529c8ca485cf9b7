import CFiles
import Glibc

/// Limit of open files and connections of this process. The system counts both together. A node that used the whole
/// limit for connections could open no more files and would have to stop.
package struct OpenFileLimit: Hashable, Sendable {
    /// Enough for all connections that a node accepts, and for its files.
    package static let wanted = 4_096
    /// Descriptors reserved for files: stores, indexes, Raft segments and copies in transfer.
    private static let files = 256
    private static let peersMax = 1_024

    package let total: Int

    /// Limit that applies now.
    package static var current: OpenFileLimit { OpenFileLimit(total: Int(clamping: read().rlim_cur)) }

    /// Raises the limit to `wanted`, or as far as the system allows. Returns the limit that then applies.
    package static func raise() -> OpenFileLimit {
        var limit = read()
        let possible = min(limit.rlim_max, rlim_t(wanted))
        if limit.rlim_cur < possible {
            limit.rlim_cur = possible
            // If the call fails, the node works with the present limit.
            _ = setrlimit(resource, &limit)
        }
        return current
    }

    package var isShort: Bool { total < Self.wanted }

    private var free: Int { total - min(Self.files, total / 2) }
    /// Largest number of connections of other nodes.
    package var peers: Int { min(Self.peersMax, free / 2) }

    /// Returns the largest number of connections for one of the two HTTP listeners.
    ///
    /// - Parameter most: Upper bound of the result.
    package func requests(atMost most: Int) -> Int { min(most, free / 4) }

    private static let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)

    private static func read() -> rlimit {
        var limit = rlimit()
        // Fails only for a wrong resource or address.
        _ = getrlimit(resource, &limit)
        return limit
    }
}
