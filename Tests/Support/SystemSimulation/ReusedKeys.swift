import Records

/// Keys that a restored machine deleted before it learned that its lost entries had used them, too.
///
/// Deleted keys stay deleted, so these entries stay closed at this node. A real node makes this rare by skipping a
/// random count of key numbers (`LeafCounter`). A simulated one skips none.
struct ReusedKeys {
    /// Keys that the node deleted while it wrote as their author.
    var deleted: [UInt32: Set<UInt64>] = [:]
    /// Last common entries of the logs whose ends the node has set aside.
    var forks: [LogAddress] = []

    func areNeeded(by entry: ReadEntry) -> Bool {
        forks.contains { $0.author == entry.at.author && $0.index < entry.at.index }
            && entry.document.blocks.contains { deleted[entry.at.author.number]?.contains($0.leaf) == true }
    }
}
