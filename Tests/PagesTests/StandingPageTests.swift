import Contract
import Law
import Testing

@testable import Pages

/// Tests of the page on which a supervisor decides a standing.
struct StandingPageTests {
    private static let entry = "1/2026/00000123"
    private static let form = [
        "entry": entry, "seen": "7", "outcome": "ended", "day": "03.03.2026", "reason": "paid", "basis": "letter 1",
    ]

    private func node(refusing problem: ProblemAnswer? = nil) -> PreparedNode {
        var standing = StandingAnswer(.conviction, .undecided)
        standing.missing = [.init(reason: "no_release", words: Labels(en: "Gap.", kk: "Gap.", ru: "Gap."))]
        var found = StandingCaseAnswer(entry: Self.entry, subject: "<Ахметов>", standing: standing, seen: "7")
        var decision = StandingCaseAnswer.Decision(number: "41", outcome: .serving, decided: "2026-03-02", officer: "a")
        (decision.lapse, decision.changedCards, decision.reason) = (.card, ["2026/00000200"], "<reply>")
        (found.outcomes, found.decision) = ([.serving, .ended], decision)
        return PreparedNode(
            [.listStandings: .values([found]), .decideStanding: found.json],
            refusing: problem.map { [.decideStanding: $0] } ?? [:])
    }

    private func session(_ node: PreparedNode, _ login: String, _ language: Language = .en) async throws
        -> NationSession
    {
        let session = NationSession(node: node, language: language, login: login)
        _ = try await session.send(
            "standings", ["do": "reading", "reading-basis": "order 1", "reading-purpose": "review"])
        return session
    }

    @Test(arguments: Language.allCases) func anEntryShowsItsGapsAndWhyADecisionHasLapsed(language: Language)
        async throws
    {
        let session = try await session(node(), "reads-standings", language)
        let list = try await session.open("standings").html
        #expect(list.contains("&lt;Ахметов&gt;") && list.contains("standings?entry=") && list.contains("Gap."))
        let one = try await session.open("standings", "standings?entry=" + Self.entry).html
        let parts = [StandingCaseAnswer.Lapse.card.labels[language], "2026/00000200", "&lt;reply&gt;", "Gap."]
        #expect(parts.allSatisfy(one.contains) && one.contains(#"name="seen" value="7""#))
        #expect(!one.contains(#"value="withdrawn""#))
    }

    @Test func aDecisionNamesTheVersionThatThePageShowed() async throws {
        let node = node()
        let session = try await session(node, "decides-standing")
        #expect(try await session.send("standings", Self.form.merging(["outcome": ""]) { $1 }).status == 422)
        _ = try await session.send("standings", Self.form)
        let request = StandingDecisionRequest(
            entry: Self.entry, outcome: .ended, day: "03.03.2026", seen: "7", reason: "paid", basis: "letter 1")
        #expect(node.questions.compactMap(\.body) == [request.json])
    }

    @Test func aRefusalIsShown() async throws {
        let problem = ProblemAnswer.invalid("The day does not fit the decision.", remedy: "Try again in a moment.")
        let page = try await session(node(refusing: problem), "is-refused").send("standings", Self.form)
        #expect(page.status == problem.status && page.html.contains("The day does not fit"))
    }
}
