/// Description of one operation, for the server, the client, the OpenAPI document and the reference page.
///
/// With `--http-routes public`, the default of a new node, the network API answers only rows with the trait `isPublic`.
package struct OperationRow: Sendable {
    package enum Method: String, Hashable, Sendable {
        case get = "GET"
        case post = "POST"
    }

    /// Node that answers.
    package enum Scope: Hashable, Sendable {
        /// The node that is asked.
        case here
        /// The centre. A territory forwards request and answer, and stores neither.
        case centre
        /// The node that is asked, and only on its own socket: access to the socket makes an operator.
        case operatorHere
        /// The centre's leader, on the socket of one of the centre's nodes. A territory forwards the request only for
        /// an officer (`Operation.isForwarded`).
        case operatorCentre

        package var isOperators: Bool { self == .operatorHere || self == .operatorCentre }
    }

    /// Change that a request makes. It decides whether the request may be repeated after a failure.
    package enum Effect: Hashable, Sendable {
        /// Stores at most an audit log entry or a note of delivery, so it may be repeated after any failure.
        case reads
        /// May be repeated only if the node has answered that it did nothing.
        case writes
        /// Never repeated, because even a failed attempt can use up an approval or a TOTP code.
        case writesOnce
    }

    package enum Trait: Hashable, Sendable {
        /// Answered on the network even with `--http-routes public`. The answer contains no personal data.
        case isPublic
        /// Answered by each node of the centre from its own files. Other operations read or write the newest committed
        /// state, which only the leader knows.
        case needsNoLeader
        /// Not answered by a territory, which forwards the request only for an officer (`Operation.isForwarded`).
        case needsCentre
        /// Forwarded to the centre if a territory's node does not have the record.
        case isAlsoAtCentre
        /// Reads whole tables or logs. Few such operations run at the same time.
        case isLong
        /// Can open thousands of records, so it does not share threads with short requests.
        case isList
        /// Checks whether a person or a vehicle is wanted, and waits only for other checks.
        case isCheck
        /// Shows the state of a node or the cluster, on threads of its own.
        case isMonitoring
        /// Records its progress or its delivery, so it is completed even if the client leaves.
        case recordsDelivery
        /// Omits a damaged record and names it, instead of failing.
        case skipsDamage
        /// Complete even while the node lacks a record or cannot read one. Other answers are then marked incomplete.
        case needsNoRecords
        /// Answered by the leader, which knows the state of all nodes, and without a leader by the node that is asked.
        case prefersLeader
        /// Served by any member of the centre. The handler needs only replicated state and `CentreActs`, and audits no
        /// individual person.
        case isCountedByFollowers
        /// Forwarded by a territory if the record is not its own, or if only the centre may make the change.
        case isAmendment
        /// Served to officers only by a territory's node.
        case needsTerritory
        /// Requested only on a machine of the centre, even by an officer.
        case isNeverForwarded
        /// Answered from a territory's own cards if the centre is unavailable.
        case fallsBackToOwnCards
        /// Lets the caller choose a territory's own data.
        case hasLocalMode
        /// Served to officers while the centre recovers: monitoring, and the bundles that bring lost decisions back.
        case isOpenDuringRecovery
        /// Commits counted figures, so its approval is neither requested nor used up during a derivation.
        case commitsFigures
        /// Refused with status 429 after too many attempts.
        case isThrottled
    }

    /// Content of a request or of an answer.
    package enum Content: Sendable {
        case one(any DescribedValue.Type)
        case list(any DescribedValue.Type)
        /// JSON that has a description of its own, such as a JSON Schema.
        case anything
        case bytes
        /// Either one document, or a stream of documents with an answer for each.
        case documents
    }

    package struct Parameter: Hashable, Sendable {
        package var name: String
        package var isRequired = false
        package var meaning: String
        /// Values that the handler knows, if it takes any other for the default. Otherwise empty.
        package var choices: [String] = []

        static func required(_ name: String, _ meaning: String) -> Parameter {
            Parameter(name: name, isRequired: true, meaning: meaning)
        }

        static func optional(_ name: String, _ meaning: String) -> Parameter { Parameter(name: name, meaning: meaning) }

        static func optional(_ name: String, oneOf choices: [String], _ meaning: String) -> Parameter {
            Parameter(name: name, meaning: meaning, choices: choices)
        }

        static func flag(_ name: String, _ effect: String) -> Parameter {
            optional(name, oneOf: ["true", "false"], "true: " + effect)
        }

        static let language = optional(
            "language", "Language of messages about refused documents: en, kk or ru. Default: en.")
        static let limit = optional("limit", "Maximum number of rows. Default: \(Limits.listLines).")
        static let cursor = optional(
            "after", "The header Esep-Next of the previous page. On the last page, that header is `end`.")
        static let skip = optional("skip", "Number of rows to skip.")
        static let basis = optional(
            "basis", "The legal basis of the query, for the audit log. The centre can require it.")
        static let purpose = optional(
            "purpose", "The purpose of the query, for the audit log. The centre can require it.")
    }

    package var method: Method
    /// `{number}` stands for a provisional or confirmed number, with its slashes.
    package var path: String
    package var scope: Scope
    package var effect: Effect
    package var traits: Set<Trait>
    package var summary: String
    package var query: [Parameter]
    package var request: Content?
    /// Example of a request for the API description. It is a value, so it cannot have wrong members.
    package var example: JSONValue?
    package var answer: Content
    /// HTTP status of a successful answer.
    package var status: Int
    /// Largest request body on the node's own socket, and from an officer who may use the operation.
    package var requestBytes: Int

    static func get(
        _ path: String, _ scope: Scope, _ summary: String, traits: Set<Trait> = [], query: [Parameter] = [],
        answer: Content
    ) -> OperationRow {
        OperationRow(
            method: .get, path: path, scope: scope, effect: .reads, traits: traits, summary: summary, query: query,
            request: nil,
            answer: answer, status: 200, requestBytes: Limits.requestBytes)
    }

    /// - Parameter example: example of the request. It gives the type of the request, too.
    static func post(
        _ path: String, _ scope: Scope, _ effect: Effect, _ summary: String, traits: Set<Trait> = [],
        query: [Parameter] = [],
        request: Content? = nil, example: (any DescribedValue & ContractValue)? = nil, answer: Content,
        status: Int = 200,
        requestBytes: Int = Limits.requestBytes
    ) -> OperationRow {
        OperationRow(
            method: .post, path: path, scope: scope, effect: effect, traits: traits, summary: summary, query: query,
            request: request ?? example.map { .one(type(of: $0)) }, example: example?.json, answer: answer,
            status: status, requestBytes: requestBytes)
    }

    /// First sentence of the summary, for a sentence such as "The role analyst may not …".
    package var deed: String {
        let sentence = summary.firstRange(of: ". ").map { summary[..<$0.lowerBound] } ?? summary.dropLast()
        return sentence.prefix(1).lowercased() + sentence.dropFirst()
    }

    /// True if only a node of the centre has an answer.
    package var isNational: Bool { scope == .centre || scope == .operatorCentre || traits.contains(.needsCentre) }

    /// True if the operation shows personal data, and the query says on what basis and for what purpose.
    package var takesBasisInQuery: Bool { query.contains(.basis) }
}
