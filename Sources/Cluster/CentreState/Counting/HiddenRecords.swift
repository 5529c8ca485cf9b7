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
    /// Anchors by card kind.
    struct Anchors {
        /// These lists only grow at their ends, so `TableColumns` marks each record once.
        var destroyed: [String: [Int64]] = [:]
        var others: [String: [Int64]] = [:]
    }

    private struct Found {
        var records: [(kind: String, anchor: Int64)] = []
        /// Numbers of the ids that have a record, and of those whose record counts.
        var stored = 0
        var accounted = 0
    }

    private var destroyed: [String: [Int64]] = [:]
    /// Restriction cases that can still change, and the number of the first case that has not been read.
    private var pending: [UInt32] = []
    private var next: UInt32 = 1
    /// Records of pending cases. They stay valid until the next decision, or a change of the shared ids.
    private var restricted: [UInt32: Found] = [:]
    private var basis: (generation: Int, shared: [RecordID: RecordID]) = (0, [:])

    /// Returns the anchors, with those of late cards that no decision hides yet.
    mutating func anchors(in store: CentreStore, _ connection: Connection) throws -> Anchors {
        let generation = store.lawInForce.current.generation
        let closed = try ClosedCards(store: store, connection)
        if basis != (generation, closed.shared) { (restricted, basis) = ([:], (generation, closed.shared)) }
        func find(_ ids: Set<RecordID>) throws -> Found {
            var found = Found()
            for (id, document) in try store.index.known(Array(ids)) {
                let anchor = document.opening.packed
                let row = try connection.row("SELECT kind, state FROM record WHERE at = ?", anchor) {
                    (kind: $0.text(0), state: $0.integer(1))
                }
                guard let row else { continue }
                found.stored += 1
                if row.state == RecordStatus.accounted.rawValue { found.accounted += 1 }
                if closed.contains(id, of: row.kind) { found.records.append((row.kind, anchor)) }
            }
            return found
        }
        var others = try find(Set(closed.shared.filter { !closed.register.closures(of: $1).isEmpty }.keys)).records
        var left: [UInt32] = []
        for number in pending + (next..<max(next, closed.register.next)) {
            if let found = restricted[number] {
                others += found.records
                left.append(number)
                continue
            }
            guard let matter = closed.register.matters[number], matter.isClosed else { continue }
            let ids = Set(matter.parts.filter { $0.slot > 0 }.map(\.record))
            let found = try find(ids)
            // After a recovery, a record can arrive later than its destruction.
            if found.stored == ids.count,
                ids.flatMap({ closed.register.closures(of: $0) }).allSatisfy({ $0.state == .destroyed })
            {
                for (kind, anchor) in found.records { destroyed[kind, default: []].append(anchor) }
            } else {
                others += found.records
                left.append(number)
                // A record without its opening can still become a part of another one.
                if found.accounted == ids.count { restricted[number] = found }
            }
        }
        (pending, next) = (left, closed.register.next)
        others += try connection.rows(
            "SELECT kind, at FROM late_card CROSS JOIN record ON record.at = late_card.record WHERE block IS NULL"
        ) { (kind: $0.text(0), anchor: $0.integer(1)) }
        return others.reduce(into: Anchors(destroyed: destroyed)) { $0.others[$1.kind, default: []].append($1.anchor) }
    }
}
