import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// States of offences in an incremental feed. The mirror also compares each feed with a complete one.
@Suite(FollowedByFeed()) struct OffenceFeedTests {
    private static let today = Day(20_515)

    @Test func cardsOfOtherPagesChangeTheOffencesOfTheirCasesAndNoOthers() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        var mirror = FeedMirror()
        var openings: [String: LogAddress] = [:]
        func register(_ kind: String, _ name: String, _ fields: [(String, Value)], at office: TestTerritory) {
            office.register(kind, name, fields)
            openings[name] = office.last
        }
        /// Replaces the first field of a card.
        func correct(_ kind: String, _ name: String, _ path: String, to text: String, at office: TestTerritory) throws {
            let field = try #require(office.kind(kind).field(path: path)).number
            let former = Dot(at: try #require(openings[name]), place: 0)
            let write = Write(field: field, place: 0, value: .text(text), replaces: [former])
            office.amend(.correct, kind, record: ("MVD", name), name + "-c", [write])
        }
        func expect(_ states: [String], after office: TestTerritory, line: SourceLocation = #_sourceLocation) throws {
            try fixture.send(office)
            try mirror.follow(fixture.store)
            let found = ["main", "joined", "chained", "other"].map { mirror.presentState(of: "MVD/" + $0) }
            #expect(found == states.map { Optional(FactValue.text($0)) }, sourceLocation: line)
        }
        let registered = ("registered_at", Value.time(Int64(CentreFixture.noon)))
        for (name, main) in [("main", nil), ("joined", "main"), ("chained", "joined"), ("other", nil)] {
            let join: [(String, Value)] = main.map { [("joined_case_no", .text($0))] } ?? []
            register("CR-1", name, join + [("case_no", .text(name)), registered], at: almaty)
        }
        try expect(["OPEN", "OPEN", "OPEN", "OPEN"], after: almaty)

        let decision: [(String, Value)] = [("decision", .text("COURT")), ("decision_date", .day(Self.today))]
        register("CR-3", "sent", [("case_no", .text("main"))] + decision, at: kostanay)
        var counted = mirror
        try expect(["COURT", "COURT", "COURT", "OPEN"], after: kostanay)
        #expect(try counted.follow(fixture.store) == (2, 4), "the decision and its three offences")

        try correct("CR-3", "sent", "case_no", to: "other", at: kostanay)
        try expect(["OPEN", "OPEN", "OPEN", "COURT"], after: kostanay)
        try correct("CR-1", "joined", "joined_case_no", to: "other", at: almaty)
        try expect(["OPEN", "COURT", "COURT", "COURT"], after: almaty)
        kostanay.amend(.cancel, "CR-3", record: ("MVD", "sent"), "sent-x", [])
        try expect(["OPEN", "OPEN", "OPEN", "OPEN"], after: kostanay)

        register("CR-3", "again", [("case_no", .text("other"))] + decision, at: kostanay)
        try expect(["OPEN", "COURT", "COURT", "COURT"], after: kostanay)
        almaty.amend(.cancel, "CR-1", record: ("MVD", "joined"), "joined-x", [])
        try fixture.send(almaty)
        try mirror.follow(fixture.store)
        #expect(mirror.presentState(of: "MVD/joined") == nil && mirror.presentState(of: "MVD/chained") == .text("OPEN"))
    }
}
