package import Logging
package import NodeBase
import Records
package import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Watches the tree over all logs for a territory, and countersigns its heads.
///
/// A head must agree with the node's own log, and must continue the head that was checked last. Otherwise the centre
/// has rewritten its logs, or shows different ones to different nodes. The witness then keeps the evidence, reports it
/// and countersigns nothing more.
package struct HeadWitness: Sendable {
    let node: TerritoryNode
    let journal: TerritoryAuditLog
    let files: OpenedFiles
    let own: OwnCertificate
    let logger: Logger

    package init(
        node: TerritoryNode, journal: TerritoryAuditLog, files: OpenedFiles, own: OwnCertificate,
        logger: Logger
    ) {
        self.node = node
        self.journal = journal
        self.files = files
        self.own = own
        self.logger = logger
    }

    private static let pause = Duration.seconds(300)
    private static let patience = Duration.seconds(30)
    /// Name of the key in the keyring.
    private static let keyName = "cosigner"

    /// Number of heads without an entry that the centre has confirmed, after which the log says so: a day of them.
    private static let gapLimit = 288

    /// Asks for a new head at intervals, until the task is cancelled.
    package func run() async {
        // A head is signed after the last question, so it usually contains what was confirmed before that question.
        var (confirmed, gaps): (UInt64, Int) = (0, 0)
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: Self.pause)
                let standing = await node.standing
                // A restored or fenced node has another log than the centre, and cannot judge.
                guard node.lines.count > 0, standing.trust == .confirmed,
                    standing.unavailability == nil, Self.refusal(files.directory) == nil
                else { continue }
                if try await look(expecting: confirmed) {
                    (confirmed, gaps) = (standing.state.frontier, 0)
                } else {
                    gaps += 1
                    guard gaps % Self.gapLimit == 0 else { continue }
                    logger.error("the centre has confirmed entry \(confirmed), and no head of the last day contains it")
                }
            } catch is CancellationError {
                return
            } catch {
                logger.warning("the centre's newest head was not checked and will be asked for again: \(error)")
            }
        }
    }

    /// Asks for the newest head, and countersigns or refuses it.
    ///
    /// - Parameter confirmed: index of the last own entry that the head must contain.
    /// - Returns: false if the head lacks this entry. The next one can contain it, so this head is only left out.
    @discardableResult
    func look(expecting confirmed: UInt64) async throws -> Bool {
        let directory = files.directory
        let held = try SmallFile.read(directory.headProof, limit: TreeHead.textBytes)
            .flatMap { EntryProof(String(decoding: $0, as: UTF8.self)) }
        let question = HeadQuestion(
            author: node.seat.author.number, tree: held?.head.tree.text ?? "", size: held?.head.size ?? 0)
        let answer = try await node.askCentre(question.bytes, patience: Self.patience)
        guard !answer.isEmpty else { return true }
        guard var proof = EntryProof(String(decoding: answer.prefix(TreeHead.textBytes), as: UTF8.self)),
            proof.head.isSigned(by: try NodeCertificates.authorityKeys(of: own.identity))
        else {
            logger.warning("the centre answered with no signed head; compare the versions of the programs")
            return true
        }
        if let doubt = try doubt(proof, held) {
            try await refuse(proof, because: doubt)
            return true
        }
        guard proof.leaf.index >= confirmed else { return false }
        let key = CosignerKey(try files.keyring.lastingSecret(Self.keyName))
        let cosigner = Cosigner(
            name: proof.head.tree.cosigner(of: node.seat.territory), publicKey: key.publicKey)
        let line = try cosigner.signature(on: proof.head, atSeconds: SystemClock.wallSeconds, by: key)
        try await write(TreeHeadAction.cosigned, proof.head, terms: "\(cosigner.text)\n\(line.line)")
        proof.head.signatures.append(line)
        try directory.write(Array((cosigner.text + "\n").utf8), to: directory.cosigner)
        try directory.write(Array(proof.text.utf8), to: directory.headProof)
        return true
    }

    /// Returns why the head contradicts what this node knows. Nil if it does not.
    private func doubt(_ proof: EntryProof, _ held: EntryProof?) throws -> String? {
        let (leaf, seat) = (proof.leaf, node.seat)
        guard proof.holds else { return "the proof does not lead to the signed root" }
        guard leaf.author == seat.author.number, let own = try node.store.digest(at: leaf.index),
            own.digest == leaf.digest
        else { return "entry \(leaf.index) in it is not the one in this node's log" }
        guard let held else { return nil }
        guard held.head.tree == proof.head.tree else {
            guard held.head.tree.cluster == proof.head.tree.cluster,
                held.head.tree.recovery < proof.head.tree.recovery
            else { return "it has the name \(proof.head.tree.text) after \(held.head.tree.text)" }
            logger.notice("the centre was recovered after a lost quorum and begins the tree \(proof.head.tree.text)")
            return nil
        }
        switch proof.continuation(of: held.head) {
        case .grown: return nil
        case .shorter: return "it has \(proof.head.size) entries, and an earlier head had \(held.head.size)"
        case .otherCluster, .unconnected, .rewritten:
            return "the tree does not continue the earlier head of \(held.head.size) entries"
        }
    }

    /// Reports the head, then writes the file that ends the questions. So a report that fails is repeated.
    private func refuse(_ proof: EntryProof, because doubt: String) async throws {
        let directory = files.directory
        try await write(TreeHeadAction.refused, proof.head, terms: doubt)
        try directory.write(Array("\(doubt)\n\n\(proof.text)".utf8), to: directory.refusedHead)
        logger.critical(
            """
            the centre's head of \(proof.head.size) entries contradicts this node: \(doubt). This node countersigns \
            no more heads. The evidence is in \(directory.refusedHead) and \(directory.headProof)
            """)
    }

    private func write(_ action: String, _ head: TreeHead, terms: String) async throws(NodeError) {
        let notes = AccessNote.writes(basis: "", purpose: "\(head.size) entries", terms: terms)
        try await journal.write(action, notes, at: head.size, Caller(officer: ""))
    }

    /// Returns a warning if this node has refused a head.
    package static func refusal(_ directory: NodeDirectory) -> String? {
        guard SmallFile.exists(directory.refusedHead) else { return nil }
        return """
            The centre's logs contradict this node, which countersigns no more heads. Give \(directory.refusedHead) \
            and \(directory.headProof) to an auditor. After the cause is found, delete the first file.
            """
    }
}
