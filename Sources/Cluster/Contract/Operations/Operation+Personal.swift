/// Operations that restrict or destroy personal data.
extension Operation {
    package static let planPersonal = Operation(
        "planPersonal",
        .post(
            "/v1/personal/plan", .centre, .reads, "List the records that hold data of a person. Audited.",
            traits: [.isList],
            example: PersonalPlanRequest(iin: "850707100017", basis: "claim 12", purpose: "block"),
            answer: .one(PersonalPlanAnswer.self)))
    package static let changePersonal = Operation(
        "changePersonal",
        .post(
            "/v1/personal", .operatorCentre, .writes,
            "Restrict, unblock, destroy or correct a person's data. Destruction needs two-person approval.",
            example: PersonalChangeRequest(verb: "block", iin: "850707100017", ground: "94-V/25/2/8", act: exampleAct),
            answer: .one(PersonalMatterAnswer.self)))
    package static let holdPersonal = Operation(
        "holdPersonal",
        .post(
            "/v1/personal/holds", .operatorCentre, .writes,
            "Place or release a legal hold, which prevents the destruction of records until a given date.",
            example: PersonalChangeRequest(
                verb: "hold", records: ["2026/00000123"], ground: "510/9/3", until: "2027-03-31", act: exampleAct),
            answer: .one(PersonalMatterAnswer.self)))
    package static let listPersonal = Operation(
        "listPersonal",
        .get(
            "/v1/personal", .centre,
            "List recent restrictions, destructions and legal holds. Returns no personal data.", traits: [.isList],
            query: [.cursor, .limit], answer: .list(PersonalMatterAnswer.self)))
    package static let listExpired = Operation(
        "listExpired",
        .get(
            "/v1/personal/expired", .centre, "List records whose retention period has expired. Audited.",
            traits: [.isLong],
            query: [.optional("after", "The value of next in the previous page."), .limit, .basis, .purpose],
            answer: .one(PersonalExpiredAnswer.self)))
    package static let showPersonal = Operation(
        "showPersonal",
        .get(
            "/v1/personal/{matter}", .centre,
            "Show a restriction or a legal hold, and which nodes have destroyed the data.",
            answer: .one(PersonalMatterAnswer.self)))

    package static let listOutbox = Operation(
        "listOutbox",
        .get(
            "/v1/outbox", .centre, "List the messages to external recipients. Returns no personal data.",
            traits: [.isLong], query: [.cursor, .limit], answer: .one(OutboxAnswer.self)))
    package static let changeOutbox = Operation(
        "changeOutbox",
        .post(
            "/v1/outbox", .operatorCentre, .writes,
            "Export messages to external recipients, confirm their delivery, or release withheld ones. Audited.",
            example: OutboxRequest(verb: "take", basis: "94-V/8-1", purpose: OutboxRequest.notices),
            answer: .one(OutboxAnswer.self)))

    static let personal = [
        planPersonal, changePersonal, holdPersonal, listPersonal, listExpired, showPersonal, listOutbox, changeOutbox,
    ]
}
