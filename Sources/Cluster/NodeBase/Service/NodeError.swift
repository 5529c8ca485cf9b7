package import Contract

/// Reason why a node did not do what a caller requested, with advice for the caller.
///
/// Every failure of the node reaches its callers in this form. The HTTP API turns it into an RFC 9457 problem. A
/// refused *document* is no error but a `SubmissionOutcome` with its problems.
package struct NodeError: Error, Hashable, Sendable {
    package enum Code: String, Hashable, Sendable, CaseIterable {
        /// The request is wrong: for example a field, a period or the form of a number.
        case invalid
        /// This node knows nothing under the given name or number.
        case notFound = "not-found"
        /// A rule forbids the request. Examples: a cancelled record, blocked access to a person, an excluded account
        /// type.
        case refused
        /// The request belongs to the other role: the centre issues tokens, territories register documents.
        case wrongRole = "wrong-role"
        /// The request contradicts the present state. Examples: another process uses the directory, the token was used,
        /// the name is taken.
        case conflict
        /// The request has no basis or purpose, or its token or certificate is not accepted.
        case forbidden
        /// The caller has not signed in, or the credentials are not accepted.
        case notSignedIn = "not-signed-in"
        /// The caller tried wrong passwords and must wait.
        case slowedDown = "slowed-down"
        /// The request is stored and waits for a second officer. Nothing else was done.
        case needsSecondOfficer = "needs-second-officer"
        /// The node has as many waiting requests as it accepts.
        case busy
        /// The node only reads, because the disk is full or the centre has fenced the node.
        case readOnly = "read-only"
        /// The request needs the centre, and there is no line to it.
        case noLine = "no-line"
        /// The centre has no leader now, or this node is not the leader.
        case noLeader = "no-leader"
        /// The request took longer than its deadline.
        case timedOut = "timed-out"
        /// The node has just started and does not assign numbers yet.
        case starting
        /// The node is stopping.
        case stopping
        /// A file on disk is damaged.
        case damaged
        /// Fault of the program. The log has details.
        case inner
    }

    package var code: Code
    /// Sentence that says what happened.
    package var sentence: Sentence
    /// Sentence that says what the caller can do; empty if the caller can do nothing.
    package var remedy: Sentence
    /// Dotted path of the wrong field in the request; empty if no single field is wrong.
    package var field: String
    /// True if the request certainly had no effect. If false, the caller must check the result before a new attempt.
    package var isDefinite: Bool
    /// The same for the web pages, in all languages; nil for errors that clerks hardly meet.
    package var words: ProblemWords?
    /// Officers of a list that waits for consent. Each `password` is a first half.
    package var firstHalves: [OfficerSecretsAnswer] = []
    /// Number of the stored request that waits for a second officer.
    package var approval: UInt64?
    /// Facts about the applicant, if a certificate is refused.
    package var forOfficer: ApplicantRemarks?
    /// Value of `ProblemAnswer.cause`.
    package var cause: String?

    package init(
        _ code: Code, _ sentence: Sentence, remedy: Sentence = "", field: String = "", isDefinite: Bool = true,
        words: ProblemWords? = nil
    ) {
        self.words = words
        self.code = code
        self.sentence = sentence
        self.remedy = remedy
        self.field = field
        self.isDefinite = isDefinite
    }
}

extension NodeError: CustomStringConvertible {
    package var description: String {
        remedy.isEmpty ? sentence.text : "\(sentence) \(remedy)"
    }
}

// Errors that several modules throw.
extension NodeError {
    package static let noLeader = NodeError(
        .noLeader, "The centre has no leader now.",
        remedy: "Try again in a moment. `esep cluster status` shows which nodes are connected.")

    /// Error if the node stopped before the turn that would have answered.
    package static let stopping = NodeError(
        .stopping, "The node stopped. The request may or may not have been carried out.",
        remedy: "Repeat the command when the node runs.", isDefinite: false)

    package static let diskFull = NodeError(
        .readOnly, "The disk is full. Nothing was done.",
        remedy: "Free some space, then repeat the command. The node needs no restart.")

    package static let noLine = NodeError(
        .noLine, "There is no connection to the centre, and only the centre can answer this query.",
        remedy: "Repeat the query when the connection is back. The node's operator sees the state of the connection.",
        isDefinite: false)

    package static func wrongCursor(_ text: String) -> NodeError {
        NodeError(.invalid, "after is \(text).", remedy: "Give `next` of the previous page.", field: "after")
    }

    package static func noProceeding(_ number: String) -> NodeError {
        NodeError(
            .notFound, "\(number) takes part in no proceeding.",
            remedy: "`esep desk list` shows the open ones.", field: "number", words: .noProceeding(number))
    }
}
