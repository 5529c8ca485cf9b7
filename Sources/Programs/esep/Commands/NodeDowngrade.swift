import ArgumentParser
import ClientCommands
import Node
import NodeBase
import Terminal

struct NodeDowngrade: Command {
    static let configuration = CommandConfiguration(
        commandName: "downgrade", abstract: "Prepare the files of a stopped node for an older version of Esep.",
        discussion: """
            A downgrade is possible as long as the older version supports the centre's feature level: see \
            --highest-level of `esep node start`. All documents, numbers and keys are kept. If the downgrade is \
            refused, nothing changes.

              esep node downgrade --to-level 5 --data centre-1
            """)

    @Option(help: ArgumentHelp("The stopped node's directory.", valueName: "dir")) var data: String
    @Option(help: ArgumentHelp("The highest feature level that the older version supports.", valueName: "n"))
    var toLevel: UInt32
    @Option(help: ArgumentHelp("The operator's secret, if it is not in the directory.", valueName: "file"))
    var secretFile: String?

    mutating func validate() throws {
        guard (1...Release.highestLevel).contains(toLevel) else {
            throw ValidationError("--to-level is a number from 1 to \(Release.highestLevel).")
        }
    }

    /// Throws for a release whose files this program has replaced.
    private func requireWayBack() throws {
        guard toLevel < Release.lowestLevel else { return }
        throw Failure(
            "There is no way back to a program of level \(toLevel): the centre works at level "
                + "\(Release.lowestLevel) or above from the first start on. Nothing was changed.",
            remedy: "Continue with this program, or restore a backup from before the upgrade with the older one.")
    }

    func execute() async throws {
        try requireWayBack()
        Secrecy.begin()
        let identity = try await Wiring.house.downgrade(
            OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute)), to: toLevel)
        Console.say("\(identity.name): a program of level \(toLevel) can open these files now.")
        Console.say("Install it, then start the node with it: esep node start --data \(data)")
    }
}
