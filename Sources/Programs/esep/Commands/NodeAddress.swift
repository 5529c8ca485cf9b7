import ArgumentParser
import ClientCommands
import Node
import NodeBase
import Terminal

struct NodeAddress: Command {
    static let configuration = CommandConfiguration(
        commandName: "address", abstract: "Show or change the addresses of a node and of the centre.",
        discussion: """
            Without an address, shows the current ones. The node can be running. It listens at a new address after its \
            next start. A running centre node sends its new address to the territories and to the other centre nodes \
            within seconds, so change the address before the machine moves.

              esep node address 10.0.0.9:7510 --data /var/lib/esep/centre-1

            If a node was offline during the change, set the new address there manually. On a centre node, do so \
            before you start it. A territory node tries the new addresses first, then the old ones.

              esep node address --centre 10.0.0.9:7510 --data /var/lib/esep/kz-75-1

            A territory node listens only for its partner. One of the two needs the address of the other.

              esep node address 10.0.75.1:7511 --data /var/lib/esep/kz-75-1
              esep node address --partner 10.0.75.1:7511 --data /var/lib/esep/kz-75-2
            """)

    @Argument(help: ArgumentHelp("New address of this node, for other nodes.", valueName: "host:port"))
    var listen: String?
    @Option(help: ArgumentHelp("Addresses of the centre's nodes, separated by commas.", valueName: "host:port"))
    var centre: String?
    @Option(help: ArgumentHelp("Address of this node's partner; '' removes it.", valueName: "host:port"))
    var partner: String?
    @Option(help: ArgumentHelp("Address of the HTTP API on the network.", valueName: "host:port"))
    var http: String?
    @Option(help: ArgumentHelp("The node's directory.", valueName: "dir")) var data: String

    mutating func validate() throws {
        if let listen { try checkListening(listen, "The address") }
        if let partner, !partner.isEmpty { try checkPartner(partner) }
        if let http { try checkAddress(http, "--http") }
        for one in centre?.split(separator: ",", omittingEmptySubsequences: false) ?? [] {
            try checkAddress(String(one), "--centre")
        }
    }

    func execute() async throws {
        let addresses = try await Wiring.house.changeAddresses(
            AddressChange(
                directory: absolute(data), listen: listen, http: http,
                centre: centre.map { $0.split(separator: ",").map(String.init) }, partner: partner))
        var table = Table(.text("node"), .text(addresses.name))
        if let listen = addresses.listen { table.add("reached at", HostAndPort.announced(listen)) }
        if let partner = addresses.partner { table.add("partner at", partner) }
        if let http = addresses.http { table.add("HTTP API at", http) }
        table.add("centre at", addresses.centre.joined(separator: ", "))
        if !addresses.formerCentre.isEmpty {
            table.add("centre before", addresses.formerCentre.joined(separator: ", "))
        }
        Console.say(table.text)
        if let listen, addresses.isOfCentre { warnOfWildcard(listen) }
        if listen != nil, !addresses.isOfCentre {
            Console.say("The node listens there for its partner. To change the address of the centre, give --centre.")
        }
        if listen != nil || http != nil || partner != nil {
            Console.say("The node uses the new address from its next start.")
        }
    }
}
