import Contract
import Foundation
import NodeBase
import Transport
import Wire

extension Listener {
    /// Listens for other nodes at the address in `node.json`.
    static func ofMember(
        _ files: OpenedFiles, _ own: OwnCertificate, _ peers: Peers, groupLevel: @escaping @Sendable () -> Level,
        logEnd: @escaping @Sendable () -> UInt64
    ) async throws(NodeError) -> Listener {
        let address = files.configuration.listen ?? ""
        guard let (host, port) = HostAndPort.parse(address) else {
            throw NodeError(
                .invalid, "\(address) is not an address to listen at.",
                remedy: "Give HOST:PORT: `esep node address HOST:PORT --data \(files.directory.root.path)`.",
                field: "listen")
        }
        var configuration = Configuration(groupLevel: groupLevel)
        configuration.logEnd = logEnd
        configuration.takesLapsed = true
        configuration.connectionLimit = OpenFileLimit.current.peers
        do throws(TransportError) {
            return try await Listener.bind(
                host: host, port: port, identity: own.identity, configuration: configuration
            ) { address, reason in
                // Refusals are counted by machine, because each connection comes from another port.
                peers.refuse(from: address, "\(reason)")
            }
        } catch {
            throw NodeError(
                .conflict, "The node cannot listen at \(address): \(error.bindFailure.description).",
                remedy: error.bindFailure.remedy
                    + " To use another address, run `esep node address HOST:PORT --data \(files.directory.root.path)`.",
                field: "listen")
        }
    }
}
