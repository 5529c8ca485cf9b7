import Storage

/// A store of a release up to 2 had entries before its Merkle tree began. The first leaves of its tree each cover all
/// those entries of one log.
extension CentreMerkleTree {
    /// Name of the counter with the number of such leaves, if a migration has added them.
    fileprivate static let coveringLeaves = "first leaf"

    /// Returns the first leaf that stands for a single entry. Where releases 3 to 7 began the tree, it is the leaf of
    /// their first `levelRaised` entry.
    static func firstLeaf(_ connection: Connection) throws -> UInt64 {
        var counters = CentreCounters(connection: connection)
        let covering = try counters.value(coveringLeaves)
        if covering > 0 { return UInt64(covering) }
        return try connection.row(
            """
            SELECT chain.leaf FROM level JOIN chain ON chain.at = level.at
            WHERE level.number BETWEEN 3 AND 7 AND chain.leaf IS NOT NULL ORDER BY level.number LIMIT 1
            """
        ) { UInt64($0.integer(0)) } ?? 0
    }
}

extension CentreApply {
    /// Notes that only the leaves after the present ones stand for single entries.
    func noteFirstLeaf() { counters.set(CentreMerkleTree.coveringLeaves, Int64(tree.size)) }
}
