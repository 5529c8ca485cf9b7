import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Data from after a replacement of the authority, with keys from before it.
    @Suite(.serialized) struct OlderKeys {
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func keysFromBeforeANewAuthorityAreNamedEverywhere() throws {
            let house = try BackupHouse()
            let (centre, seat, folder) = (house.cluster.centre, house.seat, house.cluster.folder)
            try house.registers(5, seed: 1)
            try seat.waitForEmptyBacklog()
            _ = try house.backUp(centre)
            for node in [centre, seat] { try Self.copyKeys(of: node, to: folder.path("old-" + node.name)) }
            try untilTrue("the authority is replaced") { try centre.run(["centre", "member", "rekey"]).status == 0 }
            try untilTrue("the territory has a new certificate", tries: 600) {
                try centre.run(["journal", "show", "--action", "certificate.renewed"]).output.contains(seat.name)
            }
            try house.registers(5, seed: 2)
            try seat.waitForEmptyBacklog()
            for _ in 1...3 { _ = try centre.done(house.backupWords(centre, withKeys: false)) }
            #expect(try centre.run(["node", "status"]).output.contains("The last backup of the keys lacks later keys"))
            let opening = [
                house.backups(of: centre), "--key", folder.path("backup.key"), "--keys", house.keys(of: centre),
            ]
            let refused = try Program.run(["backup", "rehearse"] + opening)
            #expect(refused.status == 1 && refused.errors.contains("before the replacement"), "\(refused)")
            #expect(try Program.run(["backup", "verify"] + opening).status == 1)
            // `--keep 2` has left the first backup, too.
            let time = try #require(refused.errors.firstMatch(of: /--to ([0-9T:.-]+)/)).output.1
            let rehearsed = try Program.run(["backup", "rehearse", "--to", String(time)] + opening)
            #expect(rehearsed.status == 0 && rehearsed.output.contains("about persons"), "\(rehearsed)")

            let number = try #require(try centre.records(territory: "KZ-75").last?["number"].text)
            try Self.copyKeys(of: centre, to: folder.path("new"))
            try Self.putKeys(folder.path("old-" + centre.name), at: centre)
            let failed = try centre.run(["node", "verify", "--json"]).json.list.filter { $0["passed"].flag == false }
            #expect(Set(["authority", "blocks"]).isSubset(of: failed.compactMap { $0["check"].text }), "\(failed)")
            try centre.start()
            #expect(try centre.nodeStatus()["unread_records"].integer ?? 0 > 0)
            try untilTrue("the check names both faults") {
                let check = try centre.run(["cluster", "check"])
                return ["keys of this node are older", "are incomplete"].allSatisfy(
                    (check.output + check.errors).contains)
            }
            #expect(try centre.run(["record", "show", number]).output.contains("INCOMPLETE"))
            let asked = ["--iin", "850707100017", "--basis", "case 1", "--purpose", "test"]
            #expect(try centre.json(["person", "find"] + asked)["unread_records"].exists)
            let month = String(Today.text(daysAgo: 0).prefix(7))
            for words in [
                ["account", "count"], ["record", "history", number], ["report", "run", "1-M", "--period", month],
                ["account", "list", "--changed", "--json"],
            ] {
                let answer = try centre.done(words)
                #expect(answer.errors.contains("INCOMPLETE"), "\(answer)")
            }
            #expect(try Self.unreadMetric(centre) > 0)
            let named = ["--surname", "Ахметов", "--name", "Ержан", "--birth", "1985-07-07"]
            for words in [["plan"], ["disclose", "--language", "en"], ["certify", "--language", "en"] + named] {
                let answer = try centre.run(["personal"] + words + asked)
                #expect(answer.output.contains("INCOMPLETE"), "\(answer)")
            }
            try untilTrue("the territory names the way out") {
                try seat.run(["node", "status"]).output.contains("restore it with a later backup of the keys")
            }

            try Self.putKeys(folder.path("new"), at: centre)
            try centre.start()
            #expect(try !centre.nodeStatus()["unread_records"].exists)
            #expect(try Self.unreadMetric(centre) == 0 && centre.done(["account", "count"]).errors.isEmpty)
            try Self.putKeys(folder.path("old-" + seat.name), at: seat)
            #expect(try seat.run(["node", "verify"]).output.contains("its key is wrong, or a byte has changed"))
            try seat.start()
            try untilTrue("the territory says why it is refused, and what it cannot read") {
                let status = try seat.run(["node", "status"]).output
                return status.contains("gets no new certificate") && status.contains("Records are incomplete here")
            }
        }

        @Test func aNewPasswordOrKeyOfBundlesAsksForABackupOfTheKeysButPreventsNoRestore() throws {
            let house = try BackupHouse()
            let centre = house.cluster.centre
            func isWarned(_ node: Seat) throws -> Bool {
                try node.run(["node", "status"]).output.contains("The last backup of the keys lacks later keys")
            }
            _ = try house.backUp(centre)
            #expect(try !isWarned(centre))
            _ = try centre.done(["bundle", "rekey"])
            #expect(try isWarned(centre))
            _ = try house.backUp(centre)
            #expect(try !isWarned(centre))
            _ = try SecondOfficer.Person("first", "dpo", at: centre)
            #expect(try isWarned(centre))

            _ = try centre.done(house.backupWords(centre, withKeys: false))
            let (restored, words) = try house.isLost(centre)
            let refused = try restored.run(words)
            #expect(refused.status == 1 && refused.errors.contains("--incomplete"), "\(refused)")
            let result = try restored.done(words + ["--incomplete"])
            #expect(result.errors.contains("can lack later passwords"), "\(result)")
        }

        /// Returns the value on which the alert `EsepUnreadRecords` rests.
        private static func unreadMetric(_ node: Seat) throws -> Int {
            let metrics = try RawHTTP.exchange(socket: node.socket, "GET", "/metrics").body
            let line = try #require(
                String(decoding: metrics, as: UTF8.self).firstMatch(of: /\nesep_unread_records (\d+)/))
            return try #require(Int(line.1))
        }

        private static let keyFiles = ["keyring.sqlite", "tls/cert.pem", "tls/authority.pem"]

        private static func copyKeys(of node: Seat, to folder: String) throws {
            node.stop()
            try FileManager.default.createDirectory(atPath: folder + "/tls", withIntermediateDirectories: true)
            for name in keyFiles + ["keyring.sqlite-wal"] {
                let path = node.directory + "/" + name
                let bytes = FileManager.default.fileExists(atPath: path) ? try TestFile.bytes(path) : []
                try TestFile.write(bytes, to: folder + "/" + name)
            }
            try node.start()
        }

        /// Stops the node, and replaces its keys and certificates.
        private static func putKeys(_ folder: String, at node: Seat) throws {
            node.stop()
            for name in keyFiles + ["keyring.sqlite-wal"] {
                try TestFile.write(try TestFile.bytes(folder + "/" + name), to: node.directory + "/" + name)
            }
        }
    }
}
