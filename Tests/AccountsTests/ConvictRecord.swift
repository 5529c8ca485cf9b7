import Accounts
import Law
import Records
import Testing

/// The cards about one convicted person. Each card passes the checker, and the entries are derived from them.
struct ConvictRecord {
    /// A card as JSON members.
    struct Draft {
        var kind: String
        var members: String
        var number = 1
        var written = "2030-01-01"
        var isCancelled = false
    }

    static let adult = #""iin":"850707100017","birth_date":"1985-07-07""#
    /// A person who turns 18 on 2020-07-07.
    static let young = #""iin":"020707500109","birth_date":"2002-07-07""#
    private static let derivation = Result { Derivation(try Catalogue.embedded()) }

    var cases: [ConvictionCase] = []
    var birth: Day?
    var decided: [AccountNumber: Standing] = [:]
    private let catalogue: Catalogue

    static func caseNumber(_ number: Int) -> String { "26390003100001\(number)" }

    init(_ drafts: Draft..., person: String = adult) throws { try self.init(drafts, person: person) }

    init(_ drafts: [Draft], person: String = adult) throws {
        let derivation = try Self.derivation.get()
        catalogue = derivation.catalogue
        var checker = Checker(catalogue: catalogue)
        var cards: [Card] = []
        var read: [ConvictionCase.Card] = []
        for (place, draft) in drafts.enumerated() {
            let json = """
                {"doc_id":"card-\(place)","form_code":"\(draft.kind)","kind":"NEW","branch":"CRIM","unit":"PERSON",\
                "sender_subject":"COURT-KZ-39","sender_unit":"Тіркеу бөлімі","official":"Сейтқали Б. Е.",\
                "doc_date":"\(draft.written)","region":"KZ-39","settlement":1519928,"confidentiality":"SERVICE",\
                "ground":"1","case_no":"\(Self.caseNumber(draft.number))","case_body":"Полиция басқармасы",\
                \(draft.members),"person":{\(person),"identity_kind":"EST","surname":"Әбдірахманов","name":"Қайрат",\
                "birth_place":{"country":"KZ","region":"KZ-39","text":"Қостанай қаласы"},"sex":"M","citizenship":"KZ"}}
                """
            let received = UInt64(day("2030-01-02").number) * 86_400_000
            let outcome = checker.check(
                Array(json.utf8), in: CheckContext(territory: nil, receivedMilliseconds: received))
            guard case .accepted(let checked) = outcome else {
                Issue.record("\(json): \(outcome)")
                throw CancellationError()
            }
            let fields = checked.valuesByField.all.compactMap { value in
                checked.kind.field(value.field).map { ($0.path, value.value) }
            }
            let card = Card(draft.kind, "card-\(place)", fields)
            cards.append(draft.isCancelled ? card.cancelled : card)
            guard !draft.isCancelled else { continue }
            read.append(
                ConvictionCase.Card(
                    kind: draft.kind, number: Self.serial(place),
                    values: checked.kind.datingArticles(
                        checked.valuesByField, in: checked.edition, isAboutPerson: true),
                    edition: checked.edition))
        }
        cases = derivation.entries(cards, type: "1").map { entry in
            // A notice about an unconvicted person is no step of the entry.
            let own = read.filter { card in
                let number = card.values.text(card.number(of: "case_no")) ?? ""
                return entry.basis.contains(card.number) || !entry.isEnded && entry.scope.key == "#" + number
            }
            return ConvictionCase(entry: entry, cards: own)
        }
    }

    /// Returns the number of the card at a position among the drafts.
    static func serial(_ place: Int) -> Serial { Serial(year: 2026, serial: UInt32(place + 1)) }

    /// Returns the record with one card changed, as an old register or a hold leaves it.
    func changing(_ place: Int, _ change: (inout ConvictionCase.Card) -> Void) -> ConvictRecord {
        var record = self
        for one in cases.indices {
            guard let card = cases[one].cards.firstIndex(where: { $0.number == Self.serial(place) }) else { continue }
            change(&record.cases[one].cards[card])
        }
        return record
    }

    func setting(_ path: String, of place: Int = 0, to value: Value?) -> ConvictRecord {
        changing(place) { card in
            let number = card.number(of: path)
            let others = card.values.all.filter { $0.field != number }
            card.values = Values(others + (value.map { [FieldValue(field: number, value: $0)] } ?? []))
        }
    }

    func whole(on text: String, case number: Int = 1) -> CaseStanding? {
        let terms = catalogue.convictionTerms(on: day(text))
        let found = standings(of: cases, birth: birth, decided: decided, on: day(text), terms: terms)
        return found[cases[number - 1].entry.number]
    }

    func on(_ text: String, case number: Int = 1) -> Standing? { whole(on: text, case: number)?.standing }

    func reasons(on text: String, case number: Int = 1) -> [StandingGap.Reason] {
        on(text, case: number)?.gaps.map(\.reason) ?? []
    }

    /// Expects that the conviction is in force on this day and ended on the next one.
    func expectLastDay(_ text: String, case number: Int = 1, at place: SourceLocation = #_sourceLocation) {
        let next = day(text).adding(days: 1)
        #expect(on(text, case: number) == .atLiberty(until: day(text)), sourceLocation: place)
        #expect(on(next.text, case: number) == .ended(since: next, .term), sourceLocation: place)
    }

    /// Expects that the conviction is in force up to one day, ended after another, and with an officer between them.
    func expectOfficer(
        after first: String, until last: String, for reason: StandingGap.Reason, case number: Int = 1,
        at place: SourceLocation = #_sourceLocation
    ) {
        let next = day(last).adding(days: 1)
        #expect(on(first, case: number) == .atLiberty(until: day(first)), sourceLocation: place)
        #expect(reasons(on: day(first).adding(days: 1).text, case: number) == [reason], sourceLocation: place)
        #expect(reasons(on: last, case: number) == [reason], sourceLocation: place)
        #expect(on(next.text, case: number) == .ended(since: next, .term), sourceLocation: place)
    }
}

extension ConvictionCase.Card {
    func number(of path: String) -> FieldNumber { edition.kind(kind)?.field(path: path)?.number ?? 0 }
}

extension ConvictRecord.Draft {
    static let fine = #""sentence_kind":"FINE","sentence_fine":{"amount":"100000.00","currency":"KZT"}"#

    static func prison(_ months: Int) -> String { #""sentence_kind":"PRISON","sentence_months":\#(months)"# }

    /// Returns the member for articles that are written as `CC-188/2`, with spaces between them.
    static func articles(_ cited: String) -> String {
        let elements = cited.split(separator: " ").map { article in
            let words = article.split(separator: "/")
            return #"{"code":"\#(words[0])""# + (words.count > 1 ? #","part":"\#(words[1])"}"# : "}")
        }
        return #""articles":[\#(elements.joined(separator: ","))]"#
    }

    /// Returns a court act that is in force from its own day.
    static func verdict(
        _ cited: String = "CC-188/2", _ more: String..., committed: String = "2016-01-10",
        on date: String = "2016-06-01",
        instance: String = "FIRST", outcome: String = "CONV", case number: Int = 1
    ) -> Self {
        let members = [
            #""event_date":"\#(committed)","instance":"\#(instance)","outcome":"\#(outcome)""#, articles(cited),
            #""court":{"code":"3910","act_date":"\#(date)","in_force":"\#(date)"}"#,
        ]
        return Self(kind: "CT-1", members: (members + more).joined(separator: ","), number: number)
    }

    static func notice(_ event: String, _ date: String, _ more: String..., case number: Int = 1) -> Self {
        let members = [#""event_date":"\#(date)","event":"\#(event)","date":"\#(date)","body":"№ 7 мекеме""#]
        return Self(kind: "CT-2", members: (members + more).joined(separator: ","), number: number)
    }

    static func person(_ status: String, on date: String, case number: Int = 1) -> Self {
        let members = #""event_date":"\#(date)","status":"\#(status)","offence":"cr1-000017","#
        return Self(kind: "CR-2", members: members + articles("CC-188/2"), number: number, written: date)
    }

    var cancelled: Self {
        var draft = self
        draft.isCancelled = true
        return draft
    }
}
