import Contract

/// Outlook on the next level of the centre: the level, and the members that do not support it yet.
///
/// The leader raises the level as soon as all members are connected and support a higher one.
struct LevelOutlook: Hashable {
    /// Next level that the group can reach.
    var next: UInt64
    /// Members that hold the level back, because they support no higher one.
    var older: [String]
    /// Members without a line. Their levels are unknown.
    var away: [String]

    /// Returns nil if no member supports a higher level than the one in force.
    ///
    /// - Parameter members: names of voters and learners, with their highest levels.
    init?(level: UInt64?, members: [(name: String, highest: UInt64?)]) {
        guard let level else { return nil }
        let higher = members.compactMap(\.highest).filter { $0 > level }
        guard let next = higher.min() else { return nil }
        self.next = next
        older = members.filter { ($0.highest ?? .max) <= level }.map(\.name)
        away = members.filter { $0.highest == nil }.map(\.name)
    }

    init?(_ status: CentreStatusAnswer) {
        let members = status.members.filter { ["voter", "learner", "leaving"].contains($0.role) }
        self.init(level: status.level, members: members.map { ($0.name, $0.highestLevel) })
    }

    var text: String {
        var steps: [String] = []
        if !older.isEmpty {
            let names = older.joined(separator: ", ")
            steps.append("\(names) must run a later release, or are held: `esep cluster config --level \(next)`")
        }
        if !away.isEmpty { steps.append("\(away.joined(separator: ", ")) must be connected") }
        let condition = steps.isEmpty ? "now, within seconds" : "once this holds: " + steps.joined(separator: "; ")
        return "level \(next) comes into force \(condition)"
    }
}
