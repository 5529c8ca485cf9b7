import Contract
import Testing

@testable import NodeBase

/// Instructions for the replacement of a node of the centre.
struct NodeReplacementCommandsTests {
    @Test(arguments: [
        ("centre-2", "centre-1", "centre-2b"), ("centre-2", "centre-2b", "centre-2c"),
        ("centre-2b", "centre-1", "centre-2c"), ("almaty", "centre-1", "almaty-b"), ("almaty-", "centre-1", "almaty-b"),
    ])
    func theNewNodeGetsTheFirstFreeLetter(former: String, taken: String, name: String) {
        #expect(NodeReplacementCommands(former: former, address: "", taken: [taken]).name == name)
    }

    @Test func aVoterIsReplacedInOneChangeAndALearnerIsRemoved() {
        let voter = NodeReplacementCommands(former: "centre-2", address: "10.0.0.2:7510").commands
        #expect(voter.contains("esep centre member replace centre-2 centre-2b"))
        #expect(voter.contains("--name centre-2b --listen 10.0.0.2:7510"))
        let learner = NodeReplacementCommands(former: "centre-2", isVoter: false, address: "").commands
        #expect(learner.contains("esep centre member remove centre-2 "))
    }

    /// A copy of the only voter can continue, because no other node has the missing entries.
    @Test func onlyACopyOfTheSoleVoterMayContinue() {
        let configuration = NodeConfiguration(
            name: "centre-2", role: .centre, place: "centre", cluster: "", author: 2, seat: 1, listen: "h:1", http: nil,
            centre: [])
        let place = CentreDirectoryTrust(directory: NodeDirectory("/srv/centre-2"), configuration: configuration)
        #expect(place.refusal(voters: [2]).remedy.contains("esep node moved --data /srv/centre-2"))
        #expect(place.refusal(voters: [1, 2, 3]).remedy.contains("replace centre-2 centre-2b"))
        #expect(place.refusal(voters: [1, 3]).remedy.contains("remove centre-2 "))
    }
}
