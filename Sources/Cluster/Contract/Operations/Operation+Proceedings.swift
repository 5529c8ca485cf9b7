/// Operations about proceedings: matters that a card opens and officers decide step by step.
extension Operation {
    package static let listProceedings = Operation(
        "listProceedings",
        .get(
            "/v1/proceedings", .here, "List open proceedings, the most urgent first.",
            query: [
                .optional(
                    "proceeding",
                    "Only proceedings of this code, such as REQUEST. own: all that the caller's role decides."),
                .flag("late", "only those whose last day has passed."),
                .optional("after", "The value of next in the previous page."), .limit, .language, .about,
            ], answer: .one(ProceedingListAnswer.self)))
    package static let openProceeding = Operation(
        "openProceeding",
        .post(
            "/v1/proceedings", .here,
            "Open a proceeding that the role decides. The request is its card, sent by the node's own body.",
            query: [
                .optional("check", "only: check the card as POST /v1/documents does, and store nothing."), .language,
            ],
            request: .anything, answer: .one(AcknowledgementAnswer.self)))
    package static let showProceeding = Operation(
        "showProceeding",
        .get(
            "/v1/proceedings/{number}", .here,
            "Show state, last day, steps, reasons for a refusal, and the steps that are possible now.",
            traits: [.isAlsoAtCentre], query: [.language], answer: .one(ProceedingAnswer.self)))
    package static let takeStep = Operation(
        "takeStep",
        .post(
            "/v1/proceedings/{number}/steps", .here, "Take the next step of a proceeding.", query: [.language],
            request: .one(StepRequest.self), answer: .one(AcknowledgementAnswer.self)))
    package static let showLetter = Operation(
        "showLetter",
        .get(
            "/v1/proceedings/{number}/letter", .here, "Write the letter about the last step. It is not stored.",
            traits: [.isAlsoAtCentre], query: [.language, .basis, .purpose], answer: .one(LetterAnswer.self)))
    package static let answerProceeding = Operation(
        "answerProceeding",
        .post(
            "/v1/proceedings/{number}/answer", .centre,
            "Release figures or personal data to the requester. Checked and journaled before they are computed.",
            example: ReleaseRequest(basis: "letter 4-12/118", purpose: "answer to the akimat", language: "kk"),
            answer: .one(ReleaseAnswer.self)))
    package static let checkProceeding = Operation(
        "checkProceeding",
        .get(
            "/v1/checks/{number}", .centre,
            "Show what everybody may know of a proceeding, such as an inspection, under its exact number.",
            traits: [.isPublic],
            query: [.optional("bin", "BIN of a firm, to learn whether the proceeding is about it."), .language],
            answer: .one(ProceedingCheckAnswer.self)))
    package static let openBox = Operation(
        "openBox",
        .get(
            "/v1/box", .centre, "Fetch the letters to the sender for whom the caller's token is. Journaled.",
            traits: [.isLong],
            query: [
                .optional("after", "The value of next in the previous answer."),
                .optional("receipt", "Proof that the letters before `after` have arrived, for the journal."),
            ], answer: .one(BoxAnswer.self)))

    static let proceedings = [
        listProceedings, openProceeding, showProceeding, takeStep, showLetter, answerProceeding, checkProceeding,
        openBox,
    ]
}

extension OperationRow.Parameter {
    static let about = flag(
        "about", "each line also has those values of its card that lists show and that name nobody.")
}
