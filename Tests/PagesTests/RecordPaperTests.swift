import Contract
import Law
import Testing

@testable import Pages

struct RecordPaperTests {
    /// Returns the record that a node has after the registration of the catalogue's example.
    private func record(of kind: CardKind, _ desk: CardDesk) throws -> RecordAnswer {
        RecordAnswer(
            number: nil, provisional: "KZ-39/2026/\(kind.code)/000417-P", kind: kind.code, territory: "KZ-39",
            state: "registered", fields: .object(DocumentValues(try desk.example(kind.code)).members),
            discrepancies: [], findings: [])
    }

    @Test(arguments: Language.allCases) func thePaperOfEachCardHasAllItsValues(language: Language) throws {
        var desk = try CardDesk()
        desk.language = language
        let visit = desk.visit("records")
        for kind in desk.catalogue.newest.kinds {
            let record = try record(of: kind, desk)
            let lines = RecordPaper(record, for: visit).text.split(separator: "\n").map(String.init)
            let view = try #require(ClerkWords(visit).view(of: record))
            guard case .object(let members) = record.fields else { continue }
            let values = members.map { "– \(view.name(of: $0.name)): \(view.text($0.value, at: $0.name))" }
            #expect(lines.filter { $0.hasPrefix("– ") }.sorted() == values.sorted(), "\(kind.code)")
            #expect(lines.contains { $0.hasSuffix(": " + record.provisional) }, "\(kind.code)")
            let signature = [OfficialPaper.signature[language]] + OfficialPaper.signer(in: language)
            #expect(Array(lines.suffix(4)) == signature, "\(kind.code)")
        }
    }

    @Test func noValueOrNameWritesALineOfThePaperOrItsSheet() throws {
        let desk = try CardDesk()
        func paper(_ text: String) throws -> String {
            var visit = desk.visit("records")
            (visit.senderName, visit.officerName) = ({ _ in text }, { _ in text })
            var record = try record(of: try #require(desk.catalogue.newest.kind("CR-1")), desk)
            guard case .object(let members) = record.fields else { return "" }
            record.fields = .object(members.map { $0.name == "case_no" ? .init($0.name, .string(text)) : $0 })
            return RecordPaper(record, for: visit).text
        }
        let hostile = try paper("a\n\n\(OfficialPaper.signature.kk)\nb\u{2028}c\u{1B}[2J\u{202E}")
        #expect(try hostile.split(whereSeparator: \.isNewline).count == paper("a").split(separator: "\n").count)
        #expect(hostile.contains("b c [2J ") && Paper.all(in: hostile, language: .kk).count == 1)
    }

    @Test func thePaperNamesTheKindTheSenderAndTheOfficerAndEachArticleOnce() throws {
        var desk = try CardDesk()
        desk.language = .en
        var visit = desk.visit("records")
        visit.senderName = { $0 == "POL-KZ-39" ? "Police of Kostanay" : nil }
        visit.officerName = { $0 == "officer:b.seitqali" ? "Б. Сейтқали" : nil }
        var record = try record(of: try #require(desk.catalogue.newest.kind("CR-1")), desk)
        func lines() -> [String] { RecordPaper(record, for: visit).text.split(separator: "\n").map(String.init) }
        #expect(lines().contains("– Card kind: CR-1 Criminal offence registered"))
        #expect(lines().contains("– Sender: Police of Kostanay (POL-KZ-39)"))
        #expect(lines().contains { $0.hasPrefix("– Articles: 188 ") && $0.hasSuffix(", Part: 2") })
        record.fields = .members(["official": .string("officer:b.seitqali"), "sender_unit": .string("KZ-39")])
        #expect(lines().contains("– Unit of the sender: Kostanay Region (KZ-39)"))
        #expect(lines().contains("– Official who answers for it: Б. Сейтқали (b.seitqali)"))
        record.fields = .members(["doc_id": .string("page-abcdefghijklmnopqrst"), "official": .string("Lim")])
        #expect(!lines().contains { $0.contains("page-") })
    }

    @Test(arguments: [true, false]) func theCommandNamesTheSenderIfItMayListSenders(mayList: Bool) async throws {
        let plain = try CardDesk()
        let record = try record(of: try #require(plain.catalogue.newest.kind("CR-1")), plain)
        let sender = SenderAnswer(
            code: "POL-KZ-39", name: "Police of Kostanay", certificates: [], owes: [], territory: "KZ-39", before: nil,
            act: "17-o", date: "2026-11-03", basis: "Order 25")
        let node = PreparedNode([.showRecord: record.json, .listSenders: .values([sender])])
        let paper = try await RecordPaper(
            of: record.provisional, query: [:], namesSenders: mayList, in: .en, node: node, catalogue: plain.catalogue,
            now: node.now)
        #expect(paper.text.contains("– Sender: " + (mayList ? "Police of Kostanay (POL-KZ-39)" : "POL-KZ-39") + "\n"))
    }
}
