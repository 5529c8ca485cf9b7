import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Territories with more than one running node.
    @Suite struct Seats {
        @Test func aBackupThatIsStartedForATestIsFencedAndTheRunningNodeContinues() throws {
            let house = try BackupHouse()
            try house.registers(10, seed: 1)
            try house.seat.waitForEmptyBacklog()
            _ = try house.backUp(house.seat)
            let copy = try restore(house.seat, as: "test", house)
            try copy.start()
            try untilTrue("the copy is fenced") { try copy.nodeStatus()["seating"]["state"].text == "fenced" }
            try house.registers(10, seed: 2)
            try house.everyNumberIsThereOnce(at: house.seat, house.cluster.centre)
            #expect(try states(house.cluster) == ["kz-75-1 1 connected"])
            let told = try house.cluster.centre.status()["territories"].list.first?["seating"]
            #expect(told?["state"].text == "cloned" && told?["next"].text?.contains("esep node adopt") == true)
        }

        @Test func twoNodesOfATerritoryAreListedAwaitedRestoredAndClosedEachAlone() throws {
            let house = try BackupHouse()
            let (cluster, centre, first) = (house.cluster, house.cluster.centre, house.seat)
            try house.registers(10, seed: 1)
            try first.waitForEmptyBacklog()
            _ = try house.backUp(first)
            let second = try house.joins("kz-75-2", at: centre)
            let complete = ["report", "run", "1-M", "--period", Ended.month.name, "--complete"]
            #expect(try centre.run(complete).errors.contains("KZ-75 (kz-75-2: nothing yet)"))
            try second.start()

            // The older node is restored. It ends its own log alone.
            first.kill()
            let restored = try restore(first, as: "restored", house)
            try restored.start()
            try untilTrue("both are in use") { try states(cluster) == ["kz-75-1 3 connected", "kz-75-2 2 connected"] }
            try untilTrue("the form is complete") { try centre.run(complete).status == 0 }
            try untilTrue("its log is back") { try restored.nodeStatus()["seating"]["state"].text == "restored" }

            // A node loses its line, and the centre restarts.
            second.stop()
            centre.stop()
            try centre.start()
            try untilTrue("one is away") { try states(cluster) == ["kz-75-1 3 connected", "kz-75-2 2 away"] }
            let listed = try centre.status()["territories"].list
            #expect(listed.allSatisfy { $0["last_contact_seconds"].integer != nil })
            #expect(try !centre.done(["territory", "list"]).output.contains("territories offline."))
            let scraped = try RawHTTP.exchange(socket: centre.socket, "GET", "/metrics")
            let metrics = String(decoding: scraped.body, as: UTF8.self)
            #expect(metrics.contains("esep_territory_connected{territory=\"KZ-75\",node=\"kz-75-2\",seat=\"2\"} 0"))

            let unknown = try centre.run(["territory", "reseat", "KZ-75", "--node", "kz-75-9"] + Acts.grounds)
            #expect(unknown.status == 1 && unknown.errors.contains("has no single node kz-75-9"), "\(unknown)")
            _ = try centre.done(["territory", "reseat", "KZ-75", "--node", "kz-75-2"] + Acts.forced + Acts.grounds)
            #expect(try states(cluster) == ["kz-75-1 3 connected"])

            // A new node continues the closed log, and another one replaces the restored node alone.
            let fourth = try house.joins("kz-75-4", at: centre)
            try fourth.start()
            let fifth = try house.joins("kz-75-5", at: centre, ["--replace", "kz-75-1"])
            try fifth.start()
            try untilTrue("both are in use") { try states(cluster) == ["kz-75-5 5 connected", "kz-75-4 4 connected"] }
            for node in [fourth, fifth] {
                try untilTrue("its logs are back") { try node.nodeStatus()["seating"]["state"].text == "restored" }
            }
            try house.everyNumberIsThereOnce(at: fifth, centre)
        }

        private func restore(_ node: Seat, as name: String, _ house: BackupHouse) throws -> Seat {
            let copy = Seat(name: name, directory: house.cluster.folder.path(name))
            _ = try copy.done([
                "backup", "restore", house.backups(of: node), "--key", house.cluster.folder.path("backup.key"),
                "--keys", house.keys(of: node),
            ])
            return copy
        }

        /// Returns name, seat and state of each listed node.
        private func states(_ cluster: TestCluster) throws -> [String] {
            try cluster.centre.status()["territories"].list.map {
                "\($0["node"].text ?? "") \($0["seat"].integer ?? 0) \($0["state"].text ?? "")"
            }
        }
    }
}
