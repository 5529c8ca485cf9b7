package import Contract
import Foundation

/// Instructions for restoring a damaged database of one node. The status, the log and `node verify` share them.
package struct DamageRemedy: Sendable {
    private let directory: NodeDirectory
    private let configuration: NodeConfiguration

    package init(_ directory: NodeDirectory, _ configuration: NodeConfiguration) {
        self.directory = directory
        self.configuration = configuration
    }

    /// Returns nil unless the directory belongs to a territory's node.
    package init?(ofTerritory directory: NodeDirectory) {
        guard let configuration = try? NodeConfiguration.load(directory), configuration.role == .territory else {
            return nil
        }
        self.init(directory, configuration)
    }

    /// - Parameter file: name or path of the database.
    package func text(for file: String) -> String {
        let manual: Sentence = "See “Damaged files” in the manual."
        return (steps(for: file) + [manual]).map(\.text).joined(separator: " ")
    }

    /// Returns the instructions for the store or the keyring if the message of a failure calls that file damaged.
    package func text(after message: String) -> String? {
        [directory.store, directory.keyring].map { URL(fileURLWithPath: $0).lastPathComponent }
            .first { message.contains("\($0): damaged") }.map { text(for: $0) }
    }

    private func steps(for file: String) -> [Sentence] {
        func isNamed(_ path: String) -> Bool { path == file || path.hasSuffix("/" + file) }
        if isNamed(directory.index) { return [Self.rebuiltIndex] }
        guard configuration.role == .territory else { return [] }
        return (isNamed(directory.store) ? [repair] : []) + [replacement]
    }

    private static let rebuiltIndex: Sentence = "The node rebuilds this file by itself."

    private var repair: Sentence {
        """
        First stop the node and run `esep node verify --repair --data \(directory.root.path.shellWord)`, which is \
        enough if no table is damaged.
        """
    }

    /// Steps that replace a territory's node without losing its unsent cards.
    package var replacement: Sentence {
        """
        To replace the node, stop it and keep its directory. At the centre, run `esep territory reseat \
        \(configuration.place) --node \(configuration.name) --act ACT --basis BASIS`, and force it as it says. Run \
        `esep node join --token - --data NEW` with the printed token, and with `--partner` if the node has one. An \
        offline office restores its last backup to NEW instead. Before the first start, rescue the unsent cards with \
        `esep node adopt \(directory.root.path.shellWord) --data NEW`.
        """
    }
}
