package import Admin
import CentreState
import Contract
import Law
package import NodeBase
import Records
import Replication
import Roles
import StoreBase

/// Export of all records: approval, audit log entry and paging.
package struct ExportOperations {
    let records: RecordQueries
    let reports: ReportOperations
    let journal: FeedAuditLog

    package init(records: RecordQueries, reports: ReportOperations, journal: any SignInAuditLog) {
        self.records = records
        self.reports = reports
        self.journal = FeedAuditLog(journal, action: "record.export")
    }

    package func add(to handlers: inout Handlers) {
        // The committed approval is the permission, so the approved request has nothing left to do.
        handlers[.requestExport] = { call throws(NodeError) in
            let _: ExportRequest = try call.request()
            return .value(DecisionAnswer())
        }
        handlers[.exportRecords] = { call throws(NodeError) in .value(try await page(call)) }
    }

    private func page(_ call: ServiceCall) async throws(NodeError) -> ExportPage {
        try call.caller.requireNation()
        _ = try await records.acts.confirmedReadIndex(.cards)
        try records.acts.requireLostActsRestored()
        try requireApproval(of: call.caller)
        if call.query["complete"] == "true" { try requireNoRestriction() }
        let derivation = try await DerivationGuard(records.store)
        let after = call.query["after"]
        var writer = try ExportWriter(records, after: after, limit: call.limit())
        try await journal.note(nil, isFirstPage: after == nil, call.caller, at: SystemClock.wallMilliseconds)
        let page = try await writer.page(reports)
        try derivation.requireUnchanged()
        return page
    }

    /// Number of restriction cases that a refusal names.
    private static let namedCases = 20

    private func requireNoRestriction() throws(NodeError) {
        let blocked = records.law.current.personal.blocked
        guard !blocked.isEmpty else { return }
        let named = blocked.prefix(Self.namedCases).map { String($0.number) }.joined(separator: ", ")
        let cases = blocked.count > Self.namedCases ? named + ", …" : named
        throw NodeError(
            .refused, "The export is refused, because these restriction cases hide values: \(cases).",
            remedy: "Decide these cases first, or accept the loss with --without-restricted.", field: "complete")
    }

    /// A caller without a login passes the access gate only on the socket, and only while sign-in is optional.
    private func requireApproval(of caller: Caller) throws(NodeError) {
        let (law, today) = (records.law.current, SystemClock.today)
        let hasHadTwo = law.officers.hasHadTwoOfficers(role: OfficerRole.supervisor.rawValue, until: today)
        guard caller.login != nil, hasHadTwo || !law.officers.isInSetup,
            !law.approvals.approvals.values.contains(where: { Self.permits($0, caller.officer, on: today) })
        else { return }
        throw NodeError(
            .refused, "You have no current approval of a second supervisor for an export.",
            remedy: "`esep record export` requests the approval.", field: "approval")
    }

    static func permits(_ approval: Approval, _ officer: String, on today: Day) -> Bool {
        guard case .given = approval.state else { return false }
        return approval.operation == Contract.Operation.requestExport.id && approval.officer == officer
            && today <= approval.until
    }
}
