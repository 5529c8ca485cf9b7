import CentreState
import Consensus
import Records
import Roles
import Simulation
import Storage
import Wire

/// Bug in the program of a centre node: one entry of one territory's log fails at apply.
struct ApplyBug {
    let entry: LogAddress

    /// Applies entries up to the failing batch, in a transaction that the error undoes. Returns nil, and applies
    /// nothing, if no batch fails.
    func failure(in slice: [CentreStore.Application], _ store: CentreStore) throws -> BatchRejection? {
        guard let place = slice.firstIndex(where: fails) else { return nil }
        do throws(StorageError) {
            _ = try store.apply(Array(slice[...place])) { () throws(StorageError) in
                throw .cannotApply(entry: slice[place].mark.index.number, what: "a batch", reason: "a simulated bug")
            }
        } catch {
            if let rejection = slice[place].rejection(for: error) { return rejection }
            throw error
        }
        throw Violation("storage", "a failed transaction was committed")
    }

    private func fails(_ application: CentreStore.Application) -> Bool {
        guard case .proposal(_, let batch) = application,
            case .batch(entry.author, let first, _, _, _, let entries) = batch.content
        else { return false }
        return (first..<first + EntryIndex(entries.count)).contains(entry.index)
    }
}

/// Seeds in which a card fails at apply: at every voter, or only at the first. An upgrade ends the bug with the faults.
extension SystemWorld {
    package static let withApplyBugs: Range<UInt64> = 90_000_000_000..<100_000_000_000

    private var isBugLocal: Bool { seed % 4 == 3 && mix.voters > 1 }

    /// Gives a starting node its program.
    func installApplyBug(at host: CentreHost) {
        let hasBug = hasApplyBugs && !isHealing && (!isBugLocal || host.id == 1)
        host.bug = hasBug ? ApplyBug(entry: LogAddress(author: AuthorNumber(2), index: 2 + seed % 5)) : nil
    }

    /// Runs at each tick of a node: upgrades or stops it, or sends its report as `GroupMessages` does.
    func tendApplier(of host: CentreHost) throws {
        guard hasApplyBugs, let role = host.role, now >= host.pausedUntil else { return }
        if role.rejections.lastCommitted > 0 { hasRejectedBatch = true }
        if isHealing, host.bug != nil {
            say("the centre is upgraded to a release without the bug")
            for node in centres { try crash(node, restartAfter: chance.next(in: 1_000...2_000_000)) }
        } else if let failure = role.fatalFailure {
            guard isBugLocal || role.replica.membership.isSoleVoter(host.id) else {
                throw Violation("one bad card", "centre-\(host.id) stops at entry \(failure.batch)")
            }
            say("centre-\(host.id) cannot apply entry \(failure.batch), and stops")
            hasStoppedAtBatch = true
            try crash(host, restartAfter: 5_000_000, losesPower: false)
        } else {
            for other in centres where other !== host && other.role?.needsApplierReports == true {
                guard !cutPeers.contains(Self.line(Int(host.id.number), Int(other.id.number))) else { continue }
                let report = CentreInput.applierReported(host.id, role.applierReport)
                agenda.add(.giveCentre(other, run: other.run, report), after: chance.next(in: mix.delay))
            }
        }
    }
}
