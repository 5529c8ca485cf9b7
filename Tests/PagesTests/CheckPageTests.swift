import Contract
import Law
import Testing

@testable import Pages

struct CheckPageTests {
    private func page(_ firm: String?, isValid: Bool, bin: String = "") async -> (title: String, text: String) {
        var answer = ProceedingCheckAnswer(
            number: "2026/00000007", name: "Inspection", stateName: "registered", since: "2026-03-03", cards: [])
        answer.heading = HeadingAnswer(
            code: "", name: isValid ? "It is registered" : "It is cancelled", since: "2026-03-09", isValid: isValid)
        (answer.firm, answer.takesBin) = (firm, true)
        let node = PreparedNode([.checkProceeding: answer.json])
        let (title, content) = await CheckPage(query: ["number": "7", "bin": bin], language: .en).content(asking: node)
        #expect(node.questions.map(\.query["bin"]) == [bin.isEmpty ? nil : bin])
        return (title, content.text)
    }

    @Test func theHeadingIsTheAnswer() async {
        let cancelled = await page(nil, isValid: false)
        #expect(cancelled.title == "It is cancelled" && cancelled.text.contains("<h1>It is cancelled</h1>"))
        #expect(cancelled.text.contains("09.03.2026") && cancelled.text.contains("no right to act"))
        let valid = await page("same", isValid: true, bin: "940740000109")
        #expect(valid.text.contains("the firm with this BIN") && !valid.text.contains("no right to act"))
        #expect(await page("other", isValid: true, bin: "940740000109").title == "This number is for another firm")
    }

    @Test func theNumberOfAPersonIsNotRepeated() async {
        let problem = ProblemAnswer(code: "invalid", status: 400, title: "", detail: "", field: "bin")
        let page = CheckPage(query: ["number": "7", "bin": "850707100017"], language: .en)
        let text = await page.content(asking: PreparedNode(refusing: [.checkProceeding: problem])).1.text
        #expect(text.contains("role=\"alert\"") && !text.contains("850707100017") && !text.contains("Nothing is regi"))
    }
}
