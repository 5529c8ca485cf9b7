import Contract
import Law
import Testing

@testable import Pages

/// Tests of the first page of each role.
struct DeskTests {
    private static let waiting = DeskAnswer(lines: [
        .init(.approvals, count: 1, since: "2026-03-02"),
        .init(.lateProceedings, count: 1_001, since: "2026-01-15"),
        .init(.discrepancies, count: 0, since: nil),
        .init(.persons, count: 3, since: nil),
        .init(.missingHolidays, count: 1, since: "2026-11-01"),
    ])

    private func page(_ desk: ClerkDesk) async throws -> String {
        try CardDesk.content(try await Desk().show(desk.visit(""))).text
    }

    @Test(arguments: Language.allCases) func theOldestWorkIsFirstAndOneClickAway(language: Language) async throws {
        var desk = try ClerkDesk(answers: [.showDesk: Self.waiting.json])
        (desk.language, desk.role) = (language, .supervisor)
        let page = try await page(desk)
        let paths = ["proceedings?late=true&amp;proceeding=own", "help/editions", "conflicts"]
        let places = try paths.map { path in
            try #require(page.firstRange(of: "<a href=\"/\(language.rawValue)/\(path)\">"), "\(path)").lowerBound
        }
        #expect(places == places.sorted())
        #expect(page.contains(language == .en ? ">1,000+<" : ">1\u{A0}000+<") && page.contains("15.01.2026"))
        #expect(!page.contains("discrepancies"), "nothing waits there")
    }

    @Test func aPassedLimitationLinksToTheCardThatEndsTheSearch() async throws {
        let line: JSONValue = .members([
            "provisional": .string("KZ-39/2026/MS-1/000001-P"), "kind": .string("MS-1"), "type": .string("4"),
            "start": .string("2014-05-20"), "start_field": .string("last_seen_at"), "months": .integer(120),
            "since": .string("2024-05-21"), "basis": .string("Wanted Rules, para. 14(3)"), "end_kind": .string("MS-2"),
        ])
        let list = LimitationListAnswer(searches: [try .init(json: line)], next: nil, isLocal: true)
        var desk = try ClerkDesk(answers: [.listLimitations: list.json])
        desk.language = .en
        let page = try CardDesk.content(try await LimitationPage().show(desk.visit("searches"))).text
        let parts = [
            "21.05.2024", "Years: 10", "para. 14(3)", "/en/cards/MS-2?after=KZ-39", "outcome=LIMITATION",
            "The centre was not asked",
        ]
        #expect(parts.allSatisfy(page.contains), "\(page)")
    }

    @Test func aWantedApplicantIsShownWithTimeOfficeAndSearch() async throws {
        let line = ApplicantListAnswer.Line(
            id: 9, at: "2026-03-03T08:15:00.000Z", search: "3/2026/00000007", isCertain: false,
            number: "2026/00000007", docId: "a", territory: "KZ-75", office: "", officer: "A. Serikova")
        var desk = try ClerkDesk(answers: [.listApplicants: ApplicantListAnswer(applicants: [line], next: nil).json])
        desk.language = .en
        let page = try CardDesk.content(try await ApplicantPage().show(desk.visit("applicants"))).text
        #expect(["3/2026/00000007", "13:15", "possible match only", "Almaty, A. Serikova"].allSatisfy(page.contains))
    }

    @Test func everyOfficerCanOpenThePagesOfTheOwnWork() throws {
        for role in OfficerRole.allCases {
            for work in DeskAnswer.Work.allCases where work.isWork(of: role) {
                let path = work.path.prefix { $0 != "?" }
                let page = try #require(PageMatch.find(path.split(separator: "/").map(String.init))?.page, "\(path)")
                #expect(page.missingRight(of: role) == nil, "\(role) \(work)")
            }
        }
    }

    /// An analyst can open no record, so findings are no work for one.
    @Test func nobodyIsShownWorkOfOthers() {
        let works = DeskAnswer.Work.allCases.filter { $0.isWork(of: .analyst) }
        #expect(works == [.lateProceedings, .dueProceedings, .lateForms, .collections])
    }

    @Test func aRequesterBeginsWithASearch() async throws {
        var desk = try ClerkDesk()
        desk.role = .requester
        #expect(try await page(desk).contains("href=\"/kk/persons\""))
        #expect(desk.node.checking.questions.isEmpty, "the journal would have a refusal")
    }

    @Test func aRegistrarWithoutALineIsToldWhatIsNotCounted() async throws {
        let cut = Self.waiting.lines.filter { $0.work == DeskAnswer.Work.lateProceedings.rawValue }
        let desk = try ClerkDesk(answers: [.showDesk: DeskAnswer(lines: cut).json])
        #expect(try await page(desk).contains("орталықпен байланыс болғанда саналады"))
    }
}
