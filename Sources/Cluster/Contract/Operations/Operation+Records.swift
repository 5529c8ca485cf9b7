/// Operations about documents, records, persons, accounts, findings and reports.
extension Operation {
    package static let submitDocuments = Operation(
        "submitDocuments",
        .post(
            "/v1/documents", .here, .writes,
            "Register one document or a stream of documents. The response is sent after fsync.",
            traits: [.needsTerritory],
            query: [
                .optional("kind", "Refuse documents of other kinds. Default: accept all kinds."),
                .optional(
                    "control",
                    "Control totals of a stream: documents=N,persons=N,amount=N.NN. The last line compares them."),
                .optional("check", "only: check and count the documents without storing them."),
                .optional(
                    "numbers", oneOf: ["all"], "all: in a stream, the result for a duplicate also includes `number`."),
                .language,
            ], request: .documents, answer: .documents, status: 201))
    package static let listRecords = Operation(
        "listRecords",
        .get(
            "/v1/records", .here, "List records with number and state. Paginated, oldest first.",
            traits: [.isList, .skipsDamage],
            query: [
                .optional("territory", "Only records that this territory opened."),
                .optional("kind", "Only records of this card kind."),
                .optional("day", "Only records registered on this day (UTC+5), such as 2026-03-31."),
                .optional("sender", "Only records with a document of this sender."),
                .optional("case", "Only records with this case number."),
                .optional("document", "Only records with a document of this id (doc_id)."),
                .optional("number", "Only records with this registration number, or another number of the card."),
                .flag("newest", "newest records first."),
                .optional("after", "The value of next in the previous page."), .limit, .about,
            ], answer: .one(RecordListAnswer.self)))
    package static let findPlate = Operation(
        "findPlate",
        .get(
            "/v1/plates", .here, "List the records that name a number plate. Audited.",
            traits: [.isCheck, .skipsDamage],
            query: [.required("plate", "The whole plate, such as 123ABC02.")] + listRecords.row.query
                + [.basis, .purpose], answer: .one(RecordListAnswer.self)))
    package static let searchRecords = Operation(
        "searchRecords",
        .post(
            "/v1/record-search", .here, .reads,
            "Search a territory's own cards by person, organisation, plate or case. Works offline. Audited.",
            traits: [.isList, .skipsDamage, .needsTerritory],
            query: listRecords.row.query.filter { ["territory", "kind", "day", "after"].contains($0.name) }
                + [.limit, .basis, .purpose],
            example: RecordSearchRequest(PersonFindRequest(surname: "Ахметов", name: "Ержан", basis: "", purpose: "")),
            answer: .one(RecordListAnswer.self)))
    package static let listUnsent = Operation(
        "listUnsent",
        .get(
            "/v1/unsent", .here, "List the documents at a territory's node that the centre has not acknowledged.",
            traits: [.isList, .skipsDamage, .needsTerritory],
            query: [.optional("after", "The value of next in the previous page."), .limit],
            answer: .one(RecordListAnswer.self)))
    package static let describeRecords = Operation(
        "describeRecords",
        .get(
            "/v1/descriptions", .here, "Show who or what the records of a list are about. Audited.",
            traits: [.skipsDamage],
            query: [
                .required("numbers", "Numbers of up to \(Limits.listLines) records, with commas between them."), .basis,
                .purpose,
            ], answer: .list(RecordDescriptionAnswer.self)))
    package static let showRecord = Operation(
        "showRecord",
        .get(
            "/v1/records/{number}", .here, "Show the current state of a record, merged from all its documents.",
            traits: [.isAlsoAtCentre], query: [.basis, .purpose], answer: .one(RecordAnswer.self)))
    package static let showHistory = Operation(
        "showHistory",
        .get(
            "/v1/records/{number}/history", .here,
            "Show all documents of a record, oldest first: who wrote what, and when.", traits: [.isAlsoAtCentre],
            query: [.basis, .purpose], answer: .list(HistoryAnswer.self)))
    package static let correctRecord = Operation(
        "correctRecord",
        .post(
            "/v1/records/{number}/corrections", .here, .writes, "Correct some fields of a record.",
            traits: [.isAmendment], query: [.language],
            example: CorrectionRequest(reason: "ERR", fields: .members(["victims_count": .integer(2)])),
            answer: .one(AcknowledgementAnswer.self)))
    package static let cancelRecord = Operation(
        "cancelRecord",
        .post(
            "/v1/records/{number}/cancel", .here, .writes, "Cancel a record.", traits: [.isAmendment],
            query: [.language],
            example: CancelRequest(reason: "DUP"),
            answer: .one(AcknowledgementAnswer.self)))
    package static let restoreRecord = Operation(
        "restoreRecord",
        .post(
            "/v1/records/{number}/restore", .here, .writes, "Undo the cancellation of a record, or reject a held one.",
            traits: [.isAmendment],
            query: [.language],
            example: RestoreRequest(reason: "ERR"),
            answer: .one(AcknowledgementAnswer.self)))
    package static let listDiscrepancies = Operation(
        "listDiscrepancies",
        .get(
            "/v1/discrepancies", .here, "List unresolved fields with conflicting values.",
            traits: [.isList, .skipsDamage],
            query: [
                .optional("territory", "Only records that this territory opened."),
                .optional("kind", "Only records of this card kind."),
                .optional(
                    "after", "The value of next in the previous page, or 0 for the first page. Default: no paging."),
                .limit,
                .basis, .purpose,
            ], answer: .one(DiscrepancyListAnswer.self)))
    package static let showDiscrepancy = Operation(
        "showDiscrepancy",
        .get(
            "/v1/discrepancies/{number}", .here,
            "Show the values of one field, with author, sender, document and time.", traits: [.isAlsoAtCentre],
            query: [.required("field", "The field's dotted path."), .basis, .purpose],
            answer: .one(DiscrepancyAnswer.self)))
    package static let resolveDiscrepancy = Operation(
        "resolveDiscrepancy",
        .post(
            "/v1/discrepancies/{number}/resolve", .here, .writes,
            "Resolve a conflict: choose one of the values or give a new one.", traits: [.isAmendment],
            query: [.language], example: ResolveRequest(field: "victims_count", candidate: 1, reason: "ERR"),
            answer: .one(AcknowledgementAnswer.self)))
    package static let transferRecords = Operation(
        "transferRecords",
        .post(
            "/v1/transfers", .operatorCentre, .writes, "Transfer records to another territory. Needs the centre.",
            example: RecordTransferRequest(
                numbers: ["2026/00000123"], to: "KZ-10", isReleasing: false, isDryRun: true, act: exampleAct),
            answer: .list(RecordTransferAnswer.self)))
    package static let joinRecords = Operation(
        "joinRecords",
        .post(
            "/v1/joins", .operatorCentre, .writes,
            "Join two records with the same sender and document id (finding D008). Audited, cannot be undone.",
            example: RecordJoinRequest(number: "2026/00000123", other: "2026/00000456", basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))
    package static let requestExport = Operation(
        "requestExport",
        .post(
            "/v1/export/requests", .operatorCentre, .writes, "Request approval for an export of all records.",
            traits: [.isNeverForwarded],
            example: ExportRequest(basis: "Order 25", purpose: "archive"), answer: .one(DecisionAnswer.self)))
    package static let exportRecords = Operation(
        "exportRecords",
        .get(
            "/v1/export", .operatorCentre,
            "Export all records, page by page. Audited, needs an approved request, never served over the network.",
            traits: [.isLong, .recordsDelivery, .isNeverForwarded],
            query: [
                .optional("after", "The value of next in the previous page."), .limit, .basis, .purpose,
                .flag("complete", "refuse while a restriction case hides values."),
            ],
            answer: .one(ExportPage.self)))

    static let records = [
        submitDocuments, listRecords, findPlate, describeRecords, showRecord, showHistory, correctRecord, cancelRecord,
        restoreRecord,
        searchRecords, listUnsent, listDiscrepancies,
        showDiscrepancy, resolveDiscrepancy, transferRecords, joinRecords, requestExport, exportRecords,
    ]

    package static let findPersons = Operation(
        "findPersons",
        .post(
            "/v1/persons/find", .centre, .reads,
            "Find a person or organisation nationwide. The query is audited before the response is sent.",
            traits: [.isCheck, .fallsBackToOwnCards],
            example: PersonFindRequest(
                surname: "Ахметов", name: "Ержан", birth: "1985-07-07", basis: exampleBasis, purpose: examplePurpose),
            answer: .one(PersonFindAnswer.self)))
    package static let checkWanted = Operation(
        "checkWanted",
        .post(
            "/v1/persons/wanted", .centre, .reads,
            "Check whether a person or organisation is wanted. Returns only the verdict and the notices. Audited.",
            traits: [.isCheck, .fallsBackToOwnCards],
            query: [.language],
            example: PersonFindRequest(
                surname: "Ахметов", name: "Ержан", birth: "1985-07-07", basis: exampleBasis, purpose: examplePurpose),
            answer: .one(WantedCheckAnswer.self)))
    package static let checkWantedList = Operation(
        "checkWantedList",
        .post(
            "/v1/persons/wanted/list", .centre, .reads,
            "Check up to \(WantedListRequest.maxRows) persons or organisations at once. Each row is audited.",
            traits: [.isList, .fallsBackToOwnCards],
            query: [.language],
            example: WantedListRequest(
                rows: [
                    .init(
                        PersonFindRequest(
                            surname: "Ахметов", name: "Ержан", birth: "1985-07-07", basis: "", purpose: ""))
                ], basis: exampleBasis, purpose: examplePurpose),
            answer: .one(WantedListAnswer.self), requestBytes: Limits.wantedListBytes))
    package static let listConflicts = Operation(
        "listConflicts",
        .get(
            "/v1/persons/conflicts", .operatorCentre,
            "List possible duplicate persons that need a decision. Audited.", traits: [.isLong],
            query: [
                .flag("divided", "persons who were treated as one until an upgrade divided them."),
                .optional("subjects", "Compare these subjects instead, such as 17,204."), .cursor, .limit, .basis,
                .purpose,
            ], answer: .list(ConflictAnswer.self)))
    package static let decidePersons = Operation(
        "decidePersons",
        .post(
            "/v1/persons/decisions", .operatorCentre, .writes,
            "Decide whether two subjects are one person. Audited, can be undone.",
            example: PersonDecisionRequest(first: 17, second: 256, decision: "link", basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))
    package static let sortPersons = Operation(
        "sortPersons",
        .post(
            "/v1/persons/sortings", .operatorCentre, .writes,
            "Resolve a whole group of possible duplicates at once. Audited, can be undone.",
            example: PersonSortRequest(persons: [[12, 15], [18]], basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))
    package static let partCards = Operation(
        "partCards",
        .post(
            "/v1/persons/parts", .operatorCentre, .writes,
            "Reassign cards that name the wrong person, or undo this. Audited.",
            example: CardPartRequest(records: ["2026/00000123"], subject: 12, about: 18, basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))
    package static let listCandidates = Operation(
        "listCandidates",
        .get(
            "/v1/persons/candidates", .operatorCentre,
            "List pairs of records that may describe one unnamed person, most similar first.", traits: [.isLong],
            query: [
                .optional("number", "Only pairs with the record of this confirmed number."), .cursor, .limit, .basis,
                .purpose,
            ],
            answer: .list(CandidateAnswer.self)))
    package static let reviewCandidate = Operation(
        "reviewCandidate",
        .post(
            "/v1/persons/reviews", .operatorCentre, .writes,
            "Mark a pair of similar records as checked or rejected. Audited.",
            example: CandidateReviewRequest(
                first: "2026/00000123", second: "2026/00000456", verdict: "rejected", basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))
    package static let listAccounts = Operation(
        "listAccounts",
        .get(
            "/v1/accounts", .centre, "List entries of the national registers.", traits: [.isList, .skipsDamage],
            query: [
                .optional("type", "Only this register type, such as 3."),
                .optional("state", "Only entries in this state, such as ACCU."),
                .optional("territory", "Only entries that a card of this territory opened."),
                .flag("open", "only entries that have not ended."),
                .optional("from", "Only entries opened on or after this day, such as 2026-03-01."),
                .optional("to", "Only entries opened on or before this day."),
                .flag("details", "entries have territory and opened, and the first page has the header Esep-Total."),
                .flag("changed", "only entries affected by the last rule change."),
                .flag(
                    "persons",
                    "with changed, rows without a number follow: changed persons, or derived_percent meanwhile."
                ),
                .flag("blocks", "a final element without a number lists the orders that restrict personal data."),
                .cursor,
                .limit,
                .basis, .purpose,
            ], answer: .list(AccountAnswer.self)))
    package static let countAccounts = Operation(
        "countAccounts",
        .get(
            "/v1/accounts/count", .centre, "Count the open entries of each national register.",
            traits: [.isLong, .isCountedByFollowers],
            query: [
                .flag("derivation", "include derived_percent while the registers are being recomputed.")
            ],
            answer: .one(AccountCountAnswer.self)))
    package static let showAccount = Operation(
        "showAccount",
        .get(
            "/v1/accounts/{type}/{number}", .centre, "Show one entry of a national register with its history.",
            query: [.basis, .purpose], answer: .one(AccountAnswer.self)))
    package static let startAccountsCheck = Operation(
        "startAccountsCheck",
        .post(
            "/v1/accounts/check", .operatorHere, .writes,
            "Start a background check that recomputes all registers and compares them with the stored ones.",
            traits: [.needsCentre, .needsNoLeader, .isLong],
            answer: .one(AccountsCheckAnswer.self)))
    package static let showAccountsCheck = Operation(
        "showAccountsCheck",
        .get(
            "/v1/accounts/check", .operatorHere, "Show the progress or the result of the register check.",
            traits: [.needsCentre, .needsNoLeader],
            answer: .one(AccountsCheckAnswer.self)))

    static let subjects = [
        findPersons, checkWanted, checkWantedList, listConflicts, decidePersons, sortPersons, partCards, listCandidates,
        reviewCandidate, listAccounts, countAccounts, showAccount, startAccountsCheck, showAccountsCheck,
    ]

    private static let findingFilter: [OperationRow.Parameter] = [
        .optional("territory", "Only records that this territory opened."),
        .optional("body", "Only cards of this sender."),
        .optional("code", "Only findings of this rule, such as V212."),
        .optional("kind", "Only cards of this kind."), .flag("open", "only open findings."), .limit, .skip,
    ]

    package static let listFindings = Operation(
        "listFindings",
        .get(
            "/v1/findings", .centre, "List records that break a rule, with open and withdrawn findings.",
            traits: [.isList, .skipsDamage, .hasLocalMode],
            query: findingFilter + [
                .flag("held", "the open findings that this territory has received. Works offline.")
            ], answer: .list(FindingAnswer.self)))
    package static let listReconciliation = Operation(
        "listReconciliation",
        .get(
            "/v1/reconciliation", .centre, "List missing, miscounted and overdue cards.",
            traits: [.isLong, .isCountedByFollowers],
            query: findingFilter, answer: .list(FindingAnswer.self)))
    package static let listPunctuality = Operation(
        "listPunctuality",
        .get(
            "/v1/punctuality", .centre,
            "Count the cards of each sender in a period, and those that missed their deadline (V006).",
            traits: [.isLong],
            query: [
                .required("period", "A period: 2026-03, 2026-Q1, 2026-H1 or 2026."),
                .optional("territory", "Only cards of this territory."),
            ], answer: .list(PunctualityAnswer.self)))
    package static let sampleRecords = Operation(
        "sampleRecords",
        .get(
            "/v1/punctuality/{code}", .centre,
            "Draw a random sample of a sender's cards in a period, for an audit of the sender.",
            traits: [.isLong, .skipsDamage],
            query: [.required("period", "A period: 2026-03, 2026-Q1, 2026-H1 or 2026."), .limit],
            answer: .one(RecordListAnswer.self)))
    package static let listReports = Operation(
        "listReports",
        .get(
            "/v1/reports", .centre, "List the report forms, when they are due, and why some cannot run.",
            traits: [.isLong],
            answer: .list(ReportFormAnswer.self)))
    package static let listDueReports = Operation(
        "listDueReports",
        .get(
            "/v1/reports/due", .centre, "List when each form is due for each period, and which are late.",
            traits: [.isLong],
            query: [.optional("from", "First day, such as 2026-03-01."), .optional("to", "Last day, inclusive.")],
            answer: .list(ReportDueAnswer.self)))
    package static let runReport = Operation(
        "runReport",
        .get(
            "/v1/reports/{form}", .centre, "Compute a report for a period.", traits: [.isLong, .isCountedByFollowers],
            query: [
                .optional(
                    "period",
                    """
                    2026-9M is January to September; 2026-03, 2026-Q1, 2026-H1, 2026; 2025-12..2026-11 and \
                    2025-9M,2026-9M are series. Default: the newest official period that has ended.
                    """),
                .optional("indicator", "Only this indicator, such as 1M.01."),
                .optional("territory", "Only statistics of this territory."),
                .optional("section", "Also compute this section of the form, such as 1. Needs a single period."),
                .flag("cuts", "a series has the breakdowns of each period, too. A single period always has them."),
                .flag(
                    "complete", "refuse if a territory may still have documents of the period to send."),
                .optional("language", "Language of names and labels: en, kk or ru. Default: en."),
                .optional(
                    "public", oneOf: ["true", "false", "filed"],
                    """
                    true: statistics for publication. Counts of persons are rounded, an offence counts under its \
                    gravest article, and a settlement has the lowest number of its band. filed: only the counts of the \
                    newest filing that the public site always has. Nothing is recomputed.
                    """),
                .optional(
                    "at", "Compute at this earlier position of the log; filed is that of the newest filing."),
                .optional("limit", "With at: maximum number of listed cards. Default: \(Limits.listLines)."),
            ], answer: .one(ReportRunAnswer.self)))
    package static let placeReport = Operation(
        "placeReport",
        .post(
            "/v1/reports/{form}/place", .operatorCentre, .writes,
            "Publish (file) a report for a finished period, or a revision of it. Needs the centre.",
            traits: [.isLong, .commitsFigures],
            example: ReportPlaceRequest(period: "2026-03", note: "", act: exampleAct),
            answer: .one(ReportRunAnswer.self), status: 201))
    package static let feedFacts = Operation(
        "feedFacts",
        .get(
            "/v1/feed", .operatorHere,
            "Export pseudonymised card data, without names or case numbers, for PostgreSQL or ClickHouse.",
            traits: [.needsCentre, .needsNoLeader, .isLong, .recordsDelivery],
            query: [
                .required("database", "A name for the database. It determines the pseudonyms of persons there."),
                .optional("after", "The value of next in the previous page."),
                .optional("digest", "The digest with which the database stores this page."),
                .optional("since", "The stamp of the last complete feed. The response lists the pages changed since."),
                .optional("format", oneOf: ["postgresql", "clickhouse"], "The target database. Default: postgresql."),
                .optional("shard", "For ClickHouse: return only the cards of this shard, such as 1/2."),
                .basis, .purpose,
            ], answer: .one(FeedAnswer.self)))

    static let reports = [
        listFindings, listReconciliation, listPunctuality, sampleRecords, listReports, listDueReports, runReport,
        placeReport, feedFacts, listCollections, changeCollections,
    ]
}
