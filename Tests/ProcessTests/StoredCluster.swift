import Contract
import Foundation
import Law
import NodeBase
import Storage
import TestSupport
import Testing

/// An unpacked archive: the directories of its nodes, and the answers of the released program.
final class StoredCluster {
    struct Question {
        var node: String
        var words: [String]
        var answer: [Reading]
    }

    let folder: TemporaryFolder
    let centre: Seat
    let territories: [Seat]
    /// The two nodes of a further territory; empty before release 5.
    let partners: [Seat]
    /// The centre of another cluster, stored with a derivation pending; nil before release 5.
    let deriving: Seat?
    /// An earlier image of the centre, stored between a detected rollback and the recovery; nil before release 6.
    let reset: Seat?
    let recorded: [Question]
    /// Environment that sets the clock of a process. Entries begin and end on their days, so the recorded answers hold
    /// only on the day of the archive.
    let clock: [String: String]
    private let clockLibrary: ShimLibrary
    private let file: String
    private var withheldPasswords: [(name: String, wrapped: [UInt8])] = []

    /// - Parameter daysLater: days between the last write to the archive and the clock of its nodes.
    init(_ file: String, daysLater: Int = 0) throws {
        self.file = file
        let folder = try TemporaryFolder()
        self.folder = folder
        let lastWrite = try Self.unpack(file, into: folder)
        clockLibrary = try ShimLibrary("clock")
        let ahead = Int(lastWrite.timeIntervalSinceNow) + 60 + daysLater * 86_400
        clock = ["LD_PRELOAD": clockLibrary.path, "ESEP_CLOCK_AHEAD": "\(ahead)"]
        let address = "127.0.0.1:\(try Ports.free())"
        centre = Seat(name: "centre-1", directory: folder.path("centre-1"))
        territories = ["kz-75-1", "kz-10-1"].map { Seat(name: $0, directory: folder.path($0)) }
        let questions = try Self.questions(folder.path("answers"))
        let nodes = Set(questions.map(\.node)).sorted().map { Seat(name: $0, directory: folder.path($0)) }
        recorded = questions
        partners = nodes.filter { $0.name.hasPrefix("kz-59-") }
        deriving = nodes.first { $0.name == "deriving" }
        let image = Seat(name: "reset", directory: folder.path("reset"))
        reset = FileManager.default.fileExists(atPath: image.directory) ? image : nil
        for seat in [centre, image] + territories + nodes { seat.environment = clock }
        for seat in territories + partners { seat.extra = ["--peer", address] }
        try Self.configure(centre, "listen", address)
        for case let seat? in [deriving, reset] {
            try Self.configure(seat, "listen", "127.0.0.1:\(try Ports.free())")
        }
        if !partners.isEmpty {
            let link = "127.0.0.1:\(try Ports.free())"
            try Self.configure(partners[0], "listen", link)
            try Self.configure(partners[1], "partner", link)
        }
    }

    /// Returns the time of the newest file. It comes from the listing, because `TEST_CLOCK` shifts the times of files.
    private static func unpack(_ file: String, into folder: TemporaryFolder) throws -> Date {
        let (packed, listing) = (Repository.root.appendingPathComponent(file).path, folder.path("listing"))
        let listed = ["-vv", "--utc", "--full-time", "--index-file", listing]
        let tar = try Child("/usr/bin/env", ["tar", "--extract", "--file", packed, "-C", folder.url.path] + listed)
        guard tar.wait(seconds: 60) == 0 else { throw Child.Failure(description: "\(file) is not unpacked") }
        let times = try TestFile.lines(listing).map { line in
            let words = String(decoding: line, as: UTF8.self).split(separator: " ")
            return try Date(words.dropFirst(3).prefix(2).joined(separator: "T") + "Z", strategy: .iso8601)
        }
        return try #require(times.max())
    }

    /// Runs a command that reads its own clock, and throws if it fails.
    @discardableResult
    func run(_ words: [String], at seat: Seat) throws -> Program.Result {
        let result = try Program.run(words + ["--data", seat.directory], environment: clock)
        guard result.status == 0 else { throw Child.Failure(description: "\(seat.name): \(result)") }
        return result
    }

    /// Edits the node's address, as an operator may.
    static func configure(_ seat: Seat, _ member: String, _ address: Any) throws {
        let path = seat.directory + "/node.json"
        var members = try JSONSerialization.jsonObject(with: Data(try TestFile.bytes(path))) as? [String: Any] ?? [:]
        members[member] = address
        try TestFile.write(try JSONSerialization.data(withJSONObject: members), to: path)
    }

    /// Renews the certificates of all nodes while the centre is stopped. They end 403 days after the archive was made.
    func renewCertificates() throws {
        let files = (territories + partners).map { ["--file", $0.directory + "/tls/cert.pem"] }
        for file in [[]] + files { try run(["cert", "renew"] + file, at: centre) }
    }

    /// True if the stored officers end the setup after an upgrade: two operators and two supervisors with IINs.
    var endsSetup: Bool { level ?? 1 >= 6 }

    /// Takes the officers' passwords out of the stopped centre's keyring, so that the cluster stays in setup. The
    /// archive has only their hashes, and after setup the recorded queries would need a sign-in.
    func withholdPasswords() throws {
        let keyring = try Storage.Connection(path: NodeDirectory(centre.directory).keyring)
        let (passwords, pattern) = ("FROM secrets WHERE name LIKE ?", Keyring.credentialPrefix + "%")
        withheldPasswords = try keyring.rows("SELECT name, wrapped " + passwords, pattern) {
            (name: $0.text(0), wrapped: $0.bytes(1))
        }
        try keyring.statement("DELETE " + passwords).run(pattern)
        try keyring.close()
    }

    func returnPasswords() throws {
        let keyring = try Storage.Connection(path: NodeDirectory(centre.directory).keyring)
        for (name, wrapped) in withheldPasswords {
            try keyring.statement("INSERT INTO secrets(name, wrapped) VALUES(?, ?)").run(name, wrapped)
        }
        try keyring.close()
    }

    func startCentre() throws { try Self.start(centre: centre) }

    /// Starts the centre and confirms its clock. Without that, it does not lead 400 days after its last entry. Then
    /// waits until its upgrade is complete.
    static func start(centre: Seat) throws {
        try centre.start()
        _ = try centre.done(["node", "trust-clock"])
        try waitForUpgrade(of: centre)
    }

    /// Waits until a member of the centre has a current store, and has derived all cards again.
    static func waitForUpgrade(of member: Seat) throws {
        try untilTrue("\(member.name) has derived its rows: \(member.log.suffix(2_000))", seconds: 180) {
            let status = try member.nodeStatus()
            return status["upgrade"].text == "current" && status["level"].integer == Int(Release.level)
                && status["derived_percent"].integer == nil
        }
    }

    private static func questions(_ folder: String) throws -> [Question] {
        let files = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasSuffix(".question") }
        return try files.sorted().map { name in
            let path = folder + "/" + name
            let words = try TestFile.lines(path).map { String(decoding: $0, as: UTF8.self) }
            let answer = try TestFile.lines(path.replacingOccurrences(of: ".question", with: ".answer"))
            return Question(node: words[0], words: Array(words.dropFirst()), answer: try answer.map { try Reading($0) })
        }
    }

    /// Major version of the program that wrote the archive; nil for the first release.
    var level: Int? {
        (try? TestFile.lines(folder.path("answers/level")).first).flatMap { Int(String(decoding: $0, as: UTF8.self)) }
    }

    /// True if the centre's stores are migrated when they are opened for writing.
    var needsMigration: Bool { level != Int(Release.level) }

    var hasBackups: Bool { FileManager.default.fileExists(atPath: folder.path("backups")) }

    /// True if the released program enacted an edition.
    var hasEnactedEdition: Bool { journalActions.contains("edition.enacted") }

    /// Number of records that the released program joined to other records.
    var joinCount: Int { journalActions.filter { $0.hasPrefix("record.join ") }.count }

    private var journalActions: [String] {
        recorded.filter { $0.words.first == "journal" }.flatMap(\.answer).flatMap(\.list)
            .compactMap { $0["action"].text }
    }

    /// Members that depend on the time or log position of the query, findings and unfinished periods, which depend on
    /// the day, the mark of an officer who looks at many persons on one day, as this test does, the numbers of kinds
    /// and rules, which can grow, and the names of figures, which are texts for people.
    private static let moving: Set = [
        "age_seconds", "findings", "freshness", "kinds", "label", "moment", "position", "present_position", "rules",
        "unfinished", "unusual",
    ]

    /// Repeats the recorded queries. Answers may have new members, but every recorded member must have the same value.
    func answersAreTheSame(at seat: Seat) throws {
        let asked = recorded.filter { $0.node == seat.name }
        #expect(!asked.isEmpty)
        var commands: Set<ArraySlice<String>> = []
        for question in asked {
            // The first query of each command runs the program. Further ones use the socket if they can.
            let target = commands.insert(question.words.prefix(2)).inserted ? nil : Self.target(of: question.words)
            let (now, errors) = try Self.answer(to: question, target: target, at: seat)
            // Each start adds lines to the journal.
            let grows = question.words.first == "journal"
            #expect(grows ? now.count >= question.answer.count : now.count == question.answer.count)
            for (old, new) in zip(question.answer, now) {
                if question.words.first == "account" {
                    #expect(new.list.allSatisfy { $0["number"].text?.isEmpty == false }, "programs open each entry")
                    let now = Self.accounts(new)
                    let was = Self.withOwnCards(Self.accounts(old), now)
                    // An object of counts may have new members. A list has the same accounts.
                    let compared = old.names.isEmpty ? now : now.filter { was[$0.key] != nil }
                    // Level 4 ends the entries of a case that a CR-2 has ended. They were open before.
                    var ended = Set(now.filter { $0.value.hasPrefix("\"TERM-") }.keys)
                    // Entries of blocked persons are left out. Earlier releases listed them without a name.
                    if errors.contains("Entries of blocked persons are left out") {
                        ended.formUnion(was.filter { now[$0.key] == nil && $0.value.hasSuffix(" \"\"") }.keys)
                    }
                    // The count of open entries on account 1 falls with them.
                    if question.words.contains("count"), level ?? 1 < 4, let count = now["1"].flatMap({ Int($0) }) {
                        #expect(was["1"].flatMap { Int($0) }.map { (0...2).contains($0 - count) } == true)
                        ended.insert("1")
                    }
                    // Administrative penalties end by time, so their count falls as the archive ages.
                    if question.words.contains("count"), let count = now["6"].flatMap({ Int($0) }) {
                        #expect(was["6"].flatMap { Int($0) }.map { ($0 / 2...$0).contains(count) } == true)
                        ended.insert("6")
                    }
                    let others = compared.filter { !ended.contains($0.key) }
                    #expect(others == was.filter { !ended.contains($0.key) }, "\(file): esep \(question.words)")
                    continue
                }
                // A form and an article are known by their keys. Their names are texts for people.
                var moving = Self.moving.union(question.words.first == "report" ? ["name", "code_label"] : [])
                // A territory counts as missing by its last entry, and a copied node gets a new, empty log.
                if question.words.first == "report", level ?? 1 >= 4 { moving.insert("missing") }
                if question.words.first == "report" { moving.formUnion(recounted(old, new)) }
                // Missing territories also move in a query, whose title, labels and sentences are texts for people.
                if question.words.first == "query" {
                    moving.formUnion(["missing", "gaps", "labels", "notes", "title"])
                    // Release 6 did not count the restricted suspect.
                    if level == 6, question.words.starts(with: ["query", "CR-2", "--persons"]) {
                        #expect(new["total"]["value"].integer == old["total"]["value"].integer.map { $0 + 1 })
                        moving.insert("value")
                    }
                }
                // The CA's certificate is signed anew, but resources trust its key.
                if question.words.first == "resource" {
                    #expect(
                        try Self.publicKey(of: new["client_authority"]) == Self.publicKey(of: old["client_authority"]))
                    moving.insert("client_authority")
                }
                // Release 5 compares more facts of two persons.
                if question.words.first == "person", level ?? 1 < 5 { moving.insert("same") }
                moving.formUnion(leftOut(of: question, old, new))
                moving.formUnion(markedAsIncomplete(old["wanted"], new["wanted"]))
                let difference = new.difference(from: old, except: moving, grows: grows)
                #expect(difference == nil, "\(file), \(seat.name): esep \(question.words.joined(separator: " "))")
            }
        }
    }

    /// Returns the lines of a response, and the warnings of the command.
    private static func answer(
        to question: Question, target: String?, at seat: Seat
    ) throws -> (lines: [Reading], errors: String) {
        // Only the command waits for a node that restarts.
        if let target, let response = try? seat.ask(target) { return ([response], "") }
        let result = try seat.done(question.words + ["--json"])
        return (try result.lines, result.errors)
    }

    /// Returns the request of a command that shows one record or proceeding; nil for other commands.
    private static func target(of words: [String]) -> String? {
        let operations: [[String]: Contract.Operation] = [
            ["record", "show"]: .showRecord, ["record", "history"]: .showHistory, ["desk", "show"]: .showProceeding,
        ]
        guard words.count >= 3, let operation = operations[Array(words.prefix(2))] else { return nil }
        let path = operation.path(["number": words[2]])
        if words.count == 3 { return path }
        guard words.count == 7, words[3] == "--basis", words[5] == "--purpose" else { return nil }
        return path + "?basis=\(PercentCoding.encode(words[4]))&purpose=\(PercentCoding.encode(words[6]))"
    }

    /// Checks and returns the members of form 1-M that the official counting rules have changed.
    private func recounted(_ old: Reading, _ new: Reading) -> Set<String> {
        guard old["form"].text == "1-M" else { return [] }
        func values(_ indicator: String, cut: String? = nil, in report: Reading) -> [String: Int] {
            var found: [String: Int] = [:]
            for row in report[cut == nil ? "figures" : "parts"].list
            where row["indicator"].text == indicator && row["cut"].text == cut {
                found["\(row["territory"]) \(row["code"])"] = row["value"].integer
            }
            return found.filter { $0.value != 0 }
        }
        // The former count stays available, and the official one lacks only the removed offences.
        for cut in [nil, "severity"] as [String?] {
            let was = values("1M.01", cut: cut, in: old)
            let removed = values("1M.01.REMOVED", cut: cut, in: new)
            #expect(values("1M.01.GROSS", cut: cut, in: new) == was, "\(file): \(new)")
            #expect(values("1M.01", cut: cut, in: new).merging(removed, uniquingKeysWith: +) == was, "\(file): \(new)")
        }
        let hasRemovals = !values("1M.01.REMOVED", in: new).isEmpty
        let others: [(String, String?)] = [
            ("1M.01", "settlement"), ("1M.01", "iccs"), ("1M.02", nil), ("1M.02", "severity"),
        ]
        for (indicator, cut) in others {
            let (was, now) = (values(indicator, cut: cut, in: old), values(indicator, cut: cut, in: new))
            let isSame = hasRemovals ? now.allSatisfy { $0.value <= was[$0.key] ?? 0 } : now == was
            #expect(isSame, "\(file): \(indicator) was \(was), and is \(now)")
        }
        #expect(new["checks"].list.allSatisfy { $0["severity"].text == "W" }, "\(file): \(new)")
        return ["figures", "parts", "section", "sections", "checks", "recount", "missing_kinds"]
    }

    /// Returns the P-256 point in a PEM certificate, which is its first bit string of 66 bytes.
    private static func publicKey(of certificate: Reading) throws -> [UInt8] {
        let lines = (certificate.text ?? "").split(separator: "\n").dropFirst().dropLast()
        let bytes = Array(try #require(Data(base64Encoded: lines.joined())))
        let header = try #require(bytes.firstRange(of: [0x03, 0x42, 0x00, 0x04]))
        return Array(bytes[header.upperBound...].prefix(64))
    }

    /// Checks and returns the member of a wanted check in which a moved centre names the territories that it awaits.
    private func markedAsIncomplete(_ old: Reading, _ new: Reading) -> Set<String> {
        let awaited = new["refused_territories"].list.compactMap(\.text)
        guard let text = old["text"].text, let gap = GapWords.refusedLogs(of: awaited) else { return [] }
        #expect(new["text"].text?.replacing(" · " + gap.en, with: "") == text, "\(file): \(new)")
        return ["text"]
    }

    /// Checks and returns the members in which release 5 leaves out what leads to destroyed data.
    private func leftOut(of question: Question, _ old: Reading, _ new: Reading) -> Set<String> {
        guard level ?? 1 < 5 else { return [] }
        func numbers(_ records: [Reading]) -> [String?] { records.map { $0.text ?? $0["number"].text } }
        let matters = recorded.first { $0.words == ["personal", "status"] }?.answer.first?.list ?? []
        let destroyed = Set(numbers(matters.filter { $0["state"].text == "destroyed" }.flatMap { $0["records"].list }))
        switch question.words.prefix(2) {
        case ["personal", "status"]:
            for (was, now) in zip(old.list, new.list) {
                let kept = was["state"].text == "destroyed" ? [] : numbers(was["records"].list)
                #expect(numbers(now["records"].list) == kept, "\(file): \(now)")
            }
            return ["records", "follows", "later"]
        case ["person", "find"]:
            for (was, now) in zip(old["subjects"].list, new["subjects"].list) {
                let kept = was["records"].list.filter { !["PD-1", "CN-1"].contains($0["kind"].text) }
                #expect(numbers(now["records"].list) == numbers(kept), "\(file): \(now)")
            }
            return ["records"]
        case ["record", "show"] where destroyed.contains(old["number"].text):
            #expect(new["restrictions"].list.map { $0["matter"].integer } == [0], "\(file): \(new)")
            #expect(new["fields"]["case_no"].exists == new["fields"]["person.surname"].exists, "\(file): \(new)")
            return ["matter", "act", "date", "case_no"]
        case ["record", "list"] where destroyed.contains(old["number"].text): return ["case_no"]
        case ["record", "history"]:
            let shown = recorded.first { $0.words.prefix(3) == ["record", "show", question.words[2]] }
            return destroyed.contains(shown?.answer.first?["number"].text) ? ["case_no"] : []
        default: return []
        }
    }

    /// Checks that the list of changed accounts has each entry once, and none whose state and term are as before.
    func onlyChangedEntriesAreListed() throws {
        let words = ["account", "list", "--changed", "--limit", "500", "--basis", "b", "--purpose", "p"]
        let changes = try centre.json(words).list
        #expect(Set(changes.map { $0["number"].text }).count == changes.count, "\(file): \(changes)")
        for change in changes where change["state"].text == change["former_state"].text {
            #expect(change["until"].exists || change["ended"].exists, "\(file): \(change)")
        }
    }

    /// Returns recorded entries with the names that their own cards state. Releases 3 and 4 took them from any card of
    /// the person: one without the father's name, or that of another woman whom an official had linked.
    private static func withOwnCards(_ was: [String: String], _ now: [String: String]) -> [String: String] {
        let own = [
            "Әбдірахманов Қайрат, 850707100017": "Әбдірахманов Қайрат Нұрланұлы, 850707100017",
            "Кәрімбекова Ләззат Маратқызы, 651111200887": "Досмұхамбетова Әйгерім Ғалымқызы, 571009201605",
        ]
        let kept = "\"6/2026/00000011\""
        return was.reduce(into: was) { mended, entry in
            let stated = own.reduce(entry.value) { $0.replacing($1.key, with: $1.value) }
            if entry.key != kept, now[entry.key] == stated { mended[entry.key] = stated }
        }
    }

    /// Returns what must stay of an answer about accounts: the counts, or the state and subject of each account.
    ///
    /// The second level corrects two things. Account 17 takes only marked confiscations, and a later court act of the
    /// same case adds to an account's basis.
    private static func accounts(_ answer: Reading) -> [String: String] {
        var kept: [String: String] = [:]
        for type in answer.names where type != "17" { kept[type] = "\(answer[type])" }
        for account in answer.list where account["type"].text != "17" && !account["blocks"].exists {
            kept["\(account["number"])"] = "\(account["state"]) \(account["subject"])"
        }
        return kept
    }
}

extension Seat {
    /// Returns the provisional numbers in the archive.
    func offline(_ recorded: [StoredCluster.Question]) throws -> [String] {
        let list = recorded.first { $0.node == name && $0.words == ["record", "list"] }
        return (list?.answer ?? []).compactMap { $0["provisional"].text }
    }
}

extension Reading {
    /// Returns the first recorded member that is missing here or has another value.
    ///
    /// - Parameter grows: true if the new list may have more elements at its end.
    fileprivate func difference(
        from older: Reading, except moving: Set<String>, grows: Bool = false, at path: String = ""
    ) -> String? {
        if !older.names.isEmpty {
            return older.names.lazy.filter { !moving.contains($0) }.compactMap { name in
                self[name].difference(from: older[name], except: moving, at: "\(path)/\(name)")
            }.first
        }
        let was = path == "/parts" ? older.sortedParts : older.list
        var now = path == "/parts" ? sortedParts : list
        // A section gains a row for each article that the Code has gained.
        if path == "/section/rows" {
            let known = Set(was.map { $0["code"].text })
            now.removeAll { ["CC-247-1", "CC-380-3"].contains($0["code"].text) && !known.contains($0["code"].text) }
        }
        guard !was.isEmpty else {
            let isSame = "\(self)" == "\(older)" || path.contains("/subjects/") && isSubject(older)
            return isSame ? nil : "\(path): \(older) became \(self)"
        }
        guard grows ? now.count >= was.count : now.count == was.count else {
            return "\(path): \(was.count) became \(now.count)"
        }
        return zip(was, now).enumerated().lazy.compactMap { place, pair in
            pair.1.difference(from: pair.0, except: moving, at: "\(path)/\(place)")
        }.first
    }

    /// The parts of a report follow the order of their code list, and level 5 has sorted the articles.
    private var sortedParts: [Reading] {
        func key(_ part: Reading) -> String { "\(part["indicator"]) \(part["territory"]) \(part["code"])" }
        return list.sorted { key($0) < key($1) }
    }

    /// The first releases wrote the subjects of the journal in hexadecimal, unlike all other answers.
    private func isSubject(_ older: Reading) -> Bool {
        guard let was = older.text, let now = text, let number = UInt64(was, radix: 16) else { return false }
        return was.count == 16 && now == String(number)
    }
}
