/// OpenAPI descriptions of credentials, and of the roles in `AccessTable`.
enum OpenAPIRights {
    static let schemes = JSONValue.members([
        "bearer": .members([
            "type": .string("http"), "scheme": .string("bearer"),
            "description": .string(
                """
                The session from POST /v1/sign-in, or the token of an agency's API client. Such a client may only \
                submit documents of one sender, and fetch the responses to its requests.
                """),
        ]),
        "certificate": .members([
            "type": .string("mutualTLS"),
            "description": .string("A client certificate that is registered for an officer."),
        ]),
    ])

    /// Returns the accepted credentials. The list is empty if the operation needs none.
    static func security(of operation: Operation) -> JSONValue {
        guard AccessTable.grant(of: operation, for: nil) == nil else { return .array([]) }
        return .array(["bearer", "certificate"].map { .object([.init($0, .array([]))]) })
    }

    /// Returns the right of each role that has one.
    static func roles(of operation: Operation) -> JSONValue {
        .object(
            OfficerRole.allCases.compactMap { role in
                AccessTable.grant(of: operation, for: role).map { grant in
                    let needs = Grant.Need.allCases.filter(grant.needs.contains)
                    return .init(
                        role.rawValue,
                        .members(["reach": .string(grant.reach.word), "needs": .texts(needs.map(\.word))]))
                }
            })
    }

    static func sentence(about operation: Operation) -> String {
        guard AccessTable.grant(of: operation, for: nil) == nil else { return "Needs no credentials." }
        let roles = OfficerRole.allCases.filter { AccessTable.grant(of: operation, for: $0) != nil }.map(\.rawValue)
        return "For the roles: \(roles.joined(separator: ", "))."
    }
}

extension Grant.Reach {
    /// Word for the reach in the OpenAPI document.
    fileprivate var word: String {
        switch self {
        case .territory: "territory"
        case .nation: "nation"
        case .found: "found-persons"
        case .decided: "decided-proceedings"
        case .cluster: "cluster"
        case .own: "own-account"
        }
    }
}

extension Grant.Need {
    /// Word for the condition in the OpenAPI document.
    fileprivate var word: String {
        switch self {
        case .purpose: "purpose"
        case .basis: "basis-and-purpose"
        case .act: "act"
        case .secondOfficer: "second-officer"
        case .secondOfficerForSome: "second-officer-for-some-requests"
        }
    }
}
