/// Endless sequence of seeds that alternates between the ranges of the system rung. Runs without a given seed take
/// their seeds from here, so that they have all events. The same first place gives the same seeds.
package struct DrawnSeeds: Sendable, CustomStringConvertible {
    /// First seed of the range at each place of a turn. In a third of the seeds, the centre can have programs of two
    /// levels. Seeds from `withCases` on take three times as long as the others, so there are few of them.
    private static let turn: [UInt64] = [
        SystemWorld.withAllEvents, 1, SystemWorld.withAllEvents, SystemWorld.withPersonalActs,
        SystemWorld.withEarlyAmendments, SystemWorld.withCases, SystemWorld.withAllEvents, 1,
        SystemWorld.withAllEvents, SystemWorld.withLastActs, SystemWorld.withSticks.lowerBound,
        SystemWorld.withHostileTexts, SystemWorld.withAllEvents, SystemRung.withKills, SystemWorld.withAllEvents,
        SystemWorld.withDials, SystemRung.restoresWithPartners.lowerBound, SystemWorld.withSecondSeats.lowerBound,
    ]

    /// Place of the first seed in the sequence.
    package let first: UInt64

    private var turn: [UInt64] { Self.turn }

    /// - Parameter first: at most 1,000,000,000, or the ranges would overlap.
    package init(first: UInt64) { self.first = first }

    package static func drawn() -> DrawnSeeds { DrawnSeeds(first: UInt64.random(in: 1_000_000...1_000_000_000)) }

    package subscript(place: UInt64) -> UInt64 {
        let (round, slot) = (first + place).quotientAndRemainder(dividingBy: UInt64(turn.count))
        let range = turn[Int(slot)]
        let earlier = turn[..<Int(slot)].count { $0 == range }
        return range + round * UInt64(share(of: range)) + UInt64(earlier)
    }

    private func share(of range: UInt64) -> Int { turn.count { $0 == range } }

    /// Share and first seed of each range. The seeds of one range are consecutive.
    package var description: String {
        let seeds = (0..<UInt64(turn.count)).map { self[$0] }.sorted()
        return Set(turn).sorted().map { range in
            "\(share(of: range)) of \(turn.count) from \(seeds.first { $0 >= range } ?? range)"
        }.joined(separator: ", ")
    }
}
