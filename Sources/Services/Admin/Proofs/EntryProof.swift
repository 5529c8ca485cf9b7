import CentreState
import Contract
import Foundation
import Vault

/// Proof that an entry is in the tree over all logs, as a file that anybody can check without a node. The text follows
/// C2SP `tlog-proof`:
///
///     c2sp.org/tlog-proof@v1
///     extra BASE64      JSON: author, index, digest of the chain; with `since` also size and growth (hexadecimal)
///     index N           place of the leaf
///     BASE64 …          hashes from the leaf to the root
///                       (an empty line)
///     …                 signed head
package struct EntryProof: Hashable, Sendable {
    var leaf: LogLeaf
    var place: UInt64
    var path: [Digest]
    /// Proof that the tree begins with an earlier one.
    var growth: Growth?
    var head: TreeHead

    struct Growth: Hashable, Sendable {
        var size: UInt64
        var hashes: [Digest]
    }

    static let firstLine = "c2sp.org/tlog-proof@v1"
}

extension EntryProof {
    /// - Parameter former: size of the earlier tree with which the proof connects.
    init(_ proof: CentreMerkleTree.Proof, since former: UInt64?, head: TreeHead) {
        self.init(
            leaf: proof.leaf, place: proof.place, path: proof.path,
            growth: former.map { Growth(size: $0, hashes: proof.growth) }, head: head)
    }

    // MARK: Text

    var text: String {
        let hashes = path.map { Data($0.bytes).base64EncodedString() + "\n" }.joined()
        return "\(Self.firstLine)\nextra \(Data(extra.bytes()).base64EncodedString())\nindex \(place)\n\(hashes)\n"
            + head.text
    }

    private var extra: JSONValue {
        let entry: [JSONValue.Member] = [
            .init("author", .count(UInt64(leaf.author))), .init("index", .count(leaf.index)),
            .init("digest", .string(leaf.digest.hex)),
        ]
        let growth = growth.map { growth in
            JSONValue.Member(
                "since", .members(["size": .count(growth.size), "growth": .texts(growth.hashes.map(\.hex))]))
        }
        return .object(entry + (growth.map { [$0] } ?? []))
    }

    /// Returns nil if the text is no proof in exactly the form that `text` gives.
    init?(_ text: String) {
        guard text.utf8.count <= TreeHead.textBytes, let end = text.range(of: "\n\n"),
            let head = TreeHead(text[end.upperBound...])
        else { return nil }
        let lines = text[..<end.lowerBound].split(separator: "\n", omittingEmptySubsequences: false)
        guard lines.count >= 3, lines[0] == Self.firstLine, lines[1].hasPrefix("extra "), lines[2].hasPrefix("index "),
            let extra = Data(base64Encoded: String(lines[1].dropFirst(6))), let place = UInt64(lines[2].dropFirst(6)),
            let (leaf, growth) = try? Self.read(Array(extra))
        else { return nil }
        (self.leaf, self.growth, self.place, self.head) = (leaf, growth, place, head)
        path = lines.dropFirst(3).compactMap { Data(base64Encoded: String($0)).flatMap { Digest(Array($0)) } }
        guard self.text == text else { return nil }
    }

    private static func read(_ extra: [UInt8]) throws(ContractError) -> (LogLeaf, Growth?) {
        let fields = try JSONFields(JSONReader.read(extra))
        guard let author = UInt32(exactly: try fields.count("author")),
            let digest = Self.digest(try fields.text("digest"))
        else {
            throw ContractError("no entry of a log")
        }
        let leaf = LogLeaf(author: author, index: try fields.count("index"), digest: digest)
        guard let since = fields.value("since") else { return (leaf, nil) }
        let growth = try JSONFields(since)
        return (
            leaf, Growth(size: try growth.count("size"), hashes: try growth.texts("growth").compactMap(Self.digest))
        )
    }

    private static func digest(_ text: String) -> Digest? { Hex.decode(text).flatMap { Digest($0) } }

    // MARK: Checks

    /// True if the leaf is in the tree of the head.
    var holds: Bool { MerkleTree.root(ofLeaf: leaf.hash, at: place, in: head.size, path: path) == head.root }

    /// Relation of the head to one that was seen earlier.
    enum Continuation: Hashable, Sendable {
        /// The tree begins with the earlier one, so nothing in it was changed.
        case grown
        case otherCluster
        /// The tree has fewer leaves than the earlier one.
        case shorter
        /// The proof does not connect with the earlier head.
        case unconnected
        /// The tree does not begin with the earlier one.
        case rewritten
    }

    func continuation(of former: TreeHead) -> Continuation {
        guard former.tree.cluster == head.tree.cluster else { return .otherCluster }
        guard former.size <= head.size else { return .shorter }
        guard former.size < head.size else { return former.root == head.root ? .grown : .rewritten }
        guard let growth, growth.size == former.size else { return .unconnected }
        let isGrown = MerkleTree.isGrowth(
            from: (former.size, former.root), to: (head.size, head.root), proof: growth.hashes)
        return isGrown ? .grown : .rewritten
    }
}
