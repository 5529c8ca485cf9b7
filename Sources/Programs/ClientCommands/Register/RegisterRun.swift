import Client
import Contract
import Foundation
import Law
import NIOCore
import Sheets
import Terminal

/// Run of `register`: sends the requests, counts their results, and writes the files of rejects and receipts.
struct RegisterRun {
    private let sent: SentLines
    private(set) var rejects: RejectFile
    private(set) var reasons = RejectReasons()
    /// Warnings of accepted documents, and the number of these documents.
    private(set) var warnings = RejectReasons()
    private(set) var warned: UInt64 = 0
    /// Number of those documents of which something does not count.
    private(set) var held: UInt64 = 0
    private(set) var receipts: NumberFile?
    private let interruption = Interruption()
    private var progress: ProgressBar?
    private let begin = ContinuousClock.now
    private var end: ContinuousClock.Instant?

    private(set) var accepted: UInt64 = 0
    private(set) var duplicates: UInt64 = 0
    private(set) var rejected: UInt64 = 0
    /// Numbers that the node gave while its partner was away or behind; nil if the node has no partner.
    private(set) var withOneCopy: UInt64?
    private(set) var first: String?
    private(set) var last: String?
    /// Totals that the node counted; nil without control totals.
    private(set) var totals: BatchTotalsAnswer?
    /// Number of the last answered line.
    private var answered = 0
    /// Number of lines in earlier requests. The node counts the lines of each request from 1.
    private var offset = 0
    /// Number of responses that have ended with totals.
    private var countedRequests = 0
    private var refusedByNode: UInt64 = 0
    /// True if the node stores nothing. A valid document without warnings then gets no result.
    var isOnlyChecked = false
    /// True if the closure of the node's office has ended the run.
    var isOfficeClosed = false
    var skippedSheets: [String] = []
    /// Second reader of the file, which fills `sent` as results arrive. A request can thus be larger than the memory.
    var replay = DocumentInput.end

    init(sent: SentLines, rejects: RejectFile, receipts: NumberFile?, progress: ProgressBar?) {
        self.sent = sent
        self.rejects = rejects
        self.receipts = receipts
        self.progress = progress
    }

    mutating func start() async throws {
        try rejects.start()
        try receipts?.start()
    }

    /// Sends the whole input, one request after another.
    ///
    /// - Returns: the reason if the run ended early; otherwise nil.
    mutating func send(
        _ source: DocumentSource, by client: Client, kind: String?, control: String?, language: String?
    ) async throws -> Failure? {
        while try source.beginRequest() {
            offset = source.counts.lines
            let answers = try await client.upload(
                kind: kind, control: control, isOnlyChecked: isOnlyChecked, language: language, source)
            if let failure = try await take(answers) { return failure }
            // A proxy can end a truncated response as if it were complete.
            let counts = source.counts
            guard isOnlyChecked || answered >= counts.lastDocument,
                countedRequests == counts.requests || control == nil && !isOnlyChecked
            else { return connectionEnded }
            if isOnlyChecked { _ = sent.source(of: min(counts.lines, sent.lineCount)) }
        }
        try catchUp(to: .max)
        if isOnlyChecked, let all = totals?.documents { accepted = all - min(all, duplicates + refusedByNode) }
        return nil
    }

    private mutating func catchUp(to line: Int) throws {
        while sent.lineCount < line, let batch = try replay.next({ [sent] in sent.read(bytes: $0) }) {
            _ = sent.source(of: sent.lineCount)
            sent.add(batch)
            try takeLocalRejects()
        }
    }

    private var connectionEnded: Failure {
        Failure("The connection to the node ended after the answer to line \(lastLine).", remedy: repetition)
    }

    /// Remedy after an early end.
    var repetition: String {
        isOnlyChecked
            ? "Nothing was registered. Run the same command again."
            : "Acknowledged documents are registered. Run the same command again: they count as duplicates."
    }

    /// Reads the results of one request.
    ///
    /// - Returns: the reason if the stream ended early; otherwise nil.
    private mutating func take(_ answers: some AsyncSequence<ByteBuffer, any Error>) async throws -> Failure? {
        var carry: [UInt8] = []
        do {
            for try await piece in answers {
                carry.append(contentsOf: piece.readableBytesView)
                guard let last = carry.lastIndex(of: UInt8(ascii: "\n")) else { continue }
                if let failure = try takeLines(carry[...last]) { return failure }
                carry.removeSubrange(...last)
                try takeLocalRejects()
                if !isOnlyChecked { interruption.update(registered: accepted + duplicates) }
                let (done, count) = (sent.bytesRead, accepted + duplicates + rejected)
                progress?.update(done: done, count: count)
            }
        } catch let failure as Failure {
            throw failure
        } catch let error as ContractError {
            throw error
        } catch {
            return connectionEnded
        }
        return nil
    }

    private mutating func takeLines(_ bytes: ArraySlice<UInt8>) throws -> Failure? {
        var acknowledged: [UInt8] = []
        var stopped: ProblemAnswer?
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            switch try DocumentAnswer(line: Array(line)) {
            case .registered(let position, let number, let found, let copies):
                count(copies)
                answered = offset + position
                accepted += 1
                count(found)
                first = first ?? number
                last = number
                acknowledged += receipt(line, answered)
            case .repeated(let position, _, let copies):
                count(copies)
                answered = offset + position
                duplicates += 1
                acknowledged += receipt(line, answered)
            case .refused(let position, let problems):
                answered = offset + position
                refusedByNode += 1
                try catchUp(to: answered)
                let origin = sent.line(answered)
                try reject(at: origin?.source ?? FilePosition(line: answered), problems, origin?.document ?? [])
            case .sound(let position, let found):
                count(found)
                answered = offset + position
            case .totals(let counted):
                totals = counted.adding(totals)
                countedRequests += 1
            case .stopped(let position, let problem):
                answered = offset + position - 1
                stopped = problem
            }
        }
        if answered > 0 {
            // Called also without numbers: this clears the content from an earlier run.
            try receipts?.append(acknowledged)
            _ = sent.line(answered)
        }
        if let stopped { isOfficeClosed = stopped.isOfClosedOffice }
        return stopped.map { problem in
            Failure(
                "The node stopped accepting documents after line \(lastLine): \(problem.detail)",
                remedy: problem.isOfClosedOffice ? problem.remedy.text : "\(problem.remedy) \(repetition)")
        }
    }

    private mutating func count(_ found: [DocumentProblemAnswer]) {
        if !found.isEmpty { warned += 1 }
        if found.contains(where: { $0.holds != nil }) { held += 1 }
        warnings.add(found)
    }

    private mutating func count(_ copies: Int?) {
        if let copies { withOneCopy = (withOneCopy ?? 0) + (copies < 2 ? 1 : 0) }
    }

    /// Line of the file from which the last answered document came.
    private var lastLine: String { (sent.source(of: answered) ?? FilePosition(line: answered)).words.en }

    /// Returns the answer of the node as a line of the receipts. There `line` counts the sent documents. In a table the
    /// header is not sent, so the members `row` and `sheet` name the row, by the same count as the file of rejects.
    private func receipt(_ answer: ArraySlice<UInt8>, _ position: Int) -> [UInt8] {
        var answer = answer
        if offset > 0 { answer = Array("{\"line\":\(position)".utf8)[...] + answer.drop { $0 != UInt8(ascii: ",") } }
        guard let source = sent.source(of: position), source != FilePosition(line: position),
            answer.last == UInt8(ascii: "}")
        else { return answer + [UInt8(ascii: "\n")] }
        let sheet = source.sheet.map { ",\"sheet\":" + JSONValue.string($0).line } ?? ""
        return answer.dropLast() + Array(",\"row\":\(source.line)\(sheet)}\n".utf8)
    }

    private mutating func takeLocalRejects() throws {
        for reject in sent.takeRejects() { try self.reject(at: reject.source, reject.problems, reject.document) }
    }

    private mutating func reject(at source: FilePosition, _ problems: [DocumentProblemAnswer], _ document: [UInt8])
        throws
    {
        rejected += 1
        reasons.add(problems)
        try rejects.append(at: source, problems, document)
    }

    /// Closes the files.
    ///
    /// - Parameter isComplete: true if every document was answered.
    mutating func finish(isComplete: Bool) throws {
        try takeLocalRejects()
        progress?.finish()
        rejects.finish(isComplete: isComplete)
        if isComplete { try receipts?.append([]) }
        receipts?.finish()
        end = .now
    }

    /// Duration of the run in seconds, with three decimals.
    var secondsText: String {
        let span = (end ?? .now) - begin
        let milliseconds = span.components.seconds * 1000 + span.components.attoseconds / 1_000_000_000_000_000
        let rest = String(milliseconds % 1000)
        return "\(milliseconds / 1000).\(String(repeating: "0", count: 3 - rest.count))\(rest)"
    }

    var json: JSONValue {
        .members([
            "accepted": .count(accepted), "rejected": .count(rejected), "duplicates": .count(duplicates),
            "first": .text(first), "last": .text(last), "seconds": .number(secondsText), "warned": .count(warned),
            "held": .count(held),
        ]).with(copies: withOneCopy.map { $0 > 0 ? 1 : 2 })
    }
}

extension BatchTotalsAnswer {
    /// Returns the totals of two requests. The node's problem is dropped, because it concerns only a part of the input.
    func adding(_ other: BatchTotalsAnswer?) -> BatchTotalsAnswer {
        BatchTotalsAnswer(
            documents: documents + (other?.documents ?? 0), persons: persons + (other?.persons ?? 0),
            amount: amount &+ (other?.amount ?? 0), stored: stored + (other?.stored ?? 0))
    }
}
