/// Rules for the node that serves an officer's request. Both ends of a forwarded request and the web UI apply them.
extension Operation {
    package enum Route: Hashable, Sendable {
        /// The node that is asked serves the request.
        case here
        /// The territory that is asked forwards the request.
        case forwarded
        /// The officer must send the request to another kind of node.
        case onlyAtCentre, onlyAtTerritory
    }

    /// Returns true if a territory may forward the operation for this role, although its scope is not `centre`. The
    /// officer needs the centre's session token, which a registrar never gets.
    ///
    /// An operator's changes are never forwarded. They create logins and nodes, which would outlast the sessions that
    /// a stolen node has seen.
    package func isForwarded(for role: OfficerRole) -> Bool {
        guard role != .registrar, role != .operator || row.method == .get else { return false }
        return switch row.scope {
        case .operatorCentre: !has(.isNeverForwarded)
        case .here: has(.needsCentre) || has(.isAmendment)
        case .centre, .operatorHere: false
        }
    }

    package var isForwardedForSomeRole: Bool {
        OfficerRole.allCases.contains { AccessTable.grant(of: self, for: $0) != nil && isForwarded(for: $0) }
    }

    package func route(for role: OfficerRole, isAtTerritory: Bool) -> Route {
        guard isAtTerritory else {
            let registers = self == .openProceeding && role == .registrar
            return registers || has(.needsTerritory) ? .onlyAtTerritory : .here
        }
        guard row.isNational else { return .here }
        return row.scope == .centre || isForwarded(for: role) ? .forwarded : .onlyAtCentre
    }

    /// Returns true if a territory's node must attach the officer's pass. The node's certificate proves only the
    /// territory. The pass proves that the officer has signed in at the centre.
    package func needsPass(of role: OfficerRole) -> Bool {
        // A right of everybody needs no proof of who asks.
        guard AccessTable.grant(of: self, for: nil) == nil else { return false }
        return switch AccessTable.grant(of: self, for: role)?.reach {
        case .territory: isForwarded(for: role)
        // With a new password the node could sign in as this officer, and use the role in the whole nation.
        case .own: role != .registrar
        case .nation, .cluster, .found, .decided, nil: true
        }
    }
}
