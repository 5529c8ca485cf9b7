import Contract
import NodeBase

/// Input that a write would ignore. It can mean "do not store this", like `dry_run=true`, so the write is refused.
enum StrayInput {
    /// Names that give the audit log its reasons, in any request.
    private static let reasons = ["basis", "purpose"]

    /// Throws if a write has an unknown or repeated query parameter, or an unknown value of a switch.
    static func refuse(in target: RequestTarget, of operation: Contract.Operation) throws(ProblemAnswer) {
        guard !operation.isRead else { return }
        // A document has no audit log entry that could store a reason.
        let faults = target.faults(for: operation.row, beside: operation == .submitDocuments ? [] : reasons)
        guard let (name, fault) = faults.first else { return }
        let detail: Sentence =
            switch fault {
            case .unknown: "This request has no query parameter \(name). Nothing was changed."
            case .repeated: "The query parameter \(name) is repeated. Nothing was changed."
            case .outside(let choices):
                "The query parameter \(name) takes only these values: \(choices). Nothing was changed."
            }
        throw .invalid(detail, remedy: "`/v1/openapi.json` describes the request.", field: name)
    }

    /// Throws if a write that takes no request has a body with members. The type of any other request refuses its own.
    static func refuse(in body: [UInt8], of operation: Contract.Operation) throws(ProblemAnswer) {
        guard !operation.isRead, operation.row.request == nil, !body.isEmpty else { return }
        do throws(ContractError) {
            // `AccessGate` reads these members of every body.
            try JSONFields(JSONReader.read(body)).refuseOthers(than: "basis", "purpose", "reason")
        } catch {
            throw .invalid(
                "This request takes no body. Nothing was changed.",
                remedy: "`/v1/openapi.json` describes the request.", field: error.field)
        }
    }
}
