import Contract
import Law
import Reports
import Synchronization
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Answers to the programs of bodies that hand in cards.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct SenderBoxTests {
    /// The node makes its handlers once. They must not keep the day on which it started.
    @Test func aProgramLearnsWhatItsBodyOwedInTheMonthBeforeTheQuestion() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let act = ActFields(number: "1-s", date: today.adding(days: -150).text, basis: "Order 1")
        _ = try await service.decisions.registerSender(
            SenderRegisterRequest(code: "POLICE-75", name: "Police", owes: ["CR-1"], territory: "KZ-75", act: act),
            caller: Caller(officer: "root@socket"))
        #expect(service.name(ofSender: "POLICE-75") == "Police", "pages show the name beside the code")
        let clock = SetClock(today)
        var made = Handlers()
        Outbox(
            cards: service.cards, queries: service.recordQueries, access: service.outboxAccess,
            history: service.outboxHistory, clock: { clock.day }
        ).add(to: &made)
        let handlers = made
        func owed() async throws -> [String] {
            let program = Caller(officer: "officer:police", sender: "POLICE-75", role: .registrar)
            guard case .value(let answer) = try await handlers.answer(ServiceCall(.openBox, caller: program)) else {
                return []
            }
            return (answer as? BoxAnswer)?.owed.map(\.period) ?? []
        }
        for day in [today.adding(days: -31), today] {
            clock.day = day
            let month = ReportPeriod(holding: day.adding(days: -day.civil.day), length: .month)
            #expect(try await owed() == [month.text])
        }
        try await centre.close()
    }
}

/// Calendar that a test sets.
final class SetClock: Sendable {
    private let value: Mutex<Day>

    init(_ day: Day) { value = Mutex(day) }

    var day: Day {
        get { value.withLock { $0 } }
        set { value.withLock { $0 = newValue } }
    }
}
