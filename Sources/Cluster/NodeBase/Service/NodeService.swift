package import Contract
package import Law

/// Interface between the HTTP API and a node. The API uses nothing else of a node.
///
/// Arguments and results are plain values without types of storage or wire. A call returns when its effect is durable;
/// otherwise it throws `NodeError`. A query about persons names a `Caller`. The node commits the access entry for this
/// caller before it returns the answer (design, "National query").
package protocol NodeService: Sendable {
    /// Name, role and addresses of the node. Constant while the node runs.
    var identity: NodeIdentity { get }
    /// Catalogue in force at this node, with all editions.
    var catalogue: Catalogue { get }
    /// Officers as this node knows them.
    var officers: any OfficerService { get }
    /// True if queries for personal data are answered without basis and purpose. The centre decides this.
    var answersLooksWithoutBasis: Bool { get }
    /// Number of acts that have blocked or destroyed personal data, as this node knows them.
    var personalActs: Int { get }
    /// True if this is a node of the centre that cannot read some records. Ask after the reads of an answer.
    var hasUnreadRecords: Bool { get }
    /// Returns the name of a registered sender by its code; nil if this node knows none.
    func name(ofSender code: String) -> String?
    /// Returns the full name of an officer whom the journal or a card names, such as `officer:a.serikova`; nil if this
    /// node knows none.
    func name(ofOfficer name: String) -> String?

    /// Returns the forms that officers have begun on web pages and not sent, by their numbers.
    func unsentForms() throws(NodeError) -> [Int64: [UInt8]]
    /// Keeps such a form on the disk of this node, sealed, in place of the one with the same number. Nil deletes it.
    ///
    /// - Parameters:
    ///   - acts: `personalActs` when the form was typed. The next such act deletes it, because it can name the person.
    ///   - until: end of the form, in milliseconds since 1970.
    func keepUnsentForm(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(NodeError)

    /// Handlers of the operations that this node answers itself. The property makes the table, so keep its value.
    var handlers: Handlers { get }
    /// Opens a stream of documents. If `kind` is nil, each document names its kind in `form_code`.
    func openIntake(kind: String?, counting: IntakeCounting, caller: Caller) async throws(NodeError) -> any Intake
    /// Stores a request that needs a second officer, and throws `.needsSecondOfficer` with the number of the stored
    /// request. Returns without an effect if there is no second officer of this role. Only the centre stores requests.
    func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError)
    /// Throws if an admitted request may no longer commit: its officer was disabled, or it needs a second officer now.
    ///
    /// - Parameter role: role of the second officer that the table of rights demands; nil if it demands none.
    func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError)
    /// Throws while the node can have lost the dismissal of an officer. A territory never throws.
    func requireCurrentOfficers() throws(NodeError)
    /// Writes to the journal that a signed-in officer had no right to a request. Only logs a failure, because the
    /// request is refused in any case.
    func noteRefusal(of operation: Contract.Operation, _ caller: Caller) async

    // State for monitoring systems
    var condition: NodeCondition { get }
    /// Returns the state of this node without the numbers of records and entries, which the centre must count.
    func quickStatus() async throws(NodeError) -> NodeStatusAnswer
    func clusterStatus() async throws(NodeError) -> ClusterStatusAnswer
    /// Everything that ends soon or has ended. A territory knows only the certificate of its node.
    var expiryWarnings: [ExpiryWarning] { get }
    /// Number of officers who looked at unusually many persons today. Nil at a territory: the centre knows all looks.
    var unusualLookers: Int? { get }

    // Forwarding
    /// True if this is a node of the centre and another node leads. National queries then go there through `forward`.
    func asksLeader() async -> Bool
    /// Forwards a national query and returns the answer. A territory sends it to the centre, a node of the centre to
    /// the leader. Neither query nor answer is stored. Throws `.noLine` if there is no connection.
    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8]
    /// Sets the function that answers forwarded queries at the centre. `asker` comes from the certificate of the
    /// session.
    func onForwarded(_ answer: @escaping @Sendable (_ request: [UInt8], _ asker: ForwardingPeer) async -> [UInt8])

    // Linearizable reads at any member of the centre
    /// Runs `body` once this follower's store is current. Returns nil if the request must be forwarded instead.
    func readAtFollower<Value: Sendable>(_ body: @Sendable () async -> Value?) async -> Value?
    /// Runs `body` once this node's store is current. Throws if no leader confirms that.
    func readWithoutForwarding<Value: Sendable>(_ body: @Sendable () async -> Value) async throws(NodeError) -> Value
}

/// Reads of a node outside a Raft group.
extension NodeService {
    package func readAtFollower<Value: Sendable>(_ body: @Sendable () async -> Value?) async -> Value? { nil }

    package func readWithoutForwarding<Value: Sendable>(
        _ body: @Sendable () async -> Value
    ) async throws(NodeError) -> Value {
        await body()
    }
}

/// Upload in progress. One task sends documents while another reads the outcomes.
package protocol Intake: Sendable {
    /// Submits the next documents in order. Returns when there is room for more, not when the documents are stored. The
    /// number of lines between `send` and `next` is limited.
    func send(_ lines: DocumentLines) async throws(NodeError)
    /// Ends the stream. All submitted documents still get an outcome.
    func finish() async
    /// Returns the outcomes of the next documents as soon as they are durable: one for each line, in order. Returns nil
    /// after `finish`, when no outcome is left. Throws if the node cannot continue; then it is unknown whether the
    /// documents without outcome are stored.
    func next() async throws(NodeError) -> [SubmissionOutcome]?
    /// Returns the control totals of the submitted documents; nil if they were not requested. Complete after `next` has
    /// returned nil.
    func totals() async -> BatchTotals?
}

/// Choice whether a stream's documents are counted for control totals (V014).
package enum IntakeCounting: Hashable, Sendable {
    case none
    /// Documents are stored and counted.
    case beside
    /// Documents are checked and counted, but not stored.
    case only
}

/// Documents as received: one array of bytes, and the range of each document. This avoids a copy for each document.
package struct DocumentLines: Sendable {
    package var bytes: [UInt8]
    /// Ranges of `bytes` without line ends. No range is empty.
    package var lines: [Range<Int>]

    package init(bytes: [UInt8], lines: [Range<Int>]) {
        self.bytes = bytes
        self.lines = lines
    }
}

/// Outcome of one submitted document.
package enum SubmissionOutcome: Hashable, Sendable {
    /// Stored under this provisional number. Warnings name values that somebody should check.
    case registered(number: String, warnings: [Problem] = [])
    /// Submitted before with the same id and content, under this provisional number.
    case repeated(number: String)
    /// Refused with at least one problem. Nothing was stored.
    case refused([Problem])
    /// Checked without being stored. No rule refuses the document.
    case sound(warnings: [Problem] = [])
}

/// Choice of proceedings for a list.
package struct ProceedingFilter: Hashable, Sendable {
    /// Codes of the proceedings to list; nil for all.
    package var codes: [String]?
    package var isLate = false
    package var after: String?
    package var limit: Int
    package var language = Language.en
    package var reach = Caller.Reach.nation

    package init(
        codes: [String]? = nil, isLate: Bool = false, after: String? = nil, limit: Int,
        language: Language = Language.en, reach: Caller.Reach = Caller.Reach.nation
    ) {
        self.codes = codes
        self.isLate = isLate
        self.after = after
        self.limit = limit
        self.language = language
        self.reach = reach
    }
}

/// Correction of the record with the provisional or confirmed number `number`.
package struct Correction: Hashable, Sendable {
    package var number: String
    package var reason: String
    /// JSON object with only the changed fields, nested as in a COR document.
    package var changes: [UInt8]

    package init(number: String, reason: String, changes: [UInt8]) {
        self.number = number
        self.reason = reason
        self.changes = changes
    }
}

/// Name, role and addresses of a node.
package struct NodeIdentity: Hashable, Sendable {
    package enum Role: Hashable, Sendable {
        case centre
        case territory(String)
    }

    /// Routes that the network API serves to callers without a certificate.
    package enum Routes: String, Hashable, Sendable, CaseIterable {
        /// The catalogue, the contract and the status.
        case open = "public"
        /// Every operation that is not the operator's.
        case all
    }

    package var name: String
    package var role: Role
    /// Id of the cluster, 32 hexadecimal digits.
    package var cluster: String
    /// Directory of the node, which also contains the socket.
    package var directory: String
    /// `HOST:PORT` of the network API; nil if only the socket is open.
    package var http: String?
    /// PEM file with the certificate chain of the node, which the network API uses if no other names the host.
    package var certificateFile: String?
    /// Private key of both certificates in PEM; nil if the node does not run.
    package var keyPEM: String?
    /// PEM file with the certificate chain that proves the names of the network API; nil if the node has none.
    package var hostCertificateFile: String?
    /// Routes as configured in the node's directory. A directory of the first release has no such setting, which means
    /// all routes.
    package var routes: Routes = .all

    package init(
        name: String, role: Role, cluster: String, directory: String, http: String? = nil,
        certificateFile: String? = nil, keyPEM: String? = nil, hostCertificateFile: String? = nil, routes: Routes = .all
    ) {
        self.name = name
        self.role = role
        self.cluster = cluster
        self.directory = directory
        self.http = http
        self.certificateFile = certificateFile
        self.keyPEM = keyPEM
        self.hostCertificateFile = hostCertificateFile
        self.routes = routes
    }
}
