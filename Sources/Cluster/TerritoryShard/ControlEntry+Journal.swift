package import Records

/// Action and officer under which a territory's audit log lists a control entry.
extension ControlEntry {
    package var journalAction: String {
        switch self {
        case .started: "node.started"
        case .tokenIssued: "token.issued"
        case .seated: "node.seated"
        case .reseated(_, _, _, _, let cause, _, _): "node.reseated.\(cause)"
        case .member(let action, _, _, _, _): "member." + action
        case .decision(let decision): decision.matter.action
        case .recovered: "centre.recovered"
        case .bundleEpoch: "bundle.rekeyed"
        case .territory(let act): act.verb.action
        case .transferred: "record.transferred"
        case .levelRaised: "level.raised"
        }
    }

    package var journalOfficer: String {
        switch self {
        case .tokenIssued(_, _, _, _, let officer), .member(_, _, _, _, let officer): officer
        case .decision(let decision): decision.act.officer
        case .recovered(let recovery): recovery.officer
        case .bundleEpoch(let epoch): epoch.officer
        case .territory(let act): act.act.officer
        case .transferred(let transfer): transfer.act.officer
        case .started, .seated, .reseated, .levelRaised: ""
        }
    }
}
