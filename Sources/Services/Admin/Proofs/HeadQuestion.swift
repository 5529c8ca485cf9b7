import Contract

/// Question of a territory's node for the newest head of the tree over all logs. It travels like a forwarded request,
/// but the HTTP API never answers it.
package struct HeadQuestion: Hashable, Sendable {
    /// Author whose last entry the answer proves.
    var author: UInt32
    /// Name and size of the last head that the node has checked. Empty and 0 before the first one.
    var tree: String
    var size: UInt64

    /// First bytes of the question. A forwarded request begins with `{`.
    private static let mark = Array("head\n".utf8)

    init(author: UInt32, tree: String, size: UInt64) {
        self.author = author
        self.tree = tree
        self.size = size
    }

    var bytes: [UInt8] {
        Self.mark
            + JSONValue.members(["author": .count(UInt64(author)), "tree": .string(tree), "size": .count(size)]).bytes()
    }

    /// Returns nil for bytes that are another question, or unreadable.
    package init?(_ bytes: [UInt8]) {
        guard bytes.starts(with: Self.mark),
            let value = try? JSONReader.read(Array(bytes.dropFirst(Self.mark.count))),
            let fields = try? JSONFields(value), let author = try? fields.count("author"),
            let number = UInt32(exactly: author), let tree = try? fields.text("tree"),
            let size = try? fields.count("size")
        else { return nil }
        self.init(author: number, tree: tree, size: size)
    }
}
