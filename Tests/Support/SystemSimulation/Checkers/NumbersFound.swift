import CentreState
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard

/// Checks that each provisional number that a clerk received leads to its document, at the centre and at the territory,
/// wherever the document is now. People have the number on papers.
extension SystemWorld {
    /// - Parameters:
    ///   - entry: the document with the number, as the log has it now.
    ///   - identity: the document that the clerk submitted.
    func numberLeads(
        _ promise: ClientOracle.Acknowledgement, to entry: Entry, _ identity: RecordID, _ store: CentreStore
    ) throws {
        guard case .document(let document) = entry.body, let author = try store.author(promise.at.author) else {
            return
        }
        let number = ProvisionalNumber(
            territory: author.territory, kind: document.kind, number: promise.number, seat: author.seat)
        guard given.isUnique(number) else { return }
        let atCentre = try store.records.find(number.text)?.documents.map { SimulatedKeys.identity($0.entry) } ?? []
        guard atCentre.contains(identity) else {
            throw Violation("numbers", "\(number.text) does not lead to its document at the centre")
        }
        for host in active where host.name == author.territory {
            guard let shard = host.store else { continue }
            let at = try shard.address(of: number)
            let found = try at.flatMap { at in try shard.entry(at).flatMap { ReadEntry(at, bytes: $0.bytes) } }
            guard found.map({ SimulatedKeys.identity($0.document) }) == identity else {
                throw Violation("numbers", "\(number.text) does not lead to its document at \(host.label)")
            }
        }
    }
}
