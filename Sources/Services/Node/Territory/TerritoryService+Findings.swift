import Contract
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

extension TerritoryService {
    /// Returns the open findings that receipts have brought, errors first. Receipts name neither the day of a finding
    /// nor the other record, so a finding counts from the day of its card.
    func heldFindings(_ call: ServiceCall) throws(NodeError) -> [FindingAnswer] {
        let own = node.seat.territory
        guard try call.caller.territory(asking: call.query["territory"]) ?? own == own else { return [] }
        let (skip, limit, today) = (try call.skip(), try call.limit(), Day(milliseconds: now()))
        let edition = catalogue.edition(on: today)
        var lines: [FindingAnswer] = []
        for finding in try NodeError.translated(node.store.openFindings())
        where call.query["code"] ?? finding.code == finding.code {
            guard lines.count < skip + limit else { break }
            guard let record = try read(opening: finding.at),
                let document = record.documents.first(where: { $0.at == finding.at }),
                call.kind ?? record.kind.code == record.kind.code,
                call.query["body"] ?? document.entry.sender == document.entry.sender
            else { continue }
            let raised = Day(milliseconds: document.stamp.milliseconds)
            lines.append(
                FindingAnswer(
                    code: finding.code, severity: finding.severity == .error ? "error" : "warning",
                    message: edition.problem(finding.code, path: finding.field).message.en, territory: own,
                    body: document.entry.sender, kind: record.kind.code, number: record.number, field: finding.field,
                    other: "", raised: raised.text, withdrawn: nil, days: UInt64(max(0, today.number - raised.number)),
                    isNote: edition.rule(finding.code)?.isNote == true))
        }
        return Array(lines.dropFirst(skip))
    }
}
