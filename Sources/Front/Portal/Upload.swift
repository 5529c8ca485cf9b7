import Contract
import HTTPTypes
import HummingbirdCore
import Law
import NIOCore
import NodeBase
import ServiceLifecycle
import Synchronization

/// Handler for a stream of documents. Separate tasks pass documents to the node, collect the results, and write the
/// response. So the upload continues while the client does not read.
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

    /// Returns the pause in a request's body after which the response begins anyway; nil if it begins at once.
    ///
    /// nginx stops forwarding a body when the response begins, so a request that can come from a proxy gets its
    /// response after its body. But a client that pauses may be waiting for results.
    private static func patience(for headers: HTTPFields) -> Duration? {
        let marks = ["x-forwarded-for", "x-forwarded-host", "x-real-ip", "forwarded", "via"]
        if headers.contains(where: { marks.contains($0.name.canonicalName) }) { return stallLimit }
        return headers.contains(.contentLength) || headers[.connection] == "close" ? .seconds(2) : nil
    }

    /// Time without progress after which the upload stops waiting. The connection is still open then.
    private static let stallLimit = Duration.seconds(Limits.idleSeconds * 3 / 4)

    func respond(to documents: RequestBody, headers: HTTPFields) async -> Response {
        let intake: any Intake
        do {
            let counting: IntakeCounting = isOnlyChecked ? .only : control == nil ? .none : .beside
            intake = try await node.openIntake(kind: kind, counting: counting, caller: caller)
        } catch {
            return Response(.problem(error.problem))
        }
        let progress = Progress(language: language, numbersRepeats: numbersRepeats, directory: node.identity.directory)
        // These tasks begin before the response and outlive this call. Both end by themselves if the connection closes.
        let work = Task {
            async let reading: Void = handIn(documents, to: intake, progress)
            await takeOut(intake, progress)
            await reading
        }
        let watchdog = Task { [channel] in
            if await progress.isIdle(forSeconds: Limits.idleSeconds) { channel.close(promise: nil) }
        }
        if let patience = Self.patience(for: headers) { await progress.awaitRelease(orPauseOf: patience) }
        let body = ResponseBody { writer in
            defer { watchdog.cancel() }
            var failure: (any Error)?
            do { try await write(progress, to: &writer) } catch { failure = error }
            work.cancel()
            await work.value
            if let failure { throw failure }
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: [.contentType: "application/x-ndjson"], body: body)
    }

    private func write(_ progress: Progress, to writer: inout any ResponseBodyWriter) async throws {
        for await _ in progress.spool.arrivals {
            while var block = try progress.spool.take().map({ ByteBuffer(bytes: $0) }) {
                // Small writes let the watchdog see the progress of a slow connection.
                while block.readableBytes > 0, let piece = block.readSlice(length: min(block.readableBytes, 16_384)) {
                    try await writer.write(piece)
                    progress.step()
                }
            }
        }
        try Task.checkCancellation()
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
        progress.release()
    }

    private func read(_ body: RequestBody, into intake: any Intake, _ progress: Progress) async throws {
        var splitter = LineSplitter(limit: Limits.documentBytes)
        var checked = ContinuousClock.now
        for try await piece in body {
            progress.setWaiting(false)
            defer { progress.setWaiting(true) }
            guard !progress.isStopped else {
                // Many clients read their results only after they have sent the rest, so it is discarded for a while.
                if ContinuousClock.now - checked > Self.stallLimit { return }
                continue
            }
            do {
                try await awaitRoom(progress)
                if ContinuousClock.now - checked >= .seconds(Limits.streamRightSeconds) {
                    checked = .now
                    try await requireRight()
                }
                guard let batch = splitter.add([UInt8](piece.readableBytesView)) else { continue }
                progress.plan(batch.plan, nextLine: splitter.nextLine)
                if !batch.lines.lines.isEmpty { try await intake.send(batch.lines) }
            } catch {
                guard let problem = (error as? NodeError)?.problem ?? error as? ProblemAnswer else { throw error }
                progress.stop(problem)
                checked = .now
                await intake.finish()
            }
        }
        // After a cancellation the last line can be incomplete, so it is not processed.
        try Task.checkCancellation()
        guard !progress.isStopped, let batch = splitter.finish() else { return }
        progress.plan(batch.plan, nextLine: splitter.nextLine)
        if !batch.lines.lines.isEmpty { try await intake.send(batch.lines) }
    }

    /// Waits while the spool is full. Throws if the client does not read meanwhile.
    private func awaitRoom(_ progress: Progress) async throws {
        var (steps, since) = (progress.steps, ContinuousClock.now)
        while progress.spool.isFull {
            progress.release()
            try await Task.sleep(for: .milliseconds(20))
            if progress.steps != steps { (steps, since) = (progress.steps, .now) }
            guard ContinuousClock.now - since < Self.stallLimit else {
                throw ProblemAnswer.invalid(
                    "The node has no room for more unread results.",
                    remedy: "Send the documents without an answer again.")
            }
        }
    }

    private func takeOut(_ intake: any Intake, _ progress: Progress) async {
        defer { progress.spool.finish() }
        var output: [UInt8] = []
        do {
            while let outcomes = try await intake.next() {
                progress.step()
                if !isOnlyChecked { Instruments.count(outcomes) }
                output.removeAll(keepingCapacity: true)
                let copies = node.condition.copies
                for outcome in outcomes { progress.answer(outcome, copies: copies, to: &output) }
                progress.spool.append(output)
            }
        } catch {
            progress.stop(error.problem)
        }
        output.removeAll(keepingCapacity: true)
        progress.answerRest(to: &output)
        if let totals = await intake.totals() {
            progress.answer(totals, control, isOnlyChecked: isOnlyChecked, to: &output)
        }
        progress.spool.append(output)
    }
}

/// State that the tasks of an upload share: the line number of each result, and the reason for an early end.
private final class Progress: Sendable {
    private struct State {
        var plan: [LineSplitter.Planned] = []
        var first = 0
        /// First line that was not passed to the node.
        var nextLine = 1
        var steps = 0
        /// Start of the wait for the next piece of the body; nil while a piece is processed.
        var waitingSince: ContinuousClock.Instant? = .now
        var stopped: ProblemAnswer?
        /// Number of lines refused before they reached the node, and number of stored documents.
        var refused = 0
        var stored = 0
    }

    private let state = Mutex(State())
    private let language: Language
    private let numbersRepeats: Bool
    /// Stream without elements that ends when the response may begin.
    private let hold = AsyncStream<Void>.makeStream()
    let spool: ResponseSpool

    init(language: Language, numbersRepeats: Bool, directory: String) {
        spool = ResponseSpool(directory: directory)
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

    var steps: Int { state.withLock { $0.steps } }
    var isStopped: Bool { state.withLock { $0.stopped != nil } }

    func setWaiting(_ isWaiting: Bool) {
        state.withLock { state in
            state.waitingSince = isWaiting ? .now : nil
            state.steps += 1
        }
    }

    /// Lets the response begin.
    func release() { hold.continuation.finish() }

    func awaitRelease(orPauseOf pause: Duration) async {
        let timer = Task {
            while state.withLock({ ContinuousClock.now - ($0.waitingSince ?? .now) }) < pause {
                do { try await Task.sleep(for: .milliseconds(250)) } catch { return }
            }
            release()
        }
        for await _ in hold.stream {}
        timer.cancel()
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
