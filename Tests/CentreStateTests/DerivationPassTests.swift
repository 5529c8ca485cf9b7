import Accounts
import Foundation
import Law
import Records
import Roles
import Storage
import StoreBase
import Testing
import Wire

@testable import CentreState

/// Tests that checks wait for the search registers, and for nothing else.
@Suite(FollowedByWatchList()) struct DerivationPassTests {
    private static let wanted = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07", iin: "850707100017")
    private static let found = StatedPerson("Омарова Асел", birth: "1952-03-14", iin: "520314100012")

    private typealias Change = (text: String, new: String)
    private static let holiday: Change = (#""days":["#, #""days":[["2023-12-29","holiday","Day","Күн","День"],"#)
    private static let noSuspects: Change = (
        #"["in","status","SUSP","ACCU","DEF","CONV","ACQ"]"#, #"["in","status","ACQ"]"#
    )
    private static let otherStart: Change = (
        #""scope":"record","who":"party:1","day":"started""#, #""scope":"key:case_no","who":"party:1","day":"doc_date""#
    )

    private let centre: StoryCentre
    private var fixture: CentreFixture { centre.fixture }
    private var store: CentreStore { fixture.store }

    /// Registers 450 suspects, and then one open and one ended search.
    init() throws {
        centre = try StoryCentre(.asWritten, [])
        for number in 0..<450 {
            let person = StatedPerson("Ким Олег", birth: Day(Int32(number * 20)).text)
            centre.almaty.register("CR-2", "S\(number)", StoryCard.suspect("", person, in: "10-\(number)").fields)
        }
        try centre.send(.search("W1", Self.wanted, ["doc_date": "2025-03-05"]))
        try centre.send(.search("W2", Self.found, in: "75-2"))
        try centre.send(.end("E2", of: "W2", "DETAINED", in: "75-2", on: "2025-04-01"))
        try fixture.finishDeferredWork()
    }

    private func enact(_ changes: [Change], fromDay day: Int = 15) throws {
        let from = Day(year: 2026, month: 2, day: day)
        var files = try #require(EditionSource.embedded().last).files.mapValues { String(decoding: $0, as: UTF8.self) }
        for change in changes {
            for name in ["account_types.json", "calendar.json"] {
                files[name] = files[name]?.replacingOccurrences(of: change.text, with: change.new)
            }
        }
        let text = EditionSource(from: from, files: files.mapValues { Array($0.utf8) }).text
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        #expect(OwnOutcomeKind(outcome) == .recorded)
    }

    /// Upgrades as to a release that keeps the name keys. `DerivationPassRenewalTests` has the other case.
    private func upgrade(changing sql: String) throws {
        try fixture.upgrade(from: 7, changing: sql)
        try fixture.edit("DELETE FROM counter WHERE name = '\(InPlaceDerivation.Counter.renewsSubjects)'")
    }

    private func step() throws {
        fixture.leaderMilliseconds += 1_000
        try fixture.apply([.own([])])
    }

    private func endFirstPass() throws {
        #expect(try store.isDerivingSearches())
        for _ in 0..<30 where try store.isDerivingSearches() { try step() }
        try #require(try !store.isDerivingSearches())
    }

    /// Returns the kinds of the records that derivations have read.
    private func readKinds() throws -> Set<String> {
        let anchors = try fixture.rows("SELECT records FROM derived_step").map { $0[0] }.joined(separator: ",")
        return Set(try fixture.rows("SELECT kind FROM record WHERE at IN (\(anchors))").map { $0[0] })
    }

    private func searches() throws -> [String] { try store.accounts.list(type: "3", limit: 9).map(\.state).sorted() }

    @Test func theCatalogueNamesTheInputsOfTheSearchRegisters() throws {
        let inputs = SearchInputs(fixture.catalogue)
        #expect(inputs.types == ["3", "4", "15", "16-2"])
        #expect(inputs.kinds == ["WN-1", "WN-2", "MS-1", "MS-2", "UC-2", "UP-2"])
    }

    @Test func anUpgradeRepairsTheSearchesBeforeItReadsAnyOtherCard() throws {
        try upgrade(
            changing: "DELETE FROM account_event WHERE type IN ('1', '3'); DELETE FROM account WHERE type IN ('1', '3')"
        )
        #expect(try store.derivationPasses().map(\.pass) == [.search, .other])
        try endFirstPass()
        #expect(try searches() == ["DETAINED", "WANTED"])
        #expect(try readKinds() == ["WN-1", "WN-2"])
        #expect(try store.derivedPercent() != nil && store.derivationPasses().map(\.pass) == [.other])
        for _ in 0..<60 where try store.derivedPercent() != nil {
            try step()
            #expect(try !store.isDerivingSearches())
        }
        try fixture.finishDeferredWork()
        #expect(try store.derivationPasses() == [] && store.check.accounts().differences == [])
    }

    @Test func theRemarkOnANoticeIsThereWhenTheFirstPassEnds() throws {
        try centre.send(.suspect("X", Self.wanted))
        try centre.cancel("X")
        try upgrade(changing: "DELETE FROM finding; DELETE FROM awaited")
        try endFirstPass()
        #expect(try centre.findings("R306") == ["R306 W1"])
    }

    /// The former release let a card of another kind end the search.
    @Test func aSearchEventOfAnotherKindIsGoneWhenTheFirstPassEnds() throws {
        try upgrade(
            changing: """
                INSERT INTO account_event(type, scope, record, part, effect, state, subject, day, year, serial, stamp,
                    cancelled)
                SELECT type, (SELECT scope FROM account WHERE state = 'WANTED'),
                    (SELECT min(at) FROM record WHERE kind = 'CR-2'),
                    part, effect, state, subject, day, year, 1, stamp, 0
                FROM account_event WHERE type = '3' AND state = 'DETAINED';
                UPDATE account SET state = 'DETAINED', is_ended = 1 WHERE type = '3'
                """)
        try endFirstPass()
        #expect(try searches() == ["DETAINED", "WANTED"])
    }

    @Test func anEditionAboutOtherCardsCausesNoGap() throws {
        try enact([Self.noSuspects])
        #expect(try store.derivedPercent() != nil)
        for _ in 0..<60 where try store.derivedPercent() != nil {
            #expect(try !store.isDerivingSearches() && store.derivationPasses().map(\.pass) == [.other])
            try step()
        }
        #expect(try readKinds() == ["CR-2"])
    }

    @Test func aHolidayCausesNoGapWithoutASearchCard() throws {
        let other = try StoryCentre(.asWritten, [.suspect("S", Self.found)]).fixture
        let text = TestAuthority.edition(from: Day(year: 2026, month: 2, day: 15)) { files in
            files["calendar.json"] = files["calendar.json"]?.replacing(Self.holiday.text, with: Self.holiday.new)
        }
        try other.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        #expect(try other.store.derivedPercent() != nil && !other.store.isDerivingSearches())
    }

    @Test func anEditionAboutSearchesInterruptsTheSecondPass() throws {
        try enact([Self.holiday, Self.noSuspects])
        try endFirstPass()
        for _ in 0..<9 where try !readKinds().contains("CR-2") { try step() }
        let percent = try #require(try store.derivedPercent())
        try enact([Self.holiday, Self.noSuspects, Self.otherStart], fromDay: 16)
        #expect(try store.isDerivingSearches() && store.derivedPercent() == percent)
        try endFirstPass()
        #expect(try centre.entry("3", of: "W1").opened.text == "2025-03-05")
        #expect(try store.derivedPercent() != nil)
        try fixture.finishDeferredWork()
        #expect(try store.check.accounts().differences == [])
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 5, reopening: false)
        #expect(
            try other.store.check.stateDigests().tables.map(\.digest) == store.check.stateDigests().tables.map(\.digest)
        )
    }

    @Test(arguments: ["accounts", "moved"], ["WN-1", "WN-2", "CR-2"])
    func aSingleTaskIsAGapOnlyForASearchCard(work: String, kind: String) throws {
        try fixture.damage("INSERT INTO due SELECT 0, min(at), '\(work)', '' FROM record WHERE kind = '\(kind)'")
        #expect(try store.derivedPercent() != nil)
        #expect(try store.isDerivingSearches() == (kind != "CR-2"))
        #expect(try store.derivationPasses().map(\.pass) == (kind == "CR-2" ? [.other] : [.search, .other]))
        try fixture.finishDeferredWork()
        #expect(try !store.isDerivingSearches())
    }

    @Test func aStoreWithoutPersonsHasTheGapUntilItsSearchesAreRight() throws {
        try fixture.rewindToLevelThree()
        for _ in 0..<200 where try store.isDerivingSearches() {
            #expect(try store.derivedPercent() != nil && store.derivationPasses().first?.pass == .search)
            try step()
        }
        #expect(try !store.isDerivingSearches() && !store.isDerivingPersons())
        #expect(try searches() == ["DETAINED", "WANTED"])
    }

    /// Release 7 has one list for all cards. It has staged a wrong end of the open search.
    @Test func aDerivationThatReleaseSevenBeganIsCompleted() throws {
        try enact([Self.noSuspects])
        for _ in 0..<3 { try step() }
        try fixture.upgrade(
            from: 7,
            changing: """
                DROP TABLE stale_first_input; DROP TABLE stale_first_record; DROP TABLE stale_first_search;
                DROP INDEX stale_scope_of_type;
                DELETE FROM counter WHERE name GLOB 'stale first*'
                    OR name IN ('stale clock', 'stale spent', 'stale timed');
                INSERT OR IGNORE INTO stale_record SELECT 0, at, 0 FROM record WHERE kind = 'WN-2';
                INSERT INTO stale_scope SELECT record, type, scope, 1 FROM account_event WHERE state = 'WANTED'
                """)
        try endFirstPass()
        #expect(try searches() == ["DETAINED", "WANTED"])
        try fixture.finishDeferredWork()
        #expect(try store.check.accounts().differences == [])
        #expect(try fixture.rows("SELECT name FROM counter WHERE name GLOB 'stale*' AND value <> 0") == [])
    }

    @Test func theRemainingTimeFollowsThePaceAndIgnoresAnOutage() throws {
        try enact([Self.noSuspects])
        func progress() throws -> DerivationProgress { try #require(try store.derivationPasses().first) }
        for _ in 0..<9 where try progress().percent == 0 { try step() }
        #expect(try progress() == DerivationProgress(pass: .other, percent: 44, remainingSeconds: nil))
        fixture.leaderMilliseconds += 7_000
        try step()
        // 200 cards took 8 seconds, and 50 are left.
        #expect(try progress() == DerivationProgress(pass: .other, percent: 88, remainingSeconds: 2))
        fixture.leaderMilliseconds += 3_600_000
        try step()
        #expect(try fixture.rows("SELECT value FROM counter WHERE name = 'stale spent'") == [["8000"]])
    }
}
