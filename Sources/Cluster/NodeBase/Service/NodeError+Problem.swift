package import Contract
import Law

extension NodeError {
    /// RFC 9457 problem for this error.
    package var problem: ProblemAnswer {
        let (status, title) = code.answer
        var problem = ProblemAnswer(
            code: code.rawValue, status: status, title: title, detail: sentence, remedy: remedy, field: field,
            isDefinite: isDefinite, words: words)
        problem.firstHalves = firstHalves
        problem.approval = approval
        problem.forOfficer = forOfficer
        problem.cause = cause
        return problem
    }
}

extension NodeError.Code {
    fileprivate var answer: (status: Int, title: String) {
        switch self {
        case .invalid: (400, ProblemAnswer.wrongRequest)
        case .notFound: (404, "Not found.")
        case .refused: (422, "The rules do not allow this.")
        case .wrongRole: (409, "This node cannot do this.")
        case .conflict: (409, "The request conflicts with the present state.")
        case .forbidden: (403, "Not allowed.")
        case .notSignedIn: (401, "Not signed in.")
        case .slowedDown: (429, "Too many attempts.")
        case .needsSecondOfficer: (409, "A second officer must agree.")
        case .busy: (503, "The node is busy.")
        case .readOnly: (507, "The node is read-only.")
        case .noLine: (502, "There is no connection to the centre.")
        case .noLeader: (503, "The centre has no leader now.")
        case .timedOut: (504, "The operation took too long.")
        case .starting: (503, "The node is starting.")
        case .stopping: (503, "The node is stopping.")
        case .damaged: (500, "A file of the node is damaged.")
        case .inner: (500, "The program failed.")
        }
    }
}
