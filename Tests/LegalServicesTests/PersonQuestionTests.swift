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
        request("ბერიძე", "გიორგი"), request("Ким", "Олег", "нет"), request("Ким", "Олег", "—", birth: " "),
        request("Ким", birth: "1985"), request(iin: "850707100017", "Ким"),
        request(iin: "850707100017", "Ким", "Олег", "Иванович", birth: "1985-07-07", document: "N1234567"),
    ])
    func twoFactsOrANumberAreEnough(request: PersonFindRequest) throws { _ = try SubjectQuery(request) }

    @Test(arguments: [
        (request("Ким"), "birth"), (request(nil, "Олег"), "birth"), (request("Ким", birth: "85"), "birth"),
        (request(birth: "1985-07-07"), "surname"),
        (request("-", birth: "1985-07-07"), "surname"), (request("Ким", "Олег", birth: "7.7.85"), "birth"),
        (request(document: "б/н"), "document"), (request("Ким", document: "000000"), "document"),
        (request(iin: "850707100018", "Ким", "Олег"), "iin"), (request(), "iin"), (request(iin: " ", ""), "iin"),
        (request("12345", "678", birth: "1985-07-07"), "surname"), (request("Ким", "???", birth: "1985"), "name"),
        (request("неизвестно", "нет", birth: "1985-07-07"), "surname"), (request("Ахмет*", "Олег"), "surname"),
        (request("Ким", "Олег", "N1234567"), "patronymic"), (request("Ким Олег 850707100017"), "surname"),
        (request("Ким", "Олег", birth: "2099-07-07"), "birth"), (request("Ким", "Олег", birth: "2099"), "birth"),
        (request("Ким", "Олег", birth: "1085-07-07"), "birth"), (request("Ким Олег 31.02.1985"), "birth"),
        (request("Ким Олег 07.07.1985", birth: "1986-07-07"), "birth"), (request(document: "123456789"), "document"),
        (request(String(repeating: "Ким ", count: 100), "Олег"), "surname"),
        (request("Ким", String(repeating: "а", count: 600)), "name"),
    ])
    func anIncompleteQuestionNamesTheMissingFact(request: PersonFindRequest, field: String) {
        let error = #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        #expect(error?.field == field)
    }

    @Test(arguments: [
        request("Ким Олег", birth: "1985-07-07"), request(nil, "Ким Олег", birth: "1985-07-07"),
        request(nil, nil, "Ким,\u{A0}Олег", birth: "07.07.1985"), request("Ким Олег, 07.07.1985 г.р."),
        request(nil, "07.07.1985 Ким\u{200B} Олег", birth: "1985"),
    ])
    func aWholeNameCanStandInAnyField(request: PersonFindRequest) throws {
        let party = try SubjectQuery(request).party
        #expect(party.name == .init(surname: "Ким Олег", name: "", patronymic: ""))
        #expect(party.birthDay == Day(text: "1985-07-07"))
    }

    @Test(arguments: [
        (request(document: "055500001, AA7654329"), "document"), (request(document: "055500001 055500002"), "document"),
        (request(document: "055 500 001 / AA 765 43 29"), "document"), (request(document: "850707100017"), "document"),
        (request("Ким", "Олег", document: "ИИН 850707100017"), "document"),
        (request(iin: "900101300017", document: "850707 100 017"), "document"),
        (request("Петров Иван Ильич, Шевченко Григорий Николаевич"), "surname"),
        (request("Петров Иван Ильич Шевченко Григорий Николаевич"), "surname"),
        (request("Петров Иван\nШевченко Григорий"), "surname"), (request(nil, "Петров И. и Шевченко Г."), "name"),
        (request("Ж?мабаев", "Ержан"), "surname"), (request("Ким", "Ер\u{FFFD}али"), "name"),
        (request("РЁРµРІС‡РµРЅРєРѕ", "Олег"), "surname"), (request("Ким", "Ð¨ÐµÐ²"), "name"),
        (request("MÃ¼ller", "Hans"), "surname"), (request("акционерное общество"), "surname"),
    ])
    func aTextThatWouldBeMisreadIsRefusedByCentreAndOffice(request: PersonFindRequest, field: String) {
        let centre = #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        let office = #expect(throws: NodeError.self) { _ = try SoughtFacts(RecordSearchRequest(request)) }
        #expect(centre?.field == field && office?.field == field)
    }

    @Test(arguments: [
        request(document: "45 09 118822, выдан 12.03.2015, код 770-001"),
        request(iin: "850707100017", document: "850707100017"), request("Ким, Олег Иванович"),
        request("Ким Олег, 1985 года рождения"), request("Петрович Иван Ильич"), request("Лі", "Рі"),
        request("NOVÁK", "MÍŠA"), request("ТОО Белые Рога и Черные Копыта"),
    ])
    func oneNameOrNumberWithRemarksIsSearched(request: PersonFindRequest) throws { _ = try SubjectQuery(request) }

    @Test(arguments: ["ТОО", "ЖШС «»", "joint stock company", "ТОО Нан, АО Астык", "ТОО ?анат", "РЁРµРІ"])
    func anOrganisationNeedsOneReadableName(name: String) {
        var request = Self.request()
        request.organisation = name
        let error = #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        #expect(error?.field == "organisation")
    }

    @Test func aWholeNameIsDividedBesideANumberToo() throws {
        let query = try SubjectQuery(Self.request(iin: "850707100017", "-", "Ким О. И."))
        #expect(query.party.name == .init(surname: "Ким О. И.", name: "", patronymic: ""))
    }

    @Test func aDecomposedLetterIsComposed() throws {
        let name = try #require(try SubjectQuery(Self.request("Заи\u{306}цев", "Илья")).party.name)
        #expect(name.surname.unicodeScalars.elementsEqual("Зайцев".unicodeScalars))
    }

    @Test(arguments: ["ТОО «Ак Бидай»", "ТОО Строй 2000", "АО «Фирма 21»"])
    func theNameOfAnOrganisationCanStandInTheSurname(name: String) throws {
        let bin = try #require((0...9).map { "96044000001\($0)" }.first(where: Identification.hasValidCheckDigit))
        var request = Self.request(name)
        #expect(try SubjectQuery(request).party.entityNames == [name])
        request.bin = bin
        #expect(try SubjectQuery(request) == .organisation(name: name, bin: bin))
        (request.surname, request.organisation) = (nil, name)
        #expect(try SubjectQuery(request) == .organisation(name: name, bin: bin))
        request.birth = "1985"
        #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        (request.birth, request.organisation) = (nil, "«»")
        let error = #expect(throws: NodeError.self) { _ = try SubjectQuery(request) }
        #expect(error?.field == "organisation")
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
