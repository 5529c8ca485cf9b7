import Contract
import Glibc
import NIOCore
import NodeBase
import Transport

extension NodeError {
    /// Error of a server that cannot listen at its address. Nil for any other error.
    ///
    /// - Parameter socket: path of the node's socket, the only address of a node without a network API.
    init?(listeningOf node: NodeIdentity, at socket: String, _ error: any Error) {
        guard error is IOError || error is BindFailure else { return nil }
        let failure = BindFailure(error)
        let reason = failure.description
        guard let http = node.http else {
            self.init(.conflict, "The node cannot open its socket \(socket): \(reason).")
            return
        }
        self.init(
            .conflict, "The node cannot serve its network API at \(http): \(reason).",
            remedy: failure.remedy
                + " To use another address, run `esep node address --http HOST:PORT --data \(node.directory)`.",
            field: "http")
    }
}
