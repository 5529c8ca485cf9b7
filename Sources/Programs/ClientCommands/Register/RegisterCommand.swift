package import ArgumentParser
import Client
import Contract
import Foundation
import Law
import NIOCore
import Terminal

package struct RegisterCommand: NodeCommand {
    package static let configuration = CommandConfiguration(
        commandName: "register", abstract: "Register documents from a file: a workbook, CSV or JSON.",
        discussion: """
            Each document gets a provisional number as soon as the node has stored it on disk. This needs no \
            connection to the centre. Rejected documents are written to FILE.rejected.ndjson with line, code, field, \
            message and remedy. The other documents are still registered. All numbers are written to FILE.receipts, \
            unless the documents come from stdin or --json is given. In that file, "line" is the document's sequence \
            number, and "row" is added if its line or row in the input differs. In both files, "sheet" names the sheet \
            of a workbook.

            After an interruption, run the same command again. Documents that are registered already count as \
            duplicates and keep their numbers.

              esep register --kind auto --file cards.ndjson --data kz-75
              esep register --kind CR-1 --file march.xlsx --data kz-75
              esep generate --kind all --territory KZ-75 --count 1000 --seed 1 |
                esep register --kind auto --file - --data kz-75

            A table needs a header row with the names or labels of fields (esep catalogue show CR-1). A table with \
            hidden parts, totals, notes or filled columns of your own is refused, unless --skip names them. Separate \
            several codes or articles in one cell by commas. Or put the first article into the columns articles.code \
            and articles.part, the second into articles.2.code and articles.2.part, and so on. Write other sets as \
            JSON in one cell.

            The whole file is checked first. If it is damaged or has no header row, none of its documents is \
            registered. To register rejected documents, correct them in FILE.rejected.ndjson and give that file to \
            --file.

            With --control, the node first compares the file with its control totals. If they differ, the file is \
            refused (V014) and none of its documents is registered. Documents from stdin are counted while they are \
            registered, and a difference is reported at the end.

            With --check, nothing is registered and no node is needed. An agency can use this to correct its cards \
            before it submits them. If you name a territory's node, it also compares the cards with its records.

              esep register --check --kind CR-1 --file march.xlsx

            Exit status: 0 all documents registered, 2 some rejected or the table needs --skip, 1 ended early \
            (acknowledged documents are registered). With --json, "omissions" has the values for --skip, \
            "skipped_rows" counts the hidden rows, totals and notes, and "skipped_sheets" the sheets that are hidden \
            or have no header. Each appears only if there are any.
            """)

    @Option(help: "The card kind of all documents, or auto if each names its own in form_code.") var kind: String
    @Option(
        help: ArgumentHelp(
            "A workbook (.xlsx, .ods), CSV or JSON; - reads one card per line from stdin.", valueName: "file"))
    var file: String
    @Option(
        help: ArgumentHelp(
            "Write the number of each registered document here, one JSON object per line. Default: FILE.receipts.",
            valueName: "file"))
    var receipts: String?
    @Option(help: ArgumentHelp("Write rejected documents here. Default: FILE.rejected.ndjson.", valueName: "file"))
    var rejects: String?
    @Option(help: "Control totals or a file with them: documents=N,persons=N,amount=N.NN, or some of these.")
    var control: String?
    @Flag(help: "Read the input as CSV without detecting its format.") var csv = false
    @Flag(name: .customLong("check"), help: "Only check the documents. Needs no node.") var isOnlyChecked = false
    @OptionGroup var skipping: SkipOption
    @OptionGroup var wording: WordsOption
    @OptionGroup package var target: NodeOptions

    package init() {}

    package mutating func validate() throws {
        guard !isOnlyChecked || control == nil && receipts == nil else {
            throw ValidationError("--check registers nothing: leave out --control and --receipts.")
        }
    }

    package func execute() async throws {
        do {
            try await register()
        } catch let problem as FileProblem {
            throw Failure(problem.message[words], remedy: problem.remedy[words])
        }
    }

    private var words: Language { wording.language }
    /// Card kind of all documents; nil if each document names its own.
    private var only: String? { kind == "auto" ? nil : kind }

    private func register() async throws {
        let opened = try DocumentFile(path: file)
        defer { opened.close() }
        let totals = try control.map(Self.totals)
        var numbers = isOnlyChecked ? nil : NumberFile(named: receipts, beside: file, json: json)
        try numbers?.clear()
        try await checkKind()
        var tables = try await tables(of: opened)
        var input = try opened.documents(tables, language: words)
        var skippedSheets: [String] = []
        if !opened.isStream {
            if case .workbook(let documents) = input { skippedSheets = documents.passedOver }
            let findings = try check(input, size: opened.textSize, skippedSheets: skippedSheets)
            try opened.rewind()
            if !findings.isEmpty {
                tables?.findings = findings
                // The first workbook leaves the memory before the second is read.
                input = .end
                input = try opened.documents(tables, language: words)
            }
            if let totals {
                try await checkTotals(input, totals)
                try opened.rewind()
            }
        } else if csv, !isOnlyChecked, let remarks = try opened.remarksAhead(in: input),
            !skipping.accepted.isSuperset(of: remarks.omissions())
        {
            report(remarks)
            try requireAcceptedBeforeSending(remarks, [])
        }
        let rejectFile = rejects ?? (file == "-" ? "stdin" : file) + ".rejected.ndjson"
        if isOnlyChecked, try await !nodeChecks() {
            var check = CardCheck(
                try await catalogue(), rejects: RejectFile(rejectFile, followsLinks: rejects != nil))
            try check.run(input, kind: only, language: words)
            if opened.isStream { report(check.remarks) }
            let summary = check.json.with(check.remarks, skippedSheets: skippedSheets)
            if json { Console.say(summary) } else { Console.say(check.text(in: words)) }
            try requireAccepted(check.remarks, skippedSheets)
            if check.rejected > 0 { throw ExitCode(2) }
            return
        }
        let sent = SentLines()
        let progress = ProgressBar(total: opened.textSize, unit: "documents", isLogged: true)
        var run = RegisterRun(
            sent: sent, rejects: RejectFile(rejectFile, followsLinks: rejects != nil), receipts: numbers,
            progress: isOnlyChecked ? nil : progress)
        run.skippedSheets = skippedSheets
        run.isOnlyChecked = isOnlyChecked
        let second = isOnlyChecked && !opened.isStream ? try DocumentFile(path: file) : nil
        defer { second?.close() }
        if let second { run.replay = second.textSize == nil ? input : try second.documents(tables, language: words) }
        let source = DocumentSource(
            input: input, sent: second == nil ? sent : SentLines(areKept: false),
            bounds: isOnlyChecked ? .check(ofStream: opened.isStream) : bounds,
            progress: isOnlyChecked ? progress : nil,
            accepted: isOnlyChecked ? Set(TableOmission.allCases) : skipping.accepted)
        try await send(source, &run, totals, isStream: opened.isStream)
    }

    private func send(_ source: DocumentSource, _ run: inout RegisterRun, _ totals: ControlTotals?, isStream: Bool)
        async throws
    {
        let sent = source.sent
        try await run.start()
        var failure: Failure?
        do {
            defer { source.finishProgress() }
            failure = try await connection.withClient { client in
                try await run.send(source, by: client, kind: only, control: totals?.text, language: wording.parameter)
            }
        } catch let problem as ProblemAnswer {
            run.isOfficeClosed = problem.isOfClosedOffice
            failure = Failure(ProblemText.text(problem, in: words))
        } catch let unreachable as Failure {
            failure = unreachable
        }
        let refusal = skipping.refusal(
            of: sent.remarks.omissions(skippedSheets: run.skippedSheets),
            isPartlyStored: !isOnlyChecked && run.accepted + run.duplicates > 0, in: words)
        try run.finish(isComplete: failure == nil && sent.failure == nil && (isOnlyChecked || refusal == nil))
        // The remarks about a file are printed before the first card is sent. A stream can be read only once.
        if isStream { report(sent.remarks) }
        report(run, sent.remarks)
        if isOnlyChecked, source.counts.requests > 1 { Console.complain(RegisterWords.checkedInParts[words]) }
        if var failure {
            if !isOnlyChecked, run.accepted + run.duplicates > 0, !failure.remedy.contains(run.repetition),
                !run.isOfficeClosed
            {
                failure.remedy += " " + run.repetition
            }
            throw failure
        }
        if let problem = sent.failure {
            let registered = Labels(
                en: "Acknowledged documents are registered.", kk: "Расталғаны күшінде.",
                ru: "Подтверждённое остаётся в силе.")
            throw Failure(problem.message[words], remedy: "\(problem.remedy[words]) \(registered[words])")
        }
        if let refusal { throw refusal }
        if let totals, let counted = run.totals { try compare(counted, with: totals, stored: Int(counted.stored)) }
        if run.rejected > 0 { throw ExitCode(2) }
    }

    private var bounds: DocumentSource.Bounds { connection.data == nil ? .network : .socket }

    /// Throws V014 if the counted totals differ from the declared ones.
    private func compare(_ counted: BatchTotalsAnswer, with totals: ControlTotals, stored: Int?) throws {
        let differences = counted.differences(from: totals)
        guard !differences.isEmpty else { return }
        let problem = Problem(controlTotals: differences, stored: stored)
        throw Failure("\(problem.code): \(problem.message[words]).", remedy: problem.remedy[words])
    }

    private func requireAccepted(_ remarks: TableRemarks, _ skippedSheets: [String]) throws {
        let omissions = remarks.omissions(skippedSheets: skippedSheets)
        if let refusal = skipping.refusal(of: omissions, in: words) { throw refusal }
    }

    // MARK: Before anything is sent

    private func requireAcceptedBeforeSending(_ remarks: TableRemarks, _ skippedSheets: [String]) throws {
        do {
            try requireAccepted(remarks, skippedSheets)
        } catch {
            // Programs read the summary after the exit status 2.
            let zeros = JSONValue.members(["accepted": .count(0), "rejected": .count(0), "duplicates": .count(0)])
            if json { Console.say(zeros.with(remarks, skippedSheets: skippedSheets)) }
            throw error
        }
    }

    /// Returns true if the user has named a node that accepts documents from this user.
    private func nodeChecks() async throws -> Bool {
        guard connection.data != nil || connection.explicit.address != nil else { return false }
        do {
            let empty = DocumentSource(input: .end, sent: SentLines(), bounds: bounds)
            _ = try await connection.withClient { try await count(empty, by: $0) }
            return true
        } catch let problem as ProblemAnswer where problem.status < 500 {
            Console.complain("\(RegisterWords.onlyCatalogue[words]) \(ProblemText.text(problem, in: words))")
            return false
        }
    }

    /// Throws for a card kind that no edition has, instead of rejecting each document.
    private func checkKind() async throws {
        guard let only, try embeddedCatalogue().newest.kind(only) == nil, try connection.mayUse(.listEditions) else {
            return
        }
        let catalogue = try await EditionFolder.editions(connection)
        guard !catalogue.editions.contains(where: { $0.kind(only) != nil }) else { return }
        let problem = catalogue.newest.problem(ofKind: only)
        throw Failure("\(problem.code): \(problem.message[words])", remedy: problem.remedy[words], exit: 64)
    }

    /// Reads the whole file. Throws if it cannot be read to its end. A text without cards gives only a warning, because
    /// a program can export a file every day, and some days have no cards. Also throws for omissions that the user has
    /// not accepted, except with `--check`, which first reports the errors of the other rows.
    ///
    /// - Returns: the findings with which a table must be read again.
    private func check(_ input: DocumentInput, size: UInt64?, skippedSheets: [String]) throws -> FileCheck.Findings {
        var rest = input
        var check = FileCheck()
        var progress = ProgressBar(total: size, unit: "documents read", isLogged: true)
        var (bytes, count): (UInt64, UInt64) = (0, 0)
        do {
            defer { progress.finish() }
            while let batch = try rest.next({ bytes += UInt64($0) }) {
                try check.add(batch)
                count += UInt64(batch.chunk.lines.count)
                progress.update(done: bytes, count: count)
            }
        }
        try check.finish()
        report(check.remarks)
        reportSkippedSheets(skippedSheets)
        if !isOnlyChecked || !check.hasCards { try requireAcceptedBeforeSending(check.remarks, skippedSheets) }
        let problem = FileProblem.noCards
        if !check.hasCards {
            guard case .text = input else { throw problem }
            let cause = size == 0 ? " " + RegisterWords.zeroBytes[words] : ""
            Console.complain(Failure(problem.message[words] + cause, remedy: problem.remedy[words]).description)
        }
        return check.findings
    }

    /// Loads the catalogue for a file that can contain tables; otherwise returns nil.
    private func tables(of file: DocumentFile) async throws -> DocumentReader.Tables? {
        guard csv || file.mayBeTable else { return nil }
        var tables = DocumentReader.Tables(catalogue: try await catalogue(), kind: only, areCertain: csv)
        tables.isStream = file.isStream
        return tables
    }

    /// Returns the editions of the node, or of this program. An agency's token cannot read editions. The node judges
    /// each document anyway.
    private func catalogue() async throws -> Catalogue {
        try connection.mayUse(.listEditions) ? try await EditionFolder.editions(connection) : try embeddedCatalogue()
    }

    private func report(_ remarks: TableRemarks) {
        for sentence in remarks.sentences(in: words) { Console.complain(DisplayText.printable(sentence)) }
    }

    private func reportSkippedSheets(_ sheets: [String]) {
        for sheet in sheets {
            let text = Labels(
                en: "The sheet «\(sheet)» was not read: it is hidden or has no header row with names of fields.",
                kk: "«\(sheet)» парағы оқылмады: ол жасырын не ешбір жолы өрістерді атамайды.",
                ru: "Лист «\(sheet)» не прочитан: он скрыт, или ни одна его строка не называет поля.")
            Console.complain(DisplayText.printable(text[words]))
        }
    }

    /// Returns the control totals from a text such as `documents=5`, or from the file that the text names.
    private static func totals(_ text: String) throws -> ControlTotals {
        do {
            return try ControlTotals(reading: text.contains("=") ? text : try textFile(text))
        } catch let error as ContractError {
            throw Failure(
                error.sentence, remedy: "Write documents=N,persons=N,amount=N.NN, or some of these.", exit: 64)
        }
    }

    /// Lets the node check and count the whole file without storing it. Throws if the totals differ.
    private func checkTotals(_ input: DocumentInput, _ totals: ControlTotals) async throws {
        let source = DocumentSource(input: input, sent: SentLines(areKept: false), bounds: bounds)
        try compare(try await connection.withClient { try await count(source, by: $0) }, with: totals, stored: nil)
    }

    private func count(_ source: DocumentSource, by client: Client) async throws -> BatchTotalsAnswer {
        var sum = BatchTotalsAnswer(documents: 0, persons: 0, amount: 0, stored: 0)
        var progress = ProgressBar(total: nil, unit: "documents counted", isLogged: true)
        defer { progress.finish() }
        while try source.beginRequest() {
            var last: [UInt8] = []
            for try await piece in try await client.upload(kind: only, isOnlyChecked: true, source) {
                last += piece.readableBytesView
                // Only the last line is needed, so earlier lines are removed.
                if let end = last.dropLast().lastIndex(of: UInt8(ascii: "\n")) { last.removeSubrange(...end) }
            }
            guard case .totals(let counted)? = try? DocumentAnswer(line: Array(last.dropLast())) else {
                throw Failure(
                    "The node did not finish counting the documents. Nothing was registered.",
                    remedy: "Check the node's log.")
            }
            sum = sum.adding(counted)
            progress.update(done: 0, count: sum.documents)
        }
        return sum
    }

    // MARK: Summary

    private func report(_ run: RegisterRun, _ remarks: TableRemarks) {
        if let kept = run.rejects.kept { Console.complain(RegisterWords.kept(kept)[words]) }
        guard !json else { return Console.say(run.json.with(remarks, skippedSheets: run.skippedSheets)) }
        var table = Table(.text(RegisterWords.accepted[words]), .number(DisplayText.grouped(run.accepted)))
        table.add(RegisterWords.duplicates[words], DisplayText.grouped(run.duplicates))
        table.add(RegisterWords.rejected[words], DisplayText.grouped(run.rejected))
        table.add(RegisterWords.seconds[words], run.secondsText)
        Console.say(table.text)
        if isOnlyChecked { Console.say(RegisterWords.onlyChecked[words]) }
        if let first = run.first, let last = run.last { Console.say("\(first) … \(last)") }
        if let count = run.withOneCopy, count > 0 { Console.say(RegisterWords.oneCopy(count)[words]) }
        if run.warned > 0 {
            if !isOnlyChecked { Console.say(RegisterWords.warned(run.warned)[words]) }
            Console.say(run.warnings.text)
            if run.held > 0 { Console.say(RegisterWords.held(run.held)[words]) }
        }
        if let trouble = run.receipts?.trouble {
            Console.complain("\(trouble)\n  \(RegisterWords.withoutReceipts[words])")
        } else if let receipts = run.receipts, receipts.isOfThisRun {
            Console.say(RegisterWords.receipts(receipts.path)[words])
        }
        if run.rejected > 0 {
            Console.say(run.reasons.text)
            Console.say(RegisterWords.rejects(run.rejects.path)[words])
        }
    }
}

extension JSONValue {
    /// Returns this summary with the numbers of skipped rows and sheets and the omissions, if there are any.
    func with(_ remarks: TableRemarks, skippedSheets: [String]) -> JSONValue {
        guard case .object(let members) = self else { return self }
        let counts = [("skipped_rows", remarks.skippedRows), ("skipped_sheets", skippedSheets.count)]
        var added: [Member] = counts.filter { $0.1 > 0 }.map { Member($0.0, .count(UInt64($0.1))) }
        let omissions = remarks.omissions(skippedSheets: skippedSheets).map(\.rawValue)
        if !omissions.isEmpty { added.append(Member("omissions", .texts(omissions))) }
        return .object(members + added)
    }
}

/// File to which whole lines are appended. It is created with the first line.
package struct LineFile {
    private let path: String
    private let followsLinks: Bool
    private var descriptor: Int32 = -1
    /// True if the content from earlier runs was removed.
    private var isOwn = false

    /// - Parameter followsLinks: false for a path that the user has not named. Another user of the folder could have
    ///   put a link there, to have a file overwritten or to read it.
    package init(_ path: String, followsLinks: Bool = true) {
        self.path = path
        self.followsLinks = followsLinks
    }

    /// Opens or creates the file. Does not change its content.
    package mutating func prepare() throws {
        guard descriptor < 0 else { return }
        descriptor = open(path, O_WRONLY | O_CREAT | (followsLinks ? 0 : O_NOFOLLOW), 0o600)
        guard descriptor >= 0 else { throw failure() }
    }

    /// Writes lines without buffering, so that they are in the file even if this process is killed next. The first call
    /// replaces the old content.
    package mutating func append(_ bytes: [UInt8]) throws {
        try prepare()
        if !isOwn {
            // Pipes and devices cannot be truncated.
            guard ftruncate(descriptor, 0) == 0 || errno == EINVAL else { throw failure() }
            SecretFolder.protect(descriptor)
            isOwn = true
        }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
            guard count > 0 || errno == EINTR else { throw failure() }
            rest = rest.dropFirst(max(0, count))
        }
    }

    package mutating func finish() {
        if descriptor >= 0 { close(descriptor) }
        (descriptor, isOwn) = (-1, false)
    }

    private func failure() -> Failure {
        let reason = errno == ELOOP ? "it is a link" : String(cString: strerror(errno))
        return Failure("The file \(path) cannot be written: \(reason).", remedy: "Name another.")
    }
}
