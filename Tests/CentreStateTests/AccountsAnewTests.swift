import Accounts
import CentreState
import Foundation
import Generator
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Uplink
import Wire

/// Tests that stored accounts equal accounts derived again from the archive, after any history in any order of arrival.
struct AccountsAnewTests {
    @Test(arguments: Sweep.seeds(2, of: [1, 112, 2, 3, 4, 5]))
    func storedAccountsEqualDerivedOnes(seed: UInt64) throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: seed, fixture: fixture)
        var dice = Dice(seed: seed &+ 1000)
        var acts = SubjectActs()
        for (turn, payload) in history.shuffled(&dice).enumerated() {
            let result = try fixture.apply([payload]).entries[0].result
            guard case .advanced(let frontier) = result, frontier.index > 0 else {
                Issue.record("a batch was not taken, seed \(seed): \(result)")
                return
            }
            if dice.below(3) == 0 { try acts.one(in: fixture, &dice) }
            // Some stores are migrated in between, which derives all accounts again.
            if turn == 100, seed.isMultiple(of: 2) {
                try fixture.upgrade(from: 4)
                try fixture.finishDeferredWork()
                #expect(try fixture.store.check.accounts().holds, "seed \(seed), migrated")
            }
            guard turn % 40 == 0 else { continue }
            // The store must not depend on what is in memory.
            if dice.below(2) == 0 { try fixture.reopen(withoutIndex: dice.below(2) == 0) }
            let found = try fixture.store.check.accounts()
            #expect(found.differences.isEmpty, "seed \(seed), turn \(turn)")
        }
        let found = try fixture.store.check.accounts()
        #expect(found.differences.isEmpty, "seed \(seed)")
        #expect(found.compared > 50, "seed \(seed): too few account entries")
        let types = Set(try fixture.store.accounts.list(limit: 100_000).map(\.scope.type))
        #expect(types.count > 8, "seed \(seed): only \(types.sorted())")
        #expect(acts.linked > 5 && acts.parted > 2, "seed \(seed): \(acts)")
        try Self.expectTheSameFromTheSameLog(fixture, seed, &dice)
    }

    /// Applies the same proposals to another store in other transactions, and compares all rows. (Terms of awaited
    /// cards are stored under the group's key, which all voters share.)
    private static func expectTheSameFromTheSameLog(
        _ fixture: CentreFixture, _ seed: UInt64, _ dice: inout Dice
    ) throws {
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture, inGroupsOf: 1 + dice.below(12))
        let (own, theirs) = (try fixture.store.check.stateDigests(), try other.store.check.stateDigests())
        #expect(own.applied == theirs.applied)
        for (left, right) in zip(own.tables, theirs.tables) {
            #expect(left.name == right.name && left.digest == right.digest, "\(left.name), seed \(seed)")
        }
    }

    /// Compares stores that received the same logs in other orders. All derived rows must be equal except confirmed
    /// numbers and numbers of subjects, which depend on the order.
    ///
    /// Corrections in this test keep the identifying fields of persons (number, names, birth date, document). The
    /// subject of a card is decided when the card arrives, by the subjects known then. An official decides about a
    /// correction that gives a card the number of another person (V109).
    @Test(arguments: Sweep.seeds(1, of: 21...24))
    func accountsDoNotDependOnTheOrderOfArrival(seed: UInt64) throws {
        try Self.expectTheSameInAnyOrder(seed: seed, corrections: .leavingPersons) { try Derived($0) }
    }

    /// If corrections change identifying fields, each record still causes the same events in any order. Only the
    /// subjects of the events can differ.
    @Test(arguments: Sweep.seeds(1, of: 31...33))
    func eventsDoNotDependOnTheOrderOfArrival(seed: UInt64) throws {
        try Self.expectTheSameInAnyOrder(seed: seed, corrections: .any) { try Derived($0).withoutSubjects }
    }

    private static func expectTheSameInAnyOrder(
        seed: UInt64, corrections: AccountHistory.Corrections, _ derived: (CentreFixture) throws -> Derived
    ) throws {
        let first = try CentreFixture()
        let history = try AccountHistory(seed: seed, fixture: first, corrections: corrections, hasStrangers: false)
        var dice = Dice(seed: seed &+ 2000)
        for payload in history.shuffled(&dice) { try first.apply([payload]) }
        let wanted = try derived(first)
        #expect(wanted.events.count > 50, "seed \(seed)")
        for _ in 0..<2 {
            let other = try CentreFixture()
            for code in AccountHistory.territories { _ = try other.seat(code) }
            // Some transactions contain several proposals, which must not matter.
            let payloads = history.shuffled(&dice)
            var next = 0
            while next < payloads.count {
                let size = min(1 + dice.below(6), payloads.count - next)
                for one in try other.apply(Array(payloads[next..<next + size])).entries {
                    guard case .advanced = one.result else {
                        Issue.record("a batch was not taken, seed \(seed): \(one.result)")
                        return
                    }
                }
                next += size
            }
            let differences = try derived(other).difference(from: wanted)
            #expect(differences.isEmpty, "seed \(seed)")
            #expect(try other.store.check.accounts().differences.isEmpty, "seed \(seed)")
        }
    }

    /// The cards of these days were derived by the edition before.
    @Test func anEditionFromAnEarlierDayDerivesStoredCardsAgain() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        territory.register(
            "WN-1", "W1",
            [("wanted_ground", .text("INQ")), ("started", .day(Day(year: 2020, month: 1, day: 9)))]
                + person("Ким", "Олег"))
        try fixture.send(territory)
        func states() throws -> [String] { try fixture.store.accounts.list(type: "3", limit: 9).map(\.state) }
        #expect(try states() == ["WANTED"])
        let edition = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 1)) { files in
            let lines = files["account_types.json"]?.split(separator: "\n") ?? []
            files["account_types.json"] = lines.filter { !$0.contains(#"{"kind":"WN-1""#) }.joined(separator: "\n")
        }
        _ = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(edition)))))
        let rules = fixture.store.catalogue.newest.accountTypes.flatMap(\.rules)
        #expect(!rules.isEmpty && !rules.contains { $0.kind == "WN-1" })
        #expect(try fixture.store.check.accounts().obstacle == .deriving)
        #expect(try states() == ["WANTED"], "the present entries answer until all are derived")
        try fixture.finishDeferredWork()
        #expect(try states() == [])
        let changes = try fixture.store.accounts.changes(limit: 9)
        #expect(changes.map(\.former?.state) == ["WANTED"] && changes.map(\.present) == [nil])
        #expect(try fixture.store.check.accounts().holds)
    }

    /// The cards of half a history arrive while an edition derives those of the other half again.
    @Test(arguments: [2, 3] as [UInt64]) func cardsArriveWhileAnEditionDerivesTheOthersAgain(seed: UInt64) throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: seed, fixture: fixture, days: 28)
        var dice = Dice(seed: seed)
        let payloads = history.shuffled(&dice)
        for payload in payloads.prefix(payloads.count / 2) { try fixture.apply([payload]) }
        let edition = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 1))
        _ = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(edition)))))
        #expect(try fixture.store.check.accounts().obstacle == .deriving)
        for payload in payloads.dropFirst(payloads.count / 2) { try fixture.apply([payload]) }
        try fixture.finishDeferredWork()
        #expect(try fixture.store.check.accounts().holds, "seed \(seed)")
    }

    @Test func aChangedRowIsNamed() throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: 7, fixture: fixture)
        var dice = Dice(seed: 7)
        for payload in history.shuffled(&dice) { try fixture.apply([payload]) }
        for (sql, words) in [
            ("UPDATE account SET state = 'WANTED2' WHERE rowid_is", "the table says WANTED2"),
            ("UPDATE account_event SET state = 'OTHER' WHERE rowid_is", "its events for register"),
            ("DELETE FROM account WHERE rowid_is", "the table says no such entry"),
        ] {
            let table = sql.contains("account_event") ? "account_event" : "account"
            let key = table == "account" ? "type, scope, subject" : "type, scope, record, part"
            let middle = "(\(key)) = (SELECT \(key) FROM \(table) ORDER BY \(key) LIMIT 1 OFFSET 20)"
            #expect(try fixture.store.check.accounts().holds)
            try fixture.damage("CREATE TABLE kept AS SELECT * FROM \(table)")
            try fixture.damage(sql.replacingOccurrences(of: "rowid_is", with: middle))
            let found = try fixture.store.check.accounts()
            #expect(found.differences.contains { $0.contains(words) }, "\(sql): \(found.differences)")
            for repair in ["DELETE FROM \(table)", "INSERT INTO \(table) SELECT * FROM kept", "DROP TABLE kept"] {
                try fixture.damage(repair)
            }
        }
    }

    @Test func theCallerCanEndTheCheck() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        for number in 0..<3000 {
            territory.register(
                "WN-1", "W\(number)",
                [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))]
                    + person("Ким", "Олег", birth: Day(year: 1980, month: 1, day: 1).adding(days: number).text))
        }
        try fixture.send(territory)
        let found = try fixture.store.check.accounts { _ in false }
        #expect(found.obstacle == .cut && !found.holds)
    }
}
