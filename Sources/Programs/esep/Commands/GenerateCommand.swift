import ArgumentParser
import ClientCommands
import Contract
import Foundation
import Generator
import Law
import Terminal

struct GenerateCommand: Command {
    static let configuration = CommandConfiguration(
        commandName: "generate", abstract: "Generate synthetic, linked documents as NDJSON on stdout.",
        discussion: """
            The same seed and catalogue give the same bytes. The command uses the built-in catalogue, or with --data \
            or --address the node's catalogue. No real person can have the generated numbers. With --faults, a share \
            of the documents is invalid in known ways. A few thousand documents break every rule that a document can \
            break.

            Articles occur as often as in the territory's offences of a real year, and severities as often as in the \
            country. Without --from, the events lie in the last 60 days, and most cards are written on the last \
            working day. Cards about earlier acts are marked as late. With --kind all, about a quarter of the \
            registered offences are removed by later decisions. --real-year then writes only criminal cases, with \
            their decisions; with --kind CR-1, it writes only the offences that count under an article.

            --beside creates a folder for data that does not fit into the NDJSON output. The first sender of each kind \
            signs its documents, with the certificate and key in senders/. control.txt contains the control totals. \
            Cards RF-1 must be signed, so only runs with --beside contain them. With --faults, some signatures and the \
            totals are wrong, and the folder also contains editions whose forms do not balance, and cards that arrive \
            after their form was filed. steps.txt lists the commands that show each fault.

              esep generate --kind all --territory KZ-75 --count 1000 --seed 1 \\
                > cards.ndjson
              esep generate --kind CR-1 --territory KZ-10 --count 200 --seed 7 --faults 0.1
              esep generate --territory KZ-62 --count 100000 --of-country --seed 1
              esep generate --territory KZ-39 --real-year 100 --seed 1
              esep generate --territory KZ-75 --count 9000 --seed 2 --faults 0.4 \\
                --beside wrong > wrong.ndjson
            """)

    @Option(help: "A card kind, or all: linked cards of every kind.") var kind = "all"
    @Option(help: "The territory's code: KZ-75.") var territory: String
    @Option(help: "Number of documents.") var count: Int?
    @Flag(help: "--count is for the whole country. The territory gets its share, by its offences in a real year.")
    var ofCountry = false
    @Option(
        help: ArgumentHelp(
            "In place of --count: a card for each offence of the territory in a real year, or for this percentage of "
                + "each article, rounded up.",
            valueName: "percent"))
    var realYear: Int?
    @Option(help: "Any whole number.") var seed: UInt64
    @Option(help: "Spread the dates of the documents from this day to --to. Most are late if they arrive at once.")
    var from: String?
    @Option(help: "The latest date of a document. Default: today.") var to: String?
    @Option(help: "Selects the pool of recurring persons, 0 to 399. Give each large run its own number.") var circle = 0
    @Option(help: "The share of invalid documents, 0 to 1.") var faults = 0.0
    @Option(
        help: ArgumentHelp(
            """
            Write the line, card kind and broken rule of each invalid document here, as NDJSON; for files of --beside \
            the file and the rule.
            """,
            valueName: "file"))
    var expected: String?
    @Option(help: ArgumentHelp("A new folder for keys, totals, faulty editions and late cards.", valueName: "dir"))
    var beside: String?
    @OptionGroup var connection: Connection

    mutating func validate() throws {
        try DayOption.check([("--from", from), ("--to", to)])
        guard (count == nil) != (realYear == nil) else { throw ValidationError("Give either --count or --real-year.") }
        guard !ofCountry || count != nil else { throw ValidationError("--of-country needs --count.") }
        guard count ?? 0 >= 0 else { throw ValidationError("--count cannot be negative.") }
        guard (0...1).contains(faults) else { throw ValidationError("--faults is a share from 0 to 1.") }
        guard (0..<People.circles).contains(circle) else {
            throw ValidationError("--circle is a number from 0 to \(People.circles - 1).")
        }
    }

    func execute() async throws {
        let last = to.flatMap { Day(written: $0) } ?? today
        var settings = GeneratorSettings(
            kind: kind == "all" ? nil : kind, territory: territory, count: count ?? 0, seed: seed,
            from: from.flatMap { Day(written: $0) } ?? last.adding(days: -60), to: last, faults: faults,
            signs: beside != nil, circle: circle)
        settings.size = realYear.map { .realYear(percent: $0) } ?? (ofCountry ? .shareOfCountry : .count)
        settings.isWrittenOnLastDay = from == nil
        settings.hasHistories = true
        let catalogue = try await EditionFolder.editions(connection.explicit)
        var generator: DocumentGenerator
        var folder: BesideFolder?
        do {
            generator = try DocumentGenerator(catalogue: catalogue, settings: settings)
            if let beside {
                let source = try await EditionFolder.inForce(at: last, connection.explicit)
                folder = try BesideFolder(beside, catalogue: catalogue, source: source, settings: settings)
            }
        } catch let refusal as GeneratorRefusal {
            let remedy =
                if case .tooFewDays = refusal { "Give an earlier --from." } else { "See esep generate --help." }
            throw Failure("No documents were generated: \(refusal).", remedy: remedy, exit: 64)
        }
        let count = generator.count
        var progress = ProgressBar(total: UInt64(count), unit: "documents")
        var wrong = expected.map { LineFile($0) }
        var bytes: [UInt8] = []
        while true {
            let start = bytes.count
            guard let line = generator.next(into: &bytes) else { break }
            if let signed = try folder?.sign(Array(bytes[start...].dropLast()), line) {
                bytes.replaceSubrange(start..<bytes.count - 1, with: signed)
            }
            if let fault = line.fault {
                try wrong?.append(Self.expectation(line: generator.written, line.kind, fault))
            }
            guard generator.written.isMultiple(of: 500) || generator.written == count else { continue }
            Console.write(bytes, to: STDOUT_FILENO)
            bytes.removeAll(keepingCapacity: true)
            progress.update(done: UInt64(generator.written), count: UInt64(generator.written))
        }
        guard generator.written == count else {
            Console.write(bytes, to: STDOUT_FILENO)
            wrong?.finish()
            progress.finish()
            throw Failure(
                "Only \(generator.written) of \(count) documents were generated: they are too rare in this period.",
                remedy: "Give an earlier --from.")
        }
        for (file, code) in try folder?.write() ?? [] {
            let members = JSONValue.members(["beside": .string(file), "code": .string(code)])
            try wrong?.append(members.bytes() + [UInt8(ascii: "\n")])
        }
        wrong?.finish()
        progress.finish()
    }

    private static func expectation(line: Int, _ kind: String, _ fault: Fault) -> [UInt8] {
        let members = JSONValue.members([
            "line": .count(UInt64(line)), "kind": .string(kind), "code": .string(fault.expectedCode),
        ])
        return members.bytes() + [UInt8(ascii: "\n")]
    }
}
