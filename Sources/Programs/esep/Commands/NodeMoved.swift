import ArgumentParser
import ClientCommands
import Node
import NodeBase
import Terminal

struct NodeMoved: Command {
    static let configuration = CommandConfiguration(
        commandName: "moved", abstract: "Confirm that a stopped node's files were moved and are complete.",
        discussion: """
            A territory node detects that its files were copied, and then assigns no numbers. The original may have \
            assigned numbers that the copy does not know, and they may already be printed. With a connection to the \
            centre, the node gets a new seat (its identity as the writer of one log) automatically, and you need not \
            do anything. Use this command only if the directory was moved, for example to another disk, and there is \
            no connection for a long time. The node then continues its log. If the original did assign more numbers, \
            they are assigned twice.

            A centre node does not start from copied files. If you have stopped it and moved its directory, for \
            example to a larger disk, give --complete. It then continues as the same member. Delete the original. With \
            an older copy, --complete can lose acknowledged data.

            Without --complete, a centre of one node continues from an older copy, as after esep centre recover. It \
            gets a new node number, so that other nodes refuse all other copies, and territories send missing entries \
            again. In a centre of several nodes, replace such a node. Its start-up error explains how.

            Without --sentence, the command prints a confirmation sentence and changes nothing. Run it again with that \
            sentence.

              esep node moved --data /mnt/new/kz-75-1
            """)

    @Option(help: ArgumentHelp("The directory of the stopped node.", valueName: "dir")) var data: String
    @Flag(help: "At the centre: the files are the last state of the stopped node.") var complete = false
    @Option(help: "The sentence that the first run printed.") var sentence: String?
    @Option(help: ArgumentHelp("The operator's secret, if its file has moved.", valueName: "file"))
    var secretFile: String?

    func execute() async throws {
        Secrecy.begin()
        let options = OpenOptions(directory: absolute(data), secretFile: secretFile.map(absolute))
        let expected =
            complete
            ? try await Wiring.house.declareComplete(options, sentence: sentence)
            : try await Wiring.house.declareMoved(options, sentence: sentence)
        guard sentence == nil else { return Console.say("Confirmed. Next: esep node start --data \(data)") }
        Console.say("Nothing is changed yet. Only if the sentence is true, run:")
        Console.say("  esep node moved\(complete ? " --complete" : "") --data \(data) --sentence \"\(expected)\"")
    }
}
