/// Right of a role to use an operation.
package struct Grant: Hashable, Sendable {
    /// Extent of the right.
    package enum Reach: Character, Hashable, Sendable, CaseIterable {
        /// Records and figures of the officer's own territory.
        case territory = "T"
        case nation = "N"
        /// Records and account entries of persons that the officer has searched for.
        case found = "F"
        /// Proceedings in which officers of the role take steps.
        case decided = "D"
        /// Nodes of the cluster. The operation shows no person.
        case cluster = "S"
        /// The officer's own account.
        case own = "O"
    }

    /// Condition of the right.
    package enum Need: Character, Hashable, Sendable, CaseIterable {
        /// A purpose, for the journal.
        case purpose = "p"
        /// A legal basis and a purpose, for the journal.
        case basis = "b"
        /// An official act with number, date and basis.
        case act = "a"
        /// The consent of a second officer of the same role.
        case secondOfficer = "2"
        /// The consent of a second officer for some requests. `SecondOfficer` decides which.
        case secondOfficerForSome = "?"
    }

    package var reach: Reach
    package var needs: Set<Need>

    package init(_ reach: Reach, _ needs: Set<Need> = []) {
        self.reach = reach
        self.needs = needs
    }

    /// Reads a cell of the table, such as `Tp`. Returns nil for `-`, which grants nothing.
    init?(cell: Substring) {
        guard let first = cell.first, let reach = Reach(rawValue: first) else { return nil }
        self.init(reach, Set(cell.dropFirst().compactMap(Need.init)))
    }
}
