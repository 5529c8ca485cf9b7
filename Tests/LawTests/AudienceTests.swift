import Law
import Testing

/// The table of audiences: its rows, the class of each state, and its defects.
struct AudienceTests {
    private static let day = Day(year: 2027, month: 1, day: 1)
    private let base: Catalogue
    private let table: Audiences

    init() throws {
        base = try Catalogue.embedded()
        table = base.audiences(on: Self.day)
    }

    private static let shown: [EntryClass: Set<Audience>] = [
        .convictionInForce: [.authorisedBody, .certificate, .corruptionCertificate, .publicList],
        .endedConviction: [.authorisedBody, .corruptionCertificate], .foreignConviction: [.authorisedBody],
        .openCase: [.authorisedBody], .notCleared: [.authorisedBody], .insane: [.authorisedBody, .publicList],
        .cleared: [], .unknownGround: [], .penaltyInForce: [.authorisedBody], .endedPenalty: [.authorisedBody],
        .otherOpen: [.authorisedBody], .otherEnded: [],
    ]

    @Test(arguments: EntryClass.allCases)
    func eachRowNamesItsAudiencesAndItsSource(entryClass: EntryClass) throws {
        #expect(Set(Audience.allCases.filter { table.shows(entryClass, to: $0) }) == Self.shown[entryClass])
        let row = try #require(table.rows[entryClass])
        #expect(!row.basis.isAssumption && !row.basis.labels.ru.contains { $0.isASCII && $0.isLowercase })
        #expect(row.needsLawyer == (entryClass == .foreignConviction))
    }

    @Test func certificatesAndTheListReadOneRegisterEach() {
        #expect(Audience.allCases.map(table.registers) == [nil, ["1"], ["9"], ["16-1"]])
        #expect(!table.shows(.convictionInForce, in: "9", to: .certificate))
    }

    private static let states: [(String, String, EntryClass)] = [
        ("1", "CONV SERVED EARLY EXEMPT PARDON AMNESTY", .convictionInForce), ("2", "CONVICTED", .convictionInForce),
        ("1", "DIED SPENT REMOVED", .endedConviction), ("1", "SUSP ACCU DEF", .openCase),
        ("1", "TERM-N DECRIM", .notCleared), ("16-1", "MED", .insane), ("1", "TERM ACQ", .cleared),
        ("2", "REHAB ACQ", .cleared), ("1", "TERM-U", .unknownGround),
        ("1", "MOVED EXTRADITED NOT-EXTRADITED NO-DECISION CANCELLED", .otherEnded), ("9", "OTHER", .otherEnded),
        ("2", "DIED-HELD STRUCK", .otherEnded), ("2", "MOVED-U ADM-ARREST NO-ABODE", .otherOpen),
        ("6-2", "CONV SERV SERVED RELEASED TRANSFERRED", .foreignConviction), ("6-2", "PROS", .openCase),
        ("6-2", "CLEARED", .cleared), ("6-2", "DECEASED NOT-CITIZEN", .otherEnded), ("9", "PENALTY", .penaltyInForce),
        ("6", "TERM-END DECEASED LIQUIDATED REPEALED", .endedPenalty), ("6", "ANNULLED", .cleared),
        ("3", "WANTED", .otherOpen), ("3", "DETAINED", .otherEnded), ("8", "TERM-END ACQ", .otherEnded),
    ]

    @Test(arguments: states)
    func aStateHasItsClass(type: String, states: String, expected: EntryClass) {
        let ended: [EntryClass: EntryClass] = [
            .convictionInForce: .endedConviction, .penaltyInForce: .endedPenalty, .otherOpen: .otherEnded,
        ]
        for state in states.split(separator: " ").map(String.init) {
            #expect(table.entryClass(type: type, state: state, isOver: false) == expected, "\(state)")
            #expect(table.entryClass(type: type, state: state, isOver: true) == ended[expected] ?? expected, "\(state)")
        }
    }

    private func source(_ file: String, _ changes: (String, String)...) throws -> EditionSource {
        var source = try #require(EditionSource.embedded().last)
        source.from = Self.day
        var text = String(decoding: try #require(source.files[file]), as: UTF8.self)
        for (old, new) in changes { text.replaceSubrange(try #require(text.firstRange(of: old)), with: new) }
        source.files[file] = Array(text.utf8)
        return source
    }

    private func reasons(_ source: EditionSource) -> [String] {
        EditionValidator(source: source, base: base).defects().map(\.reason)
    }

    @Test func anEditionChangesARowFromItsFirstDay() throws {
        let source = try source("audiences.json", (#""shown_to":[]"#, #""shown_to":["authorised_body"]"#))
        let catalogue = base.adding(try source.load())
        #expect(reasons(source) == [])
        #expect(catalogue.audiences(on: Self.day).shows(.cleared, to: .authorisedBody))
        #expect(!catalogue.audiences(on: Self.day.adding(days: -1)).shows(.cleared, to: .authorisedBody))
    }

    @Test(arguments: [
        (#""public_list"]"#, #""press"]"#, "press is none of"), (#""code":"insane""#, #""code":"cleared""#, "twice"),
        (#"["TERM-U"]"#, #"["TERM-U","ACQ"]"#, "two classes"),
    ])
    func aBrokenTableIsRefusedAndNeverApplies(old: String, new: String, reason: String) throws {
        let source = try source("audiences.json", (old, new))
        #expect(reasons(source).contains { $0.contains(reason) })
        #expect(Catalogue(editions: [try source.load()]).audiences(on: Self.day) == table)
    }

    @Test func aMistypedNameIsRefused() throws {
        #expect(reasons(try source("audiences.json", (#"["9"]"#, #"["99"]"#))) == ["no register 99"])
        #expect(reasons(try source("audiences.json", (#""PROS""#, #""PRO""#))) == ["register 6-2 has no state PRO"])
    }

    @Test func aNewStateOfConvictsNeedsAClassAndIsShownWithoutOne() throws {
        let source = try source(
            "account_types.json", (#"[["SUSP","#, #"[["OWN","own","өз","своё",0,4],["SUSP","#),
            (#""convicted":["#, #""convicted":["OWN","#))
        #expect(reasons(source) == ["the state OWN of register 1 has no class"])
        let stored = base.adding(try source.load()).audiences(on: Self.day)
        #expect(stored.entryClass(type: "1", state: "OWN", isOver: false) == .convictionInForce)
    }
}
