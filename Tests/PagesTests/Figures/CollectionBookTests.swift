import Contract
import Law
import Reports
import Testing

@testable import Pages

/// Workbooks of the electronic collections for state bodies.
struct CollectionBookTests {
    /// Node at which one form is not filed.
    private struct Unfiled: Asking {
        let node: CountedNode
        let form: String

        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue {
            let answer = try await node.ask(operation, names: names, query: query, body: body)
            guard names["form"] == form, var report = try? ReportRunAnswer(json: answer) else { return answer }
            report.placed = []
            return report.json
        }
    }

    private let node: CountedNode

    init() throws { node = CountedNode(edition: try FormPageTests.edition.get(), counts: [200]) }

    private func book(_ key: String, _ period: String, in language: Language = .ru, from node: (any Asking)? = nil)
        async throws -> String
    {
        let catalogue = Catalogue(editions: [self.node.edition])
        let book = try await CollectionBook(
            key, period: period, in: language, node: node ?? self.node, catalogue: catalogue, now: 1_797_750_000_000)
        #expect(book.name == "\(key)_\(period).xlsx")
        return String(decoding: book.bytes, as: UTF8.self)
    }

    @Test(arguments: Language.allCases)
    func eachCollectionHasItsFiguresInTheChosenLanguage(language: Language) async throws {
        #expect(node.edition.collections.list.count == 6)
        for collection in node.edition.collections.list {
            let text = try await book(
                collection.key, collection.periods[0] == "H1" ? "2026-H1" : "2026-Q3", in: language)
            for other in Language.allCases {
                #expect(text.contains(collection.labels[other].capitalizedFirst) == (other == language))
            }
            for section in collection.sections {
                let indicators = try #require(node.edition.form(section.form)).indicators
                let labels =
                    indicators.filter { one in section.figures.contains { $0.indicator == one.code } }
                    .map(\.labels) + [section.labels]
                #expect(labels.count == section.figures.count + 1)
                for label in labels {
                    #expect(text.contains(label[language].capitalizedFirst), "\(label.en)")
                }
            }
            #expect(text.contains("№ 112-ө, 04.12.2026"), "the acts that made the figures official")
        }
    }

    @Test func aFigureHasTheYearBeforeAndItsParts() async throws {
        let text = try await book("CRIME", "2026-Q3")
        #expect(text.contains("3 квартал 2025") && text.contains("<v>23000</v>") && text.contains("<v>4600</v>"))
        #expect(text.contains("тяжкое преступление"))
    }

    @Test func aCollectionWithoutAFiledFormIsNotMade() async throws {
        let problem = await #expect(throws: ProblemAnswer.self) {
            _ = try await book("CRIME", "2026-Q3", from: Unfiled(node: node, form: "10"))
        }
        #expect(problem?.detail.contains("The form 10 for 2026-9M is not filed") == true)
        let unknown = await #expect(throws: ProblemAnswer.self) { _ = try await book("CRIME", "2026-H1") }
        #expect(unknown?.code == "invalid", "this one is quarterly")
    }

    /// The form on administrative offences was due on the 20th in 2026, and the collection on the 14th.
    @Test func figuresThatAreFiledLaterAreMarked() async throws {
        let text = try await book("CRIME", "2026-Q3", from: Unfiled(node: node, form: "1-AD"))
        #expect(text.contains("Предварительные данные") && !text.contains("Алдын ала дерек"))
    }

    @Test func missingTerritoriesAreNamedAboveTheFigures() async throws {
        var node = node
        node.gaps = [.init(code: "KZ-10", name: "Abai", territory: "KZ-10")]
        let text = try await book("CRIME", "2026-Q3", from: node)
        #expect(text.contains("Данные могут быть неполными: ") && text.contains("Абай"))
    }

    @Test func figuresThatBreakARuleAreNotHandedOver() async throws {
        var node = node
        node.checks = [
            .init(
                code: "V901", severity: "E", message: "changed", indicator: "3K.01", territory: "KZ", cut: "",
                expected: 1, found: 2)
        ]
        node.checkedPeriod = "2026-9M"
        let changed = node
        let problem = await #expect(throws: ProblemAnswer.self) {
            _ = try await book("CORRUPTION", "2026-Q3", from: changed)
        }
        #expect(problem?.detail.contains("3-K for 2026-9M breaks rule V901") == true)
    }
}
