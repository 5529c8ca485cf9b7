import Wire

/// Generation of a recovered centre, and the number of its first node. Later authors and members are numbered from
/// there, and the territories' seats are derived from the generation.
///
/// A node's original files are recovered only once, so both numbers can continue from those files. A backup can be
/// restored repeatedly, and has no record of earlier restores. Only the clock distinguishes the resulting centres.
struct RecoveryNumbers: Equatable {
    var generation: UInt32
    var number: UInt32

    /// Numbers skipped above the highest known one, because lost entries may have assigned some of them.
    private static let gap: UInt32 = 64
    /// Number of gaps among which the clock chooses. A prime, so that one time of day gives another gap each day.
    private static let choices: UInt32 = 1021
    /// Half of all author numbers. Above it, a restore skips a single gap.
    private static let plenty: UInt32 = 1 << 22

    /// - Parameter own: node from which the centre continues.
    init(_ all: [StoppedNodeSummary], own: StoppedNodeSummary.Centre, wallMilliseconds: UInt64) {
        let centres = all.compactMap(\.centre)
        generation = 1 + (centres.map(\.generation) + all.compactMap(\.territory?.generation)).reduce(0, max)
        // Each entry of the centre that is not applied yet may assign a number to a new seat.
        let seats = UInt32(own.tail.filter { $0.index > own.applied && $0.author == nil }.count)
        let known = all.map(\.number) + centres.flatMap { $0.authors.map(\.number) + [UInt32(clamping: $0.highest)] }
        number = known.reduce(0, max) + seats + Self.gap
        guard own.isCopied == true || own.isRolledBack == true else { return }
        // Later recoveries need greater generations, even if the clock is far ahead.
        let second = UInt32(min(wallMilliseconds / 1000, UInt64(UInt32.max) - 1_000_000))
        if number < Self.plenty { number += Self.gap * (second % Self.choices) }
        generation = max(generation, second)
    }
}
