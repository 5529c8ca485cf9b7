import CentreState
import Contract
import Foundation
import Law
import Records
import Storage
import TestSupport
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Two clusters get the same cards, looks and acts. In one, the secret cards are about the persons who get papers. In
/// the other they are about strangers, so that both give the same national numbers. All papers must be equal.
@Suite(.timeLimit(.minutes(10)))
struct TwoWorldsTests {
    @Test(arguments: Sweep.of(0..<1, long: 0..<8))
    func aSecretCardChangesNoByteOfASheetOrANotice(seed: Int) async throws {
        var dice = Dice(state: UInt64(seed))
        let lives = Story.all.indices.map { Life(number: $0, story: Story.all[$0], &dice) }
        let began = SystemClock.today
        async let first = World(hasSuspects: false).papers(of: lives)
        async let second = World(hasSuspects: true).papers(of: lives)
        let (plain, suspected) = try await (first, second)
        /// Returns the lines without the clock, which the two clusters do not share.
        func lines(_ papers: [String]?) -> [String] {
            var lines: [String] = []
            for var line in papers?.flatMap({ $0.components(separatedBy: "\n") }) ?? [] {
                let isLook = line.contains(/\d{4} \d\d:\d\d/)
                line.replace(/(\d{4}) \d\d:\d\d/) { $0.output.1 }
                for day in [began, SystemClock.today] { line.replace(day.words, with: "today") }
                // A sheet has equal looks of one minute once.
                if !isLook || lines.suffix(12).allSatisfy({ $0 != line }) { lines.append(line) }
            }
            return lines
        }
        #expect(plain.keys.sorted() == suspected.keys.sorted())
        for key in plain.keys.sorted() {
            let difference = lines(suspected[key]).difference(from: lines(plain[key]))
            #expect(difference.isEmpty, "\(key): \(Array(difference))")
        }
        let all = plain.values.joined().joined()
        for text in ["check of the data", "answer to a request of the person", "сверка данных", "исправлены", "1-p"] {
            #expect(all.contains(text), "the papers have “\(text)”")
        }
    }
}

private struct Dice {
    var state: UInt64

    mutating func roll(_ sides: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % sides
    }
}

/// Example card of a kind, with other values.
private struct Card {
    var kind: String
    var isSecret = false
    var isPermitted = false
    /// Number of the case among those of the person.
    var matter = 1
    var day: String?
    var values: [String: String] = [:]

    static func secret(_ kind: String, matter: Int = 1, on day: String? = nil, _ values: [String: String] = [:]) -> Card
    {
        Card(kind: kind, isSecret: true, matter: matter, day: day, values: values)
    }
}

/// Cards of one case, in the order of their registration.
private enum Story {
    private static let ended = [Card(kind: "CR-2"), Card(kind: "CR-3", values: ["decision": "TERM-N"])]
    private static let convicted = [
        Card(kind: "CR-2"), Card(kind: "CR-3", values: ["decision": "COURT"]), Card(kind: "CT-1"),
    ]

    static let all: [[Card]] = [
        [.secret("CR-2")],
        [.secret("WN-1"), Card(kind: "AD-1")],
        [Card(kind: "AD-1"), .secret("CR-2"), .secret("CR-3")],
        convicted + [.secret("WN-1")],
        convicted + [.secret("CR-3", on: "2026-07-01")],
        [.secret("FP-1", matter: 2)] + convicted,
        ended + [.secret("CR-3", on: "2026-04-01", ["decision": "RESUME"]), .secret("CR-3", on: "2026-04-02")],
        ended + [.secret("CR-2", on: "2026-04-01", ["status": "ACCU"])],
        [Card(kind: "CR-2", isPermitted: true), .secret("CR-2", on: "2026-04-01", ["status": "ACCU"])],
        [.secret("CR-2"), Card(kind: "CR-2", isPermitted: true, day: "2026-04-01", values: ["status": "ACCU"])],
    ]
}

private struct Life {
    let number: Int
    let cards: [Card]

    /// Puts a fine, a debt or a secret card of another case at a random place of the story.
    init(number: Int, story: [Card], _ dice: inout Dice) {
        let others =
            [Card(kind: "AD-1"), Card(kind: "ED-1")] + ["CR-2", "WN-1", "FP-1"].map { .secret($0, matter: 3) }
        var cards = story
        // The first person has nothing but secrets.
        if number > 0 { cards.insert(others[dice.roll(others.count)], at: dice.roll(story.count + 1)) }
        (self.number, self.cards) = (number, cards)
    }

    private static let names = """
        Ахметов Борисенко Волков Ғалымжанов Дүйсенбаев Ермолаев Жұмабеков Зайцев Исмаилов Кузнецов Лебедев Мұхамеди \
        Нұрпейісов Орлов Петренко Рахимжан Сидоров Тоқтаров Уәлиханов Филиппов
        """.split(separator: " ")

    /// Returns the facts of a person. No two persons have a common one.
    static func person(_ number: Int) -> [String: String] {
        let (year, month, day) = (60 + 2 * number, 1 + number % 12, 1 + number)
        let start = String(format: "%02d%02d%02d3", year, month, day)
        let iins = (1_000...1_010).lazy.compactMap { serial -> String? in
            let eleven = start + String(serial)
            let check = Identification.checkDigit(ofFirstEleven: Array(eleven.utf8))
            return check.map { eleven + String(UnicodeScalar($0)) }
        }
        return [
            "iin": iins.first ?? "", "surname": String(names[number]), "name": "Қайрат",
            "birth_date": String(format: "19%02d-%02d-%02d", year, month, day),
        ]
    }

    var iin: String { Self.person(number)["iin"] ?? "" }

    func document(_ place: Int, _ catalogue: Catalogue, isSuspect: Bool) throws -> [UInt8] {
        let card = cards[place]
        let example = try #require(catalogue.newest.kind(card.kind)).example
        var fields = try #require(try JSONSerialization.jsonObject(with: Data(example.utf8)) as? [String: Any])
        let owner = card.isSecret && !isSuspect ? number + Story.all.count : number
        fields["doc_id"] = "card-\(number)-\(place)"
        fields.merge(card.values) { $1 }
        if fields["branch"] as? String == "CRIM" {
            fields["case_no"] = String(format: "2639000310%03d%02d", owner, card.matter)
        }
        for path in ["case_no", "enforcement_no"] where fields["branch"] as? String != "CRIM" && fields[path] != nil {
            fields[path] = "2639-\(number)-\(place)"
        }
        for path in ["doc_date", "decision_date"] where fields[path] != nil { fields[path] = card.day ?? fields[path] }
        if fields["offence"] != nil { fields["offence"] = "offence-\(owner)-\(card.matter)" }
        if card.isPermitted { fields["disclosure_permission"] = ["by": "INV", "ref": "letter 5"] }
        var person: [String: Any] = Self.person(owner)
        if card.kind == "CR-3" {
            person["decision"] = fields["decision"]
            fields["per_person"] = [person]
        } else {
            // The secret card knows more about the person.
            if card.isSecret { person["patronymic"] = "Жасырынұлы" }
            let known = fields["person"] as? [String: Any] ?? [:]
            let kept = known.filter { !["id_document", "previous_names", "patronymic"].contains($0.key) }
            fields["person"] = kept.merging(person) { $1 }
        }
        return Array(try JSONSerialization.data(withJSONObject: fields, options: .sortedKeys))
    }
}

private struct World {
    let hasSuspects: Bool
    private let officer = Caller(officer: "officer:a", basis: "letter 7", purpose: "check of the data")

    /// Returns the last sheet and all notices of each person.
    func papers(of lives: [Life]) async throws -> [String: [String]] {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        try await nodes.untilAccountsAreDerived()
        _ = try await take(service)
        var numbers: [(number: String, life: Life, card: Card)] = []
        for place in 0..<lives.map(\.cards.count).reduce(0, max) {
            let going = lives.filter { place < $0.cards.count }
            for life in going {
                numbers.append((try await register(place, of: life, at: nodes), life, life.cards[place]))
            }
            for (number, life, _) in numbers.suffix(going.count) {
                try await nodes.centre.until("the centre has \(number)") {
                    try service.store.records.address(of: number) != nil
                }
                try await look(at: number, of: life, service)
            }
        }
        _ = try await service.persons.accounts(AccountFilter(type: "3"), limit: 100, caller: officer)
        for (number, _, card) in numbers where card.kind == "AD-1" || card.kind == "WN-1" {
            try await correct(card.kind == "AD-1" ? "body" : "initiator", of: number, nodes)
        }
        for life in lives where life.cards.contains(where: { !$0.isSecret }) {
            let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
            let block = PersonalChangeRequest(verb: "block", iin: life.iin, ground: "94-V/24/1/4", act: act)
            _ = try await service.personalData.matters.begin(.block, block, officer)
        }
        var papers = Dictionary(grouping: try await take(service), by: \.to).mapValues { $0.map(\.text) }
        for life in lives {
            let subject = try service.disclosure.subject(life.iin)
            var sheet = try service.disclosure.sheet(for: subject, iin: life.iin, in: .en)
            sheet.now = 1_797_750_000_000
            papers["sheet \(life.number)"] = [sheet.text]
        }
        try await nodes.close()
        return papers
    }

    private func register(_ place: Int, of life: Life, at nodes: JoinedNodes) async throws -> String {
        let document = try life.document(place, nodes.node.catalogue, isSuspect: hasSuspects)
        let outcome = try await nodes.node.submit(document, kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered(let number, _) = outcome else {
            Issue.record("card \(place) of person \(life.number) was refused: \(outcome)")
            throw BadPeerTests.Centre.Wrong()
        }
        return number
    }

    /// Reads the card, searches for the person, and makes a sheet.
    private func look(at number: String, of life: Life, _ service: CentreService) async throws {
        var reader = officer
        reader.purpose = "check before an appointment or a licence"
        _ = try await service.recordQueries.shown(number, as: "record.show", reader)
        let search = PersonFindRequest(iin: life.iin, basis: officer.basis, purpose: officer.purpose)
        _ = try await service.persons.findPersons(SubjectQuery(search), caller: officer)
        let request = DisclosureRequest(iin: life.iin, basis: "request 1", purpose: "answer")
        _ = try await service.ask(ServiceCall(.disclosePerson, body: request.bytes, caller: officer))
    }

    private func correct(_ path: String, of number: String, _ nodes: JoinedNodes) async throws {
        let changes = Array(#"{"\#(path)":"Кеңсе"}"#.utf8)
        let outcome = try await nodes.service.correct(
            Correction(number: number, reason: "ERR", changes: changes), caller: officer)
        guard case .registered(let correction, _) = outcome else {
            Issue.record("the correction of \(number) was refused: \(outcome)")
            return
        }
        try await nodes.centre.until("the centre has the correction") {
            try nodes.service.store.records.address(of: correction) != nil
        }
    }

    private func take(_ service: CentreService) async throws -> [OutboxAnswer.Paper] {
        let request = OutboxRequest(verb: "take", basis: "94-V/8-1", purpose: "notices")
        var papers: [OutboxAnswer.Paper] = []
        for _ in 0..<10 {
            let call = ServiceCall(.changeOutbox, body: request.bytes, caller: officer)
            let messages = try OutboxAnswer(json: await service.ask(call)).messages
            papers += messages.flatMap(\.papers)
            if messages.count < Limits.outboxMessages { break }
        }
        return papers
    }
}
