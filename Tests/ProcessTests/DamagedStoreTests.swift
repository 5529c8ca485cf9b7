import Foundation
import Storage
import TestSupport
import Testing

extension ProcessTests.Backups {
    /// Regression: the damaged store was backed up as good, and replaced the last sound backup.
    @Test func aDamagedStoreIsNotBackedUpUntilItIsMended() throws {
        let house = try BackupHouse()
        let seat = house.seat
        try house.registers(20, seed: 17)
        _ = try house.backUp(seat)
        seat.stop()
        try Self.damage("held_confirmed", in: seat.directory + "/store.sqlite")
        try seat.start()
        let folder = house.backups(of: seat)
        let kept = try FileManager.default.contentsOfDirectory(atPath: folder)
        for _ in 1...2 {
            let refused = try seat.run(house.backupWords(seat))
            #expect(refused.status == 1 && refused.errors.contains("SQLite finds damage in store.sqlite"), "\(refused)")
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder) == kept)
        let watched = try seat.run(["node", "status", "--nagios"])
        #expect(watched.status == 2 && watched.output.contains("No backup is made"), "\(watched)")
        #expect(try seat.nodeStatus()["damage"]["file"].text == "store.sqlite")

        seat.stop()
        let checked = try seat.run(["node", "verify"])
        #expect(checked.status == 1 && checked.output.contains("esep node verify --repair"), "\(checked)")
        let mended = try seat.run(["node", "verify", "--repair"])
        #expect(mended.status == 0, "\(mended)")
        try seat.start()
        let backup = try house.backUp(seat)["backup"]
        let rehearsed = try seat.json(Self.rehearsal(house, seat))
        #expect(rehearsed["passed"].flag == true, "\(rehearsed)")
        let status = try seat.nodeStatus()
        #expect(!status["damage"].exists && status["warnings"].list.allSatisfy { $0.text?.contains("SQLite") != true })
        #expect(status["rehearsal"]["position"].integer == backup["position"].integer, "\(status)")
        #expect(status["rehearsal"]["fault"].text == nil)
        #expect(try seat.done(["node", "status"]).output.contains(/last rehearsal .*, passed/))
    }

    /// Regression: a table that the status reads was damaged, and neither metrics nor a support report were left.
    @Test func metricsAndTheSupportReportNameADamagedTable() throws {
        let cluster = try TestCluster()
        let centre = cluster.centre
        try cluster.join("KZ-75").stop()
        centre.stop()
        try Self.damage("reseat", in: centre.directory + "/store.sqlite")
        try centre.start()
        let answer = try RawHTTP.exchange(socket: centre.socket, "GET", "/metrics")
        let metrics = String(decoding: answer.body, as: UTF8.self)
        #expect(answer.status == 200 && metrics.contains("\nesep_database_damaged 1\n"), "\(metrics)")
        #expect(metrics.contains("\nesep_log_messages_total{level=\"error\"} "), "\(metrics)")

        let path = cluster.folder.path("report.txt")
        _ = try centre.done(["node", "report", "--to", path])
        let report = String(decoding: try TestFile.bytes(path), as: UTF8.self)
        #expect(report.contains("\n== Damage\n") && report.contains("\n== Last log messages\n"), "\(report)")
    }

    @Test func aRehearsalOfTheCentreFindsADamagedBackupAndLeavesNoFiles() throws {
        let house = try BackupHouse()
        let centre = house.cluster.centre
        try house.registers(20, seed: 18)
        try house.seat.waitForEmptyBacklog()
        _ = try house.backUp(centre)
        let scratch = house.cluster.folder.path("scratch")
        try FileManager.default.createDirectory(atPath: scratch, withIntermediateDirectories: false)
        let words = Self.rehearsal(house, centre) + ["--scratch", scratch]
        let good = try centre.json(words)
        #expect(good["passed"].flag == true && good["checks"].list.count > 5, "\(good)")

        let folder = house.backups(of: centre)
        let name = try #require(try FileManager.default.contentsOfDirectory(atPath: folder).first { $0.hasPrefix("0") })
        var pieces = try TestFile.bytes(folder + "/\(name)/pieces")
        pieces[pieces.count / 2] &+= 1
        try TestFile.write(pieces, to: folder + "/\(name)/pieces")
        let failed = try centre.run(words)
        #expect(failed.status == 1 && failed.output.contains("not what was written"), "\(failed)")
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch).isEmpty)
        #expect(try centre.nodeStatus()["rehearsal"]["fault"].text?.contains("not what was written") == true)
    }

    private static func rehearsal(_ house: BackupHouse, _ node: Seat) -> [String] {
        [
            "backup", "rehearse", house.backups(of: node), "--key", house.cluster.folder.path("backup.key"), "--keys",
            house.keys(of: node),
        ]
    }

    /// Overwrites the first page of a table or an index in the file of a stopped node.
    private static func damage(_ name: String, in path: String) throws {
        let database = try Connection(path: path)
        let page = try database.row("SELECT rootpage FROM sqlite_schema WHERE name = ?", name) { $0.integer(0) }
        try database.close()
        let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        try file.seek(toOffset: UInt64(try #require(page) - 1) * 4096)
        try file.write(contentsOf: Data(repeating: 0xA5, count: 4096))
        try file.close()
    }
}
