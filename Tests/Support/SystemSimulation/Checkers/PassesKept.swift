import Consensus
import Records
import Roles
import Simulation
import Uplink
import Vault

/// Checks the passes that tell copies of one node apart (design, "Link").
///
/// - A welcomed node has shown the last pass that this leader issued, or the pass of its last hello, because the
///   welcome can be lost.
/// - The centre gives the seat of a welcomed node to no other node.
/// - A node sends data after a welcome only when the new pass is on its disk.
struct PassesKept {
    /// Term of one leader. A leader knows only the passes that it issued itself.
    private struct Lead: Hashable {
        var centre: UInt64
        var run: Int
        var term: UInt64

        init(_ host: CentreHost) {
            centre = host.id.number
            run = host.run
            term = host.role?.standing.term.number ?? 0
        }
    }

    /// The pass that was shown last and the pass that was then issued, by author.
    private var known: [Lead: [UInt32: [[UInt8]]]] = [:]

    private var secrets: [Digest: TerritoryHost] = [:]

    mutating func leaves(_ message: UplinkMessage, on line: SystemWorld.Line) throws {
        let lead = Lead(line.centre)
        switch message {
        case .welcome(let welcome):
            guard let hello = line.hello else { return }
            guard known[lead]?[hello.author]?.contains(hello.pass) ?? true else {
                throw Violation(
                    "passes", "\(line.territory.label) is let in with a pass that another copy went on from")
            }
            known[lead, default: [:]][hello.author] = [hello.pass, welcome.pass]
        case .reseated(let answer):
            guard known[lead]?[answer.author] == nil else {
                throw Violation("passes", "\(line.territory.label) is given the seat of a node that was let in")
            }
        default: return
        }
    }

    /// Checks that two machines never request a seat with the same secret. Copies of a whole machine are exempt.
    mutating func asks(_ reseat: Reseat, _ host: TerritoryHost) throws {
        let digest = Digest.of(reseat.treeSeed.bytes)
        let other = secrets[digest]
        secrets[digest] = host
        guard let other, other !== host, !other.isExcused, !host.isExcused else { return }
        throw Violation("passes", "\(host.label) asks for a new seat with the secret of \(other.label)")
    }

    func speaks(_ message: UplinkMessage, on line: SystemWorld.Line) throws {
        switch message {
        case .hello, .reseat: return
        default:
            guard let pass = line.pass, pass != line.territory.durablePass else { return }
            throw Violation("passes", "\(line.territory.label) speaks before its pass is stored")
        }
    }
}
