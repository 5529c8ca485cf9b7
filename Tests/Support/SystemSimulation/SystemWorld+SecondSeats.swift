import CentreState
import Law
import Records
import Roles
import Simulation
import Wire

/// Territories with several seats, and backups that are started beside their running node.
///
/// The node of a second seat never gets a line, so it needs no machine. The centre must still wait for it, and a
/// restore of the first node must leave it alone.
extension SystemWorld {
    /// Seeds with these events. In all else they are like the seeds from `withAllEvents` on.
    package static let withSecondSeats: Range<UInt64> = 30_000_000_000..<40_000_000_000

    private static let secondName = "second"

    func secondSeatEvent(_ kind: SystemFault.Kind, _ host: TerritoryHost) throws {
        guard kind != .backupTried else {
            try backUp(host)
            return try clone(host, isMachine: false)
        }
        guard let leader else { return }
        nextSeating += 1
        let hash = Array("token \(host.name) \(nextSeating)".utf8)
        let words = Decision.Act(
            number: "\(nextSeating)", date: Day(year: 2026, month: 4, day: 1), basis: "2022", officer: "operator")
        let joining: [ControlEntry] = [
            .tokenIssued(
                hash: hash, role: "territory", territory: host.name, expires: Papers.noon * 2, officer: "operator"),
            .seated(
                tokenHash: hash, name: Self.secondName, role: "territory", territory: host.name,
                author: AuthorNumber(0), seat: 0),
        ]
        let closing = TerritoryAct(verb: .reseated, territory: host.name, name: Self.secondName, act: words)
        let entries = kind == .secondSeat ? joining : [.territory(closing)]
        give(.submit(Ticket(nextSeating), entries.map { .control($0) }), to: leader)
    }

    /// Checks that a restored node has ended no second seat, and that counts wait for every seat in use.
    func seatsAreWhole() throws {
        guard hasSecondSeats, let store = leader?.store else { return }
        let seats = try store.seats()
        reach(.secondSeats, if: seats.contains { $0.name == Self.secondName })
        for seat in seats where seat.name == Self.secondName && seat.closed.isEmpty {
            guard let successor = seats.first(where: { $0.author == seat.successor }),
                try store.seating.report(of: successor, limit: 0)?.cause != .rebuilt
            else { continue }
            throw Violation("seats", "author \(successor.author.number) ends the other log \(seat.author.number)")
        }
        let counted = try store.count([]).position.frontiers.map(\.author)
        for seat in seats where seat.successor == nil && seat.closed.isEmpty && !counted.contains(seat.author) {
            throw Violation("seats", "a count does not wait for author \(seat.author.number) of \(seat.territory)")
        }
    }
}

extension SystemMix {
    /// Draws two territories that get a second seat, and whose first node is then restored or copied.
    func drawSecondSeats(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        var faults: [SystemFault] = []
        for _ in 0..<2 {
            let place = dice.next(below: territories)
            let later: [SystemFault.Kind] = [.backupTried, .backupTried, .putBackDirectory, .secondSeatClosed]
            let kinds = [.copyDirectory, .secondSeat] + (0..<4).map { _ in dice.pick(later) }
            let times = kinds.map { _ in dice.next(in: 2_500_000...duration) }.sorted()
            for (kind, time) in zip(kinds, times) {
                faults.append(
                    SystemFault(
                        number: count + faults.count, time: UInt64(time), kind: kind, place: place,
                        dice: SplitMix(seed: dice.next())))
            }
        }
        return faults
    }
}
