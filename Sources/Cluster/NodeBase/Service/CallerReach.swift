import Contract

/// Checks of what a caller may see. The access table gives each caller a reach; the answers apply it.
extension Caller {
    /// Number of days for which a search for a person lets the officer see the person's records.
    package static let searchDays: UInt64 = 30

    /// False for a role that may open no record, such as an auditor. Answers to it leave out what can name a person.
    package var seesPersons: Bool { role.map { AccessTable.grant(of: .showRecord, for: $0) != nil } ?? true }

    /// Throws unless the caller may see the whole nation.
    package func requireNation() throws(NodeError) {
        guard reach != .nation else { return }
        throw NodeError(
            .forbidden, "This shows nationwide data, which your role does not include. Nothing was shown.",
            remedy: "Ask an officer of the centre.", words: .onlyNation)
    }

    /// Returns the territory whose figures the caller may see and has asked for; nil for the whole nation.
    ///
    /// - Parameter wanted: territory in the request; nil if the request names none.
    package func territory(asking wanted: String?) throws(NodeError) -> String? {
        guard reach != .nation else { return wanted }
        guard case .territory(let own) = reach, !own.isEmpty else {
            try requireNation()
            return nil
        }
        guard (wanted ?? own) == own else {
            throw NodeError(
                .forbidden, "You may see the figures of \(own), not those of \(wanted ?? ""). Nothing was shown.",
                remedy: "Ask without a territory, or for \(own).", field: "territory")
        }
        return own
    }
}

extension Caller.Reach {
    /// Territory that must hold the records; nil if the reach does not limit them to a territory.
    package var holder: String? { if case .territory(let code) = self { code } else { nil } }

    /// True if a caller may see all records that the node of this territory holds.
    ///
    /// A territory cannot know which persons an officer has searched for, so it shows nothing to an officer with the
    /// reach `found`. The centre answers instead.
    package func includesShard(of territory: String) -> Bool {
        switch self {
        case .nation, .decided: true
        case .territory(let own): own == territory
        case .found: false
        }
    }
}
