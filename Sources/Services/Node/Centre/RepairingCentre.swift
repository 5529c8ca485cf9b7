import Contract
import Law
import Logging
import NodeBase
import Replication
import ServiceLifecycle
import Storage
import Transport

/// Node of the centre while `StoreFetch` replaces its damaged store. It shows its status and log messages, and can be
/// stopped. Every other request fails, because all data and all officers are in the store.
final class RepairingCentre: SignalledNode {
    let stopping = StopSignal()
    let catalogue: Catalogue
    private let files: OpenedFiles
    private let own: OwnCertificate
    private let fetch: StoreFetch
    private let started = ContinuousClock.now
    private let listening = OneShotEvent()

    init(_ files: OpenedFiles, order: StoreRepairOrder, catalogue: Catalogue, logger: Logger) throws(NodeError) {
        self.files = files
        self.catalogue = catalogue
        let own = try OwnCertificate(files, logger: logger)
        self.own = own
        fetch = try StoreFetch(files, own: own, order: order, stopping: stopping, logger: logger)
    }

    func run() async throws {
        try await withGracefulShutdownHandler {
            try await fetch.run { listening.reach() }
        } onGracefulShutdown: {
            self.stopping.stop()
        }
        try files.keyring.close()
    }

    func settled() async { await listening.reached() }

    var wantsRestart: Bool { stopping.isStopped && stopping.allowsRestart }

    var identity: NodeIdentity {
        var identity = NodeIdentity(files.configuration, files.directory, own)
        let path = files.directory.apiCertificate
        identity.hostCertificateFile = SmallFile.exists(path) ? path : nil
        return identity
    }

    var condition: NodeCondition { NodeCondition(outage: Outage(.damagedStore, fetch.report)) }

    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer {
        var status = NodeStatusAnswer(identity, files, own, traffic: fetch.peers.traffic, since: started)
        status.health = HealthAnswer(condition, files.directory)
        status.damage = fetch.damage
        status.lineFaults = fetch.peers.lineFaults
        status.report(condition.outage)
        return status
    }

    var handlers: Handlers {
        var (handlers, served) = (Handlers(), Handlers())
        NodeOperations(node: self).add(to: &served)
        for operation in Contract.Operation.all {
            let handler = [.showNode, .listLogMessages, .stopNode].contains(operation) ? served[operation] : nil
            handlers[operation] = { call throws(NodeError) in
                // Only the node's own socket identifies a caller without the store.
                guard let handler, call.caller.officer.hasPrefix("system:") else { throw .repairingStore }
                return try await handler(call)
            }
        }
        return handlers
    }
}

/// Requests that need the store.
extension RepairingCentre {
    var officers: any OfficerService { UnknownOfficers() }
    var answersLooksWithoutBasis: Bool { false }
    var personalActs: Int { 0 }
    var expiryWarnings: [ExpiryWarning] { [] }

    func name(ofSender code: String) -> String? { nil }
    func name(ofOfficer name: String) -> String? { nil }
    func noteRefusal(of operation: Contract.Operation, _ caller: Caller) async {}
    func trustClock() async {}
    func asksLeader() async -> Bool { false }
    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: ForwardingPeer) async -> [UInt8]) {}

    /// Lets the request reach its handler, which refuses it unless it is about this node.
    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {}
    func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError) {}
    func requireCurrentOfficers() throws(NodeError) { throw .repairingStore }
    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] { throw .repairingStore }
    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer { throw .repairingStore }
    func unsentForms() throws(NodeError) -> [Int64: [UInt8]] { throw .repairingStore }

    func keepUnsentForm(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(NodeError) {
        throw .repairingStore
    }

    func openIntake(kind: String?, counting: IntakeCounting, caller: Caller) async throws(NodeError) -> any Intake {
        throw .repairingStore
    }

    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw .repairingStore
    }

    func correct(_ correction: Correction, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw .repairingStore
    }

    func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw .repairingStore
    }

    func restore(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw .repairingStore
    }

    func resolve(_ resolution: Resolution, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        throw .repairingStore
    }

    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer { throw .repairingStore }
    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer { throw .repairingStore }
    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] { throw .repairingStore }

    func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) async throws(NodeError) {
        throw .repairingStore
    }

    func clearValues(of numbers: [String], for caller: Caller) throws(NodeError) -> [JSONValue] {
        throw .repairingStore
    }

    func descriptions(of numbers: [String], caller: Caller) async throws(NodeError) -> [RecordDescriptionAnswer] {
        throw .repairingStore
    }

    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer {
        throw .repairingStore
    }

    func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer {
        throw .repairingStore
    }

    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        throw .repairingStore
    }

    func proceeding(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> ProceedingAnswer {
        throw .repairingStore
    }

    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        throw .repairingStore
    }

    func openProceeding(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome { throw .repairingStore }
    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome { throw .repairingStore }

    func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer] {
        throw .repairingStore
    }
}

/// Officers of a node without a store. None is required, so that a caller is told about the damage and not asked to
/// sign in. `RepairingCentre.handlers` refuses the requests.
private struct UnknownOfficers: OfficerService {
    let areRequired = false
    let isInSetup = false
    let letsSystemAccountRegister = false
    let exist = true
    let haveCertificates = false

    func signIn(_ request: SignInRequest, from address: String) async throws(NodeError) -> SessionAnswer {
        throw .repairingStore
    }

    func signOut(_ session: String) async {}
    func officer(bearing value: String) async throws(NodeError) -> KnownOfficer { throw .repairingStore }
    func officer(withCertificateKey key: [UInt8]) -> KnownOfficer? { nil }

    func officer(
        _ login: String, forwardedBy territory: String?, pass: String?
    ) async throws(NodeError) -> KnownOfficer {
        throw .repairingStore
    }

    func requireToken(of login: String, for sender: String) async throws(NodeError) { throw .repairingStore }
}

extension NodeError {
    fileprivate static let repairingStore = NodeError(
        .damaged, "The store of this node is damaged, and the node is repairing it. Nothing was done.",
        remedy: "Ask another node of the centre, or try again later. `esep node status` shows the state of the repair.")
}
