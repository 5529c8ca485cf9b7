import NodeBase
import Testing

/// Addresses that a node of the centre gives to other nodes.
@Suite struct AnnouncedAddressTests {
    @Test(arguments: ["0.0.0.0:7510", "[::]:7510", "0:7510", "[0:0:0:0:0:0:0:0]:7510", "[::ffff:0.0.0.0]:7510"])
    func theNameOfTheMachineReplacesAWildcard(listen: String) {
        #expect(!HostAndPort.isDialable(listen))
        #expect(HostAndPort.announced(listen, machine: "astana-1") == "astana-1:7510")
    }

    @Test(arguments: ["10.0.0.1:0", "224.0.0.1:7510", "255.255.255.255:7510", "[ff02::1]:7510", "10.0.0.1", ""])
    func noNodeCanDialAnAddressOfManyMachinesOrOfNoPort(address: String) {
        #expect(!HostAndPort.isDialable(HostAndPort.announced(address)))
    }

    @Test(arguments: ["10.0.0.0:7510", "127.0.0.1:1", "[::1]:7510", "[fd00::]:7510", "centre_1.kz:7510"])
    func anAddressOfOneMachineIsAnnouncedAsItIs(listen: String) {
        #expect(HostAndPort.isDialable(listen) && HostAndPort.announced(listen) == listen)
    }
}
