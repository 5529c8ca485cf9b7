import Contract
import Foundation
package import NodeBase

/// Change of a node's addresses. Nil leaves an address unchanged.
package struct AddressChange: Hashable, Sendable {
    package var directory: String
    package var listen: String?
    package var http: String?
    package var centre: [String]?
    /// Address at which a territory's node dials its partner; empty to remove it.
    package var partner: String?

    package init(
        directory: String, listen: String? = nil, http: String? = nil, centre: [String]? = nil, partner: String? = nil
    ) {
        self.partner = partner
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
    package var partner: String?
    package var isOfCentre: Bool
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
                if let listen = change.listen { configuration.listen = listen }
                if let partner = change.partner { configuration.partner = partner.isEmpty ? nil : partner }
                try Self.checkPartner(configuration)
                if let http = change.http {
                    configuration.keepWebAuthority()
                    configuration.http = http
                }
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
            centre: configuration.centre, formerCentre: configuration.formerCentre ?? [],
            partner: configuration.partner,
            isOfCentre: configuration.role == .centre)
    }

    /// Throws if the node could never have the second copy that `--copies 2` requires.
    static func requirePartner(_ configuration: NodeConfiguration) throws(NodeError) {
        guard configuration.role == .territory else { throw .partnersOnlyAtTerritories("copies") }
        guard configuration.listen == nil, configuration.partner == nil else { return }
        throw NodeError(
            .invalid, "--copies 2 needs a partner, and this node has no address for one. The node was not started.",
            remedy: "See `esep node address --help`.", field: "copies")
    }

    /// Throws if the node cannot have a partner at the given address.
    static func checkPartner(_ configuration: NodeConfiguration) throws(NodeError) {
        guard let partner = configuration.partner else { return }
        guard configuration.role == .territory else { throw .partnersOnlyAtTerritories("partner") }
        guard partner != configuration.listen else {
            throw NodeError(
                .invalid, "\(partner) is the address of this node itself. Nothing was changed.",
                remedy: "Give --partner the address at which the territory's other node listens.", field: "partner")
        }
    }
}

extension NodeError {
    static func partnersOnlyAtTerritories(_ option: String) -> NodeError {
        NodeError(
            .wrongRole, "--\(option) is only for the nodes of territories. Nothing was changed.",
            remedy: "The centre gets its copies from further voters: see `esep centre member add --help`.",
            field: option)
    }
}
