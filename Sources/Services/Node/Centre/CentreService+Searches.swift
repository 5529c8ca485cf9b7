import Contract
import LegalServices
import NodeBase

extension CentreService {
    func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) async throws(NodeError) {
        try await recordQueries.auditSearch(finding: lines, caller)
    }
}
