import Accounts
import Contract
import Law
import Records
import Testing

@testable import Admin
@testable import CentreState
@testable import LegalServices
@testable import NodeBase

/// Tests of what a search for a person may ask, and of questions about several persons.
struct PersonQuestionTests {
    private static func request(
        iin: String? = nil, _ surname: String? = nil, _ name: String? = nil, _ patronymic: String? = nil,
        birth: String? = nil, document: String? = nil
    ) -> PersonFindRequest {
        PersonFindRequest(
            iin: iin, surname: surname, name: name, patronymic: patronymic, birth: birth, document: document,
            basis: "case 39-7", purpose: "an appeal")
    }

    @Test(arguments: [
        request("Ким", "Олег"), request("Ким", "-"), request("Ким", birth: "1985-07-07"),
        request("Ким", nil, "Иванович"),
        request(nil, "Олег", birth: "1985-07-07"), request("Ким Олег"), request(document: "N1234567"),
        request("Ким", document: "N1234567"), request(iin: "850707100017"), request("Ким", "О.", birth: "1985-07-07"),
        request("Ким", "О.", "Иванович"), request("Ю", "Олег"), request("Ким", "О."), request("Ким О."),
        request("Ким", birth: "1985"), request(iin: "850707100017", "Ким"),
        request(iin: "850707100017", "Ким", "Олег", "Иванович", birth: "1985-07-07", document: "N1234567"),
    ])
    func twoFactsOrANumberAreEnough(request: PersonFindRequest) throws { _ = try SubjectQuery(request) }

    @Test(arguments: [
        (request("Ким"), "birth"), (request(nil, "Олег"), "birth"), (request("Ким", birth: "85"), "birth"),
        (request(birth: "1985-07-07"), "surname"),
        (request("-", birth: "1985-07-07"), "surname"), (request("Ким", "Олег", birth: "7.7.85"), "birth"),
        (request(document: "б/н"), "document"), (request("Ким", document: "000000"), "document"),
        (request(iin: "850707100018", "Ким", "Олег"), "iin"), (request(), "iin"),
    ])
    func anIncompleteQuestionNamesTheMissingFact(request: PersonFindRequest, field: String) {
        let error = #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        #expect(error?.field == field)
    }

    @Test func aWholeNameCanStandInEitherField() throws {
        let query = SubjectQuery.name(surname: "Олег Ким", name: "", birth: nil)
        #expect(try SubjectQuery(Self.request("Олег Ким")) == query)
        #expect(try SubjectQuery(Self.request(nil, "Олег Ким")) == query)
    }

    private static func pair(_ first: UInt64, _ second: UInt64) -> CentreSubjects.Conflict {
        CentreSubjects.Conflict(
            pair: SubjectBonds.Bond(SubjectNumber(first), SubjectNumber(second)), code: "V110",
            record: Serial(year: 2026, serial: UInt32(first)), day: Day(0))
    }

    @Test func pairsOfOneQuestionFollowEachOther() {
        let found = [Self.pair(18, 20), Self.pair(5, 6), Self.pair(12, 18), Self.pair(15, 20)]
        let questions = PairedQuestions(found, limit: 10)
        #expect(questions.pairs == [found[0], found[2], found[3], found[1]])
        #expect(questions.first(with: SubjectNumber(20)) == SubjectNumber(12))
        #expect(PairedQuestions(found, limit: 3).pairs == [found[0], found[2], found[3]], "no question is divided")
        #expect(PairedQuestions(found, limit: 2).pairs == [found[0], found[2]], "except one that is larger alone")
        for limit in 1...4 {
            let pages = sequence(first: PairedQuestions(found, limit: limit)) { page in
                page.next.map { PairedQuestions(found, from: $0, limit: limit) }
            }
            #expect(pages.prefix(9).flatMap(\.pairs) == questions.pairs, "each pair is on one page")
        }
        #expect(PairedQuestions([], limit: 2).pairs.isEmpty)
    }
}
