import Glibc
import NIOCore
import NodeBase

/// Identity of a caller, as far as the operating system knows it.
enum Peer {
    /// Layout of the kernel's `ucred`.
    private struct Credentials {
        var process: Int32 = 0
        var user: UInt32 = 0
        var group: UInt32 = 0
    }

    /// Returns the caller on the node's own socket: the system account, as the kernel reports it.
    static func operatorAccount(of channel: any Channel) async -> Caller {
        guard let options = channel as? any SocketOptionProvider,
            let credentials: Credentials = try? await options.unsafeGetSocketOption(
                level: .socket, name: .init(rawValue: SO_PEERCRED)
            ).get()
        else { return Caller(officer: "system:unknown") }
        return Caller(officer: "system:\(account(credentials.user))")
    }

    /// Returns the IP address from which a connection comes.
    static func address(of channel: any Channel) -> String { channel.remoteAddress?.ipAddress ?? "unknown" }

    /// Returns the name of a system account, or its number if it has no name.
    private static func account(_ user: UInt32) -> String {
        var entry = passwd()
        var found: UnsafeMutablePointer<passwd>?
        var buffer = [CChar](repeating: 0, count: 4096)
        return buffer.withUnsafeMutableBufferPointer { room in
            guard getpwuid_r(user, &entry, room.baseAddress!, room.count, &found) == 0, found != nil,
                let name = entry.pw_name
            else { return String(user) }
            return String(cString: name)
        }
    }
}
