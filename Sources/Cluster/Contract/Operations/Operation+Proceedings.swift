/// Operations about proceedings: matters that a card opens and officers decide step by step.
extension Operation {
    package static let listProceedings = Operation(
        "listProceedings",
        .get(
            "/v1/proceedings", .here, "List open proceedings, the most urgent first.", traits: [.isList, .skipsDamage],
            query: [
                .optional(
                    "proceeding",
                    """
                    Only proceedings with this code, such as REQUEST, or `own` for all that the caller's role decides.
                    """),
                .flag("late", "only overdue proceedings."),
                .optional("after", "The value of next in the previous page."), .limit, .language, .about,
            ], answer: .one(ProceedingListAnswer.self)))
    package static let openProceeding = Operation(
        "openProceeding",
        .post(
            "/v1/proceedings", .here, .writes,
            """
            Open a proceeding that the caller's role decides. The body is its card, with the node's own office as \
            sender.
            """,
            query: [
                .optional("check", "only: check the card as POST /v1/documents does, and store nothing."), .language,
            ],
            request: .anything, answer: .one(AcknowledgementAnswer.self)))
    package static let showProceeding = Operation(
        "showProceeding",
        .get(
            "/v1/proceedings/{number}", .here,
            "Show a proceeding's state, deadline, history, grounds for refusal and possible next steps.",
            traits: [.isAlsoAtCentre], query: [.language], answer: .one(ProceedingAnswer.self)))
    package static let takeStep = Operation(
        "takeStep",
        .post(
            "/v1/proceedings/{number}/steps", .here, .writes, "Record the next step of a proceeding.",
            traits: [.isAmendment], query: [.language],
            request: .one(StepRequest.self), answer: .one(AcknowledgementAnswer.self)))
    package static let showLetter = Operation(
        "showLetter",
        .get(
            "/v1/proceedings/{number}/letter", .here, "Write the letter about the last step. It is not stored.",
            traits: [.isAlsoAtCentre], query: [.language, .basis, .purpose], answer: .one(LetterAnswer.self)))
    package static let answerProceeding = Operation(
        "answerProceeding",
        .post(
            "/v1/proceedings/{number}/answer", .centre, .writes,
            "Release statistics or personal data to the requester. The request is checked and audited first.",
            example: ReleaseRequest(basis: "letter 4-12/118", purpose: "answer to the akimat", language: "kk"),
            answer: .one(ReleaseAnswer.self)))
    package static let checkProceeding = Operation(
        "checkProceeding",
        .get(
            "/v1/checks/{number}", .centre,
            "Look up the public details of a proceeding, such as an inspection, by its exact number.",
            traits: [.isPublic],
            query: [.optional("bin", "BIN of a firm, to learn whether the proceeding is about it."), .language],
            answer: .one(ProceedingCheckAnswer.self)))
    package static let openBox = Operation(
        "openBox",
        .get(
            "/v1/box", .centre, "Fetch the letters addressed to the sender that owns the caller's token. Audited.",
            traits: [.isLong, .recordsDelivery],
            query: [
                .optional("after", "The value of next in the previous response."),
                .optional("receipt", "Proof that the letters before `after` have arrived, for the audit log."),
            ], answer: .one(BoxAnswer.self)))

    static let proceedings = [
        listProceedings, openProceeding, showProceeding, takeStep, showLetter, answerProceeding, checkProceeding,
        openBox,
    ]
}

extension OperationRow.Parameter {
    static let about = flag(
        "about", "each row also has the non-personal summary fields of its card.")
}
