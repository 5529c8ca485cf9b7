import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Wire

/// Addressees of the notices about destructions. No data lead to these persons any more, so the centre's log keeps
/// name and number under keys of their own. The confirmed delivery deletes these keys at every node.
struct DestroyedAddressees {
    let queries: RecordQueries

    /// Fields of the notes, beside those of `AccessNote`.
    private static let (told, withheld): (FieldNumber, FieldNumber) = (100, 101)
    private static let namesInEntry = 50

    /// Returns the addressees in the entries of one matter; nobody if their keys are deleted.
    func addressees(in entries: [LogAddress]) throws(NodeError) -> Addressees {
        var names: [FieldNumber: [String]] = [:]
        var seen: Set<String> = []
        for at in entries {
            let row = try NodeError.translated(queries.store.journal.row(at: at))
            guard !row.isUnread else {
                throw NodeError(
                    .damaged, "The addressee of a notice cannot be read. Nothing was done.",
                    remedy: "Run `esep node verify`.")
            }
            for write in row.opened {
                // A repeated order stores its addressees again.
                guard case .group(let members)? = write.value, let name = members.first?.value.plainText,
                    seen.insert(name).inserted
                else { continue }
                names[write.field, default: []].append(name)
            }
        }
        return Addressees(told: names[Self.told] ?? [], withheld: names[Self.withheld] ?? [])
    }

    /// Stores the addressees. Call this before the destruction, so that no failure between the two loses them.
    func keep(_ addressees: Addressees, of matter: UInt32, _ caller: Caller) async throws(NodeError) {
        // The audit log indexes and searches texts, but no groups.
        let notes = (addressees.told.map { (Self.told, $0) } + addressees.withheld.map { (Self.withheld, $0) })
            .map { FieldValue(field: $0.0, value: .group([Value.Member(field: 1, value: .text($0.1))])) }
        let parts = stride(from: 0, to: notes.count, by: Self.namesInEntry)
            .map { Array(notes[$0...].prefix(Self.namesInEntry)) }
        for part in parts { try await commit(KeptAddressees.keeping, part, of: matter, caller) }
    }

    func forget(_ matter: UInt32, _ caller: Caller) async throws(NodeError) {
        try await commit(KeptAddressees.dropping, [], of: matter, caller)
    }

    private func commit(
        _ action: String, _ notes: [FieldValue], of matter: UInt32, _ caller: Caller
    ) async throws(NodeError) {
        // The order and the confirmation have the reasons. A name in a copy of them would delete the key too early.
        var caller = caller
        (caller.basis, caller.purpose) = ("", "")
        let entry = try queries.acts.access(action, [], at: UInt64(matter), terms: "", adding: notes, caller)
        if case .recorded = try await queries.acts.commit([.access(entry)])[0] { return }
        throw NodeError(
            .noLeader, "It is not known whether the act was committed.",
            remedy: "Repeat the command. A repeat is harmless.", isDefinite: false)
    }
}
