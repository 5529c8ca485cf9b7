import Records
package import Reports
import Roles
package import Storage
import StoreBase

extension CentreStore {
    /// Runs the plans of a query on one snapshot, as if the cards of restricted and destroyed persons did not exist.
    ///
    /// - Returns: the rows of each counted plan, and the ascending anchors of each listed one.
    package func query(
        counting counted: [CountPlan], listing listed: [CountPlan] = []
    ) throws(StorageError) -> (position: CountPosition, rows: [[CountRow]], records: [[Int64]]) {
        try columns.read(self) { count, connection in
            guard try PersonRules.areInForce(connection) else { throw StorageError.derivingPersons }
            var count = count
            count.hidden = try columns.hidden.anchors(in: self, connection)
            return (try position(connection), try count.answers(counted), try count.records(listed))
        }
    }
}

/// Anchors of the records that `ClosedCards` contains. A destruction is final, so its records are looked up only once.
struct HiddenRecords {
    private var destroyed: [String: [Int64]] = [:]
    /// Restriction cases that can still change, and the number of the first case that has not been read.
    private var pending: [UInt32] = []
    private var next: UInt32 = 1

    /// Returns the anchors by card kind, with those of late cards that no decision hides yet.
    mutating func anchors(in store: CentreStore, _ connection: Connection) throws -> [String: [Int64]] {
        let closed = try ClosedCards(store: store, connection)
        func find(_ ids: Set<RecordID>) throws -> (found: [(kind: String, anchor: Int64)], isComplete: Bool) {
            var (found, stored): ([(kind: String, anchor: Int64)], Int) = ([], 0)
            for (id, document) in try store.index.known(Array(ids)) {
                let anchor = document.opening.packed
                let kind = try connection.row("SELECT kind FROM record WHERE at = ?", anchor) { $0.text(0) }
                guard let kind else { continue }
                stored += 1
                if closed.contains(id, of: kind) { found.append((kind, anchor)) }
            }
            return (found, stored == ids.count)
        }
        var others = try find(Set(closed.shared.filter { !closed.register.closures(of: $1).isEmpty }.keys)).found
        var left: [UInt32] = []
        for number in pending + (next..<max(next, closed.register.next)) {
            guard let matter = closed.register.matters[number], matter.isClosed else { continue }
            let ids = Set(matter.parts.filter { $0.slot > 0 }.map(\.record))
            let (found, isComplete) = try find(ids)
            // After a recovery, a record can arrive later than its destruction.
            if isComplete, ids.flatMap({ closed.register.closures(of: $0) }).allSatisfy({ $0.state == .destroyed }) {
                for (kind, anchor) in found { destroyed[kind, default: []].append(anchor) }
            } else {
                others += found
                left.append(number)
            }
        }
        (pending, next) = (left, closed.register.next)
        others += try connection.rows(
            "SELECT kind, at FROM late_card CROSS JOIN record ON record.at = late_card.record WHERE block IS NULL"
        ) { (kind: $0.text(0), anchor: $0.integer(1)) }
        return others.reduce(into: destroyed) { $0[$1.kind, default: []].append($1.anchor) }
    }
}
