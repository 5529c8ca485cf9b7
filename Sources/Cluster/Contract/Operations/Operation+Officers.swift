/// Operations about officers, their sessions, and requests that need a second officer.
extension Operation {
    package static let signIn = Operation(
        "signIn",
        .post(
            "/v1/sign-in", .here, .writesOnce, "Sign in with login, password and TOTP code.",
            traits: [.isPublic, .needsNoLeader, .isThrottled, .needsNoRecords],
            example: SignInRequest(login: "a.serikova", password: "the password that was shown once", code: "492039"),
            answer: .one(SessionAnswer.self),
            status: 201))
    package static let signOut = Operation(
        "signOut",
        .post(
            "/v1/sign-out", .here, .writes, "End the session of this request.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            answer: .anything))
    package static let resetOwnPassword = Operation(
        "resetOwnPassword",
        .post(
            "/v1/password", .centre, .writesOnce, "Generate a new password for the caller, and invalidate the old one.",
            traits: [.isThrottled, .needsNoRecords],
            example: OwnPasswordRequest(password: "the current password", code: "492039"),
            answer: .one(OfficerSecretsAnswer.self)))
    package static let listOfficers = Operation(
        "listOfficers",
        .get(
            "/v1/officers", .here, "List the officers that this node knows.",
            traits: [.needsNoLeader, .needsNoRecords],
            answer: .list(OfficerAnswer.self)))
    package static let changeOfficer = Operation(
        "changeOfficer",
        .post(
            "/v1/officers", .operatorCentre, .writesOnce,
            "Add or disable an officer, or issue a new password or token. Centre only.", traits: [.needsNoRecords],
            example: OfficerChangeRequest(
                verb: "add", login: "a.serikova", name: "Серикова Айгуль", post: "registrar",
                body: "Almaty city office", role: OfficerRole.registrar.rawValue, territory: "KZ-75",
                from: "2026-04-01", act: exampleAct), answer: .one(OfficerSecretsAnswer.self)))
    package static let changeOfficers = Operation(
        "changeOfficers",
        .post(
            "/v1/officer-lists", .operatorCentre, .writesOnce,
            "Add a list of officers, or issue new passwords to them. Centre only.", traits: [.needsNoRecords],
            example: OfficerListRequest(verb: "reset", officers: [.init(login: "a.serikova")], act: exampleAct),
            answer: .one(OfficerListAnswer.self), requestBytes: Limits.officerListBytes))
    package static let suspendOfficer = Operation(
        "suspendOfficer",
        .post(
            "/v1/node/suspensions", .operatorHere, .writes,
            "Suspend a login at this node of a territory, or resume it.",
            traits: [.needsNoLeader, .needsTerritory, .needsNoRecords],
            example: SuspensionRequest(verb: .suspend, login: "a.serikova", act: exampleAct),
            answer: .one(SuspensionAnswer.self)))
    package static let listApprovals = Operation(
        "listApprovals",
        .get(
            "/v1/approvals", .operatorCentre, "List the requests that await two-person approval.",
            traits: [.needsNoRecords],
            query: [
                .optional("describe", "Number of one request to return with its description. Reads are audited."),
                .optional("language", "Language of the description: en, kk or ru. Default: en."),
            ],
            answer: .list(ApprovalAnswer.self)))
    package static let decideApproval = Operation(
        "decideApproval",
        .post(
            "/v1/approvals/{approval}", .operatorCentre, .writesOnce,
            "Approve and execute another officer's request, or withdraw it. Returns the response of that request.",
            traits: [.needsNoRecords],
            example: ApprovalRequest(verb: "approve"), answer: .anything,
            requestBytes: Limits.requestBytes))
    package static let showTerritory = Operation(
        "showTerritory",
        .get(
            "/v1/territory", .here,
            "Show the connection state, unsent documents and outstanding cards of the caller's territory.",
            traits: [.needsNoRecords],
            answer: .one(OwnTerritoryAnswer.self)))
    package static let showDesk = Operation(
        "showDesk",
        .get(
            "/v1/desk", .here,
            "Count the caller's pending work, such as overdue items, conflicts and approvals.",
            traits: [.needsNoLeader, .isMonitoring, .skipsDamage, .prefersLeader, .needsNoRecords],
            answer: .one(DeskAnswer.self)))
    package static let listLimitations = Operation(
        "listLimitations",
        .get(
            "/v1/desk/searches", .here,
            "List open searches whose limitation has passed. An offline territory lists its own cards.",
            traits: [.isList, .skipsDamage, .needsNoRecords],
            query: [.optional("after", "The value of next in the previous page."), .limit],
            answer: .one(LimitationListAnswer.self)))
    package static let listApplicants = Operation(
        "listApplicants",
        .get(
            "/v1/desk/applicants", .centre, "List wanted persons who have asked for a certificate, the latest first.",
            traits: [.isList, .skipsDamage, .needsNoRecords],
            query: [.optional("after", "The value of next in the previous page."), .limit],
            answer: .one(ApplicantListAnswer.self)))

    static let officers = [
        signIn, signOut, resetOwnPassword, listOfficers, changeOfficer, changeOfficers, suspendOfficer, listApprovals,
        decideApproval, showTerritory, showDesk, listLimitations, listApplicants,
    ]
}
