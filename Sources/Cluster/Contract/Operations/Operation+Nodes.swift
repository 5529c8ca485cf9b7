/// Operations about senders, bodies, settings, the catalogue, nodes and bundles.
extension Operation {
    package static let listSenders = Operation(
        "listSenders",
        .get(
            "/v1/senders", .here, "List the registered senders that this node knows.",
            traits: [.needsNoLeader, .needsNoRecords],
            query: [.flag("unregistered", "also the unknown senders with held cards, and counts. Only at the centre.")],
            answer: .list(SenderAnswer.self)))
    package static let registerSender = Operation(
        "registerSender",
        .post(
            "/v1/senders", .operatorCentre, .writes,
            "Register a sender, or change its certificate or expected cards. Needs the centre.",
            traits: [.needsNoRecords],
            example: SenderRegisterRequest(code: "POLICE-75", name: "City police", territory: "KZ-75", act: exampleAct),
            answer: .one(SenderAnswer.self), status: 201))
    package static let closeSender = Operation(
        "closeSender",
        .post(
            "/v1/senders/{code}/close", .operatorCentre, .writes,
            "Close the load of a legacy register against the source's count. Needs the centre.",
            traits: [.isLong, .needsNoRecords, .commitsFigures],
            example: SenderCloseRequest(
                territories: ["KZ-39"], cards: 4_812_377, completeFrom: "2015-01-01", act: exampleAct),
            answer: .one(SenderCloseAnswer.self)))
    package static let revokeSender = Operation(
        "revokeSender",
        .post(
            "/v1/senders/{code}/revoke", .operatorCentre, .writes,
            "Revoke a sender's certificates, or its registration. Needs the centre.",
            traits: [.needsNoRecords],
            example: SenderRevokeRequest(certificateID: "0a1b2c3d4e5f6071", act: exampleAct),
            answer: .one(SenderAnswer.self)))
    package static let listMissing = Operation(
        "listMissing",
        .get(
            "/v1/senders/missing", .centre,
            "List senders that submitted neither the expected cards nor a zero report for a period (V015).",
            traits: [.isLong, .needsNoRecords],
            query: [.required("period", "A finished period: 2026-03, 2026-Q1, 2026-H1 or 2026.")],
            answer: .list(MissingAnswer.self)))
    package static let listTerritories = Operation(
        "listTerritories",
        .get(
            "/v1/territories", .centre,
            "List the nodes of all territories with their replication progress and backlog.",
            traits: [.isOpenDuringRecovery, .needsNoRecords],
            query: [.optional("territory", "Only the nodes of this territory.")],
            answer: .list(TerritoryAnswer.self)))
    package static let changeBody = Operation(
        "changeBody",
        .post(
            "/v1/territories", .operatorCentre, .writes,
            "Add, close or reseat a territory, or limit its bandwidth. Centre only.", traits: [.needsNoRecords],
            example: BodyChangeRequest(
                verb: .add, territory: "KZ-62", name: "Ulytau", isDryRun: true, act: exampleAct),
            answer: .one(BodyAnswer.self)))
    package static let showConfig = Operation(
        "showConfig",
        .get(
            "/v1/config", .here,
            "Show the cluster's settings, as this node knows them.", traits: [.needsNoLeader, .needsNoRecords],
            answer: .one(ConfigAnswer.self)))
    package static let changeConfig = Operation(
        "changeConfig",
        .post(
            "/v1/config", .operatorCentre, .writes, "Change the cluster's settings. Centre only.",
            traits: [.needsNoRecords],
            example: ConfigRequest(requiresOfficers: true, act: exampleAct),
            answer: .one(ConfigAnswer.self)))
    package static let listEditions = Operation(
        "listEditions",
        .get(
            "/v1/editions", .here, "List the editions of the catalogue that this node has.",
            traits: [.needsNoLeader, .needsNoRecords],
            answer: .list(EditionAnswer.self)))
    package static let enactEdition = Operation(
        "enactEdition",
        .post(
            "/v1/editions", .operatorCentre, .writes,
            "Enact an edition of the catalogue for the whole country. Needs the centre.", traits: [.needsNoRecords],
            example: EditionEnactRequest(
                from: "2027-01-01", files: [EditionFile(name: "rules.json", text: "{}")], act: exampleAct),
            answer: .one(EditionAnswer.self), status: 201,
            requestBytes: Limits.editionBytes))
    package static let showEdition = Operation(
        "showEdition",
        .get(
            "/v1/editions/files", .here, "Show the files of an edition.", traits: [.needsNoLeader, .needsNoRecords],
            query: [day],
            answer: .one(EditionFilesAnswer.self)))

    static let acts = [
        listSenders, registerSender, closeSender, revokeSender, listMissing, listTerritories, changeBody, showConfig,
        changeConfig, listEditions, enactEdition, showEdition, listResources, connectResource, disconnectResource,
    ]

    private static let day = OperationRow.Parameter.optional(
        "at", "Use the edition in force on this day. Default: today.")

    package static let listCatalogue = Operation(
        "listCatalogue",
        .get(
            "/v1/catalogue", .here, "List the card kinds and all rules.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            query: [day], answer: .anything))
    package static let showKind = Operation(
        "showKind",
        .get(
            "/v1/catalogue/{kind}", .here, "Show the fields and rules of a card kind.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords], query: [day], answer: .anything))
    package static let showSchema = Operation(
        "showSchema",
        .get(
            "/v1/catalogue/{kind}/schema", .here,
            "Show the JSON Schema (2020-12) for documents of a card kind.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            query: [day], answer: .anything))
    package static let showExample = Operation(
        "showExample",
        .get(
            "/v1/catalogue/{kind}/example", .here, "Show a valid document of a card kind.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            query: [day], answer: .anything))
    package static let listCodes = Operation(
        "listCodes",
        .get(
            "/v1/codes/{list}", .here, "List or find the codes of a list, such as articles with their parts.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            query: [
                day, .optional("find", "Only codes with this number, or with these words in a name in any language."),
                .optional("limit", "At most this many codes. Default: all."),
            ], answer: .anything))
    package static let showContract = Operation(
        "showContract",
        .get(
            "/v1/openapi.json", .here, "Get the OpenAPI description.",
            traits: [.isPublic, .needsNoLeader, .needsNoRecords],
            answer: .anything))

    static let catalogue = [
        listCatalogue, showKind, showSchema, showExample, listCodes, showContract,
    ]

    package static let showStatus = Operation(
        "showStatus",
        .get(
            "/v1/status", .here, "Show the state of the cluster, as this node knows it.",
            traits: [.isPublic, .needsNoLeader, .isMonitoring, .isOpenDuringRecovery, .prefersLeader, .needsNoRecords],
            answer: .one(ClusterStatusAnswer.self)))
    package static let showNode = Operation(
        "showNode",
        .get(
            "/v1/node", .here, "Show the state, size, connection and certificate of this node.",
            traits: [.isPublic, .needsNoLeader, .isMonitoring, .isOpenDuringRecovery, .needsNoRecords],
            answer: .one(NodeStatusAnswer.self)))
    package static let showJournal = Operation(
        "showJournal",
        .get(
            "/v1/journal", .operatorHere,
            "Query the audit log. Filtering by person needs the permission for `searchJournal`.",
            traits: [.isLong, .needsNoRecords],
            query: [
                .optional("officer", "Only actions of this officer."),
                .optional("action", "Only this action, such as person.find."),
                .optional("person", "Only entries about the subject with this IIN or BIN."),
                .optional("iin", "The same as person."),
                .optional("basis_text", "Only entries whose basis contains this text."),
                .optional("from", "First day (UTC+5), such as 2026-03-01."),
                .optional("to", "Last day, inclusive."), .cursor, .limit,
                .optional("basis", "The legal basis of this query itself, if the role needs one."), .purpose,
            ], answer: .list(JournalAnswer.self)))
    package static let searchJournal = Operation(
        "searchJournal",
        .post(
            "/v1/journal/search", .operatorHere, .reads, "Show who has read the data of one person or organisation.",
            traits: [.isLong, .needsNoRecords],
            // Proxies keep addresses, so person and reasons are in the body.
            query: showJournal.row.query.filter { !["person", "iin", "basis", "purpose"].contains($0.name) },
            example: JournalSearchRequest(iin: "850707100017", basis: exampleBasis, purpose: examplePurpose),
            answer: .list(JournalAnswer.self)))
    package static let issueToken = Operation(
        "issueToken",
        .post(
            "/v1/tokens", .operatorCentre, .writes, "Issue a token that lets one node join. Centre only.",
            traits: [.needsNoRecords],
            example: TokenIssueRequest(role: "territory", territory: "KZ-75", ttlSeconds: 3600),
            answer: .one(TokenAnswer.self)))
    package static let issueCertificate = Operation(
        "issueCertificate",
        .post(
            "/v1/certificates", .operatorCentre, .writes,
            "Sign a certificate for the network API of another node. Centre only.", traits: [.needsNoRecords],
            example: CertificateIssueRequest(names: ["kz-75.example.kz", "10.0.75.1"]),
            answer: .one(ServerCertificateAnswer.self), status: 201))
    package static let listMembers = Operation(
        "listMembers",
        .get(
            "/v1/members", .here, "List the centre's nodes with role, state and position in the log.",
            traits: [.needsCentre, .isOpenDuringRecovery, .needsNoRecords],
            answer: .list(GroupMemberAnswer.self)))
    package static let changeMembers = Operation(
        "changeMembers",
        .post(
            "/v1/members", .operatorCentre, .writes,
            "Add, promote, demote, remove or replace centre nodes, or show what a change would do.",
            traits: [.needsNoRecords],
            example: MemberChangeRequest(verb: .add, nodes: ["centre-2"], isDryRun: true, force: ""),
            answer: .one(MemberChangeAnswer.self)))
    package static let transferLead = Operation(
        "transferLead",
        .post(
            "/v1/members/transfer", .operatorCentre, .writes, "Transfer leadership of the centre to another voter.",
            traits: [.needsNoRecords],
            example: TransferRequest(node: "centre-2", isDryRun: true),
            answer: .one(TransferAnswer.self)))
    package static let drainCentre = Operation(
        "drainCentre",
        .post(
            "/v1/centre/drain", .operatorCentre, .writes,
            "Pause all writes for two minutes, and wait until the connected members have applied the last entry.",
            traits: [.needsNoRecords],
            example: DrainRequest(isDryRun: true), answer: .one(DrainAnswer.self)))
    package static let checkCluster = Operation(
        "checkCluster",
        .get(
            "/v1/check", .here, "Check whether the centre's nodes can be restarted safely now.",
            traits: [.needsCentre, .isMonitoring, .isOpenDuringRecovery, .needsNoRecords],
            query: [.optional("node", "Only this node: its name or number.")], answer: .one(ClusterCheckAnswer.self)
        ))
    package static let stopNode = Operation(
        "stopNode",
        .post(
            "/v1/stop", .operatorHere, .writes, "Stop the node cleanly.", traits: [.needsNoLeader, .needsNoRecords],
            answer: .anything,
            status: 202))
    package static let trustClock = Operation(
        "trustClock",
        .post(
            "/v1/node/clock", .operatorHere, .writes,
            "Confirm that this machine's clock is right, although it differs from others.",
            traits: [.needsNoLeader, .needsNoRecords],
            answer: .anything))
    package static let listLogMessages = Operation(
        "listLogMessages",
        .get(
            "/v1/node/log", .operatorHere, "List the last log messages of this node, without names of persons.",
            traits: [.needsNoLeader, .needsNoRecords], answer: .list(LogMessageAnswer.self)))

    package static let startBackup = Operation(
        "startBackup",
        .post(
            "/v1/backups", .operatorHere, .writes,
            "Start a backup of this node, encrypted to a public key. Show its progress with `showBackup`.",
            traits: [.needsNoLeader, .needsNoRecords],
            example: BackupRequest(
                to: "/srv/backups/kz-75-1", keyFile: "/etc/esep/backup.pub", keysTo: "/srv/keys", keep: 14),
            answer: .one(BackupAnswer.self), status: 202))
    package static let showBackup = Operation(
        "showBackup",
        .get(
            "/v1/backups", .operatorHere, "Show this node's running or most recent backup.",
            traits: [.needsNoLeader, .needsNoRecords], answer: .one(BackupAnswer.self)))

    static let nodes = [
        showStatus, showNode, showJournal, searchJournal, issueToken, issueCertificate, listMembers, changeMembers,
        transferLead, drainCentre, checkCluster, stopNode, trustClock, listLogMessages, startBackup, showBackup,
    ]

    package static let exportBundle = Operation(
        "exportBundle",
        .post(
            "/v1/bundles/export", .operatorHere, .writes,
            "Get the next part of this territory's log as a frame of a bundle.", traits: [.needsNoRecords],
            example: BundlePartQuestion(bytes: 1_048_576),
            answer: .one(BundlePartAnswer.self)))
    package static let importBundle = Operation(
        "importBundle",
        .post(
            "/v1/bundles/import", .operatorHere, .writes,
            "Import one frame of a bundle at the centre, or of a receipt at a territory. Idempotent.",
            traits: [.isOpenDuringRecovery, .needsNoRecords],
            query: [
                .optional("check", oneOf: ["only"], "only: check the frame without importing it."),
                .optional(
                    "reached", "With check: last downlink position in earlier frames, or 0. A gap is then refused."),
            ],
            request: .bytes,
            answer: .one(BundleImportAnswer.self), requestBytes: Limits.bundleBytes))
    package static let receiptOfBundle = Operation(
        "receiptOfBundle",
        .post(
            "/v1/bundles/receipt", .operatorHere, .writes,
            "Get the next part of the receipt for a territory whose bundle was imported.",
            traits: [.isOpenDuringRecovery, .needsNoRecords],
            example: BundlePartQuestion(territory: "KZ-75", bytes: 1_048_576),
            answer: .one(BundlePartAnswer.self)))
    package static let rekeyBundles = Operation(
        "rekeyBundles",
        .post(
            "/v1/bundles/rekey", .operatorHere, .writes, "Create a new key for bundles. Centre only.",
            traits: [.needsNoRecords],
            example: BundleRekeyRequest(isClosing: false),
            answer: .one(BundlesAnswer.self)))
    package static let listBundles = Operation(
        "listBundles",
        .get(
            "/v1/bundles", .operatorHere, "Show the epoch of the bundle key, and the staged entries.",
            traits: [.needsNoLeader, .isOpenDuringRecovery, .needsNoRecords], answer: .one(BundlesAnswer.self)))

    static let bundles = [
        exportBundle, importBundle, receiptOfBundle, rekeyBundles, listBundles,
    ]
}
