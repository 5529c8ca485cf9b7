import Accounts
import Consensus
import Foundation
import Law
import Records
import Reports
import Roles
import StoreBase
import TestSupport
import Testing
import Wire

@testable import CentreState
@testable import Storage

/// Runs `ColumnUpkeep` for a small store, as a node does for a large one.
private final class Upkeep {
    static let plan = CountPlan(
        kind: "WN-1", test: .always, accounted: nil, joins: [], measure: .distinctSubjects(slot: 1), groups: [])

    private let fixture: CentreFixture
    private let kinds: [CardKind]
    private var upkeep: ColumnUpkeep

    init(_ fixture: CentreFixture, kinds: [String] = ["WN-1"], unsavedRows: Int = 1) {
        self.fixture = fixture
        self.kinds = kinds.compactMap { fixture.catalogue.newest.kind($0) }
        let limits = ColumnUpkeep.Limits(records: 0, unsavedRows: unsavedRows, pauseFactor: 0, pauseAfterFailure: .zero)
        upkeep = ColumnUpkeep(of: fixture.store, limits)
    }

    /// Returns true if more steps are due.
    @discardableResult
    func step() throws -> Bool {
        try upkeep.step(on: Day(20_500)) { try ColumnPreload(for: [Self.plan], queriesOf: kinds, in: fixture.store) }
    }

    func finish() throws { try #require(try (0..<5_000).contains { _ in try !step() }) }
}

extension CentreFixture {
    var columnFolder: String { ColumnFiles.folder(ofStore: storePath) }

    fileprivate var columnFiles: [URL] {
        ((try? FileManager.default.contentsOfDirectory(atPath: columnFolder)) ?? []).sorted()
            .map { URL(fileURLWithPath: columnFolder + "/" + $0) }
    }

    /// Registers a wanted notice about a new person.
    fileprivate func search(_ number: Int, at territory: TestTerritory) throws {
        let who = person(
            "Surname" + String(repeating: "ab", count: 2 * number), "Name", birth: "19\(60 + number)-01-01")
        territory.register(
            "WN-1", "W\(number)", who + [("wanted_ground", .text("INQ")), ("started", .day(Day(20_480)))])
        try send(territory)
    }

    fileprivate func wantedPersons() throws -> Int64? { try store.count(Upkeep.plan).first?.value }

    /// Loads the cached columns of a table anew, and returns each record's values.
    fileprivate func values(of table: FactTable, fromFiles: Bool) throws -> (rows: [Int64: [String]], scanned: Bool) {
        let cells = Array(store.columns.columns.tables[table.name]?.columns.keys ?? [:].keys)
        var source = FactSource.present
        if fromFiles { source.savedBy = store }
        let columns = FactColumns(budget: .max)
        return try store.file.read { connection in
            // The second part is added to loaded rows.
            for part in [cells.prefix(3), cells[...]] { try columns.prepare([(table, Set(part))], source, connection) }
            guard let loaded = columns.tables[table.name] else { return ([:], true) }
            var rows: [Int64: [String]] = [:]
            for (row, anchor) in loaded.records.enumerated() {
                let values = cells.compactMap { loaded.columns[$0] }.map { column in
                    let (code, values) = (column.codes[row], column.values)
                    return code == 0
                        ? "-" : values.form == .integer ? "\(values.integers[code])" : values.text(of: code)
                }
                if values.contains(where: { $0 != "-" }) { rows[anchor] = values }
            }
            let saved = try ColumnFiles(of: store, connection)?.rows(of: table)
            return (rows, saved == nil)
        }
    }
}

/// Tests of the copy of the column cache on disk.
struct ColumnFileTests {
    /// Returns a store with three wanted persons, whose columns are saved.
    private func saved() throws -> (fixture: CentreFixture, almaty: TestTerritory, upkeep: Upkeep) {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        for number in 1...3 { try fixture.search(number, at: almaty) }
        let upkeep = Upkeep(fixture)
        try upkeep.finish()
        return (fixture, almaty, upkeep)
    }

    /// The test deletes the rows itself, so only the files can have them.
    @Test func afterAStartColumnsComeFromTheFilesAndLaterChangesCount() throws {
        let (fixture, almaty, _) = try saved()
        try fixture.search(4, at: almaty)
        try fixture.search(5, at: almaty)
        almaty.amend(.cancel, "WN-1", record: ("MVD", "W3"), "W3-x", [])
        try fixture.send(almaty)
        try fixture.damage("DELETE FROM fact_wn_1 WHERE name IN ('MVD/W1', 'MVD/W2')")
        try fixture.reopen()
        #expect(try fixture.wantedPersons() == 4)
        try fixture.reopen { try SmallFile.removeFolder(fixture.columnFolder) }
        #expect(try fixture.wantedPersons() == 2)
    }

    /// The stamp of each file covers the layout, so a file with another layout is never read.
    @Test func theFilesOfAnotherReleaseAreOutdated() throws {
        let (fixture, _, _) = try saved()
        func areCurrent() throws -> Bool? {
            try fixture.store.file.read { try ColumnFiles(of: fixture.store, $0)?.areCurrent }
        }
        #expect(try areCurrent() == true)
        let path = fixture.columnFolder + "/layout"
        let layout = try String(contentsOfFile: path, encoding: .utf8)
        let older = layout.replacing("release \(Level.newest.number),", with: "release \(Level.newest.number - 1),")
        try SmallFile.replace(path, with: Array(older.utf8))
        #expect(try areCurrent() == false)
    }

    /// Saving is interleaved with cards, corrections, joins of persons, destructions and an edition.
    @Test(arguments: Sweep.seeds(1, of: 1...2))
    func columnsFromFilesEqualThoseFromTheTablesAtAnyMoment(seed: UInt64) throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: seed, fixture: fixture, days: 28)
        let kinds = ["CR-1", "CR-2", "WN-1"]
        let upkeep = Upkeep(fixture, kinds: kinds, unsavedRows: 60)
        var (dice, acts, restoredRows) = (Dice(seed: seed), SubjectActs(), 0)
        for (turn, payload) in history.shuffled(&dice).enumerated() {
            try fixture.apply([payload])
            if dice.below(4) == 0 { try acts.one(in: fixture, &dice) }
            if turn % 25 == 24 { try ColumnCountTests.destroyOne(in: fixture, &dice) }
            if turn == 30 {
                try fixture.own(.control(ColumnCountTests.enacting(on: Day(year: 2026, month: 2, day: 20))))
            }
            try fixture.apply([.own([])])
            for _ in 0..<dice.below(120) { guard try upkeep.step() else { break } }
            for table in kinds.compactMap({ fixture.store.tables[$0] }) {
                let found = try fixture.values(of: table, fromFiles: true)
                let isEqual = try found.rows == fixture.values(of: table, fromFiles: false).rows
                try #require(isEqual, "seed \(seed), turn \(turn), \(table.name)")
                if !found.scanned { restoredRows += found.rows.count }
            }
        }
        #expect(restoredRows > 100)
    }

    @Test(arguments: ["one bit", "truncated", "empty", "deleted", "another file"])
    func aDamagedFileChangesNoValue(damage: String) throws {
        let (fixture, _, _) = try saved()
        let table = try #require(fixture.store.tables["WN-1"])
        let (files, expected) = (fixture.columnFiles, try fixture.values(of: table, fromFiles: false).rows)
        try #require(files.count > 10 && expected.count == 3)
        for (file, other) in zip(files, files.dropFirst() + files) {
            let intact = try Data(contentsOf: file)
            var bytes = damage == "another file" ? try Data(contentsOf: other) : intact
            if damage == "one bit" { bytes[bytes.count - 12] ^= 1 }
            try bytes.prefix(damage == "empty" ? 0 : damage == "truncated" ? bytes.count - 9 : .max).write(to: file)
            if damage == "deleted" { try FileManager.default.removeItem(at: file) }
            #expect(try fixture.values(of: table, fromFiles: true).rows == expected, "\(file.lastPathComponent)")
            try intact.write(to: file)
        }
    }

    /// A power loss can undo transactions that the files include, and a recovered centre can continue differently.
    @Test(arguments: [2, 3, 4])
    func filesFromALaterPositionOrAnotherHistoryAreNotUsed(cards: Int) throws {
        let (first, _, _) = try saved()
        let other = try CentreFixture()
        if cards > 2 { other.leaderMilliseconds += 1 }
        let almaty = try other.seat("KZ-75")
        for number in 1...cards { try other.search(cards > 2 ? 9 - number : number, at: almaty) }
        try FileManager.default.copyItem(atPath: first.columnFolder, toPath: other.columnFolder)
        #expect(try other.wantedPersons() == Int64(cards))
        #expect(try other.values(of: #require(other.store.tables["WN-1"]), fromFiles: true).scanned)
    }

    @Test(arguments: [false, true])
    func aDestructionDeletesTheFilesAndTheNextOnesLackTheFormerSubject(isRestarted: Bool) throws {
        var (fixture, _, upkeep) = try saved()
        func subjects() throws -> Set<Int64> {
            Set(try fixture.rows("SELECT subject_1 FROM fact_wn_1").compactMap { Int64($0[0]) })
        }
        var (before, dice) = (try subjects(), Dice(seed: 1))
        try ColumnCountTests.destroyOne(in: fixture, &dice)
        try #require(try subjects() != before)
        if isRestarted {
            try fixture.reopen()
            upkeep = Upkeep(fixture, unsavedRows: .max)
        }
        let former = try fixture.columnFiles.map { try Data(contentsOf: $0) }
        try upkeep.step()
        #expect(try fixture.columnFiles.allSatisfy { !former.contains(try Data(contentsOf: $0)) })
        try upkeep.finish()
        let table = try #require(fixture.store.tables["WN-1"])
        let bytes = try fixture.store.file.read { connection in
            let files = try #require(try ColumnFiles(of: fixture.store, connection))
            let rows = try #require(try files.rows(of: table)).rows
            return try #require(try files.column(FactCell(.subject(1)), of: table, rows))
        }
        let stored = ColumnEncoding.integers(in: bytes)
        #expect(try stored[0] == 3 && Set(stored[1...3]) == subjects())
    }

    @Test func anInterruptedSaveLeavesTheEarlierFilesValidAndAFinishedOneDeletesThem() throws {
        let (fixture, almaty, upkeep) = try saved()
        let before = fixture.columnFiles
        try fixture.search(4, at: almaty)
        try fixture.damage("DELETE FROM fact_wn_1 WHERE name = 'MVD/W1'")
        let table = try #require(fixture.store.tables["WN-1"])
        for _ in 0..<5_000 {
            #expect(try fixture.values(of: table, fromFiles: true).rows.count == 4)
            guard try upkeep.step() else { break }
        }
        #expect(fixture.columnFiles != before && fixture.columnFiles.count == before.count)
    }

    /// The test deletes the rows itself, so only the file can have the totals.
    @Test(arguments: [false, true])
    func totalsOutlastARestartUnlessTheStoreHasMovedOn(isKilled: Bool) throws {
        let (fixture, almaty, _) = try saved()
        try fixture.reopen()
        let file = URL(fileURLWithPath: fixture.columnFolder + "/totals")
        let earlier = try Data(contentsOf: file)
        try fixture.search(4, at: almaty)
        try fixture.reopen {
            try fixture.damage("DELETE FROM account; DELETE FROM confirmed")
            if isKilled { try earlier.write(to: file) }
        }
        #expect(try fixture.store.accounts.openCounts() == (isKilled ? [:] : ["3": 4]))
        #expect(try CentreExport(fixture.store).documentCount() == (isKilled ? 0 : 4))
    }

    @Test func unchangedColumnsAreNotSavedAgainAfterAStart() throws {
        let (fixture, _, _) = try saved()
        try fixture.apply([.own([])])
        try fixture.reopen()
        let before = try fixture.columnFiles.map { try Data(contentsOf: $0) }
        try Upkeep(fixture).finish()
        #expect(try fixture.columnFiles.map { try Data(contentsOf: $0) } == before)
        #expect(fixture.store.columns.columns.progress.rows == 0, "no table is scanned")
    }

    @Test func columnsThatWereDroppedAreLoadedAgainWithoutARequest() throws {
        let (fixture, almaty, upkeep) = try saved()
        func cached() -> [String: Int] { fixture.store.columns.columns.tables.mapValues(\.columns.count) }
        let before = cached()
        try fixture.search(4, at: almaty)
        var notes = DirtyFactRows()
        notes.noteEverything()
        fixture.store.pendingNotes.add(notes, at: try fixture.store.applied())
        try upkeep.finish()
        #expect(fixture.store.columns.columns.progress.losses > 0 && cached() == before)
        try fixture.search(5, at: almaty)
        try upkeep.step()
        let loaded = try #require(fixture.store.columns.columns.tables["fact_wn_1"])
        #expect(loaded.records.count == 5 && loaded.stale.isEmpty)
    }

    @Test func aFailedSaveIsReportedChangesNoFigureAndIsRepeatedLater() throws {
        let fixture = try CentreFixture()
        try fixture.search(1, at: fixture.seat("KZ-75"))
        let upkeep = Upkeep(fixture)
        try upkeep.step()
        // A file in place of the folder.
        try Data().write(to: URL(fileURLWithPath: fixture.columnFolder))
        #expect(throws: StorageError.self) { try upkeep.finish() }
        #expect(try fixture.wantedPersons() == 1)
        try SmallFile.remove([fixture.columnFolder])
        try upkeep.finish()
        #expect(fixture.columnFiles.count > 10)
    }

    @Test func aSmallStoreGetsNoFiles() throws {
        let fixture = try CentreFixture()
        try fixture.search(1, at: fixture.seat("KZ-75"))
        #expect(!ColumnUpkeep(of: fixture.store).isUseful)
        try Upkeep(fixture).finish()
        #expect(ColumnUpkeep(of: fixture.store).isUseful, "existing files must follow destructions")
    }

    /// The column that is read shares its values with others, so its codes differ from the saved ones.
    @Test(arguments: [0, 1, 255, 256, 65_535, 65_536], [ValueCodes.Form.integer, .text, .set])
    func aColumnOfAnyWidthKeepsItsValues(count: Int, form: ValueCodes.Form) {
        func code(_ number: Int, in values: ValueCodes) -> Int {
            if form == .integer { return values.insert(Int64(-number) << 20) }
            return Array((number == 1 ? "" : ",Ә,\(number),").utf8).withUnsafeBytes { values.insert($0) }
        }
        let (column, read) = (CodeColumn(ValueCodes(form)), CodeColumn(ValueCodes(form)))
        for row in 0...count { column.set(row == 0 ? 0 : code(row, in: column.values), at: row) }
        for known in stride(from: count + 1, to: 0, by: -3) { _ = code(known, in: read.values) }
        var bytes: [UInt8] = []
        let order = Array((0...count).reversed())
        ColumnEncoding.append(column, order, to: &bytes)
        ColumnEncoding.read(bytes[...], into: read, order, rows: count + 1)
        read.reserve(count + 1)
        #expect((0...count).allSatisfy { read.codes[$0] == ($0 == 0 ? 0 : code($0, in: read.values)) })
        #expect(read.values.count == count + 2)
    }
}
