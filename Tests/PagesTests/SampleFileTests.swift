import Contract
import Law
import TestSupport
import Testing

@testable import Pages

/// Loads the files of `Tests/Samples` on the pages. `SavedFiles` give the same files to the command and to `/v1` of a
/// real node, and expect the same results.
struct SampleFileTests {
    @Test func eachSampleHasAnExpectedResult() throws {
        let folder = "Tests/Samples/"
        let files = try Repository.files(under: "Tests/Samples", suffix: "").map { String($0.dropFirst(folder.count)) }
        #expect(files.filter { !$0.hasPrefix("cert") } == SampleFile.all.map(\.file).sorted())
    }

    /// The files are read one after another, because a node refuses too many at the same time.
    @Test func eachFileGivesTheSameResultOnItsPage() async throws {
        for sample in SampleFile.all { try await load(sample) }
    }

    private func load(_ sample: SampleFile) async throws {
        var desk = try ClerkDesk("sample " + sample.file, on: Day(year: 2026, month: 12, day: 17))
        desk.language = .en
        let form = [
            FormField("file", "", file: .init(name: sample.file, bytes: try sample.bytes)),
            FormField("kind", sample.kind == "auto" ? "" : sample.kind), FormField("do", "import"),
        ]
        let reply = try await ImportPage().act(desk.visit("import", form: form))
        if case .page(_, let page, _) = reply {
            #expect(sample.accepted == 0 && sample.refused.isEmpty, "\(sample): \(page.text)")
            // The page has other words for an empty file.
            let words = sample.emptyStatus == 0 ? [] : sample.words
            #expect(words.filter { !page.text.contains($0) } == [], "\(sample)")
            return
        }
        var run = try await newest(desk)
        if run.isCheck, run.present.sound > 0 {
            let register = desk.visit("import/" + run.key, ["part": run.key], form: [FormField("do", "register")])
            _ = try await ImportPart().act(register)
            run = try await newest(desk)
        }
        #expect(run.present.registered == sample.accepted, "\(sample)")
        // A refused card also has its warnings.
        let problems = run.present.refusedInOrder.first?.problems.map { "\($0.code) \($0.field)" } ?? []
        #expect(problems.filter { sample.refused.contains($0) } == sample.refused, "\(sample): \(problems)")
        #expect(problems.isEmpty == sample.refused.isEmpty, "\(sample): \(problems)")
        guard sample.accepted > 0 else { return }
        let cards = desk.node.checking.questions.filter { $0.query["check"] == nil }.compactMap(\.body)
        let isRead = try cards.contains { card in
            try sample.read.allSatisfy { try value(at: $0.key, of: card, desk) == $0.value }
        }
        #expect(isRead, "\(sample)")
    }

    /// Returns the newest import after its end.
    private func newest(_ desk: ClerkDesk) async throws -> ImportRun {
        let run = try #require(desk.imports.all(for: desk.visit("import")).first)
        while run.present.isRunning { await Task.yield() }
        return run
    }

    /// Returns a value as the node reads it.
    private func value(at path: String, of card: JSONValue, _ desk: ClerkDesk) throws -> String? {
        guard case .accepted(let read) = try desk.node.checking.check(card), let field = read.kind.field(path: path),
            let value = Values(read.values)[field.number].first?.value
        else { return nil }
        switch value {
        case .text(let text): return text
        case .integer(let integer): return String(integer)
        case .decimal(let unscaled, let scale): return Decimals.text(unscaled: unscaled, scale: scale)
        case .day(let day): return day.text
        case .flag(let flag): return flag ? "1" : "0"
        default: return nil
        }
    }

    /// People type the same cards in a form.
    @Test(arguments: SampleFile.all.filter { $0.file.hasSuffix(".ndjson") && $0.accepted > 0 })
    func aCardTypedInItsFormIsTheSame(sample: SampleFile) async throws {
        for line in try sample.bytes.split(separator: UInt8(ascii: "\n")) {
            let card = try JSONReader.read(Array(line.drop { $0 != UInt8(ascii: "{") }))
            guard case .string(let kind)? = card["form_code"], case .string(let day)? = card["doc_date"] else {
                Issue.record("The card has no kind or no day.")
                continue
            }
            let desk = try CardDesk(on: #require(Day(text: day)))
            let form = BrowserForm.fields(of: try desk.page(kind, typed: card))
            let reply = try await NewCard().act(desk.newCard(kind, form: form.pressing("register")))
            let sent = try #require(desk.node.questions.last?.body)
            guard case .redirect = reply, case .accepted(let original) = try desk.node.check(card),
                case .accepted(let typed) = try desk.node.check(sent)
            else {
                Issue.record("The card is refused: \(reply)")
                continue
            }
            #expect(typed.values == original.values)
        }
    }
}
