import Contract
import Foundation
package import NodeBase

/// Change of a node's addresses. Nil leaves an address unchanged.
package struct AddressChange: Hashable, Sendable {
    package var directory: String
    package var listen: String?
    package var http: String?
    package var centre: [String]?

    package init(directory: String, listen: String? = nil, http: String? = nil, centre: [String]? = nil) {
        self.directory = directory
        self.listen = listen
        self.http = http
        self.centre = centre
    }
}

/// Addresses in a node's configuration.
package struct NodeAddresses: Hashable, Sendable {
    package var name: String
    package var listen: String?
    package var http: String?
    package var centre: [String]
    package var formerCentre: [String]
}

extension LocalNodeFactory {
    /// Changes the addresses at which a node listens or reaches the centre. The node may run. Without new addresses the
    /// function only returns the present ones.
    package func changeAddresses(_ change: AddressChange) async throws(NodeError) -> NodeAddresses {
        let directory = NodeDirectory(change.directory)
        guard directory.isInitialised else { throw .noNode(change.directory) }
        let configuration: NodeConfiguration
        do {
            configuration = try NodeConfiguration.change(directory) { configuration in
                if let listen = change.listen {
                    guard configuration.role == .centre else { throw NodeError.listensOnlyAtCentre }
                    configuration.listen = listen
                }
                if let http = change.http { configuration.http = http }
                if let centre = change.centre { configuration.move(centreTo: centre) }
            }
        } catch let error as NodeError {
            throw error
        } catch {
            throw NodeError(
                .refused, "\(directory.configuration) cannot be changed: \(error). Nothing was changed.",
                remedy: "Run this command as the user of the node.", field: "data")
        }
        return NodeAddresses(
            name: configuration.name, listen: configuration.listen, http: configuration.http,
            centre: configuration.centre, formerCentre: configuration.formerCentre ?? [])
    }
}

extension NodeError {
    fileprivate static let listensOnlyAtCentre = NodeError(
        .wrongRole, "A territory's node has no address for other nodes. Nothing was changed.",
        remedy: "To change the address of the centre, give --centre.", field: "listen")
}
