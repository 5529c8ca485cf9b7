import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Restores at both ends while the territory has no line. Bundles carry the messages of the line.
    @Suite(.serialized) struct Sticks {
        @Test func aRestoredNodeGetsItsSeatAndItsFormerLogInOneTrip() throws {
            let house = try BackupHouse()
            let (centre, stick) = (house.cluster.centre, Stick(house))
            try stick.cutLine(of: house.seat)
            try house.registers(20, seed: 1)
            _ = try house.backUp(house.seat)
            try house.registers(10, seed: 2)
            let late = try stick.export(house.seat)
            _ = try stick.carry(late, to: centre)
            let listed = try #require(try centre.json(["territory", "list"]).list.first)
            #expect(listed["report"]["backup"]["succeeded_at"].text != nil, "\(listed)")
            #expect(listed["state"].text == "away" && listed["backlog"].integer == 0, "\(listed)")

            let restored = try house.isLostAndRestored(house.seat)
            try stick.cutLine(of: restored)
            let request = try stick.export(restored)
            // The copy has the key that opens the receipt.
            restored.stop()
            let copy = Seat(name: "copy", directory: house.cluster.folder.path("copy"))
            try FileManager.default.copyItem(atPath: restored.directory, toPath: copy.directory)
            for node in [restored, copy] { try stick.cutLine(of: node) }
            let lost = try stick.carry(request, to: centre)
            #expect(lost.answer["next"].text?.contains("seat 2") == true, "\(lost.answer)")
            // The first receipt does not arrive. The second one has the same seat.
            let receipt = house.cluster.folder.path("again.receipt")
            _ = try centre.done(["bundle", "receipt", "--territory", "KZ-75", "--to", receipt])
            let refused = try copy.run(["bundle", "import", receipt])
            #expect(refused.status == 1 && refused.errors.contains("has requested the seat"), "\(refused)")
            for _ in 1...2 { #expect(try restored.json(["bundle", "import", receipt])["next"].text == "") }
            #expect(try restored.records().count == 30, "the cards after the backup are back")
            #expect(try restored.json(["node", "status"])["seating"]["state"].text == "restored")

            try house.registers(10, seed: 3, at: restored)
            #expect(try centre.run(["bundle", "import", late]).status == 0)
            try stick.trip(restored, centre)
            try house.everyNumberIsThereOnce(at: restored, centre)
            #expect(try restored.confirmed().filter { $0.provisional.hasSuffix("-P2") }.count == 10)
            // The copy can be restarting when it gets a receipt, or when its status is read.
            try untilTrue("the copy is fenced", tries: 3) {
                if try copy.nodeStatus()["seating"]["state"].text == "fenced" { return true }
                try stick.trip(copy, centre)
                return try copy.nodeStatus()["seating"]["state"].text == "fenced"
            }
        }

        @Test func aRestoredNodeDeliversItsCardsBeforeItsLogEnds() throws {
            let house = try BackupHouse()
            let (centre, stick) = (house.cluster.centre, Stick(house))
            try stick.cutLine(of: house.seat)
            try house.registers(300, seed: 4)
            _ = try house.backUp(house.seat)
            let restored = try house.isLostAndRestored(house.seat)
            try stick.cutLine(of: restored)
            let files = try Bundles.export(restored, house.cluster.folder.path("parts"), maxSize: "64K")
            try #require(files.count > 1)
            let early = try stick.carry(files[0], to: centre)
            #expect(early.answer["next"].text?.contains("Import the missing files") == true, "\(early.answer)")
            let waiting = try restored.json(["bundle", "import", early.receipt])
            #expect(waiting["next"].text?.contains("One more trip") == true, "\(waiting)")

            let receipt = house.cluster.folder.path("whole.receipt")
            _ = try centre.done(["bundle", "import", "--receipt", receipt] + files.reversed())
            _ = try restored.done(["bundle", "import", receipt])
            try house.registers(5, seed: 5, at: restored)
            try stick.trip(restored, centre)
            try house.everyNumberIsThereOnce(at: restored, centre)
        }

        /// The image of a whole machine shows no sign of a copy. Only a receipt reveals it.
        @Test(.enabled(if: LongRun.isWanted, LongRun.reason)) func anImageThatRegisteredOtherCardsMovesThemToANewSeat()
            throws
        {
            let house = try BackupHouse()
            let (centre, stick) = (house.cluster.centre, Stick(house))
            try stick.cutLine(of: house.seat)
            try house.registers(10, seed: 6)
            _ = try house.backUp(house.seat)
            try house.registers(10, seed: 7)
            try stick.trip(house.seat, centre)
            let restored = try house.isLostAndRestored(house.seat)
            try RestoreHouse.isTakenForMoved(restored)
            try stick.cutLine(of: restored)
            _ = try restored.register(try house.cluster.generate("KZ-75", count: 5, seed: 8))

            let refused = try centre.run(["bundle", "import", try stick.export(restored)])
            #expect(refused.status == 1 && refused.errors.contains("esep bundle receipt"), "\(refused)")
            let receipt = house.cluster.folder.path("first.receipt")
            _ = try centre.done(["bundle", "receipt", "--territory", "KZ-75", "--to", receipt])
            #expect(try restored.json(["bundle", "import", receipt])["next"].text?.contains("new seat") == true)
            try stick.trip(restored, centre)
            try untilTrue("the cards are moved") {
                try restored.nodeStatus()["seating"]["state"].text == "restored"
            }
            try stick.trip(restored, centre)
            #expect(Set(try centre.confirmed().map(\.provisional)).count == 25)
            #expect(try restored.confirmed().count == 25)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aRestoredCentreGetsNumbersAndAnEditionBackInTwoTrips() throws {
            let house = try BackupHouse()
            let (seat, stick) = (house.seat, Stick(house))
            _ = try house.backUp(house.cluster.centre)
            let iins = try LostEditions.registerWanted(underNewEditionAt: seat, of: "KZ-75", house)
            try untilTrue("all numbers are confirmed") { try seat.confirmedCount() == 40 }
            let numbers = try seat.confirmed().map(\.number)
            try stick.cutLine(of: seat)
            try house.registers(5, seed: 9)
            let old = try stick.export(seat)
            let ofLostCentre = try stick.carry(old, to: house.cluster.centre).receipt

            let centre = try house.isLostAndRestored(house.cluster.centre)
            try RestoreHouse.isTakenForMoved(centre)
            try centre.start()
            let first = try stick.carry(old, to: centre, status: 2)
            #expect(first.answer["next"].text?.contains("One more trip") == true, "\(first.answer)")
            #expect(try seat.json(["bundle", "import", first.receipt])["next"].text?.contains("One more trip") == true)
            for receipt in [first.receipt, ofLostCentre] {
                let refused = try seat.run(["bundle", "import", receipt])
                #expect(refused.status == 1 && refused.errors.contains("this node has deleted"), "\(refused)")
            }
            #expect(try stick.trip(seat, centre)["next"].text == "")
            try LostEditions.expectFound(iins, at: centre, from: seat)
            #expect(try centre.json(["territory", "list"]).list.first?["seating"]["state"].text == nil)
            let (there, here) = (try centre.confirmed().map(\.number), try seat.confirmed().map(\.number))
            #expect(Set(there).count == 45 && Set(there).isSuperset(of: numbers) && Set(there) == Set(here))
        }
    }
}

/// Carrier of files between a territory and the centre.
final class Stick {
    private let house: BackupHouse
    private var files = 0

    init(_ house: BackupHouse) { self.house = house }

    private func path(_ kind: String) -> String {
        files += 1
        return house.cluster.folder.path("\(files).\(kind)")
    }

    /// Starts a node with an address at which no centre listens.
    func cutLine(of node: Seat) throws {
        node.stop()
        node.extra = ["--peer", "127.0.0.1:\(try Ports.free())"]
        try node.start()
    }

    func export(_ node: Seat) throws -> String {
        let file = path("bundle")
        _ = try node.done(["bundle", "export", "--to", file])
        return file
    }

    func carry(_ bundle: String, to centre: Seat, status: Int32 = 0) throws -> (answer: Reading, receipt: String) {
        let receipt = path("receipt")
        let result = try centre.run(["bundle", "import", bundle, "--receipt", receipt, "--json"])
        try #require(result.status == status, "\(result)")
        return (try result.json, receipt)
    }

    /// Carries a bundle to the centre and its receipt back. Returns the answer of the territory.
    @discardableResult
    func trip(_ node: Seat, _ centre: Seat) throws -> Reading {
        try node.json(["bundle", "import", try carry(try export(node), to: centre).receipt])
    }
}
