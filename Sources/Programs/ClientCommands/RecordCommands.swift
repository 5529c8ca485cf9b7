package import ArgumentParser
import Client
import Contract
import Law
import Terminal

package struct RecordCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Show, list, print, correct, cancel, restore, transfer, join and export records.",
        subcommands: [
            RecordShow.self, RecordList.self, RecordHistory.self, RecordPaperCommand.self, RecordCorrect.self,
            RecordCancel.self, RecordRestore.self, RecordTransferCommand.self, RecordJoin.self,
            RecordSearchCommand.self, RecordUnsent.self, RecordExport.self,
        ])

    package init() {}
}

struct RecordShow: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the current state of a record, merged from all its documents.",
        discussion: "esep record show KZ-75/2026/CR-1/000123-P --data kz-75")

    @Argument(help: "A provisional or confirmed number.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let record: RecordAnswer = try await fetch(.showRecord, of: ["number": number], basis: basis) else {
            return
        }
        Console.say(Self.text(record, try await Names(words, connection)))
    }

    static func text(_ record: RecordAnswer, _ names: Names) -> String {
        let language = names.language
        var head = Table(.text(language.word("record")), .text(record.number ?? record.provisional))
        if record.number != nil { head.add(language.word("provisional"), record.provisional) }
        head.add(language.word("kind"), names.kind(record.kind))
        head.add(language.word("territory"), record.territory)
        head.add(language.word("state"), language.word(record.state))
        if record.isReleased { head.add("", LocalWords.released[language]) }
        if !record.unsent.isEmpty {
            head.add(LocalWords.unsent[language].lowercased(), record.unsent.joined(separator: ", "))
        }
        if let day = record.accountedOn { head.add(language.word("accounted on"), day) }
        if let sender = record.unregisteredSender {
            head.add(language.word("sender"), "\(sender), which is not registered")
        }
        if !record.formerNumbers.isEmpty {
            head.add(language.word("numbers before"), record.formerNumbers.joined(separator: ", "))
        }
        if !record.sameNumber.isEmpty {
            head.add(language.word("same number"), record.sameNumber.joined(separator: ", "))
        }
        if !record.restrictions.isEmpty {
            head.add(language.word("hidden"), RestrictionText.text(record.restrictions))
        }
        if record.personsLeftOut > 0 { head.add(language.word("other persons, not shown"), "\(record.personsLeftOut)") }
        if record.unreadDocuments != nil {
            head.add(language.word("INCOMPLETE"), language.word("encrypted data cannot be read: see esep node status"))
        }
        var fields = language.table(.text("field"), .text("value"))
        for (path, value) in names.pairs(record.fields, of: record.kind) { fields.add(path, value) }
        var parts = [head.text, fields.text]
        if !record.holds.isEmpty { parts.insert(holds(of: record, names), at: 1) }
        if !record.discrepancies.isEmpty {
            parts.append("Discrepancies\n" + DiscrepancyList.table(record.discrepancies, names))
        }
        if !record.findings.isEmpty {
            var findings = language.table(.text("finding"), .text("field"), .text("message"), .text("remedy"))
            for finding in record.findings {
                findings.add(finding.code, finding.field, finding.message, finding.remedy)
            }
            parts.append(findings.text)
        }
        return parts.joined(separator: "\n\n")
    }

    /// Returns each held part with its rule, and the commands that release it.
    private static func holds(of record: RecordAnswer, _ names: Names) -> String {
        let lines = record.holds.map { hold in
            let values = names.pairs(hold.values, of: record.kind).map(\.1)
            let parts = [hold.label(by: nil, in: names.language)] + values
            return "\(hold.code)  \(parts.joined(separator: ": "))"
        }
        let verb = record.holds.hasCancellation ? "restore" : "correct"
        let commands = ["esep record \(verb) \(record.provisional)", record.number.map { "esep held confirm \($0)" }]
        return (lines + [record.holds.release[names.language]] + commands.compactMap { $0.map { "  " + $0 } })
            .joined(separator: "\n")
    }
}

struct RecordHistory: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "history", abstract: "Show all documents of a record, oldest first: who wrote what, and when.")

    @Argument(help: "A provisional or confirmed number.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let lines: [HistoryAnswer] = try await fetchAll(.showHistory, of: ["number": number], basis: basis) else {
            return
        }
        let names = try await Names(words, connection)
        // A provisional number has the territory first, and the card kind third.
        let parts = lines.first?.number.split(separator: "/").map(String.init) ?? []
        let kind = parts.dropFirst(2).first ?? ""
        var table = names.language.table(
            .text(LocalTime.at), .text("act"), .text("by"), .text("sender"), .text("number"), .text("reason"),
            .text("wrote"))
        for line in lines {
            let written = names.pairs(line.written, of: kind, in: parts.first).map { "\($0) = \($1)" }
            let removed = names.pairs(line.removed, of: kind, in: parts.first).map { "\($0) without \($1)" }
            table.add(
                LocalTime.text(line.at) + (line.isClockSuspect ? " ?" : ""), names.language.word(line.act), line.author,
                line.sender,
                line.number,
                names.code(line.reason, in: "correction_reason"), (written + removed).joined(separator: "; "))
        }
        Console.say(table.text)
    }
}

struct RecordCorrect: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "correct", abstract: "Correct some fields of a record.",
        discussion: """
            Changes only the named fields. Write values as in a table: 02.12.2026, 185 000,50, иә. A set or a group \
            is JSON, with [ or { first. A list […] replaces the whole set. An empty value removes the field.

              esep record correct KZ-75/2026/CR-1/000123-P --set victims_count=2 \\
                --reason ERR --data kz-75
              esep record correct 2026/00000123 --reason NEW --data centre \\
                --set 'articles={"add":[{"code":"CC-188"}]}'

            The former values stay in the history. A data-protection officer can have them destroyed: --erase-old \
            hides them on every node, and `esep personal destroy` destroys them with the approval of a second officer.

              esep record correct 2026/00000123 --set person.surname=Серікова \\
                --reason CLAIM --erase-old 94-V/25/2/8 --act 12-p \\
                --basis "claim 12" --data centre
            """)

    @Argument(help: "A provisional or confirmed number.") var number: String
    @Option(name: .customLong("set"), help: ArgumentHelp("A field and its new value.", valueName: "field=value"))
    var changes: [Change]
    @Option(help: "A code of `esep catalogue codes correction_reason`.") var reason: String
    @Option(
        help: ArgumentHelp(
            "Hide the former personal data and texts, to destroy them. Needs the legal ground. Needs the centre.",
            valueName: "ground"))
    var eraseOld: String?
    @Option(help: "With --erase-old: the number of the official order. Do not name the person in it.") var act: String?
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        guard !changes.isEmpty else { throw ValidationError("Give at least one --set field=value.") }
        if let twice = changes.first(where: { one in changes.count { $0.path == one.path } > 1 }) {
            throw ValidationError("--set names \(twice.path) twice. Nothing was changed. Give each field once.")
        }
        guard (eraseOld == nil) == (act == nil) else {
            throw ValidationError("--erase-old and --act belong together.")
        }
        guard eraseOld == nil || basis.basis != nil else { throw ValidationError("--erase-old needs --basis.") }
    }

    func execute() async throws {
        let kind = FieldTyping.kind(ofNumber: number)
        var fields: [JSONValue.Member] = []
        for change in changes {
            fields.append(.init(change.path, try FieldTyping.value(change.text, change.path, kind)))
        }
        let request = CorrectionRequest(reason: reason, fields: .object(fields))
        if let eraseOld { return try await replace(request, ground: eraseOld) }
        guard
            let answer: AcknowledgementAnswer = try await fetch(
                .correctRecord, of: ["number": number], request, query: words.query + basis.given)
        else { return }
        Console.say(
            value: answer.number,
            explained: words.language.sentence(
                "\(number) is corrected. The correction has the number \(answer.number)."))
        for one in answer.warnings { Console.complain("\(one.code) \(one.field): \(one.message); \(one.remedy)") }
    }

    /// Corrects the record, and hides the values before the correction.
    private func replace(_ correction: CorrectionRequest, ground: String) async throws {
        let request = PersonalChangeRequest(
            verb: "correct", records: [number], ground: ground, correction: correction,
            act: ActFields(number: act ?? "", date: today.text, basis: basis.basis ?? ""))
        guard let matter: PersonalMatterAnswer = try await fetch(.changePersonal, request) else { return }
        Console.say(
            """
            \(number) is corrected, and the former values are hidden. Destroy them: \
            esep personal destroy \(matter.matter)
            """)
    }
}

/// Argument of the form `field=value`.
struct Change: ExpressibleByArgument, Hashable {
    var path: String
    var text: String

    init?(argument: String) {
        guard let equals = argument.firstIndex(of: "="), equals != argument.startIndex else { return nil }
        path = String(argument[..<equals])
        text = String(argument[argument.index(after: equals)...])
    }
}
