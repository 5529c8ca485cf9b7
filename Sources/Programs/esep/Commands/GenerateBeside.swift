import ClientCommands
import Contract
import Foundation
import Generator
import Law
import NodeBase
import Terminal

/// Folder of `generate --beside`, with what a line of NDJSON cannot contain: the senders' keys, the control totals, and
/// with `--faults` also faulty editions and late cards.
struct BesideFolder {
    private let folder: URL
    private let beside: Beside
    private let catalogue: Catalogue
    private let isFaulty: Bool
    /// The first day of the run.
    private let from: Day
    /// Card kinds that need a signature. If such a card should be unsigned, it gets a wrong signature instead.
    private let signedKinds: Set<String>
    private let territory: String
    private let senders: [String: SeededSender]
    /// Counts the control totals of the written lines, as a node does.
    private var checker: Checker
    private let context: CheckContext

    /// - Throws: `Failure` if the folder is not empty, and an error if it cannot be created.
    init(_ path: String, catalogue: Catalogue, source: EditionSource, settings: GeneratorSettings) throws {
        folder = URL(fileURLWithPath: path)
        self.catalogue = catalogue
        isFaulty = settings.faults > 0
        from = settings.from
        territory = settings.territory
        beside = try Beside(catalogue: catalogue, source: source, settings: settings)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        guard try FileManager.default.contentsOfDirectory(atPath: path).isEmpty else {
            throw Failure("The folder \(path) is not empty.", remedy: "Name another.")
        }
        var senders: [String: SeededSender] = [:]
        for code in beside.signers { senders[code] = try SeededSender(code: code, seed: settings.seed) }
        self.senders = senders
        signedKinds = Set(catalogue.editions.flatMap(\.kinds).filter(\.isOwed).map(\.code))
        checker = Checker(catalogue: catalogue)
        checker.totals = BatchTotals()
        context = CheckContext(
            territory: settings.territory, receivedMilliseconds: UInt64(max(0, settings.to.number) + 1) * 86_400_000)
    }

    /// Returns the document with its sender's signature, or with the faulty signature that the line is to have.
    mutating func sign(_ document: [UInt8], _ line: GeneratedLine) throws -> [UInt8] {
        var bytes = document
        let unsigned: SeededSender.Way? = signedKinds.contains(line.kind) ? .overOtherBytes : nil
        if let sender = line.signer.flatMap({ senders[$0] }), let way = Self.way(line.fault) ?? unsigned {
            bytes = try sender.sign(document, way)
        }
        _ = checker.check(bytes, in: context)
        return bytes
    }

    /// Returns how to sign; nil for no signature.
    private static func way(_ fault: Fault?) -> SeededSender.Way? {
        guard case .signature(let wrong)? = fault else { return .soundly }
        return switch wrong {
        case .unsigned: nil
        case .otherBytes: .overOtherBytes
        case .otherSender: .underAnother
        case .expired: .underExpired
        }
    }

    /// Writes all files of the folder. Call this after the last document.
    ///
    /// - Returns: the files that break a rule, with the code of the rule.
    func write() throws -> [(file: String, code: String)] {
        for (code, sender) in senders.sorted(by: { $0.key < $1.key }) {
            try write(sender.certificatePEM, "senders/\(code).pem")
            try write(sender.keyPEM, "senders/\(code).key")
            if isFaulty { try write(sender.expiredPEM, "senders/\(code).expired.pem") }
        }
        try write(totals, Self.totalsFile)
        guard isFaulty else {
            try write(steps, "steps.txt")
            return []
        }
        for edition in beside.editions {
            for (name, bytes) in edition.source.files { try write(bytes, "\(edition.name)/\(name)") }
        }
        try write(try lateCards(), Self.lateFile)
        try write(steps, "steps.txt")
        return [(Self.totalsFile, Beside.totalsRule)]
            + beside.editions.flatMap { edition in edition.rules.map { ("\(edition.name)/forms.json", $0) } }
            + [(Self.lateFile, beside.late.rule)]
    }

    private static let totalsFile = "control.txt"
    private static let lateFile = "late.ndjson"

    /// Control totals for `register --control`. With faults, the number of documents is one too high.
    private var totals: String {
        let counted = checker.totals ?? BatchTotals()
        let amount = ControlTotals.text(hundredths: counted.amount)
        return "documents=\(counted.documents + (isFaulty ? 1 : 0)),persons=\(counted.persons),amount=\(amount)\n"
    }

    private func lateCards() throws -> [UInt8] {
        var generator = try DocumentGenerator(catalogue: catalogue, settings: beside.late.settings)
        var bytes: [UInt8] = []
        var line: [UInt8] = []
        while let written = generator.next(into: &line) {
            let document = Array(line.dropLast())
            bytes += try written.signer.flatMap { senders[$0] }?.sign(document, .soundly) ?? document
            bytes.append(UInt8(ascii: "\n"))
            line.removeAll(keepingCapacity: true)
        }
        return bytes
    }

    /// Commands that register the documents and show the findings, in the right order.
    private var steps: String {
        let centre = "--basis generated --data CENTRE"
        var lines = ["# Register the senders. Wait until the territory knows them (esep sender list --data TERRITORY)."]
        for code in senders.keys.sorted() {
            let owed = beside.owed[code].map { kinds in
                " --owes \(kinds.joined(separator: ",")) --territory \(territory) --date \(from.text)"
            }
            lines.append("esep sender register \(code) --cert senders/\(code).pem\(owed ?? "") --act 1-g \(centre)")
            if isFaulty {
                lines.append("esep sender register \(code) --cert senders/\(code).expired.pem --act 1-g \(centre)")
            }
        }
        guard isFaulty else {
            lines.append("# Register the documents with their control totals.")
            lines.append("esep register --kind auto --file DOCUMENTS --control \"$(cat control.txt)\" --data TERRITORY")
            return lines.joined(separator: "\n") + "\n"
        }
        let late = beside.late
        lines.append("# \(Beside.totalsRule): the totals differ from the documents. Nothing is registered.")
        lines.append("esep register --kind auto --file DOCUMENTS --control \"$(cat control.txt)\" --data TERRITORY")
        lines.append("# Register the documents. Refused lines go to the reject file, findings appear at the centre.")
        lines.append("esep register --kind auto --file DOCUMENTS --data TERRITORY")
        lines.append("esep finding list --data CENTRE")
        lines.append("# \(late.rule): the form is filed, then more cards of its period arrive.")
        lines.append("esep report place \(late.form) --period \(late.period) --act 2-g \(centre)")
        lines.append("esep register --kind auto --file \(Self.lateFile) --data TERRITORY")
        lines.append("esep report run \(late.form) --period \(late.period) --data CENTRE")
        for edition in beside.editions {
            let day = edition.source.from.text
            lines.append("# \(edition.rules.joined(separator: ", ")): forms with errors.")
            lines.append("esep catalogue check \(edition.name) --from \(day)")
            lines.append("esep catalogue enact \(edition.name) --from \(day) --date \(day) --act 3-g \(centre)")
            // An edition that fails the check cannot be enacted, so its forms cannot run.
            guard EditionValidator(source: edition.source, base: catalogue).defects().isEmpty else { continue }
            // The centre counts a card in the month in which the card arrived: the month in which these steps run.
            for form in edition.forms {
                lines.append("esep report run \(form) --period \(today.text.prefix(7)) --data CENTRE")
            }
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private func write(_ text: String, _ name: String) throws { try write(Array(text.utf8), name) }

    private func write(_ bytes: [UInt8], _ name: String) throws {
        let file = folder.appendingPathComponent(name)
        do {
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(bytes).write(to: file)
        } catch {
            throw Failure("The file \(file.path) cannot be written: \(error.localizedDescription).")
        }
    }
}
