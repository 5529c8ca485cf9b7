import Admin
import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Replication
import Storage
import StoreBase
import TerritoryShard
import Transport
import Vault

/// Verification of a stopped node of the centre. It compares every archived log with its digests, and every account
/// with a new derivation.
struct CentreVerification {
    let files: OpenedFiles
    let catalogue: Catalogue

    func run(
        accountsOnly: Bool, progress: @escaping @Sendable (UInt64, UInt64) -> Void
    ) -> [VerifyReport.Check] {
        guard SmallFile.exists(files.directory.store) else {
            let wasThere = SmallFile.exists(files.directory.storeMark)
            return [
                VerifyReport.Check(
                    name: "store", passed: !wasThere,
                    finding: wasThere
                        ? "the store is missing" : "the node has not started yet, so there is nothing to check")
            ]
        }
        do throws(NodeError) {
            let certificate = try NodeCertificates.identity(files)
            let authorities = try NodeCertificates.firstAuthorityKeys(of: certificate)
            return run(authorities: authorities, accountsOnly: accountsOnly, progress: progress)
        } catch {
            return [VerifyReport.Check(name: "certificate", passed: false, finding: error.sentence.text)]
        }
    }

    private func run(
        authorities: [SenderKey], accountsOnly: Bool, progress: @escaping @Sendable (UInt64, UInt64) -> Void
    ) -> [VerifyReport.Check] {
        do throws(StorageError) {
            let (store, log) = try open(authorities: authorities)
            var checks: [VerifyReport.Check] = []
            if !accountsOnly { checks += try group(store, log) }
            if !accountsOnly { checks.append(check("archive", try store.check.archive(), of: "entries")) }
            if !accountsOnly { checks += try heads(store) }
            if !accountsOnly { checks += try sealedData(store) }
            let accounts = try store.check.accounts { seen in
                progress(seen.done, seen.total)
                return true
            }
            checks.append(check("accounts", accounts, of: "register entries derived again"))
            if !accountsOnly {
                let state = try store.check.stateDigests()
                let digest = Digest.of(state.tables.flatMap { Array($0.name.utf8) + $0.digest.bytes })
                checks.append(
                    VerifyReport.Check(
                        name: "state", passed: true, finding: "applied \(state.applied), digest \(digest.hex)"))
                checks += nextEntries(store, log)
            }
            try log.close()
            try store.close()
            return checks
        } catch {
            return [VerifyReport.Check(name: "store", passed: false, finding: "\(error)")]
        }
    }

    private func open(authorities: [SenderKey]) throws(StorageError) -> (CentreStore, RaftStore) {
        let opener = BlockOpener(
            dictionaries: BlockDictionaries(catalogue), trees: try files.keyring.trees())
        let store = try CentreStore(
            path: files.directory.store, owner: files.owner, centre: AuthorName.centre.place, catalogue: catalogue,
            authorities: authorities, blind: files.blind, opening: opener,
            index: try NodeIndex(path: files.directory.index, owner: files.owner, isReadOnly: true),
            isReadOnly: true)
        let log = try RaftStore(readOnlyAt: files.directory.raftLog, owner: files.owner, beside: store)
        return (store, log)
    }

    /// Applies the entries with which the next start begins. Returns nothing if they can be applied. It changes what
    /// the open store shows, so it is the last check.
    private func nextEntries(_ store: CentreStore, _ log: RaftStore) -> [VerifyReport.Check] {
        do throws(StorageError) {
            try store.applyNextEntries(of: log)
            return []
        } catch {
            let verdict: VerifyReport.Check.Verdict = SkippedRaftEntry(error) == nil ? .notCompared : .damaged
            return [VerifyReport.Check(name: "next entries", verdict: verdict, finding: "\(error)")]
        }
    }

    /// Returns the entry at which the next start would stop; nil if it applies its first entries.
    func unapplicableEntry() throws(NodeError) -> SkippedRaftEntry? {
        let authorities = try NodeCertificates.firstAuthorityKeys(of: try NodeCertificates.identity(files))
        let (store, log) = try NodeError.translated(open(authorities: authorities))
        defer {
            try? log.close()
            try? store.close()
        }
        do throws(StorageError) {
            try store.applyNextEntries(of: log)
            return nil
        } catch {
            guard let entry = SkippedRaftEntry(error) else { throw NodeError(error) }
            return entry
        }
    }

    /// Opens every block, and compares the keys with the authority in the log.
    private func sealedData(_ store: CentreStore) throws(StorageError) -> [VerifyReport.Check] {
        let census = try store.unread.census { try files.keyring.isDeleted(author: $0.number, leaf: $1) }
        guard let identity = try? NodeCertificates.identity(files),
            let fault = try AuthorityMismatch(store.lawInForce.current.authority, identity, files.keyring).olderKeys
        else { return [VerifyReport.Check(census)] }
        return [VerifyReport.Check(name: "authority", passed: false, finding: fault), VerifyReport.Check(census)]
    }

    /// Checks the Raft log and the membership, and that the number in `node.json` is the number in the certificate.
    private func group(_ store: CentreStore, _ raft: RaftStore) throws(StorageError) -> [VerifyReport.Check] {
        let replica = ReplicaID(UInt64(files.configuration.author))
        let stored = raft.stored(applied: try store.applied())
        var damage = raft.damage.map { "\($0). The node must not vote again; its next start says what to do" }
        do throws(Replica.Damage) {
            _ = try Replica(id: replica, limits: ReplicaLimits(), stored: stored)
        } catch {
            damage = damage ?? "\(error)"
        }
        if damage == nil, !raft.mended.isEmpty {
            damage = "entries \(raft.mendedText) are damaged; they are applied already, and the next start removes them"
        }
        if damage == nil, raft.hasDamagedHead {
            damage = "a segment header is damaged; nothing is lost, and the next start writes it again"
        }
        if !raft.damagedFiles.isEmpty {
            let harmless = "the node needs none of the damaged bytes, and replaces these files as its log grows"
            damage =
                "damage in \(raft.damagedFiles.map { "raft/" + $0 }.joined(separator: ", ")): \(damage ?? harmless)"
        }
        let log = VerifyReport.Check(
            name: "raft log", passed: damage == nil, finding: damage ?? Self.entries(of: stored))
        let membership = stored.membership
        let certified = try? NodeCertificates.identity(files).name
        // Restored keys can be older than the last recovery. A restored node gets a new number and certificate anyway.
        let place = CentreDirectoryTrust(directory: files.directory, configuration: files.configuration)
        let isOwn = certified?.replica == replica || certified != nil && (try? place.isRestored()) == true
        let generation = try store.generation()
        let recovered = generation == 0 ? "" : "; recovered as generation \(generation)"
        let group = VerifyReport.Check(
            name: "group", passed: isOwn,
            finding: isOwn
                ? "number \(replica); voters \(membership.voters), learners \(membership.learners)"
                    + (membership.isRetired(replica) ? ": this number was removed from the group" : "") + recovered
                : "node.json says number \(replica), the certificate \(certified?.replica?.description ?? "none")")
        return [log, group]
    }

    private static func entries(of stored: StoredState) -> String {
        let first = stored.base.mark.index.next
        guard first <= stored.last else { return "no entries after \(stored.last), which is applied" }
        let waiting = stored.last.number - stored.applied.number
        return "entries \(first) to \(stored.last) are intact; the next start applies \(waiting) of them"
    }

    /// Compares the logs with the heads that the centre has signed. Returns nothing before the first head.
    private func heads(_ store: CentreStore) throws(StorageError) -> [VerifyReport.Check] {
        let (count, contradicted) = try SignedHeads(store: store).compare(limit: 1_000)
        guard count > 0 else { return [] }
        let finding = contradicted.map { "the logs were changed after the head of \($0.size) entries was signed" }
        return [
            VerifyReport.Check(
                name: "heads", passed: finding == nil, finding: finding ?? "\(count) signed heads; all agree")
        ]
    }

    private static let notMigrated = """
        An earlier release wrote this store. The next start migrates it and derives the registers again. Verify the \
        registers afterwards
        """

    private func check(
        _ name: String, _ verification: CentreCheck.Verification, of what: String
    ) -> VerifyReport.Check {
        if let obstacle = verification.obstacle {
            let finding = obstacle == .notMigrated ? Self.notMigrated : VerifyReport.Check.deriving
            return VerifyReport.Check(name: name, verdict: .notCompared, finding: finding)
        }
        let differences = verification.differences
        return VerifyReport.Check(
            name: name, passed: differences.isEmpty,
            finding: differences.isEmpty
                ? "\(verification.compared) \(what); all agree"
                : "\(verification.compared) \(what); \(differences.joined(separator: "; "))")
    }
}
