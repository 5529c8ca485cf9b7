import Foundation
import Storage
import Vault

/// Damages copies of a node's closed databases, and compares the answers of each copy with those of an intact one.
package struct BitFlips {
    /// Answers to fixed questions. A question that fails has no answer.
    package struct Answers {
        package private(set) var values: [String: String] = [:]
        package fileprivate(set) var errors: [String] = []

        package mutating func ask<Value>(_ question: String, _ answer: () throws -> Value) {
            do { values[question] = "\(try answer())" } catch { errors.append("\(question): \(error)") }
        }
    }

    package struct Tally {
        /// Description of each wrong answer, with its seed.
        package var wrong: [String] = []
        /// Numbers of damaged copies that gave an error, and of those that answered everything.
        package var refusing = 0
        package var answering = 0
    }

    /// Opens the databases in a folder, asks, and closes them.
    package typealias Questions = (Scratch, inout Answers) throws -> Void

    private static let databases = ["store.sqlite", "index.sqlite", "store.sqlite", "keyring.sqlite"]

    private let files: [String: Data]
    private let questions: Questions

    /// - Parameter folder: has a closed store and index. A keyring is added.
    package init(folder: String, questions: @escaping Questions) throws {
        let keyring = try Self.keyring(in: folder)
        for author in UInt32(1)...3 {
            try keyring.plant(author: author, seed: Secret(Array(repeating: UInt8(author), count: 32))!)
            try keyring.puncture(author: author, leaves: [7, 1_000])
        }
        try keyring.store([1, 2, 3], name: "index")
        try keyring.close()
        var files: [String: Data] = [:]
        for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
            let file = URL(fileURLWithPath: folder + "/" + name)
            if !file.hasDirectoryPath { files[name] = try Data(contentsOf: file) }
        }
        self.files = files
        self.questions = questions
    }

    /// Returns the answers of a copy in which `change` has changed one file.
    package func answers(changing file: String = "", _ change: (inout [UInt8]) -> Void = { _ in }) throws -> Answers {
        let scratch = try Scratch()
        for (name, content) in files {
            var bytes = [UInt8](content)
            if name == file { change(&bytes) }
            try Data(bytes).write(to: URL(fileURLWithPath: scratch.file(name)))
        }
        var answers = Answers()
        do {
            try Self.askKeyring(in: scratch, &answers)
            try questions(scratch, &answers)
        } catch {
            answers.errors.append("opening: \(error)")
        }
        return answers
    }

    package func run(seeds: Range<UInt64>) throws -> Tally {
        let right = try answers()
        var tally = Tally(wrong: right.errors.map { "without damage, \($0)" })
        for seed in seeds {
            let file = Self.databases[Int(Fixture.mixed(seed) % 4)]
            let found = try answers(changing: file) { Self.damage(&$0, seed: seed) }
            for (question, answer) in found.values where answer != right.values[question] {
                tally.wrong.append("seed \(seed), \(file), \(question): \(answer)")
            }
            if found.errors.isEmpty { tally.answering += 1 } else { tally.refusing += 1 }
        }
        return tally
    }

    /// Returns the size of the pages of an intact database.
    package static func pageBytes(of bytes: [UInt8]) -> Int { Int(bytes[16]) << 8 | Int(bytes[17]) }

    /// Returns the number of the first page of a table or an index in a closed database.
    package static func rootPage(of name: String, in path: String) throws -> Int {
        let database = try Connection(path: path)
        defer { try? database.close() }
        return try database.row("SELECT rootpage FROM sqlite_schema WHERE name = ?", name) { Int($0.integer(0)) } ?? 0
    }

    /// Flips one bit, mostly in the structure of a page, where a flip hides rows. Some seeds also move or erase a page.
    private static func damage(_ bytes: inout [UInt8], seed: UInt64) {
        var state = Fixture.mixed(seed)
        func below(_ bound: Int) -> Int {
            state = Fixture.mixed(state)
            return Int(state % UInt64(bound))
        }
        let size = pageBytes(of: bytes)
        // Most tables of a small store are empty, and their pages have no cells.
        let all = Array(stride(from: 0, to: bytes.count, by: size))
        let pages = below(4) == 0 ? all : all.filter { bytes[$0 + 3] != 0 || bytes[$0 + 4] != 0 }
        var page = pages[below(pages.count)]
        var span = size
        switch below(10) {
        case 0: (page, span) = (0, 120)
        case 1...4: span = 24
        case 5: bytes.replaceSubrange(page..<page + size, with: repeatElement(0, count: size))
        case 6:
            let other = pages[below(pages.count)]
            for offset in 0..<size { bytes.swapAt(page + offset, other + offset) }
            if other != page { return }
        default: break
        }
        bytes[page + below(span)] ^= 1 << UInt8(below(8))
    }

    private static func keyring(in folder: String) throws -> Keyring {
        try Keyring(
            path: folder + "/keyring.sqlite", slot: folder + "/epoch.slot", owner: Fixture.owner, secret: [1, 2, 3],
            cost: EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1),
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
    }

    private static func askKeyring(in scratch: Scratch, _ answers: inout Answers) throws {
        let keyring = try keyring(in: scratch.path)
        defer { try? keyring.close() }
        answers.ask("authors") { try keyring.trees().map(\.author) }
        answers.ask("secret") { try keyring.secret("index") ?? [] }
        for author in UInt32(1)...3 {
            for leaf in [UInt64(6), 7] {
                answers.ask("key \(author) \(leaf)") { try keyring.leafKey(author: author, leaf: leaf)?.bytes ?? [] }
                answers.ask("deleted \(author) \(leaf)") { try keyring.isDeleted(author: author, leaf: leaf) }
            }
        }
    }
}
