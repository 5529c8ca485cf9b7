import HandMade
import Law
import Reports
import Testing

/// Checks each rule for the state of an offence, with expectations that follow from the instruction of form 1-M.
struct OffenceHistoryTests {
    /// Cards, and the facts that the first offence has in some periods.
    ///
    /// A card is `KIND OFFICE ENTERED field=value…`, in case `a` and dated on its day of entry by default.
    /// An expectation is `PERIOD fact=value…`, with `-` for an absent value. Days without a year are in 2026.
    struct Story: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var cards: [String]
        var expected: [String]

        init(_ name: String, _ cards: [String], _ expected: [String]) {
            (testDescription, self.cards, self.expected) = (name, cards, expected)
        }
    }

    private static let theft = "CR-1 A 01-10 articles_code=,CC-188,"
    private static let ofTheft = " articles_code=,CC-188,"
    private static let sent = "CR-3 A 02-01 decision=COURT"
    private static let acquitted = "CT-1 A 03-01 instance=FIRST outcome=ACQ articles_code=,CC-188, court_in_force=04-02"
    private static let noEvent = acquitted + " acquittal_ground=NO-EVENT"
    private static let joined = [theft + " joined_case_no=b", "CR-1 B 01-20 case_no=b articles_code=,CC-190,"]
    private static let join = "CR-3 A 02-01 decision=JOIN"

    static let decisions = [
        Story(
            "an offence is open from its entry", [theft],
            ["2025 state=- office=A first_office=A", "2026-01 state=OPEN outcome=- term=RUNNING term_stated=0"]),
        Story(
            "a rehabilitating termination removes", [theft, "CR-3 A 02-01 decision=TERM-R"],
            ["2026-01 state=OPEN", "2026 state=REMOVED removal=TERMINATION outcome=REMOVED term=-"]),
        Story(
            "the last decision counts",
            [theft, "CR-3 A 02-01 decision=SUSP-UNK", "CR-3 A 03-01 decision=RESUME", "CR-3 A 04-01 decision=COURT"],
            ["2026-02 outcome=INTERRUPTED point=1", "2026-Q1 state=OPEN outcome=- point=-", "2026 outcome=COURT"]),
        Story(
            "a late card takes the place of its date",
            [theft, sent, "CR-3 A 03-01 decision=SUSP-WANT decision_date=01-20"], ["2026 state=COURT"]),
        Story(
            "the official code gives the point",
            [theft, "CR-3 A 02-01 decision=SUSP-WANT", "CR-3 A 03-01 decision=SUSP-WANT decision_code=3020"],
            ["2026-02 point=3", "2026-03 point=2 outcome=- last_code=3020"]),
        Story(
            "a decision of an earlier year does not count again",
            [
                "CR-1 A 2024-01-10", "CR-3 A 2024-02-01 decision=SUSP-UNK", "CR-3 A 2025-02-01 decision=RESUME",
                "CR-3 A 02-01 decision=SUSP-UNK", "CR-3 A 05-01 decision=TERM-N suspect_unknown=1",
            ],
            [
                "2024 outcome=INTERRUPTED", "2026-Q1 state=INTERRUPTED outcome=-",
                "2026 outcome=TERMINATED suspect_unknown=1",
            ]),
        Story(
            "a decision that its own year undid counts later",
            [
                "CR-1 A 2025-01-10", "CR-3 A 2025-02-01 decision=COURT",
                "CT-1 B 2025-03-01 instance=FIRST outcome=RETURN", sent,
            ], ["2025 state=OPEN office=A outcome=-", "2026 outcome=COURT"]),
        Story(
            "the return of one defendant's case reopens nothing",
            [theft, sent, "CT-1 B 03-01 instance=FIRST outcome=RETURN", "CT-1 B 03-01 instance=FIRST outcome=CONV"],
            ["2026 state=COURT outcome=COURT"]),
        Story("a decision about persons is ignored", [theft, sent + " persons_only=1"], ["2026 state=OPEN"]),
        Story(
            "the holder follows a transfer", [theft, "CR-3 A 01-20 decision=TRANS", "CR-3 B 02-01 decision=ACCEPT"],
            ["2026-01 office=A", "2026 state=OPEN office=B first_office=A last_decision=TRANS"]),
        Story(
            "the holder's card is the first of its date",
            ["CR-1 B 01-10", sent, "CR-3 B 02-03 decision=TRANS decision_date=02-01"], ["2026 state=COURT office=A"]),
        Story(
            "a transfer keeps an interruption",
            [theft, "CR-3 A 01-20 decision=SUSP-UNK", "CR-3 A 02-01 decision=TRANS", "CR-3 B 02-02 decision=ACCEPT"],
            ["2026 state=INTERRUPTED office=B last_decision=SUSP-UNK"]),
        Story(
            "a case goes abroad and returns",
            [theft, "CR-3 A 01-20 decision=TRANS decision_code=0070", "CR-3 A 02-02 decision=ACCEPT"],
            ["2026-01 outcome=ABROAD", "2026 state=OPEN"]),
        Story(
            "a case returns to its office on one date",
            [
                theft, "CR-3 A 02-01 decision=TRANS", "CR-3 A 02-01 decision=ACCEPT", "CR-3 A 02-01 decision=COURT",
                "CR-3 B 02-01 decision=ACCEPT", "CR-3 B 02-01 decision=TRANS",
            ], ["2026 state=COURT office=A"]),
        Story(
            "the receiver has a prosecutor's registration",
            [
                theft + " registered_by=PROSECUTOR", "CR-3 A 01-20 decision=TRANS", "CR-3 B 02-01 decision=TRANS",
                "CR-3 C 03-01 decision=ACCEPT",
            ], ["2026-01 first_office=A", "2026 first_office=B office=C"]),
    ]

    static let joins = [
        Story(
            "a decision after the join on its date separates the case",
            joined + [join, "CR-3 A 02-01 decision=RESUME", "CR-3 B 03-01 case_no=b decision=COURT"],
            ["2026 state=OPEN office=A"]),
        Story(
            "a joined offence follows from its join",
            joined + ["CR-3 B 01-25 case_no=b decision=SUSP-UNK", join, "CR-3 B 03-01 case_no=b decision=COURT"],
            ["2026-01 state=OPEN office=A", "2026-02 state=OPEN office=B", "2026 outcome=COURT first_office=A"]),
        Story(
            "the join precedes the main case on its date", joined + ["CR-3 A 02-01 case_no=b decision=COURT", join],
            ["2026 state=COURT"]),
        Story(
            "a late join counts from its entry",
            joined + ["CR-3 B 02-10 case_no=b decision=COURT", "CR-3 A 03-01 decision=JOIN decision_date=02-01"],
            ["2026-02 state=OPEN", "2026-03 outcome=COURT"]),
        Story(
            "without a join card the registration decides",
            joined + ["CR-3 B 01-25 case_no=b decision=TERM-N"], ["2026 state=TERMINATED office=B"]),
        Story(
            "another offence of the case names the main case",
            [theft] + joined + [join, "CR-3 B 03-01 case_no=b decision=COURT"], ["2026 state=COURT"]),
        Story(
            "an own decision ends the following",
            joined + [join, "CR-3 A 02-10 decision=RESUME", "CR-3 B 03-01 case_no=b decision=COURT"],
            ["2026 state=OPEN office=A"]),
        Story(
            "a duplicate does not follow",
            joined + [join + " decision_code=2031", "CR-3 B 03-01 case_no=b decision=COURT"],
            ["2026 state=REMOVED removal=DUPLICATE outcome=-"]),
        Story(
            "a chain is followed, and its cycle ends",
            [
                joined[0], joined[1] + " joined_case_no=c", "CR-1 C 01-21 case_no=c joined_case_no=a", join,
                "CR-3 B 03-01 case_no=b decision=JOIN", "CR-3 C 04-01 case_no=c decision=COURT",
            ], ["2026-02 office=B", "2026-03 office=C state=OPEN", "2026 state=COURT"]),
        Story(
            "a joined offence has the later term",
            joined + [join, "CR-3 B 01-25 case_no=b decision=EXTEND extended_until=04-30"],
            ["2026-04 term=RUNNING term_stated=1", "2026-05 term=EXPIRED"]),
    ]

    static let removals = [
        Story(
            "a duplicate", [theft + " counting=DUPLICATE", sent], ["2026 state=REMOVED removal=DUPLICATE outcome=-"]),
        Story("a private case", [theft + " counting=PRIVATE", sent], ["2026 removal=PRIVATE outcome=-"]),
        Story("a split for a person", [theft + " split_from_case_no=x", sent], ["2026 removal=SPLIT outcome=-"]),
        Story("a split for an offence", [theft + " split_from_case_no=x split_for=OFFENCE"], ["2026 state=OPEN"]),
        Story("a removal by a court", [theft + " counting=COURT", sent], ["2026 removal=ACQUITTAL outcome=COURT"]),
        Story(
            "an acquittal removes once it is in force", [theft, sent, noEvent],
            [
                "2026-Q1 state=COURT acquittal=-",
                "2026 state=REMOVED removal=ACQUITTAL outcome=COURT acquittal=NO-EVENT",
            ]),
        Story("an acquittal without a ground", [theft, sent, acquitted], ["2026 state=COURT acquittal=UNSTATED"]),
        Story(
            "an acquittal of another offence", ["CR-1 A 01-10 articles_code=,CC-190,", theft, sent, noEvent],
            ["2026 state=COURT acquittal=-"]),
        Story(
            "an acquittal of the only offence", ["CR-1 A 01-10 articles_code=,CC-190,", sent, noEvent],
            ["2026 state=REMOVED"]),
        Story(
            "an acquittal in the main case", joined + [join, noEvent + " case_no=b"], ["2026 removal=ACQUITTAL"]),
        Story(
            "a conviction of the same day", [theft, sent, "CT-1 A 03-01 outcome=CONV articles_code=,CC-188,", noEvent],
            ["2026 state=COURT"]),
        Story(
            "a review upholds or sets aside",
            [theft, sent, noEvent, "CT-1 A 05-01 review=KEPT" + ofTheft, "CT-1 A 06-01 review=RETRIAL" + ofTheft],
            ["2026-05 state=REMOVED", "2026 state=COURT"]),
    ]

    static let termsAndArticles = [
        Story("the usual term", [theft], ["2026-02 term=RUNNING", "2026-03 term=EXPIRED"]),
        Story("an inquiry", [theft + " procedure=INQUIRY"], ["2026-02 term=EXPIRED term_stated=1"]),
        Story(
            "a later procedure",
            [theft + " procedure=INQUIRY", "CR-3 A 01-20 decision=ACCEPT procedure=INVESTIGATION"],
            ["2026-02 term=RUNNING case_procedure=INVESTIGATION"]),
        Story(
            "a resumption gives a month", [theft, "CR-3 A 02-01 decision=SUSP-UNK", "CR-3 A 05-10 decision=RESUME"],
            ["2026-05 term=RUNNING", "2026-06 term=EXPIRED"]),
        Story("no term ends after today", ["CR-1 A 10-20"], ["2026 term=RUNNING"]),
        Story("the gravest article", ["CR-1 A 01-10 articles_code=,CC-188,CC-99,"], ["2026 article=CC-99"]),
        Story("an attempt by article", ["CR-1 A 01-10 articles_code=,CC-24,CC-99,"], ["2026 article=CC-99-ATTEMPT"]),
        Story(
            "a preparation", ["CR-1 A 01-10 articles_code=,CC-99, stage=PREPARATION"], ["2026 article=CC-99-ATTEMPT"]),
        Story("an attempted theft", ["CR-1 A 01-10 articles_code=,CC-188,CC-24,"], ["2026 article=CC-188"]),
    ]

    private static func day(_ text: Substring) -> Day? { Day(text: String(text)) ?? Day(text: "2026-" + text) }

    private static func value(_ text: Substring, isNumber: Bool) -> FactValue {
        if text == "-" { return .absent }
        return isNumber ? .integer(day(text).map { Int64($0.number) } ?? Int64(text) ?? -1) : .text(String(text))
    }

    private static func row(_ card: String, in edition: Edition) throws -> FactRow {
        let words = card.split(separator: " ")
        let (kind, entered) = (try #require(edition.kind(String(words[0]))), try #require(day(words[2])))
        var row = FactRow(kind: kind.code, name: "S/1", territory: String(words[1]), day: entered)
        row.values = ["case_no": .text("a"), "registered_at": .integer(Int64(entered.firstMillisecond))]
        for pair in words.dropFirst(3).map({ $0.split(separator: "=") }) {
            let column = try #require(kind.factColumns.first { $0.name == pair[0] })
            row.values[column.name] = value(pair[1], isNumber: column.storage == .day || column.storage == .integer)
        }
        return row
    }

    @Test(arguments: decisions + joins + removals + termsAndArticles)
    func anOffenceHasTheFactsOfItsStory(_ story: Story) throws {
        let edition = try PeriodTests.edition.get()
        let rules = try #require(edition.offences)
        let rows = try story.cards.map { try Self.row($0, in: edition) }
        // A case with many cards takes another path, on which its offences share one course.
        let extensions = try Array(repeating: Self.row("CR-3 A 2020-01-01 decision=EXTEND", in: edition), count: 12)
        let crowded =
            rows + [rows[0]]
            + extensions.map { card in
                var card = card
                card.territory = rows[0].territory
                return card
            }
        let isAlone = story.testDescription.contains("only offence")
        for cards in isAlone ? [rows] : [rows, crowded] {
            let offences = OffenceRows(cards: cards, rules: rules)
            for words in story.expected.map({ $0.split(separator: " ") }) {
                let days = try #require(ReportPeriod(String(words[0]))).days
                for pair in words.dropFirst().map({ $0.split(separator: "=") }) {
                    let fact = try #require(OffenceFact(rawValue: String(pair[0])))
                    let today = Day(year: 2026, month: 12, day: 1)
                    let found = offences.values(of: OffenceColumn(fact: fact, days: days, today: today, rules: rules))
                    let expected = Self.value(pair[1], isNumber: fact.isFlag)
                    #expect(found.first == expected, "\(words[0]) \(fact), \(cards.count) cards")
                    if cards.count > rows.count { #expect(found.last == expected, "\(words[0]) \(fact) of the twin") }
                }
            }
        }
    }
}
