import Contract
import Glibc
import NIOCore
import NodeBase

extension NodeError {
    /// Error of a server that cannot listen at its address. Nil for any other error.
    ///
    /// - Parameter socket: path of the node's socket, the only address of a node without a network API.
    init?(listeningOf node: NodeIdentity, at socket: String, _ error: any Error) {
        let reason: String
        switch error {
        case let error as IOError:
            switch error.errnoCode {
            case EADDRINUSE: reason = "another program uses this address"
            case EADDRNOTAVAIL: reason = "this machine does not have this address"
            case EACCES, EPERM: reason = "this account may not use this port"
            default: reason = "\(error)"
            }
        case is SocketAddressError, is SocketAddressError.UnknownHost: reason = "the host name is unknown"
        default: return nil
        }
        guard let http = node.http else {
            self.init(.conflict, "The node cannot open its socket \(socket): \(reason).")
            return
        }
        self.init(
            .conflict, "The node cannot serve its network API at \(http): \(reason).",
            remedy: """
                Free the address, or give the node another one: `esep node address --http HOST:PORT --data \
                \(node.directory)`.
                """,
            field: "http")
    }
}
