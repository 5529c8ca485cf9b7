import Contract
import Law
import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

/// Verification of a territory's stopped node. It compares every log with its digests, and opens every block.
struct TerritoryVerification {
    let files: OpenedFiles
    let catalogue: Catalogue

    func run() -> [VerifyReport.Check] {
        var checks: [VerifyReport.Check] = []
        let configuration = files.configuration
        do {
            let store = try TerritoryStore(
                path: files.directory.store, seat: configuration.territorySeat, isReadOnly: true)
            defer { try? store.close() }
            let entries = try store.verifyLog() + store.verifyFormerLogs()
            checks.append(
                VerifyReport.Check(name: "log", passed: true, finding: "\(entries) entries read, all digests correct"))
            let law = try law(of: store)
            let opener = BlockOpener(dictionaries: BlockDictionaries(law.catalogue), trees: try files.keyring.trees())
            let blocks = ShardBlocks(in: store, opener: opener, keyring: files.keyring, law: law)
            checks.append(VerifyReport.Check(try blocks.census()))
        } catch {
            checks.append(
                VerifyReport.Check(name: checks.isEmpty ? "log" : "blocks", passed: false, finding: "\(error)"))
        }
        return checks
    }

    /// Returns the law with which the node would start.
    private func law(of store: TerritoryStore) throws -> NationLaw {
        let configuration = files.configuration
        var nation = NationLaw(
            catalogue: catalogue, cluster: configuration.clusterBytes,
            authorities: try NodeCertificates.firstAuthorityKeys(of: try NodeCertificates.identity(files)))
        let decisions = try store.decisions()
        nation.prepare(for: decisions.map(\.decision))
        // The blocks that need a refused decision are named.
        for received in decisions {
            if received.refused == nil {
                try? nation.replay(received.decision, isVerified: true)
            } else {
                try? nation.takeFromCentre(received.decision)
            }
        }
        nation.keep(lost: try store.keptDecisions())
        return nation
    }
}

extension VerifyReport.Check {
    init(_ census: BlockCensus) {
        self.init(name: "blocks", passed: census.unread.count == 0, finding: census.finding)
    }
}
