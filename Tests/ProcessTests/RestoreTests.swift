import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Territories whose directory was restored from a copy or lost (design, "Lost data").
    @Suite(.serialized) struct Restores {
        @Test func aShardRestoredFromYesterdaysCopyGetsTodaysEntriesBackAndGoesOn() throws {
            let house = try RestoreHouse(seed: 1)
            try house.registers("yesterday", 120)
            try house.isBackedUp()
            try house.registers("today", 90)
            try house.isRestored()
            try house.isSeatedAnew(2)
            try house.registers("after", 60)
            try house.seat.waitForEmptyBacklog()
            try house.everyNumberIsThereOnce()
            #expect(house.clerk.numbers.values.contains { $0.hasSuffix("-P2") }, "the second seat names itself")
        }

        @Test func aCopyPutBackGivesNoNumberUnderItsOldSeatAlsoWithoutALine() throws {
            let house = try RestoreHouse(seed: 5, throughLine: true)
            try house.registers("yesterday", 60)
            try house.isBackedUp()
            try house.registers("today", 40)
            house.line?.cut()
            try house.isRestored()
            let file = try house.file("at-once", 20)
            for _ in 1...2 {
                let refused = try house.seat.run(Clerk.words(file, attempt: 0))
                #expect(refused.status == 1 && refused.errors.contains("these files were copied here"), "\(refused)")
                #expect(
                    try house.seat.json(["node", "status"])["seating"]["next"].text?.contains("node moved") == true)
                // The refusal continues after a restart.
                house.seat.kill()
                try house.seat.start()
            }
            #expect(try house.seat.records().count == 60, "it shows what it has")
            let word = try house.seat.run(["node", "moved", "--sentence", "yes"])
            #expect(word.status == 1, "a node that runs is not spoken for: \(word)")
            try house.line?.mend()
            try house.isSeatedAnew(2)
            try untilTrue("it is taken", tries: 60) { try house.seat.run(Clerk.words(file, attempt: 0)).status == 0 }
            try house.take(file)
            try house.seat.waitForEmptyBacklog()
            try house.everyNumberIsThereOnce()
        }

        @Test func whatIsHandedInBeforeTheCentresFirstWordWaitsForIt() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            seat.stop()
            // The centre hangs: its machine accepts connections, but the process never answers.
            let centre = try #require(cluster.centre.node?.id)
            kill(centre, SIGSTOP)
            defer { kill(centre, SIGCONT) }
            try seat.start(isAwaited: false)
            try untilTrue("it answers: \(seat.log.suffix(2_000))") { try seat.run(["node", "status"]).status == 0 }
            let taken = try seat.register(try cluster.generate("KZ-75", count: 5, seed: 71))
            #expect(taken["accepted"].integer == 5, "\(taken)")
            #expect(seat.log.contains("issuing provisional numbers offline"), "\(seat.log.suffix(2_000))")
            kill(centre, SIGCONT)
            try seat.waitForEmptyBacklog()
        }

        @Test func aMovedDirectoryGoesOnUnderItsSeatOnItsOperatorsWord() throws {
            let house = try RestoreHouse(seed: 6)
            try house.registers("before", 30)
            house.seat.stop()
            let early = try house.seat.run(["node", "moved"])
            #expect(early.status == 1 && early.errors.contains("were not copied"), "\(early)")
            try house.isCopied()
            try house.isRestored(isNoticed: false)
            try house.registers("after", 30)
            try house.everyNumberIsThereOnce()
            #expect(house.clerk.numbers.values.allSatisfy { $0.hasSuffix("-P") }, "it is the seat it was")
        }

        @Test func whatARestoredShardWroteIsMovedUnderItsNewAuthor() throws {
            let house = try RestoreHouse(seed: 2, throughLine: true)
            try house.registers("yesterday", 100)
            try house.isBackedUp()
            try house.registers("today", 80)
            house.line?.cut()
            // A restored image of a whole machine cannot be recognised without the centre. So these documents get
            // numbers that were already assigned to others.
            try house.isRestored(isNoticed: false)
            let file = try house.file("unknowing", 50)
            let result = try house.seat.register(file)
            #expect(result["accepted"].integer == 50)
            try house.line?.mend()
            try house.isSeatedAnew(2)
            try house.registers("after", 40)
            try house.seat.waitForEmptyBacklog()
            try house.everyNumberIsThereOnce(also: 50)
            // Submitted again, these documents are duplicates and keep their present numbers.
            let again = try house.seat.run(
                ["register", "--kind", "auto", "--file", file, "--receipts", "\(file).again", "--json"])
            #expect(try again.json["duplicates"].integer == 50)
            let numbers = try Receipts.numbers("\(file).again")
            let atCentre = Set(try house.cluster.centre.confirmed().map(\.provisional))
            #expect(Set(numbers).count == 50)
            #expect(Set(numbers).isSubset(of: atCentre))
            #expect(numbers.allSatisfy { $0.hasSuffix("-P2") })
        }
    }
}

/// Centre with one territory, whose directory the tests copy and restore.
final class RestoreHouse {
    let cluster: TestCluster
    let seat: Seat
    let line: Line?
    private(set) var clerk = Clerk(territory: "KZ-75")
    private let seed: Int
    private var copy: String { cluster.folder.path("copy") }

    init(seed: Int, throughLine: Bool = false) throws {
        cluster = try TestCluster()
        self.seed = seed
        let port = Int(cluster.centreAddress.split(separator: ":").last ?? "") ?? 0
        line = throughLine ? try Line(to: port) : nil
        seat = try cluster.join("KZ-75", peer: line?.address)
    }

    func file(_ name: String, _ count: Int) throws -> String {
        let made = try cluster.generate(
            "KZ-75", count: count, seed: seed * 1_000 + name.utf8.reduce(0) { $0 + Int($1) })
        let file = cluster.folder.path(name + ".ndjson")
        try FileManager.default.moveItem(atPath: made, toPath: file)
        return file
    }

    /// Registers documents, keeps the receipts, and waits until the centre has the documents.
    func registers(_ name: String, _ count: Int) throws {
        let file = try file(name, count)
        try untilTrue("\(name) is taken", tries: 60) { try seat.run(Clerk.words(file, attempt: 0)).status == 0 }
        try clerk.take(file, attempt: 0)
        try seat.waitForEmptyBacklog()
    }

    func isBackedUp() throws {
        seat.stop()
        try isCopied()
        try seat.start()
    }

    func isCopied() throws {
        try? FileManager.default.removeItem(atPath: copy)
        try FileManager.default.copyItem(atPath: seat.directory, toPath: copy)
    }

    /// Replaces the directory by its copy and starts the node.
    ///
    /// - Parameter isNoticed: false to imitate a restored image of the whole machine, which the node cannot recognise.
    ///   An operator's confirmation with `esep node moved` has the same effect.
    func isRestored(isNoticed: Bool = true) throws {
        seat.stop()
        try FileManager.default.removeItem(atPath: seat.directory)
        try FileManager.default.copyItem(atPath: copy, toPath: seat.directory)
        if !isNoticed { try Self.isTakenForMoved(seat) }
        try seat.start()
    }

    static func isTakenForMoved(_ seat: Seat) throws {
        let asked = try seat.done(["node", "moved"]).output
        guard let sentence = asked.split(separator: "\"").dropFirst().first else {
            throw Child.Failure(description: "no sentence to type: \(asked)")
        }
        _ = try seat.done(["node", "moved", "--sentence", String(sentence)])
    }

    func take(_ file: String) throws { try clerk.take(file, attempt: 0) }

    /// Waits until the node serves under its new seat and has the complete downlink.
    func isSeatedAnew(_ number: Int) throws {
        try untilTrue("seat \(number), heard: \(seat.log.suffix(3_000))", tries: 600) {
            _ = try seat.nodeStatus()
            let log = seat.log
            return log.contains("seat \(number): restarting")
                && log.contains("the centre has been heard")
        }
    }

    /// Checks that centre and territory have the same numbers, and each of them once.
    ///
    /// - Parameter also: number of further documents for which the clerk has no valid number.
    func everyNumberIsThereOnce(also: Int = 0) throws {
        try untilTrue("\(seat.name) hears all confirmed numbers") {
            try seat.confirmedCount() >= clerk.acknowledged.count + also
        }
        let comparison = try Confirmed(centre: cluster.centre, seat: seat, territory: "KZ-75")
        #expect(comparison.missing(from: clerk.acknowledged) == [])
        #expect(comparison.faults == [])
        #expect(comparison.atCentre.count == clerk.acknowledged.count + also)
        #expect(Series.gaps(comparison.atCentre.keys) == [])
        print("compared: \(comparison.atCentre.count) numbers, each once at the centre and at \(seat.name)")
    }
}

extension ProcessTests.Restores {
    @Test func aSecondCopyIsFencedAndSaysWhyAndWhatItTookAloneIsAdopted() throws {
        let house = try RestoreHouse(seed: 3)
        try house.registers("before", 40)
        try house.isBackedUp()
        try house.registers("after", 30)
        // The copy runs without a line to the centre and registers other documents.
        let clone = try house.clone()
        try RestoreHouse.isTakenForMoved(clone)
        clone.extra = ["--peer", "127.0.0.1:1"]
        try clone.start()
        let file = try house.file("elsewhere", 25)
        #expect(try clone.register(file)["accepted"].integer == 25)
        clone.stop()
        clone.extra = []
        try clone.start()
        try untilTrue("the copy is fenced: \(clone.log.suffix(1_500))") {
            try clone.nodeStatus()["seating"]["state"].text == "fenced"
        }
        let status = try clone.json(["node", "status"])
        #expect(status["state"].text == "read-only")
        #expect(status["seating"]["sentence"].text?.contains("another copy") == true, "\(status)")
        #expect(status["seating"]["next"].text?.contains("esep node adopt") == true, "\(status)")
        #expect(try clone.run(Clerk.words(try house.file("refused", 5), attempt: 0)).status != 0)
        #expect(try clone.records().count == 65, "it shows what it has")
        clone.stop()
        // The original is not affected, and adopts the entries that only the copy has.
        try house.registers("later", 20)
        house.seat.stop()
        let place = ["--data", house.seat.directory, "--json"]
        // `bundle import --adopt` does the same as `node adopt`. It accepts a directory, but no bundle.
        let words = ["bundle", "import", "--adopt", clone.directory] + place
        let sealed = try Program.run(["bundle", "import", "--adopt", file] + place)
        #expect(sealed.status == 1 && sealed.errors.contains("whole directory of the fenced copy"), "\(sealed)")
        let trial = try Program.run(["node", "adopt", clone.directory] + place + ["--dry-run"])
        #expect(trial.status == 0, "\(trial)")
        let adopted = try Program.run(words)
        #expect(try adopted.json["entries"].integer == trial.json["entries"].integer, "\(adopted)")
        let again = try Program.run(words)
        #expect(try again.json["entries"].integer == 0, "each is taken over once: \(again)")
        try house.seat.start()
        try untilTrue("all is moved") {
            try house.seat.nodeStatus()["seating"]["waiting"].integer ?? 0 == 0
        }
        try house.seat.waitForEmptyBacklog()
        try house.everyNumberIsThereOnce(also: 25)
        let moved = try house.seat.run(Clerk.words(file, attempt: 9))
        #expect(try moved.json["duplicates"].integer == 25, "\(moved)")
    }

    @Test func aLostDiskIsRebuiltWholeFromTheCentre() throws {
        let house = try RestoreHouse(seed: 4)
        try house.registers("held", 150)
        let before = Set(try house.cluster.centre.confirmed().map(\.provisional))
        let rebuilt = try house.isLostAndRebuilt()
        try untilTrue("it is whole: \(rebuilt.log.suffix(2_000))", tries: 300) {
            try rebuilt.nodeStatus()["seating"]["state"].text == "restored"
        }
        try untilTrue("it has the confirmed numbers") { try rebuilt.confirmedCount() >= before.count }
        #expect(Set(try rebuilt.confirmed().map(\.provisional)) == before)
        // The keys came back, too: sealed data can be read, and repeated documents keep their numbers.
        let receipts = house.cluster.folder.path("again")
        let again = try rebuilt.run(
            [
                "register", "--kind", "auto", "--file", house.cluster.folder.path("held.ndjson"), "--receipts",
                receipts, "--json",
            ])
        #expect(try again.json["duplicates"].integer == 150, "\(again)")
        #expect(Set(try Receipts.numbers(receipts)) == house.clerk.acknowledged)
        let shown = try rebuilt.json(["record", "show", try #require(before.sorted().first)])
        #expect(!shown["fields"].names.isEmpty)
        let centre = try house.cluster.centre.status()["territories"][0]
        #expect(centre["seating"]["state"].text == "restored", "\(centre)")
    }
}

extension RestoreHouse {
    /// Returns a second node that uses a copy of the directory.
    func clone() throws -> Seat {
        let directory = cluster.folder.path("clone")
        try FileManager.default.copyItem(atPath: cluster.folder.path("copy"), toPath: directory)
        return Seat(name: "clone", directory: directory)
    }

    /// Deletes the directory, joins a new node with `--rebuild`, and starts it.
    func isLostAndRebuilt() throws -> Seat {
        seat.kill()
        try FileManager.default.removeItem(atPath: seat.directory)
        let rebuilt = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
        let joined = try Program.run(
            ["node", "join", "--rebuild", "--token", try cluster.token("KZ-75"), "--data", rebuilt.directory])
        guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
        try rebuilt.start()
        return rebuilt
    }
}
