import Foundation
import TestSupport
import Testing

extension ProcessTests.Backups {
    /// The centre is restored from a backup. The territory's machine fails before it has sent again what the centre
    /// lacks, and its disk is found after another node has replaced it.
    @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
    func numbersOnPapersFindTheirCardsAfterARestoreARebuildAndAnAdoption() throws {
        let house = try BackupHouse()
        let (centre, seat) = (house.cluster.centre, house.seat)
        try house.registers(10, seed: 21)
        _ = try house.backUp(centre)
        try house.registers(40, seed: 22)
        try untilTrue("every number is told") { try seat.confirmedCount() == 50 }
        let papers = try seat.confirmed().sorted { $0.number < $1.number }
        let fields = try papers.map { try seat.json(["record", "show", $0.number])["fields"].description }

        let restored = try house.isLostAndRestored(centre)
        try RestoreHouse.isTakenForMoved(restored)
        seat.kill()
        try restored.start()
        let heir = try house.joins("kz-75-2", at: restored, ["--rebuild"])
        _ = try heir.done(["node", "adopt", seat.directory])
        try heir.start()
        try restored.waitForLostDecisions()
        try untilTrue("all cards are back: \(heir.log.suffix(2_000))", tries: 600) {
            try heir.confirmedCount() == 50
        }
        #expect(try Set(restored.confirmed().map(\.number)) == Set(papers.map(\.number)))
        for (paper, fields) in zip(papers, fields).suffix(3) {
            for (node, number) in [restored, heir].flatMap({ [($0, paper.number), ($0, paper.provisional)] }) {
                let shown = try node.json(["record", "show", number])
                #expect(shown["number"].text == paper.number && shown["fields"].description == fields, "\(number)")
                #expect(shown["former_numbers"].list.compactMap(\.text) == [paper.provisional], "\(shown)")
            }
        }
        let moved = try heir.nodeStatus()["seating"]["moved"].list.compactMap { $0["former_number"].text }
        #expect(Set(moved) == Set(papers.map(\.provisional)), "\(moved)")
    }
}
