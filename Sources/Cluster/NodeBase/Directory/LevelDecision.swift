import Contract
package import Storage
package import Wire

extension LevelInForce {
    /// Stores an operator's decision to work at this level, as far as this program supports it. From then on,
    /// `--highest-level` holds the node no lower, also after a restart.
    ///
    /// - Returns: true if the decision is new to this node.
    @discardableResult
    package func follow(decision: Level, in directory: NodeDirectory) throws(NodeError) -> Bool {
        let level = min(decision, .newest)
        guard level > decided else { return false }
        do {
            try NodeConfiguration.change(directory) { $0.decidedLevel = max($0.decidedLevel ?? 0, level.number) }
        } catch {
            throw NodeError(
                .inner, "\(directory.configuration) cannot be written: \(error). The level was not raised.",
                remedy: "Free some space on its disk, then try again.")
        }
        note(decided: level)
        return true
    }
}

extension NodeConfiguration {
    /// Value of `LevelInForce.decided` at the start of the node.
    package var decided: Level { decidedLevel.map { min(Level(number: $0), .newest) } ?? .first }
}
