/// Voters of the centre that must start before the others can elect a leader.
package struct MissingVoters {
    /// Text such as `1 of 3 voters is connected, and 2 must agree`.
    package let count: String
    /// Names of the disconnected voters, such as `centre-2 or centre-3`.
    package let names: String

    /// Returns nil if the connected voters have a quorum.
    package init?(voters: Int, away: [String]) {
        let (connected, quorum) = (voters - away.count, voters / 2 + 1)
        guard connected < quorum else { return nil }
        count = "\(connected) of \(voters) voters is connected, and \(quorum) must agree"
        names = away.joined(separator: " or ")
    }
}
