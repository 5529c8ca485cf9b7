import CentreState
import Contract
import Law
@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase
import Synchronization

/// Node in memory. It refuses a document that contains `bad`, and accepts one that contains `odd` with a warning. A
/// document that it has seen before is a repeat.
final class FakeNode: LocalAnswers {
    let identity: NodeIdentity
    let catalogue: Catalogue
    private let state = Mutex(State())

    /// True if reads of personal data without a basis are answered. The centre can decide this.
    let answersLooksWithoutBasis: Bool
    let personalActs = 0
    let expiryWarnings: [ExpiryWarning] = []
    let outage = Mutex<Outage?>(nil)
    var condition: NodeCondition { NodeCondition(outage: outage.withLock { $0 }) }
    var hasUnreadRecords: Bool {
        get { state.withLock { $0.hasUnreadRecords } }
        set { state.withLock { $0.hasUnreadRecords = newValue } }
    }

    private struct State {
        var numbers: [[UInt8]: String] = [:]
        var asked: [SubjectQuery] = []
        var callers: [Caller] = []
        var corrections: [Correction] = []
        var forwarded: [[UInt8]] = []
        var decisions: [PersonDecision] = []
        var refused: [String] = []
        var isStopped = false
        var hasUnreadRecords = false
        var forms: [Int64: [UInt8]] = [:]
    }

    let officers: any OfficerService

    /// Answers forwarded requests in place of the centre or its leader; nil if there is no line.
    private let centre: (@Sendable ([UInt8]) async -> [UInt8])?
    /// Runs during each search in the journal or the findings.
    private let searchJournal: @Sendable () -> Void
    private let findingCount: Int

    init(
        role: NodeIdentity.Role = .centre, directory: String = "/nowhere", http: String? = nil,
        answersLooksWithoutBasis: Bool = true, officers: FakeOfficers = FakeOfficers(), findingCount: Int = 0,
        centre: (@Sendable ([UInt8]) async -> [UInt8])? = nil, searchJournal: @escaping @Sendable () -> Void = {}
    ) throws {
        identity = NodeIdentity(
            name: "fake-1", role: role, cluster: String(repeating: "0", count: 32), directory: directory, http: http,
            certificateFile: nil, keyPEM: nil)
        catalogue = try Catalogue.embedded()
        self.centre = centre
        self.findingCount = findingCount
        self.searchJournal = searchJournal
        self.officers = officers
        self.answersLooksWithoutBasis = answersLooksWithoutBasis
    }

    var asked: [SubjectQuery] { state.withLock { $0.asked } }
    var callers: [Caller] { state.withLock { $0.callers } }
    var corrections: [Correction] { state.withLock { $0.corrections } }
    var decisions: [PersonDecision] { state.withLock { $0.decisions } }
    var isStopped: Bool { state.withLock { $0.isStopped } }

    /// Operations and callers of the refused requests in the journal.
    var refused: [String] { state.withLock { $0.refused } }

    func noteRefusal(of operation: Contract.Operation, _ caller: Caller) async {
        state.withLock { $0.refused.append("\(operation.id) \(caller.officer)") }
    }

    func name(ofSender code: String) -> String? { nil }
    func name(ofOfficer name: String) -> String? { nil }

    func unsentForms() throws(NodeError) -> [Int64: [UInt8]] { state.withLock { $0.forms } }

    func keepUnsentForm(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(NodeError) {
        state.withLock { $0.forms[number] = form }
    }

    func note(_ caller: Caller, _ query: SubjectQuery) {
        state.withLock { state in
            state.asked.append(query)
            state.callers.append(caller)
        }
    }

    func take(_ document: [UInt8]) -> SubmissionOutcome {
        state.withLock { state in
            if String(decoding: document, as: UTF8.self).contains("bad") {
                return .refused([
                    Problem(
                        code: "V009", path: "region", message: labels("It is missing."), remedy: labels("Give one."))
                ])
            }
            if let number = state.numbers[document] { return .repeated(number: number) }
            let number = "KZ-75/2026/CR-1/\(100_000 + state.numbers.count)-P"
            state.numbers[document] = number
            return .registered(number: number, warnings: Self.warnings(of: document))
        }
    }

    static func warnings(of document: [UInt8]) -> [Problem] {
        guard String(decoding: document, as: UTF8.self).contains("odd") else { return [] }
        return [Problem(code: "V107", path: "name", message: labels("It is odd."), remedy: labels("Compare it."))]
    }

    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        state.withLock { $0.callers.append(caller) }
        return take(document)
    }

    func openIntake(
        kind: String?, counting: IntakeCounting, caller: Caller
    ) async throws(NodeError) -> any Intake {
        FakeIntake(node: self, isOnlyChecked: counting == .only)
    }

    func correct(_ correction: Correction, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        state.withLock { $0.corrections.append(correction) }
        return .registered(number: "KZ-75/2026/CR-1/000777-P")
    }

    func restore(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw NodeError(.refused, "The record is not cancelled.")
    }

    func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw NodeError(.refused, "The record is cancelled already.")
    }

    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer {
        state.withLock { $0.callers.append(caller) }
        guard number == "2026/00000001" || number == "KZ-75/2026/CR-1/000001-P" else {
            throw NodeError(.notFound, "No record has the number \(number).", field: "number")
        }
        return RecordAnswer(
            number: "2026/00000001", provisional: "KZ-75/2026/CR-1/000001-P", kind: "CR-1", territory: "KZ-75",
            state: "accounted", fields: .object([]), discrepancies: [], findings: [])
    }

    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer {
        RecordListAnswer(records: [], next: nil)
    }

    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] {
        [
            HistoryAnswer(
                act: "register", number: "KZ-75/2026/CR-1/000001-P", author: "KZ-75", sender: "S", document: "1",
                at: "2026-03-03T08:15:00.250Z", isClockSuspect: false, reason: "", written: .object([]),
                removed: .object([]))
        ]
    }

    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer {
        DiscrepancyListAnswer(discrepancies: [], next: filter.after?.text)
    }

    func discrepancy(
        number: String, field: String, caller: Caller
    ) async throws(NodeError) -> DiscrepancyAnswer {
        throw NodeError(.notFound, "No such discrepancy.")
    }

    func resolve(_ resolution: Resolution, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        .registered(number: "KZ-75/2026/CR-1/000778-P")
    }

    func asksLeader() async -> Bool { isCentre && centre != nil }

    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer {
        .territory(
            TerritoryStatusAnswer(
                territory: "KZ-75", last: 9, frontier: 4, backlog: 5, isConnected: false,
                centreAddress: "127.0.0.1:7510"))
    }

    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer { throw NodeError(.stopping, "Going down.") }

    /// Returns one access to subject 256, with the basis of the caller.
    func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer] {
        searchJournal()
        return [
            JournalAnswer(
                author: "KZ-75", index: 1, at: "", officer: caller.officer, action: "record.show", subjects: ["256"],
                basis: caller.basis, purpose: caller.purpose, position: 0)
        ]
    }

    func trustClock() async {}

    func stop() async { state.withLock { $0.isStopped = true } }

    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] {
        guard let centre else { throw NodeError(.noLine, "There is no connection to the centre.") }
        return await centre(request)
    }

    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: ForwardingPeer) async -> [UInt8]) {}
}

extension FakeNode {
    private var isCentre: Bool { identity.role == .centre }

    /// The handlers of real nodes, as far as every node answers from its own files. The others have fixed values, after
    /// reading the call as the centre does.
    var handlers: Handlers {
        var handlers = localHandlers
        if isCentre {
            handlers[.findPersons] = find
            handlers[.answerProceeding] = { call throws(NodeError) in .value(try self.release(call)) }
        }
        for operation in Contract.Operation.all
        where handlers[operation] == nil && (isCentre || !operation.row.isNational) {
            handlers[operation] = fixed
        }
        return handlers
    }

    /// Stores no request, but answers as if it had the number 7.
    func requireCurrentOfficers() throws(NodeError) {}

    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {
        throw NodeError(.needsSecondOfficer, "Request 7 waits for a second \(role.rawValue).", remedy: "esep approve 7")
    }

    func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError) {}

    private func find(_ call: ServiceCall) throws(NodeError) -> Answer {
        let request: PersonFindRequest = try call.request()
        let query = try SubjectQuery(request)
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        note(caller, query)
        return .value(
            PersonFindAnswer(
                freshness: [FreshnessAnswer(territory: "KZ-75", frontier: 7, ageSeconds: nil)], subjects: []))
    }

    private func fixed(_ call: ServiceCall) throws(NodeError) -> Answer {
        switch call.operation {
        case .countAccounts:
            let counts = [("1", 2), ("16-1", 0), ("3", 5)]
            return .value(
                AccountCountAnswer(counts: counts.map { AccountCountAnswer.Count(type: $0.0, count: UInt64($0.1)) }))
        case .runReport:
            let language = try call.language()
            throw NodeError(
                .invalid, "The period \(try call.required("period", "one")) is none, in \(language.rawValue).",
                field: "period")
        case .checkProceeding:
            guard call.name("number") == Self.check.number else { throw NodeError(.notFound, "No such number.") }
            return .value(Self.check)
        case .showTerritory where !isCentre:
            return .value(
                OwnTerritoryAnswer(territory: "KZ-75", isConnected: false, since: "", waiting: 5, owed: nil))
        case .listFindings where findingCount > 0:
            searchJournal()
            return .json(.array((0..<findingCount).map { .integer(Int64($0)) }))
        case .showDesk:
            var desk = DeskAnswer(lines: [.init(.lateProceedings, count: isCentre ? 9 : 1, since: nil)])
            if isCentre { desk.lines.append(.init(.findings, count: 2, since: nil)) }
            return .value(desk)
        default:
            _ = try call.limit()
            return .json(.array([]))
        }
    }
}

/// Returns the outcomes of each batch together.
final class FakeIntake: Intake {
    private let node: FakeNode
    private let isOnlyChecked: Bool
    private let stream: AsyncStream<[SubmissionOutcome]>
    private let outcomes: AsyncStream<[SubmissionOutcome]>.Continuation

    init(node: FakeNode, isOnlyChecked: Bool) {
        self.node = node
        self.isOnlyChecked = isOnlyChecked
        (stream, outcomes) = AsyncStream.makeStream()
    }

    func send(_ lines: DocumentLines) async throws(NodeError) {
        outcomes.yield(
            lines.lines.map { line in
                let document = Array(lines.bytes[line])
                return isOnlyChecked ? .sound(warnings: FakeNode.warnings(of: document)) : node.take(document)
            })
    }

    func finish() async { outcomes.finish() }

    func totals() async -> BatchTotals? { nil }

    func next() async throws(NodeError) -> [SubmissionOutcome]? {
        for await outcomes in stream { return outcomes }
        return nil
    }
}

private func labels(_ text: String) -> Labels { Labels(en: text, kk: text, ru: text) }
