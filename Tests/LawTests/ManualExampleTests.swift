import Law
import TestSupport
import Testing

/// Checks the first change of an edition that `ops/docs/using/editing-the-law.md` shows to its readers.
struct ManualExampleTests {
    @Test func theCodeThatTheManualAddsGivesASoundEdition() throws {
        let manual = try Repository.text(of: "ops/docs/using/editing-the-law.md")
        let code = try #require(manual.firstMatch(of: /```json\n(\{"code"[^`]+)\n```/)).1
        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2027, month: 1, day: 1)
        let lists = String(decoding: try #require(source.files["code_lists.json"]), as: UTF8.self)
        let first = #"{"code":"ERR","labels":["clerical error""#
        #expect(lists.contains(first))
        source.files["code_lists.json"] = Array(lists.replacing(first, with: "\(code),\n\(first)").utf8)
        let defects = EditionValidator(source: source, base: try Catalogue.embedded()).defects()
        #expect(defects.isEmpty, "\(defects)")
        #expect(try source.load().codeList("correction_reason")?.code("LETTER") != nil)
    }
}
