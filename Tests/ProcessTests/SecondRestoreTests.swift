import Foundation
import TestSupport
import Testing

extension ProcessTests.Backups {
    /// Each restored centre seats a node that the other one never knows.
    @Test func aSecondRestoreOfOneBackupGivesOtherNumbersAndGetsTheCardsOfTheFirst() throws {
        let house = try BackupHouse()
        let centre = house.cluster.centre
        try house.registers(5, seed: 31)
        try untilTrue("the cards are confirmed") { try house.seat.confirmedCount() == 5 }
        _ = try house.backUp(centre)
        let (restored, words) = try house.isLost(centre)
        house.seat.kill()
        var old = house.seat
        for round in 1...2 {
            _ = try restored.done(words)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            let heir = try house.joins("kz-75-\(round + 1)", at: restored, ["--rebuild"])
            _ = try heir.done(["node", "adopt", old.directory])
            try heir.start()
            try restored.waitForLostDecisions()
            try house.registers(5, seed: 31 + round, at: heir)
            try untilTrue("all cards are at the centre: \(heir.log.suffix(2_000))", tries: 600) {
                try restored.confirmedCount() == 5 + 5 * round
            }
            for node in [heir, restored] { node.kill() }
            try FileManager.default.removeItem(atPath: restored.directory)
            old = heir
        }
    }
}
