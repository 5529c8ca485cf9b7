/// Operations of the queue of held cards.
extension Operation {
    package static let listHeld = Operation(
        "listHeld",
        .get(
            "/v1/held", .centre, "List the cards of which something does not count, search notices first. Audited.",
            traits: [.isList, .skipsDamage],
            query: [
                .optional("territory", "Only records that this territory opened."),
                .optional("body", "Only cards of this sender."), .optional("code", "Only holds of this rule."),
                .optional("kind", "Only cards of this kind."), .optional("number", "Only the record with this number."),
                .flag("confirmed", "the confirmed cards instead."),
                .optional(
                    "by", oneOf: [HeldCardAnswer.byOfficer, HeldCardAnswer.byUpgrade],
                    "Only cards that an `officer` or the `upgrade` has confirmed."),
                .cursor, .limit, .basis, .purpose,
            ], answer: .list(HeldCardAnswer.self)))
    package static let confirmHeld = Operation(
        "confirmHeld",
        .post(
            "/v1/held/confirm", .centre, .writes, "Confirm a held card, or all like it, so that it counts. Audited.",
            example: HeldConfirmRequest(number: "2026/00000123", code: "V209", seen: "4711", basis: exampleBasis),
            answer: .one(HeldConfirmAnswer.self)))
    package static let reopenHeld = Operation(
        "reopenHeld",
        .post(
            "/v1/held/reopen", .centre, .writes,
            "Take back the confirmations of a card, so that it is held again. Audited.",
            example: HeldReopenRequest(number: "2026/00000123", basis: exampleBasis),
            answer: .one(DecisionAnswer.self)))

    static let held = [listHeld, confirmHeld, reopenHeld]
}
