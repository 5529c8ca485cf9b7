import Contract
import HTTPTypes
import HummingbirdCore
import Law
import NIOCore
import NodeBase
import ServiceLifecycle
import Synchronization

/// Handler for a stream of documents. One task reads documents and passes them to the node, and another task writes the
/// answers at the same time.
///
/// The intake's window limits the memory. If it is full, `send` waits, nothing more is read, and TCP slows the client
/// down.
struct Upload {
    let node: any NodeService
    let kind: String?
    /// Control totals that the sender declared; nil if there are none.
    let control: ControlTotals?
    /// True if the documents are checked and not stored.
    let isOnlyChecked: Bool
    /// True if the answer to a repeat has the member `number`, too.
    let numbersRepeats: Bool
    /// Language of the reasons for refused documents.
    let language: Language
    let caller: Caller
    /// Throws if the caller may submit no documents any more. An upload can last longer than a session or a token.
    let requireRight: @Sendable () async throws(ProblemAnswer) -> Void
    /// Connection of the upload. It is closed when neither side makes progress.
    let channel: any Channel

    /// - Throws: If the query of the call cannot be read.
    init(
        _ call: ServiceCall, to node: any NodeService, on channel: any Channel,
        requireRight: @escaping @Sendable () async throws(ProblemAnswer) -> Void
    ) throws(ProblemAnswer) {
        self.node = node
        self.channel = channel
        self.requireRight = requireRight
        kind = call.query["kind"]
        numbersRepeats = call.query["numbers"] == "all"
        caller = call.caller
        do throws(NodeError) {
            control = try call.control()
            isOnlyChecked = try call.isOnlyChecked()
            language = try call.language()
        } catch {
            throw error.problem
        }
    }

    func respond(to documents: RequestBody) async -> Response {
        let intake: any Intake
        do {
            let counting: IntakeCounting = isOnlyChecked ? .only : control == nil ? .none : .beside
            intake = try await node.openIntake(kind: kind, counting: counting, caller: caller)
        } catch {
            return Response(.problem(error.problem))
        }
        let body = ResponseBody { writer in
            try await run(intake, documents, &writer)
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: [.contentType: "application/x-ndjson"], body: body)
    }

    private func run(
        _ intake: any Intake, _ body: RequestBody, _ writer: inout any ResponseBodyWriter
    ) async throws {
        let progress = Progress(language: language, numbersRepeats: numbersRepeats)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { await handIn(body, to: intake, progress) }
            tasks.addTask { [channel] in
                if await progress.isIdle(forSeconds: Limits.idleSeconds) { channel.close(promise: nil) }
            }
            try await takeOut(intake, progress, &writer)
            tasks.cancelAll()
        }
    }

    /// Reads the upload to its end. If the upload breaks off, the complete lines are still processed and answered.
    private func handIn(_ body: RequestBody, to intake: any Intake, _ progress: Progress) async {
        do {
            try await cancelWhenGracefulShutdown {
                try await read(body, into: intake, progress)
            }
        } catch let error as NodeError {
            progress.stop(error.problem)
        } catch let problem as ProblemAnswer {
            progress.stop(problem)
        } catch is CancellationError {
            progress.stop(
                NodeError(.stopping, "The node is stopping.", remedy: "Send the rest again after its restart.").problem)
        } catch {
            progress.stop(.invalid("The upload ended early.", remedy: "Send the documents without an answer again."))
        }
        await intake.finish()
    }

    private func read(_ body: RequestBody, into intake: any Intake, _ progress: Progress) async throws {
        var splitter = LineSplitter(limit: Limits.documentBytes)
        var checked = ContinuousClock.now
        for try await piece in body {
            if ContinuousClock.now - checked >= .seconds(Limits.streamRightSeconds) {
                try await requireRight()
                checked = .now
            }
            guard let batch = splitter.add([UInt8](piece.readableBytesView)) else {
                progress.step()
                continue
            }
            progress.plan(batch.plan, nextLine: splitter.nextLine)
            if !batch.lines.lines.isEmpty { try await intake.send(batch.lines) }
        }
        // After a cancellation the last line can be incomplete, so it is not processed.
        try Task.checkCancellation()
        guard let batch = splitter.finish() else { return }
        progress.plan(batch.plan, nextLine: splitter.nextLine)
        if !batch.lines.lines.isEmpty { try await intake.send(batch.lines) }
    }

    private func takeOut(
        _ intake: any Intake, _ progress: Progress, _ writer: inout any ResponseBodyWriter
    ) async throws {
        var output: [UInt8] = []
        do {
            while let outcomes = try await intake.next() {
                progress.step()
                if !isOnlyChecked { Instruments.count(outcomes) }
                output.removeAll(keepingCapacity: true)
                let copies = node.condition.copies
                for outcome in outcomes { progress.answer(outcome, copies: copies, to: &output) }
                try await writer.write(ByteBuffer(bytes: output))
            }
        } catch let error as NodeError {
            progress.stop(error.problem)
        }
        output.removeAll(keepingCapacity: true)
        progress.answerRest(to: &output)
        if let totals = await intake.totals() {
            progress.answer(totals, control, isOnlyChecked: isOnlyChecked, to: &output)
        }
        if !output.isEmpty { try await writer.write(ByteBuffer(bytes: output)) }
    }
}

/// State that the two tasks of an upload share: the line number of each result, and the reason for an early end.
private final class Progress: Sendable {
    private struct State {
        var plan: [LineSplitter.Planned] = []
        var first = 0
        /// First line that was not passed to the node.
        var nextLine = 1
        var steps = 0
        var stopped: ProblemAnswer?
        /// Number of lines refused before they reached the node, and number of stored documents.
        var refused = 0
        var stored = 0
    }

    private let state = Mutex(State())
    private let language: Language
    private let numbersRepeats: Bool

    init(language: Language, numbersRepeats: Bool) {
        self.language = language
        self.numbersRepeats = numbersRepeats
    }

    func plan(_ planned: [LineSplitter.Planned], nextLine: Int) {
        state.withLock { state in
            state.plan.append(contentsOf: planned)
            state.nextLine = nextLine
            state.steps += 1
        }
    }

    func step() {
        state.withLock { $0.steps += 1 }
    }

    /// Stores the reason for an early end. Later reasons are consequences of the first one and are ignored.
    func stop(_ problem: ProblemAnswer) {
        state.withLock { if $0.stopped == nil { $0.stopped = problem } }
    }

    /// Appends the answer for the next document, after answers for refused lines before it.
    func answer(_ outcome: SubmissionOutcome, copies: Int?, to output: inout [UInt8]) {
        let line = state.withLock { state -> Int in
            answerRefused(&state, to: &output)
            guard state.first < state.plan.count, case .document(let line) = state.plan[state.first] else { return 0 }
            state.first += 1
            if state.first > 4096 {
                state.plan.removeFirst(state.first)
                state.first = 0
            }
            return line
        }
        precondition(line > 0, "the intake returned more results than documents")
        if outcome.isStored { state.withLock { $0.stored += 1 } }
        switch outcome {
        case .sound(let warnings):
            guard !warnings.isEmpty else { return }
            DocumentAnswer.sound(line: line, warnings: warnings.map { $0.answer(in: language) }).append(to: &output)
        case .registered(let number, let warnings):
            let warnings = warnings.map { $0.answer(in: language) }
            DocumentAnswer.registered(line: line, number: number, warnings: warnings, copies: copies).append(
                to: &output)
        case .repeated(let number):
            DocumentAnswer.repeated(line: line, number: number, copies: copies)
                .append(to: &output, numbersRepeats: numbersRepeats)
        case .refused(let problems):
            DocumentAnswer.refused(line: line, problems: problems.map { $0.answer(in: language) }).append(
                to: &output)
        }
    }

    /// Appends the last line for a counted stream. Appends nothing if the stream ended early.
    func answer(
        _ totals: BatchTotals, _ control: ControlTotals?, isOnlyChecked: Bool, to output: inout [UInt8]
    ) {
        let (refused, stored, isStopped) = state.withLock { ($0.refused, $0.stored, $0.stopped != nil) }
        guard !isStopped else { return }
        var answer = BatchTotalsAnswer(
            documents: UInt64(totals.documents + refused), persons: UInt64(totals.persons), amount: totals.amount,
            stored: UInt64(stored))
        let differences = control.map { answer.differences(from: $0) } ?? []
        if !differences.isEmpty {
            answer.problem = Problem(controlTotals: differences, stored: isOnlyChecked ? nil : stored)
                .answer(in: language)
        }
        DocumentAnswer.totals(answer).append(to: &output)
    }

    /// Appends the remaining answers after the last result: refused lines, and the reason for an early end.
    func answerRest(to output: inout [UInt8]) {
        state.withLock { state in
            answerRefused(&state, to: &output)
            guard let problem = state.stopped else { return }
            var line = state.nextLine
            if state.first < state.plan.count, case .document(let waiting) = state.plan[state.first] { line = waiting }
            DocumentAnswer.stopped(line: line, problem).append(to: &output)
        }
    }

    private func answerRefused(_ state: inout State, to output: inout [UInt8]) {
        while state.first < state.plan.count, case .refused(let line) = state.plan[state.first] {
            DocumentAnswer.refused(line: line, problems: [Problem.tooLong.answer(in: language)])
                .append(to: &output)
            state.first += 1
            state.refused += 1
        }
    }

    /// Waits until neither side has made progress for this time, and returns true. Returns false if the upload ends
    /// first. A client that neither sends nor reads thus cannot occupy memory forever.
    func isIdle(forSeconds seconds: Int) async -> Bool {
        var before = -1
        while true {
            let steps = state.withLock { $0.steps }
            guard steps != before else { return true }
            before = steps
            do { try await Task.sleep(for: .seconds(seconds)) } catch { return false }
        }
    }
}

extension SubmissionOutcome {
    fileprivate var isStored: Bool {
        switch self {
        case .registered, .repeated: true
        case .refused, .sound: false
        }
    }
}

extension Problem {
    /// Creates the problem V014: the control totals differ from the content.
    ///
    /// - Parameter stored: number of documents of the batch that were stored; nil if the batch was only checked.
    fileprivate init(controlTotals differences: [String], stored: Int?) {
        let found = differences.joined(separator: "; ")
        let (en, kk, ru) =
            stored.map {
                (
                    "\($0) documents of the batch are registered", "топтаманың \($0) құжаты нөмірімен тіркелген",
                    "\($0) из пакета зарегистрированы под своими номерами"
                )
            } ?? ("nothing of the batch is stored", "топтамадан ештеңе сақталмады", "из пакета ничего не сохранено")
        self.init(
            code: "V014", path: "",
            message: Labels(
                en: "the control totals differ from the content: \(found); \(en)",
                kk: "бақылау қорытындылары мазмұнға сәйкес емес: \(found); \(kk)",
                ru: "контрольные итоги расходятся с содержанием: \(found); \(ru)"),
            remedy: Labels(
                en: "count again, or send the missing documents; registered ones count as repeats",
                kk: "қайта санаңыз не жетіспейтін бөлігін жіберіңіз: тіркелгені қайталау болып саналады",
                ru: "пересчитайте или передайте недостающее: зарегистрированное вернётся как повтор"))
    }
}
