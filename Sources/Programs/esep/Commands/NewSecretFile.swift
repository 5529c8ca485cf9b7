import ArgumentParser
import ClientCommands
import Node
import NodeBase
import Terminal

/// File for the operator's secret of a node that a command creates.
struct NewSecretFile {
    static var help: ArgumentHelp {
        ArgumentHelp(
            "File for the operator's secret. Default: DIR.secret, or /etc/esep/NAME.secret for /var/lib/esep/NAME.",
            valueName: "file")
    }

    let path: String
    private let isGiven: Bool

    /// - Parameter restored: the secret of a backup; nil for a new node.
    init(_ given: String?, data: String, holding restored: [UInt8]? = nil) throws {
        if let given { try NodeDirectory(absolute(data)).requireOutside(absolute(given), field: "secret-file") }
        isGiven = given != nil
        path = try given.map(absolute) ?? NodeDirectory(absolute(data)).newSecretFile(holding: restored)
    }

    func announce() {
        guard !isGiven else { return }
        Console.complain(
            "The node's secret is in \(path). Keep a second copy, and move the file with the directory: without the "
                + "secret, the keys are lost.")
    }
}
