import Foundation
import Law
import TestSupport
import Testing

/// Seeded wanted notices, and random checks whose results must equal a plain scan of these notices.
///
/// The persons are born before all generated ones, and resemble each other in nothing. So the scan needs no matcher.
struct RandomWantedChecks {
    private struct Person {
        /// Spellings. The notice has the first one.
        var surname: [String]
        var name: [String]
        var birth: String
        var iin: String
        var document: String
    }

    private struct Notice {
        var person: Person
        var hasIIN: Bool
        var isEnded: Bool
    }

    private static let surnames = """
        Кузнецов KUZNETCOV Kuznetsov, Щербаков SHCHERBAKOV Scherbakov, Жүнісбеков ZHUNISBEKOV Жунисбеков, \
        Юрченко IURCHENKO Yurchenko, Хайруллин KHAIRULLIN Hayrullin, Wałęsa WALESA Walesa, \
        Цветаев TCVETAEV Tsvetayev, Әбдіғаппаров ABDIGAPPAROV Абдигаппаров, Чайковский CHAIKOVSKII Chaykovsky, \
        Оганесян OGANESIAN Oganesyan, Müller MUELLER Muller, Воробьёв VOROBEV Vorobyov
        """
    private static let names = """
        Яков IAKOV Yakov, Фёдор FEDOR Fyodor, Қуаныш KUANYSH Куаныш, Евгений EVGENII Yevgeniy, \
        Тимофей TIMOFEI Timofey, Łukasz LUKASZ Lukasz, Всеволод VSEVOLOD Vsevolod, Мұхтар MUKHTAR Мухтар, \
        Григорий GRIGORII Grigoriy, Арутюн ARUTIUN Arutyun, Jürgen JUERGEN Jurgen, Спиридон SPIRIDON Spiridon
        """

    private var dice: Dice
    private var persons: [Person] = []
    private var notices: [Notice] = []

    init(seed: UInt64) {
        var dice = Dice(seed: seed)
        let words = [Self.surnames, Self.names].map { text in
            text.split(separator: ",").map { $0.split(separator: " ").map(String.init) }.shuffled(using: &dice)
        }
        for (place, (surname, name)) in zip(words[0], words[1]).enumerated() {
            let (year, month, day) = (33 + place, 1 + dice.below(12), 13 + dice.below(16))
            let start = String(format: "%02d%02d%02d3", year, month, day)
            let numbers = (0..<100).map { start + String(10_000 + 100 * place + $0) }
            let person = Person(
                surname: surname, name: name, birth: String(format: "19%02d-%02d-%02d", year, month, day),
                iin: numbers.first(where: Identification.hasValidCheckDigit) ?? "",
                document: "N\(10_000_000 + dice.below(90_000_000))")
            persons.append(person)
            if place < 9 { notices.append(Notice(person: person, hasIIN: place % 3 > 0, isEnded: place >= 7)) }
        }
        self.dice = dice
    }

    var lines: [UInt8] { cards.flatMap { Array(($0 + "\n").utf8) } }

    /// The notices and their end cards for KZ-75.
    var cards: [String] {
        let day = Today.text(daysAgo: 10)
        return notices.enumerated().flatMap { place, notice -> [String] in
            let person = notice.person
            let common = """
                "kind":"NEW","branch":"CRIM","unit":"PERSON","sender_subject":"KZ-75-PD-02","sender_unit":"ОУ-3",\
                "official":"Хохлов Кирилл","event_date":"\(day)","doc_date":"\(day)","region":"KZ-75",\
                "settlement":1526384,"case_no":"scan-\(place)","confidentiality":"SERVICE","ground":"1"
                """
            let number = notice.hasIIN ? #""iin":"\#(person.iin)""# : #""no_iin_reason":"UNKNOWN""#
            let opening = """
                {"doc_id":"scan-\(place)","form_code":"WN-1",\(common),"wanted_ground":"INQ",\
                "initiator":"KZ-75-PD-02","started":"\(day)","measure":"DETAIN","scope":"NATION",\
                "search_case_no":"scan/\(place)","search_case_opened":"\(day)","person":{\(number),\
                "identity_kind":"EST","surname":"\(person.surname[0])","name":"\(person.name[0])",\
                "birth_date":"\(person.birth)","birth_place":{"country":"KZ"},"sex":"M","citizenship":"KZ",\
                "id_document":{"kind":"IDCARD","number":"\(person.document)"}}}
                """
            let end = """
                {"doc_id":"scan-end-\(place)","form_code":"WN-2",\(common),"start_ref":"KZ-75-PD-02/scan-\(place)",\
                "outcome":"DETAINED","date":"\(day)","body":"KZ-75-PD-02"}
                """
            return notice.isEnded ? [opening, end] : [opening]
        }
    }

    /// Asks all questions in one request.
    mutating func expectResultsOfAScan(at leader: Seat) throws {
        let questions = (0..<120).map { _ in question() }
        let request: [String: Any] = ["rows": questions, "basis": "case 75-1", "purpose": "check"]
        let answer = try RawHTTP.exchange(
            socket: leader.socket, "POST", "/v1/persons/wanted/list",
            body: Array(try JSONSerialization.data(withJSONObject: request)))
        let rows = try answer.json["rows"].list
        try #require(rows.count == questions.count, "\(answer.head)")
        for (question, row) in zip(questions, rows) {
            let found = row["wanted"]["searches"].list.map { $0["entry"]["search"]["search_case_number"].text ?? "" }
            #expect(row["wanted"].exists && found.sorted() == scan(for: question), "\(question): \(row)")
        }
        let hits = questions.count { !scan(for: $0).isEmpty }
        #expect(hits >= 20 && questions.count - hits >= 20)
    }

    private mutating func question() -> [String: String] {
        let person = persons[dice.below(persons.count)]
        let spelling = dice.below(3)
        let name = ["surname": person.surname[spelling], "name": person.name[spelling]]
        let further: [String: String]
        switch dice.below(6) {
        case 0: return ["iin": person.iin]
        case 1: return ["document": person.document]
        case 2: further = ["birth": person.birth]
        case 3: further = ["birth": String(person.birth.prefix(4))]
        case 4: further = ["birth": person.birth, "iin": person.iin]
        default:
            // A stranger shares only the birthday.
            return ["surname": "Lindqvist", "name": "Bo", "birth": person.birth]
        }
        return name.merging(further) { $1 }
    }

    /// Returns the search cases of the open notices that a question describes.
    private func scan(for question: [String: String]) -> [String] {
        notices.indices.filter { place in
            let (notice, person) = (notices[place], notices[place].person)
            let isNamed =
                person.surname.contains(question["surname"] ?? "") && person.name.contains(question["name"] ?? "")
                && person.birth.hasPrefix(question["birth"] ?? "")
            let isNumbered = notice.hasIIN && question["iin"] == person.iin || question["document"] == person.document
            return !notice.isEnded && (isNamed || isNumbered)
        }.map { "scan/\($0)" }
    }
}
