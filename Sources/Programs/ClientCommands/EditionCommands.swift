import ArgumentParser
import Client
import Contract
import Foundation
package import Law
import Terminal

struct CatalogueEditions: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "editions",
        abstract: "List the editions (dated versions) of the catalogue and the orders that enacted them.",
        discussion: """
            Lists the built-in editions. With --data or --address, lists the node's editions, which include those \
            enacted at the centre.
            """)

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        connection.warnOfBuiltInLaw()
        let editions: [EditionAnswer]
        if connection.data == nil, connection.explicit.address == nil {
            editions = try embeddedCatalogue().editions.map {
                EditionAnswer(
                    from: $0.from.text, kinds: UInt64($0.kinds.count), rules: UInt64($0.rules.count), act: nil,
                    date: nil)
            }
        } else {
            editions = try await connection.withClient { try await $0.list(.listEditions) }
        }
        guard !json else { return Console.say(JSONValue.values(editions)) }
        Console.say(Self.table(editions))
    }

    static func table(_ editions: [EditionAnswer]) -> String {
        var table = Table(.text("from"), .number("kinds"), .number("rules"), .text("order"), .text("of"))
        for edition in editions {
            table.add(
                edition.from, "\(edition.kinds)", "\(edition.rules)", edition.act ?? "the program's", edition.date ?? ""
            )
        }
        let changed = editions.filter { !$0.changed.isEmpty }.map { edition in
            "\nThe edition of \(edition.from) keeps this cluster's changes to the text of an earlier release: "
                + edition.changed.joined(separator: ", ") + ". All other texts are those of the present release."
        }
        return table.text + changed.joined()
    }
}

struct CatalogueExport: Command {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Write the files of an edition into a folder, as the start of a new edition.",
        discussion: """
            Name the folder after the effective date of the new edition. The command exports the edition in force on \
            that date.

              esep catalogue export 2027-01-01 --data centre
              esep catalogue check 2027-01-01 --from 2027-01-01 --data centre
            """)

    @Argument(help: ArgumentHelp("An empty or new folder.", valueName: "dir")) var folder: String
    @Option(help: "The edition in force on this day. Default: the day that names the folder, or else today.") var at:
        String?
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        try DayOption.check([("--at", at)])
    }

    func execute() async throws {
        let manager = FileManager.default
        try manager.createDirectory(atPath: folder, withIntermediateDirectories: true)
        guard try manager.contentsOfDirectory(atPath: folder).isEmpty else {
            throw Failure("The folder \(folder) is not empty.", remedy: "Name another.")
        }
        let first = Day(text: URL(fileURLWithPath: folder).lastPathComponent)
        let day = at.flatMap { Day(written: $0) } ?? first ?? today
        connection.warnOfBuiltInLaw()
        var source = try await EditionFolder.inForce(at: day, connection.explicit)
        // This file names the first day and the act of the exported edition. The new edition would replace that one.
        if let first, first != source.from { source.files["edition.json"] = nil }
        for (name, bytes) in source.files.sorted(by: { $0.key < $1.key }) {
            guard !name.contains("/"), !name.hasPrefix(".") else {
                throw Failure("The edition has a file with an unsafe name, \(name). The export is not complete.")
            }
            try Data(bytes).write(to: URL(fileURLWithPath: folder).appendingPathComponent(name))
        }
        Console.say("\(source.files.count) files of the edition of \(source.from.text) are in \(folder)")
    }
}

struct CatalogueCheck: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "check", abstract: "Validate an edition before it is enacted.",
        discussion: """
            Reports unknown or duplicate files and JSON keys, broken references, missing translations, cards without a \
            valid example, rules that divide by zero, and an order without a number. Compared with the other editions, \
            no field number may change its meaning, no card kind, code, rule or register type may disappear, and the \
            next edition must have what this one adds. An edition that is not yet in force is replaced by one with the \
            same effective date.

            A folder is checked as a whole edition. A single file is checked as a replacement for the file of the same \
            name in the edition in force. Without --data or --address, the other editions are the built-in ones.

              esep catalogue check 2027-01-01 --from 2027-01-01
              esep catalogue check rules.json
            """)

    @Argument(help: ArgumentHelp("A folder of an edition, or one of its files.", valueName: "file|dir"))
    var path: String
    @Option(help: "The edition's effective date. Default: from edition.json or the folder's name.") var from: String?
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        try DayOption.check([("--from", from)])
    }

    func execute() async throws {
        connection.warnOfBuiltInLaw()
        let (source, base, changed) = try await EditionFolder.read(
            path, from: from.flatMap { Day(written: $0) }, connection.explicit)
        let proof = EditionValidator(source: source, base: base, changed: changed, today: today)
        let defects = proof.defects()
        let remarks = defects.isEmpty ? proof.remarks() : []
        if json {
            Console.say(
                .members([
                    "from": .string(source.from.text), "files": .integer(Int64(source.files.count)),
                    "remarks": .array(remarks.map { .string($0) }),
                    "defects": .array(
                        defects.map { defect in
                            .members([
                                "file": .string(defect.file), "place": .string(defect.place),
                                "reason": .string(defect.reason), "remedy": .string(defect.remedy),
                            ])
                        }),
                ]))
        } else if defects.isEmpty {
            Console.say("valid: \(source.files.count) files, in force from \(source.from.text)")
            for remark in remarks { Console.say(remark) }
        } else {
            for defect in defects { Console.say("\(defect.sentence)\n    \(defect.remedy)") }
        }
        if !defects.isEmpty { throw ExitCode(1) }
    }
}

struct CatalogueEnact: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "enact", abstract: "Enact an edition for the whole country. Needs the centre.",
        discussion: """
            The centre checks the edition, signs it with the cluster's CA key, commits it and sends it to every \
            territory. Each document is validated against the edition in force on the document's own date. A refused \
            edition changes nothing.

              esep catalogue enact 2027-01-01 --act 5-q --date 2026-12-01 \\
                --basis "Law 510" --data centre
            """)

    @Argument(help: ArgumentHelp("The folder of the edition.", valueName: "dir")) var folder: String
    @Option(help: "The edition's effective date. Default: from edition.json or the folder's name.") var from: String?
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        try DayOption.check([("--from", from)])
    }

    func execute() async throws {
        let source = try EditionFolder.folder(folder, from: from.flatMap { Day(written: $0) })
        let request = EditionEnactRequest(
            from: source.from.text,
            files: source.files.sorted { $0.key < $1.key }.map {
                EditionFile(name: $0.key, text: String(decoding: $0.value, as: UTF8.self))
            }, act: act.fields)
        // Before the request, because it can wait for a second officer, who should know this.
        if !json, try connection.mayUse(.listEditions) {
            let base = try await EditionFolder.editions(connection)
            let proof = EditionValidator(source: source, base: base, today: today)
            if proof.defects().isEmpty { proof.remarks().forEach(Console.complain) }
        }
        guard let answer: EditionAnswer = try await fetch(.enactEdition, request) else { return }
        Console.say(CatalogueEditions.table([answer]))
    }
}

/// Editions from a folder, from a node, or from this program.
package enum EditionFolder {
    /// Returns the edition to check, the editions in force, and the names of the new files (nil if all are new).
    static func read(
        _ path: String, from: Day?, _ connection: Connection
    ) async throws -> (source: EditionSource, base: Catalogue, changed: Set<String>?) {
        let base = try await editions(connection)
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
            throw Failure("There is no \(path).", remedy: "Name a folder of an edition, or one of its files.")
        }
        if isFolder.boolValue { return (try folder(path, from: from), base, nil) }
        // A single file replaces the file of the same name in the edition in force. The result is checked as an edition
        // that begins on a day on which no other edition begins.
        var source = try await inForce(at: from ?? today, connection)
        let name = URL(fileURLWithPath: path).lastPathComponent
        source.files[name] = try text(of: path)
        source.from = from ?? today
        while base.editions.contains(where: { $0.from == source.from }) { source.from = source.from.adding(days: 1) }
        return (source, base, [name])
    }

    /// Reads a file of an edition as UTF-8 and removes a byte order mark. Throws for invalid bytes instead of replacing
    /// them.
    private static func text(of path: String) throws -> [UInt8] {
        var bytes: [UInt8]
        do {
            bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: path)))
        } catch {
            throw Failure("The file \(path) cannot be read: \(error.localizedDescription).", remedy: "Name another.")
        }
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { bytes.removeFirst(3) }
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        if let bad = lines.firstIndex(where: { String(validating: $0, as: UTF8.self) == nil }) {
            throw Failure(
                "\(path), line \(bad + 1): this is not UTF-8. Nothing was changed.",
                remedy: "Save the file as UTF-8: in Notepad, choose it as the encoding under \"Save as\".")
        }
        return bytes
    }

    /// True for a file that is probably part of the edition. `rules.json.txt` and `RULES.JSON` count, so that
    /// the check can report their names. Backup and system files do not.
    private static func mayBelongToEdition(_ name: String) -> Bool {
        name.lowercased().contains(".json") && !name.hasPrefix(".") && !name.hasSuffix("~")
    }

    static func folder(_ path: String, from: Day?) throws -> EditionSource {
        let folder = URL(fileURLWithPath: path)
        var files: [String: [UInt8]] = [:]
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: path)
        } catch {
            throw Failure("The folder \(path) cannot be read: \(error.localizedDescription).", remedy: "Name another.")
        }
        for name in names.sorted() where mayBelongToEdition(name) {
            files[name] = try text(of: folder.appendingPathComponent(name).path)
        }
        let declaredDay = files["edition.json"].flatMap { try? JSONReader.read($0)["from"] }
        var day = from
        if day == nil, case .string(let text)? = declaredDay { day = Day(text: text) }
        guard let day = day ?? Day(text: folder.lastPathComponent) else {
            throw Failure(
                "The first day of the edition in \(path) is not known.",
                remedy: "Give --from, or name the folder by the day: 2027-01-01.")
        }
        return EditionSource(from: day, files: files)
    }

    /// Returns the edition in force on a day: from the node if `connection` names one, otherwise from this program.
    package static func inForce(at day: Day, _ connection: Connection) async throws -> EditionSource {
        guard connection.data != nil || connection.address != nil else {
            let from = try embeddedCatalogue().edition(on: day).from
            return EditionSource.embedded().first { $0.from == from } ?? EditionSource(from: from, files: [:])
        }
        return try await connection.withClient { try await files(at: day, $0) }
    }

    private static func files(at day: Day, _ client: Client) async throws -> EditionSource {
        let answer: EditionFilesAnswer = try await client.ask(.showEdition, query: [("at", day.text)])
        return EditionSource(
            from: Day(text: answer.from) ?? day,
            files: Dictionary(answer.files.map { ($0.name, Array($0.text.utf8)) }) { first, _ in first })
    }

    /// Returns all editions: from the node if `connection` names one, otherwise from this program.
    package static func editions(_ connection: Connection) async throws -> Catalogue {
        guard connection.data != nil || connection.address != nil else { return try embeddedCatalogue() }
        let sources = try await connection.withClient { client in
            let listed: [EditionAnswer] = try await client.list(.listEditions)
            var sources: [EditionSource] = []
            for edition in listed { sources.append(try await files(at: Day(text: edition.from) ?? today, client)) }
            return sources
        }
        return Catalogue(editions: try sources.map { try $0.load() })
    }
}
