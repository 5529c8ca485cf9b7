import Contract
import Foundation
import NodeBase
import Storage
import TestSupport
import Testing

extension ProcessTests {
    /// Opens the stores of released programs with the current one (`Tests/Archive/make` writes the archives).
    @Suite(.serialized) struct Archives {
        static let files =
            ["0.1.0", "3.0.0", "4.0.0", "5.0.0", "6.0.0"].map { "Tests/Archive/\($0).tar.gz" } + [
                "Tests/Archive/7.0.0.tar.xz"
            ]

        @Test func whatTheLastReleaseStoredOpensWholeAndGoesOn() throws {
            let found = try [".tar.gz", ".tar.xz"].flatMap { try Repository.files(under: "Tests/Archive", suffix: $0) }
            #expect(found == Self.files)
            try Self.open(StoredCluster(#require(Self.files.last)))
        }

        @Test func whatThePreviousReleaseStoredOpensWholeAndGoesOn() throws {
            try Self.open(StoredCluster(#require(Self.files.dropLast().last)))
        }

        @Test func whatTheFirstReleaseStoredOpensWholeAndGoesOn() throws { try Self.open(StoredCluster(Self.files[0])) }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func whatTheOtherReleasesStoredOpensWholeAndGoesOn() throws {
            for file in Self.files.dropFirst().dropLast(2) { try Self.open(StoredCluster(file)) }
        }

        /// The clocks are 500 days ahead, so the certificates of the archive have ended, and the last entry no longer
        /// confirms the centre's clock.
        @Test func anArchiveWorksAfterItsCertificatesHaveEnded() throws {
            let cluster = try StoredCluster(Self.files[0], daysLater: 500)
            let seat = cluster.territories[0]
            try cluster.renewCertificates()
            try RestoreHouse.isTakenForMoved(seat)
            try cluster.startCentre()
            try seat.start()
            for node in [cluster.centre, seat] {
                try untilTrue("the certificate of \(node.name) is valid") {
                    try node.json(["node", "status"])["certificate_days"].integer ?? 0 > 400
                }
            }
            let made = try cluster.run(
                ["generate", "--territory", "KZ-75", "--count", "5", "--seed", "1"], at: cluster.centre)
            let file = cluster.folder.path("later.ndjson")
            try TestFile.write(made.bytes, to: file)
            try untilTrue("\(seat.name) registers") { try seat.register(file)["accepted"].integer == 5 }
            try seat.waitForEmptyBacklog()
        }

        /// A cluster of release 0.1.0 began without three forms.
        private static func allFormsCanBeCounted(_ centre: Seat) throws {
            let forms = try centre.json(["report", "list"]).list
            #expect(forms.count >= 26 && forms.allSatisfy { $0["lacks"].text == nil })
        }

        /// Codes, rules and cards that the nation had enacted still decide which cards a territory accepts.
        private static func changesOfTheNationHold(_ cluster: StoredCluster) throws {
            let folder = cluster.folder.path("law")
            guard FileManager.default.fileExists(atPath: folder) else { return }
            let desk = try Desk(cluster.territories[0])
            for card in try TestFile.lines(folder + "/accepted.ndjson") { _ = try desk.register(card) }
            // The archives of release 6 and later have a closed load, and require the prefix of an ambiguous article.
            for code in ["V299"] + (cluster.level ?? 1 >= 6 ? ["D030", "V010"] : []) {
                #expect(try desk.refusal(TestFile.bytes(folder + "/refused-\(code).ndjson")) == [code])
            }
            let reasons = try desk.seat.done(["catalogue", "codes", "correction_reason"]).output
            #expect(reasons.contains("letter of a body") && reasons.contains("slip of the pen"), "\(reasons)")
        }

        /// Verifies a stopped node, in which every check must pass.
        private static func isWhole(_ seat: Seat) throws {
            let verified = try seat.run(["node", "verify"])
            #expect(verified.status == 0 && !verified.output.contains("DAMAGED"), "\(verified)")
        }

        /// Verifies a stopped centre whose registers can await a migration or a derivation. All other checks must pass.
        ///
        /// - Returns: true if the registers were compared, too.
        @discardableResult
        private static func logsAndBlocksAreWhole(_ centre: Seat) throws -> Bool {
            let verified = try centre.run(["node", "verify"])
            let rows = verified.output.split(separator: "\n").map { $0.split(separator: /[ ]{2,}/) }
            func checks(_ verdict: Substring) -> [Substring] {
                rows.filter { $0.dropFirst().first == verdict }.map { $0[0] }
            }
            let (good, skipped) = (checks("good"), checks("not compared"))
            #expect(!verified.output.contains("DAMAGED"), "\(verified)")
            #expect(Set(good).isSuperset(of: ["raft log", "group", "archive", "blocks"]), "\(verified)")
            #expect(Set(skipped).isSubset(of: ["accounts", "state", "next entries"]), "\(verified)")
            #expect(verified.status == (skipped.isEmpty ? 0 : 1), "\(verified)")
            return good.contains("accounts")
        }

        private static func open(_ cluster: StoredCluster) throws {
            let (centre, territories) = (cluster.centre, cluster.territories + cluster.partners)
            #expect(try logsAndBlocksAreWhole(centre) != cluster.needsMigration)
            for seat in territories { try isWhole(seat) }
            try cluster.renewCertificates()
            if cluster.endsSetup { try cluster.withholdPasswords() }

            // Each node runs alone first, so that its answers are those of the archive.
            for seat in territories {
                try RestoreHouse.isTakenForMoved(seat)
                try seat.start()
                try cluster.answersAreTheSame(at: seat)
                seat.stop()
            }
            try partnersPairOffline(cluster.partners)
            if let deriving = cluster.deriving { try derivationContinues(at: deriving, of: cluster) }
            if let reset = cluster.reset { try rollbackIsStillKnown(at: reset, of: cluster) }
            // The first release did not detect that files of the centre were copied. A centre that knows it was moved
            // first asks its territories for entries that it may lack. Bundles wait until all have answered.
            let wasMoved = try centre.run(["node", "moved"]).status == 0
            if wasMoved { try RestoreHouse.isTakenForMoved(centre) }
            try cluster.startCentre()
            if wasMoved { try personsAwaitATerritory(cluster) }
            try confirmDoubtedCards(of: cluster)
            try cluster.answersAreTheSame(at: centre)
            // This centre refuses queries without a basis.
            if cluster.level == 4 { #expect(try centre.run(["feed", "analysis"]).errors.contains("needs a basis")) }
            let imported = try centre.run([
                "bundle", "import", cluster.folder.path("kz-75.bundle"), "--receipt", cluster.folder.path("receipt"),
                "--json",
            ])
            #expect(try imported.json["outcome"].text == (wasMoved ? "waits" : "taken"), "\(imported)")
            for seat in territories where seat.node == nil { try seat.start() }
            if !cluster.partners.isEmpty { try destructionsFinish(at: centre) }
            if cluster.hasEnactedEdition { try Self.newNodeTakesTheEdition(of: cluster) }

            for (seed, seat) in territories.enumerated() { try registersMore(seat, of: cluster, seed: seed) }

            try StoredCluster.waitForUpgrade(of: centre)
            try Self.allFormsCanBeCounted(centre)
            try cluster.onlyChangedEntriesAreListed()
            try Self.changesOfTheNationHold(cluster)
            for seat in territories + [centre] { #expect(seat.stop() == 0) }
            for seat in [centre] + territories {
                _ = try seat.done(["node", "verify"])
                #expect(!FileManager.default.fileExists(atPath: seat.directory + "/tls/key.pem"), "\(seat.name)")
                for path in NodeDirectory(seat.directory).databases {
                    #expect(try PageFormat.hasChecksums(path), "\(path)")
                }
            }
            if cluster.hasBackups { try Self.backupsAndProofsAreGood(cluster) }
            if cluster.endsSetup { try setupEndsAndKeepsTheFigures(cluster) }
        }

        /// The stored operators and supervisors end the setup without a command, once they can sign in.
        private static func setupEndsAndKeepsTheFigures(_ cluster: StoredCluster) throws {
            let centre = cluster.centre
            let reports = cluster.recorded.filter {
                $0.node == centre.name && $0.words.starts(with: ["report", "run", "1-M"]) && $0.words.count == 5
            }
            func figures() throws -> [Int?] {
                try reports.flatMap { try centre.json($0.words)["figures"].list }.map { $0["value"].integer }
            }
            func senderCount() throws -> Int { try centre.json(["sender", "list"]).list.count }
            try cluster.startCentre()
            #expect(try centre.nodeStatus()["in_setup"].flag == true)
            let (before, registered) = (try figures(), try senderCount())
            #expect(centre.stop() == 0)

            try cluster.returnPasswords()
            try centre.start()
            try untilTrue("setup has ended") { try centre.nodeStatus()["in_setup"].flag != true }
            try StoredCluster.waitForUpgrade(of: centre)
            let refused = try centre.run(["account", "list", "--basis", "b", "--purpose", "p"])
            #expect(refused.status == 1 && refused.errors.contains("sign-in"), "\(refused)")
            #expect(try senderCount() > registered)
            #expect(try figures() == before && !before.isEmpty)
            #expect(centre.stop() == 0)
            try isWhole(centre)
        }

        /// The upgrade holds values about which the released program only warned, such as a fine above its limit. Their
        /// confirmation must bring back every recorded answer. References that it suspended stay held.
        private static func confirmDoubtedCards(of cluster: StoredCluster) throws {
            let words = ["held", "list", "--limit", "500", "--basis", "b", "--purpose", "p"]
            let held = try cluster.centre.json(words).list.filter { $0["holds"].text != "reference" }
            if cluster.level ?? 1 >= 6 {
                #expect(Set(held.map { $0["code"].text }).isSuperset(of: ["V202", "V502", "V606"]), "\(held)")
            }
            // The socket costs less than a run of the program for each card.
            for card in held.dropLast() {
                let request = HeldConfirmRequest(
                    number: try #require(card["number"].text), code: card["code"].text, field: card["field"].text,
                    seen: card["seen"].text, basis: "b")
                _ = try cluster.centre.exchange("POST", Contract.Operation.confirmHeld.path(), body: request.bytes)
            }
            guard let card = held.last else { return }
            let options = try ["code", "field", "seen"].flatMap { ["--" + $0, try #require(card[$0].text)] }
            let number = try #require(card["number"].text)
            _ = try cluster.centre.done(["held", "confirm", number, "--basis", "b"] + options)
        }

        /// The centre confirms the stored documents of a node and new ones.
        private static func registersMore(_ seat: Seat, of cluster: StoredCluster, seed: Int) throws {
            let centre = cluster.centre
            let territory = String(seat.name.uppercased().dropLast(2))
            var numbers = Set(try seat.offline(cluster.recorded))
            let file = cluster.folder.path("\(seat.name).ndjson")
            let made = try cluster.run(
                ["generate", "--territory", territory, "--count", "60", "--seed", "\(seed + 100)"], at: seat)
            try TestFile.write(made.bytes, to: file)
            #expect(try seat.register(file, receipts: file + ".receipts")["accepted"].integer == 60)
            numbers.formUnion(try Receipts.numbers(file + ".receipts"))
            for partner in cluster.partners where partner.name.uppercased().hasPrefix(territory) {
                numbers.formUnion(try partner.records().compactMap { $0["provisional"].text })
            }
            try seat.waitForEmptyBacklog()
            try untilTrue("\(seat.name) hears all") { try seat.confirmedCount() >= numbers.count }
            let comparison = try Confirmed(centre: centre, seat: seat, territory: territory)
            // The centre does not list a record that was joined to another one. Its number leads to that record.
            let joined = try comparison.missing(from: numbers).filter { number in
                let shown = try centre.json(["record", "show", number, "--basis", "b", "--purpose", "p"])
                return shown["provisional"].text != number
            }
            #expect(comparison.missing(from: numbers) == joined && joined.count <= cluster.joinCount)
            #expect(comparison.faults.filter { fault in !joined.contains { fault.hasPrefix($0 + " ") } } == [])
        }

        /// Partners pair with their stored keys, and copy the entry that only one of them has.
        private static func partnersPairOffline(_ partners: [Seat]) throws {
            for seat in partners { try seat.start() }
            for seat in partners {
                try untilTrue("\(seat.name) is paired") { try seat.nodeStatus()["copies"].integer == 2 }
            }
            try untilTrue("the partners have the same records") {
                let lists = try partners.map { try $0.records().compactMap { $0["provisional"].text }.sorted() }
                return lists.first == lists.last
            }
            for seat in partners { #expect(seat.stop() == 0) }
        }

        /// The partners were offline during the last destruction, and confirm it now.
        private static func destructionsFinish(at centre: Seat) throws {
            try untilTrue("all nodes have confirmed the destructions") {
                let matters = try centre.json(["personal", "status"]).list.filter { $0["state"].text == "destroyed" }
                return !matters.isEmpty && matters.allSatisfy { $0["destroyed_everywhere"].flag == true }
                    && !matters.contains { $0["fingerprints_kept"].flag == true }
            }
        }

        private static func derivationContinues(at centre: Seat, of cluster: StoredCluster) throws {
            try cluster.run(["cert", "renew"], at: centre)
            try RestoreHouse.isTakenForMoved(centre)
            try StoredCluster.start(centre: centre)
            try cluster.answersAreTheSame(at: centre)
            if cluster.level ?? 1 >= 6 {
                try untilTrue("the check names the rejected batch") {
                    try centre.run(["cluster", "check", "--json"]).output.contains("sending (KZ-75): planted")
                }
            }
            #expect(centre.stop() == 0)
            try isWhole(centre)
        }

        /// No territory connects, so only the stored proof can cause the warning.
        private static func rollbackIsStillKnown(at centre: Seat, of cluster: StoredCluster) throws {
            try cluster.run(["cert", "renew"], at: centre)
            try centre.start()
            try untilTrue("the centre warns of its rollback") {
                try centre.nodeStatus()["warnings"].list.compactMap(\.text).joined().contains("reset to an older state")
            }
            #expect(centre.stop() == 0)
            try logsAndBlocksAreWhole(centre)
        }

        /// A moved centre answers questions about persons as soon as one territory has reported.
        private static func personsAwaitATerritory(_ cluster: StoredCluster) throws {
            let question = ["account", "list", "--basis", "b", "--purpose", "p"]
            let refused = try cluster.centre.run(question)
            #expect(
                refused.status == 1 && refused.errors.contains("as soon as one territory has reported"), "\(refused)")
            // This territory has nothing to send, so the recorded answers still hold.
            try cluster.territories[1].start()
            try untilTrue("the centre answers questions about persons") { try cluster.centre.run(question).status == 0 }
        }

        /// The registers of a restored centre can be compared only after its migration and the derivation.
        private static func restoredCentreIsWhole(_ centre: Seat) throws {
            if try logsAndBlocksAreWhole(centre) { return }
            try StoredCluster.configure(centre, "listen", "127.0.0.1:\(try Ports.free())")
            try StoredCluster.configure(centre, "centre", [String]())
            try RestoreHouse.isTakenForMoved(centre)
            try StoredCluster.start(centre: centre)
            #expect(centre.stop() == 0)
            try isWhole(centre)
        }

        /// Proofs and backups of a released program are good. A restored territory continues under a new seat.
        private static func backupsAndProofsAreGood(_ cluster: StoredCluster) throws {
            let proofs = cluster.folder.path("proofs")
            let checked = try Program.run([
                "journal", "check-proof", "\(proofs)/record.txt", "--head", "\(proofs)/head.txt", "--authority",
                "\(proofs)/authority.pem",
            ])
            #expect(checked.status == 0, "\(checked)")
            func restored(_ node: Seat) throws -> Seat {
                let seat = Seat(name: node.name, directory: cluster.folder.path("restored-\(node.name)"))
                let folder = cluster.folder.path("backups")
                let keys = ["--key", "\(folder)/backup.key", "--keys", "\(folder)/\(node.name).keys"]
                try cluster.run(["backup", "restore", "\(folder)/\(node.name)"] + keys, at: seat)
                seat.environment = cluster.clock
                return seat
            }
            try restoredCentreIsWhole(restored(cluster.centre))
            let seat = try restored(cluster.territories[1])
            try isWhole(seat)
            seat.extra = cluster.territories[1].extra
            try cluster.centre.start()
            let file = cluster.folder.path("restored.ndjson")
            let made = try cluster.run(
                ["generate", "--territory", "KZ-10", "--count", "5", "--seed", "7"], at: cluster.centre)
            try TestFile.write(made.bytes, to: file)
            try seat.start()
            try untilTrue("the restored node registers") { try seat.register(file)["accepted"].integer == 5 }
            try seat.waitForEmptyBacklog()
            for node in [seat, cluster.centre] { #expect(node.stop() == 0) }
        }

        /// An edition that a released program enacted holds at a node that joins with the current program.
        private static func newNodeTakesTheEdition(of cluster: StoredCluster) throws {
            let issued = try cluster.centre.done(["cluster", "token", "--role", "territory", "--territory", "KZ-39"])
            let token = String(issued.output.prefix { !$0.isNewline })
            let seat = Seat(name: "kz-39-1", directory: cluster.folder.path("kz-39-1"))
            try cluster.run(["node", "join", "--token", token, "--name", seat.name], at: seat)
            seat.environment = cluster.clock
            try seat.start()
            try untilTrue("\(seat.name) has the edition of 2040") {
                try seat.done(["catalogue", "editions"]).output.contains("2040-01-01")
            }
            #expect(seat.stop() == 0)
        }
    }
}
