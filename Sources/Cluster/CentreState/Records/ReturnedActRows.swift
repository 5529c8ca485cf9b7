package import Records
package import Storage
import TerritoryShard
import Wire

/// Stores the acts about personal data that territories bring back after the centre has lost them. The leader decides
/// them again, as `Records.ReturnedActs` describes.
struct ReturnedActRows: CentreDuty {
    let apply: CentreApply

    /// Recovery with which the centre lost a part of its own log.
    struct Loss {
        var generation: Int64
        /// Last entry that the centre still had.
        var own: EntryIndex
    }

    /// Stores an entry of a territory's report, if it is such an act. Other territories report the same acts.
    func insert(_ entry: ForeignEntry, _ loss: Loss) throws {
        guard entry.at.author == .centre, entry.at.index > loss.own,
            let decision = ReturnedActs.decision(entry.bytes), law.nation.isSigned(decision)
        else { return }
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO returned_act(generation, at, own, bytes) VALUES(?, ?, ?, ?)")
        try insert.run(loss.generation, entry.at.packed, Int64(loss.own), entry.bytes)
    }
}

extension ReturnedActs {
    /// Returns the decision in an entry; nil if it does not concern personal data.
    fileprivate static func decision(_ bytes: [UInt8]) -> Decision? {
        guard case .control(.decision(let decision))? = (try? EntryCodec.decode(bytes))?.body,
            case .personal = decision.matter
        else { return nil }
        return decision
    }
}

extension CentreStore {
    /// Number of the acts that territories have brought back. It only grows.
    package func returnedActCount() throws(StorageError) -> Int {
        try file.read { connection in
            let select = try connection.statement("SELECT COUNT(*) FROM returned_act")
            defer { select.reset() }
            return try select.next() ? Int(select.integer(0)) : 0
        }
    }

    /// Returns the acts that territories have brought back, in the order in which the lost centre made them. They name
    /// no lost searches, because other entries have these places now.
    package func returnedActs() throws(StorageError) -> [Decision] {
        try file.read { connection in
            let select = try connection.statement("SELECT bytes, own FROM returned_act ORDER BY generation, at")
            var decisions: [Decision] = []
            while try select.next() {
                guard var decision = ReturnedActs.decision(select.bytes(0)), case .personal(var act) = decision.matter
                else { continue }
                let own = EntryIndex(select.integer(1))
                if act.looks.contains(where: { $0 > own }) {
                    act.looks.removeAll { $0 > own }
                    decision.matter = .personal(act)
                }
                decisions.append(decision)
            }
            return decisions
        }
    }
}
