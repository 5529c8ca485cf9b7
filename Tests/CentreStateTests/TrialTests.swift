import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Testing
import Wire

@testable import CentreState

/// Acts that cannot be applied, and the names of tables that once caused this.
@Suite struct TrialTests {
    /// Returns the decision on an edition with copies of CR-1 under these codes.
    private static func enacting(_ codes: [String], on day: Day) throws -> ControlEntry {
        var source = try #require(ReleasedLaw.sources(at: 5).last)
        let card = String(decoding: try #require(source.files["CR-1.json"]), as: UTF8.self)
        for (place, code) in codes.enumerated() {
            let copy = card.replacing("\"code\":\"CR-1\"", with: "\"code\":\"\(code)\"", maxReplacements: 1)
            source.files["copy-\(place).json"] = Array(copy.utf8)
        }
        source.from = day
        return .decision(TestAuthority.decided(.editionEnacted(source.text)))
    }

    private static let past = Day(year: 2026, month: 3, day: 1)
    private static let future = Day(year: 2027, month: 1, day: 1)

    private func failure(of control: ControlEntry, in fixture: CentreFixture) throws -> String? {
        try fixture.store.failure(of: [.control(control)], wallMilliseconds: fixture.leaderMilliseconds)
    }

    private func contents(of fixture: CentreFixture) throws -> [[String]] {
        try fixture.rows("SELECT name FROM sqlite_schema")
            + fixture.store.check.stateDigests().tables.map { [$0.name, "\($0.digest)"] }
    }

    /// Registers one card of each kind at a new territory.
    private func register(_ codes: [String], at territory: String, in fixture: CentreFixture) throws {
        let seat = try fixture.seat(territory)
        let writer = TestTerritory(
            territory: territory, author: seat.author, seat: seat.seat, catalogue: fixture.store.catalogue)
        for (place, code) in codes.enumerated() {
            writer.register(code, "\(territory)-\(place)", [("case_no", .text("75-\(place)"))])
        }
        try fixture.send(writer)
    }

    private func facts(of code: String, in fixture: CentreFixture) throws -> [String] {
        let table = try #require(fixture.store.tables[code])
        return try fixture.rows("SELECT name FROM \(table.name) ORDER BY record").map { $0[0] }
    }

    @Test func aTrialFindsTheErrorOfAnEditionAndLeavesNoTrace() throws {
        let fixture = try CentreFixture()
        try register(["CR-1"], at: "KZ-75", in: fixture)
        let before = try contents(of: fixture)
        let sound = try Self.enacting(["ZZ-1"], on: Self.past)
        // The decision is stored after the tables of its edition are made.
        try fixture.damage("CREATE TRIGGER fault BEFORE INSERT ON decision BEGIN SELECT RAISE(ABORT, 'planted'); END")
        #expect(try failure(of: sound, in: fixture) == "planted")
        try fixture.damage("DROP TRIGGER fault")
        #expect(try failure(of: sound, in: fixture) == nil)
        #expect(try contents(of: fixture) == before)
        #expect(fixture.store.catalogue.editions.count == 1)

        try fixture.own(.control(sound))
        try register(["ZZ-1"], at: "KZ-71", in: fixture)
        try fixture.finishDeferredWork()
        #expect(try facts(of: "ZZ-1", in: fixture) == ["MVD/KZ-71-0"])
    }

    @Test func everyKindOfActIsTriedAndItsEntryIsNamedIfItFails() throws {
        let fixture = try CentreFixture()
        try fixture.damage("CREATE TRIGGER fault BEFORE INSERT ON journal BEGIN SELECT RAISE(ABORT, 'planted'); END")
        let sender = ControlEntry.decision(TestAuthority.decided(TestAuthority.registered("MVD")))
        let token = ControlEntry.tokenIssued(hash: [1], role: "territory", territory: "KZ-75", expires: 1, officer: "a")
        for act in [sender, token] { #expect(try failure(of: act, in: fixture) == "planted") }
        let named = StorageError.cannotApply(
            entry: 2, what: "decision 17-o by operator: sender.registered", reason: "planted")
        #expect(throws: named) { try fixture.own(.control(sender)) }
    }

    @Test func cardsWithAnyCodesHaveTablesOfTheirOwn() throws {
        let codes = ["CR-1-LATE", "CR-1-DAY", "CR-1-12", "cr-1", "CR_1", "next_fact", "ZZ", "ZZ-1", "КР-1", "a b'("]
        let fixture = try CentreFixture()
        try register(["CR-1"], at: "KZ-75", in: fixture)
        let outcome = try fixture.own(.control(try Self.enacting(codes, on: Self.past)))
        guard case .recorded = outcome else { throw EditionRefused(outcome: outcome) }
        try register(codes, at: "KZ-71", in: fixture)
        try fixture.finishDeferredWork()
        try fixture.reopen()
        #expect(try facts(of: "CR-1", in: fixture) == ["MVD/KZ-75-0"])
        for (place, code) in codes.enumerated() { #expect(try facts(of: code, in: fixture) == ["MVD/KZ-71-\(place)"]) }
        #expect(fixture.store.tables["CR-1-LATE"]?.feedName == "fact_cr_1_late")
    }

    /// In a store of release 4, `cr-1` shares the table of `CR-1`.
    @Test func aMigrationMovesTheFactsOfUnusualCodes() throws {
        let codes = ["CR-1", "cr-1", "ZZ"]
        let fixture = try CentreFixture()
        try fixture.own(.control(try Self.enacting(["cr-1", "ZZ"], on: Self.future)))
        try register(codes, at: "KZ-75", in: fixture)
        let (twin, other) = try (#require(fixture.store.tables["cr-1"]).name, #require(fixture.store.tables["ZZ"]).name)
        let columns = try fixture.rows("SELECT name FROM pragma_table_info('\(twin)')").map { "\"\($0[0])\"" }
        let list = columns.joined(separator: ", ")
        try fixture.upgrade(
            from: 4,
            changing: """
                INSERT INTO fact_cr_1(\(list)) SELECT \(list) FROM \(twin); DROP TABLE \(twin);
                ALTER TABLE \(other) RENAME TO fact_zz
                """)
        for isDerived in [false, true] {
            if isDerived { try fixture.finishDeferredWork() }
            for (place, code) in codes.enumerated() {
                #expect(try facts(of: code, in: fixture) == ["MVD/KZ-75-\(place)"])
            }
        }
        #expect(try fixture.rows("SELECT name FROM sqlite_schema WHERE name LIKE '%fact_zz%'") == [])
    }

    /// A read is answered at its commit, so its entry must outlive a decision in the same proposal.
    @Test func anEntryThatIsLeftOutKeepsItsReadsAndTheEntriesAfterIt() throws {
        let fixture = try CentreFixture(isStarted: false)
        try fixture.damage(
            """
            CREATE TRIGGER fault BEFORE INSERT ON decision
            WHEN EXISTS(SELECT 1 FROM sqlite_schema WHERE name = 'fact_zz_1') BEGIN SELECT RAISE(ABORT, 'planted'); END
            """)
        let read = AccessEntry(officer: "clerk", action: "person.find", subjects: [7], position: 1, block: nil)
        let proposals: [[Entry.Body]] = [
            [.control(.started(nonceSalt: 1, software: "test"))],
            [.access(read), .control(try Self.enacting(["ZZ-1"], on: Self.future))],
            [.control(.decision(TestAuthority.decided(TestAuthority.registered("MVD"))))],
        ]
        let first = fixture.log.stored(applied: 0).last.next
        let entries = proposals.enumerated().map { place, bodies in
            let proposal = Proposal(
                leaderMilliseconds: fixture.leaderMilliseconds, payload: .own(bodies.map(fixture.entry)))
            return RaftEntry(index: first.advanced(by: place), term: 1, payload: .proposal(proposal.encoded()))
        }
        let last = first.advanced(by: 2)
        try fixture.log.write(
            entries.map(RaftRecord.entry), hardState: HardState(term: 1, vote: nil, last: last), synced: true)
        let error = #expect(throws: StorageError.self) { try fixture.store.applyNextEntries(of: fixture.log) }
        let left = try #require(error.flatMap(SkippedRaftEntry.init))
        #expect(left.index == first.next.number)

        try fixture.reopen {
            let files = try StoppedCentreFiles(
                path: fixture.storePath, log: fixture.logPath, owner: CentreFixture.owner, isReadOnly: false)
            let stamp = Stamp(milliseconds: fixture.leaderMilliseconds)
            try files.append(
                try files.entries(leavingOut: left, officer: "operator", stamp: stamp, term: 2),
                hardState: HardState(term: 2, vote: nil, last: last))
            try files.close()
        }
        try fixture.store.applyNextEntries(of: fixture.log)
        #expect(
            try fixture.rows("SELECT action FROM journal ORDER BY at").map { $0[0] }
                == ["node.started", "person.find", "member.entry-left-out", "sender.registered"])
    }

    private struct EditionRefused: Error {
        var outcome: OwnOutcome
    }
}
