package import Contract
import Foundation
package import Law
package import NodeBase

/// Answers that both roles of node give from their own files. The handlers in `localHandlers` call them.
package protocol LocalAnswers: NodeService {
    // Documents
    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome
    func correct(_ correction: Correction, caller: Caller) async throws(NodeError) -> SubmissionOutcome
    func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome
    func restore(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome

    // Records and discrepancies
    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer
    /// Returns a page of records with numbers and states, in the order in which this node opened them. Contains no
    /// personal data.
    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer
    /// Commits the audit log entry of a search that has found these records by encrypted data.
    func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) async throws(NodeError)
    /// Returns the values by which lists show these records, as far as they name nobody.
    func clearValues(of numbers: [String], for caller: Caller) throws(NodeError) -> [JSONValue]
    /// Returns all values by which lists show these records. Sealed ones are journaled first.
    func descriptions(of numbers: [String], caller: Caller) async throws(NodeError) -> [RecordDescriptionAnswer]
    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer]
    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer
    func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer
    func resolve(_ resolution: Resolution, caller: Caller) async throws(NodeError) -> SubmissionOutcome

    // Proceedings
    /// Returns a page of open proceedings, the most urgent first.
    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer
    func proceeding(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> ProceedingAnswer
    /// Registers the opening card of a proceeding for an officer.
    func openProceeding(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome
    /// Registers the next step of a proceeding for an officer.
    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome
    /// Returns the letter about the last step.
    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer

    // The node itself
    func nodeStatus() async throws(NodeError) -> NodeStatusAnswer
    func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer]
    /// Confirms, on behalf of an operator, that this machine's clock is right although other nodes report another time.
    func trustClock() async
    /// Requests an orderly stop and returns at once.
    func stop() async
}

extension LocalAnswers {
    /// Handlers of the operations that both roles of node answer from their own files.
    package var localHandlers: Handlers {
        var handlers = Handlers()
        CatalogueOperations(node: self).add(to: &handlers)
        RecordOperations(node: self).add(to: &handlers)
        ProceedingOperations(node: self).add(to: &handlers)
        NodeOperations(node: self).add(to: &handlers)
        return handlers
    }
}

extension LocalAnswers {
    package var unusualLookers: Int? { nil }
    package var hasUnreadRecords: Bool { false }
    package func quickStatus() async throws(NodeError) -> NodeStatusAnswer { try await nodeStatus() }
}
