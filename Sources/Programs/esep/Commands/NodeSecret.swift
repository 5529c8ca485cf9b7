import ArgumentParser
import ClientCommands
import Node
import Terminal

struct NodeSecret: Command {
    static let configuration = CommandConfiguration(
        commandName: "secret", abstract: "Move the operator's secret out of a node's directory.",
        discussion: """
            The secret decrypts the node's keys. While the secret is in the directory, anyone with a copy of the \
            directory can read everything. The node can be running. It finds the new file at its next start.

              esep node secret --to /etc/esep/kz-75-1.secret --data /var/lib/esep/kz-75-1
            """)

    @Option(help: ArgumentHelp("A new file, on this machine or on a medium that stays in it.", valueName: "file"))
    var to: String
    @Option(help: ArgumentHelp("The node's directory.", valueName: "dir")) var data: String

    func execute() async throws {
        Secrecy.begin()
        try await Wiring.house.moveSecret(of: absolute(data), to: absolute(to))
        Console.say("The secret is now in \(absolute(to)). Keep a second copy: without the secret, the keys are lost.")
        Console.say(
            "Earlier copies of \(data) can contain the secret, and a former file outside the directory stays. Delete "
                + "them, unless another node uses that file.")
    }
}
