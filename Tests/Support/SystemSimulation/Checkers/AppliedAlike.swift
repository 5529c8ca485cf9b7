import CentreState
import Consensus
import Records
import Roles
import Simulation
import Uplink
import Vault

/// Checks I3, I4 and I5 in each turn. The archive is a prefix of each author's log, with every entry once and in order.
/// Voters get the same result at the same index of the Raft log.
struct AppliedAlike {
    private var results: [UInt64: String] = [:]
    /// Last applied entry, by voter and author.
    private var frontiers: [UInt64: EntryIndex] = [:]
    private var digests: [UInt64: (id: ReplicaID, tables: [(name: String, digest: Digest)])] = [:]

    mutating func applied(
        _ applied: CentreApplied, by host: CentreHost, _ archive: inout Archive, _ written: WrittenLogs
    ) throws {
        for one in applied.entries {
            let index = one.mark.index.number
            let result = Self.describe(one)
            if let before = results[index], before != result {
                throw Violation("I5", "at \(index) centre-\(host.id) gets \(result), another got \(before)")
            }
            results[index] = result
            guard case .advanced(let frontier) = one.result else { continue }
            try archive.advance(to: frontier.index, frontier.digest, of: frontier.author, written)
            let place = host.id.number << 32 | UInt64(frontier.author)
            guard frontier.index > frontiers[place] ?? 0 else {
                throw Violation("I4", "entry \(frontier.index) of author \(frontier.author) is applied again")
            }
            frontiers[place] = frontier.index
        }
    }

    /// Resets the frontiers of a node to those on its disk. Entries whose commit was lost with the power are applied
    /// again.
    mutating func starts(_ host: CentreHost) {
        frontiers = frontiers.filter { $0.key >> 32 != host.id.number }
        for seat in host.role?.seats.all ?? [] {
            frontiers[host.id.number << 32 | UInt64(seat.author.number)] = seat.frontier
        }
    }

    /// Checks that a territory receives no frontier before the entries are applied, and so stored by a quorum.
    func checkFrontier(_ state: TerritoryState, at host: TerritoryHost, _ archive: Archive) throws {
        guard state.frontier <= archive.last(of: host.seat.author.number) else {
            throw Violation("frontier", "\(host.label) has frontier \(state.frontier), which no quorum has stored")
        }
    }

    /// Checks that replicas with the same applied index have the same rows, byte for byte.
    mutating func compare(_ host: CentreHost) throws {
        guard let store = host.store else { return }
        let (applied, tables) = try store.check.stateDigests()
        guard let other = digests[applied.number] else {
            digests[applied.number] = (host.id, tables)
            return
        }
        for (one, two) in zip(other.tables, tables) where one != two {
            throw Violation(
                "I5", "at \(applied) centre-\(other.id) and centre-\(host.id) differ in table \(two.name)")
        }
    }

    private static func describe(_ one: CentreApplied.One) -> String {
        switch one.result {
        case .nothing: "\(one.mark) nothing"
        case .advanced(let frontier): "\(one.mark) advanced \(frontier.author) \(frontier.index) \(frontier.digest)"
        case .repeated(let frontier): "\(one.mark) repeated \(frontier.author) \(frontier.index)"
        case .rejected(let frontier, let reason): "\(one.mark) rejected \(frontier.author) \(frontier.index) \(reason)"
        case .own(let outcomes): "\(one.mark) own \(outcomes)"
        }
    }
}
