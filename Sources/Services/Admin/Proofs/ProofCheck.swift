import Contract
import Foundation
package import NodeBase
import Transport
import Vault

/// Checks a proof from its text alone, without a node and without a line.
package struct ProofCheck: Sendable {
    /// Result for an auditor.
    package struct Finding: Hashable, Sendable {
        package var author: UInt64
        package var index: UInt64
        /// Digest of the author's log up to the entry, in hexadecimal digits.
        package var digest: String
        package var tree: String
        package var size: UInt64
        /// Size of the kept head from which on nothing was changed. Nil if none was given.
        package var keptSize: UInt64?
        /// True if the centre was recovered after a lost quorum since the kept head.
        package var isRecovered: Bool
        /// Names of the cosigners whose key was given. The others have signed with an unknown key.
        package var cosigners: [String]
        package var others: [String]
    }

    private let authorities: [SenderKey]
    private let kept: TreeHead?
    private let cosigners: [Cosigner]

    /// - Parameters:
    ///   - authority: certificate of the cluster's authority as PEM.
    ///   - kept: text of a head or a proof that the auditor has kept.
    ///   - cosigners: texts of files `cosigner.pub`.
    package init(authority: String?, kept: String?, cosigners: [String]) throws(NodeError) {
        do throws(TransportError) {
            authorities = try authority.map { pem throws(TransportError) in [try X509File(pem: pem).signer] } ?? []
        } catch {
            throw NodeError(
                .invalid, "The authority's certificate cannot be read: \(error)",
                remedy: "Give tls/authority.pem of a node.", field: "authority")
        }
        self.kept = try kept.map { text throws(NodeError) in try Self.head(text) }
        var keys: [Cosigner] = []
        for text in cosigners {
            guard let key = Cosigner(text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
                throw NodeError(
                    .invalid, "A cosigner's key cannot be read.", remedy: "Give cosigner.pub of a territory's node.",
                    field: "cosigner")
            }
            keys.append(key)
        }
        self.cosigners = keys
    }

    /// Returns the size of the head in a kept file.
    package static func keptSize(_ text: String) throws(NodeError) -> UInt64 { try head(text).size }

    private static func head(_ text: String) throws(NodeError) -> TreeHead {
        guard let head = TreeHead(text) ?? EntryProof(text)?.head else {
            throw NodeError(
                .invalid, "The kept file holds no head in its original form.",
                remedy: "Give a file of `esep journal heads --to` or `esep journal proof --to`.", field: "head")
        }
        return head
    }

    /// Checks a proof. Throws the first reason why it does not hold.
    package func check(_ text: String) throws(NodeError) -> Finding {
        guard let proof = EntryProof(text) else {
            throw .refuted(
                "The file is no proof in its original form: it was changed, or is another file.",
                "Make it again: `esep journal proof ENTRY --to FILE`.")
        }
        let head = proof.head
        guard proof.holds else {
            throw .refuted(
                "The entry is not in the tree of this head. Entry, proof or head were changed.",
                "Make the proof again. If it fails again, keep the file as evidence.")
        }
        guard authorities.isEmpty || head.isSigned(by: authorities) else {
            throw .refuted(
                "This authority has not signed the head: the head was changed, or is of another cluster.",
                "Compare the fingerprint of the authority with that of another node.")
        }
        if let kept { try compare(proof, with: kept) }
        guard !authorities.isEmpty || kept?.size == head.size else {
            throw .refuted(
                "The entry is in the tree of this head, but nothing shows who signed the head.",
                "Give the authority's certificate: --authority tls/authority.pem, from a node that you trust.")
        }
        let signed = cosigners.filter { $0.hasSigned(head) }.map(\.name)
        return Finding(
            author: UInt64(proof.leaf.author), index: proof.leaf.index, digest: proof.leaf.digest.hex,
            tree: head.tree.text, size: head.size, keptSize: kept?.size,
            isRecovered: kept.map { $0.tree != head.tree } ?? false, cosigners: signed,
            others: head.signatures.map(\.name).filter { $0 != head.tree.text && !signed.contains($0) })
    }

    private func compare(_ proof: EntryProof, with kept: TreeHead) throws(NodeError) {
        let (old, new) = ("\(kept.size) entries", "\(proof.head.size) entries")
        let recovery: Sentence =
            kept.tree == proof.head.tree
            ? "" : " The centre was recovered after a lost quorum in between, which can lose entries."
        let evidence: Sentence = "Keep both files: they are the evidence."
        switch proof.continuation(of: kept) {
        case .grown: return
        case .otherCluster:
            throw .refuted("The kept head is of another cluster.", "Give a head of \(proof.head.tree.text).")
        case .shorter:
            throw .refuted(
                "The kept head has \(old), and the proof's head only \(new).\(recovery)",
                "Make a new proof with `--head`. If it has fewer again, entries were removed: keep both files.")
        case .unconnected:
            throw .refuted(
                "The proof does not connect its head of \(new) with the kept head of \(old).",
                "Make the proof again with the kept file: `esep journal proof ENTRY --head FILE --to FILE`.")
        case .rewritten:
            throw .refuted("The logs were rewritten after the kept head of \(old).\(recovery)", evidence)
        }
    }
}

extension NodeError {
    fileprivate static func refuted(_ sentence: Sentence, _ remedy: Sentence) -> NodeError {
        NodeError(.refused, sentence, remedy: remedy)
    }
}
