/// Operations for convictions and penalties whose standing the cards leave open.
extension Operation {
    package static let listStandings = Operation(
        "listStandings",
        .get(
            "/v1/standings", .centre, "List the undecided entries for which a certificate waits. Audited.",
            traits: [.isList, .skipsDamage],
            query: [
                .optional("entry", "Only this entry with its last decision, whether or not a certificate waits."),
                .cursor, .limit, .basis, .purpose,
            ], answer: .list(StandingCaseAnswer.self)))
    package static let decideStanding = Operation(
        "decideStanding",
        .post(
            "/v1/standings/decide", .centre, .writes, "Decide the standing of a conviction or a penalty. Audited.",
            example: StandingDecisionRequest(
                entry: "1/2026/00000123", outcome: .ended, day: "2026-03-03", reason: "The fine was paid.",
                basis: exampleBasis), answer: .one(StandingCaseAnswer.self)))

    static let standings = [listStandings, decideStanding]
}
