/// Part of an `InPlaceDerivation`. A check says "Not wanted" only after the first pass, so that pass has few cards.
package enum DerivationPass: CaseIterable, Sendable {
    /// The registers of wanted and missing persons, the cards that they read, and the findings beside their entries.
    case search
    /// The other cards, registers and facts.
    case other

    /// Returns the name of one of the pass's tables or counters.
    func name(_ what: String, separator: String = "_") -> String {
        (self == .search ? ["stale", "first", what] : ["stale", what]).joined(separator: separator)
    }
}

/// Names of the counters with the progress of a pass. All are 0 while the pass does not run.
///
/// Times come from the leader's clock in the proposals, so all voters store equal values.
struct PassCounters {
    /// Address at which the search for stale records continues, plus 1.
    let position: String
    /// Work in records. The first pass counts each record twice, because it also judges them.
    let listed: String
    let done: String
    /// Time of the last step.
    let clock: String
    /// Measured milliseconds, and the part of `done` that took this time.
    let spent: String
    let timed: String

    /// A longer time between two steps is an outage, and says nothing about the pace of the work.
    static let longestStep: Int64 = 10_000

    init(_ pass: DerivationPass) {
        position = pass.name("search", separator: " ")
        listed = pass.name("listed", separator: " ")
        done = pass.name("done", separator: " ")
        clock = pass.name("clock", separator: " ")
        spent = pass.name("spent", separator: " ")
        timed = pass.name("timed", separator: " ")
    }

    var all: [String] { [position, listed, done, clock, spent, timed] }

    /// Returns at most 99, because a pass ends only after its last stage.
    static func percent(_ done: Int64, of listed: Int64) -> UInt64 { UInt64(min(99, done * 100 / max(1, listed))) }

    /// Counts the work of one step.
    func note(done count: Int, at milliseconds: UInt64, in counters: inout CentreCounters) throws {
        let (now, before) = (Int64(clamping: milliseconds), try counters.value(clock))
        counters.set(clock, now)
        counters.set(done, try counters.value(done) + Int64(count))
        guard before > 0, (0...Self.longestStep).contains(now - before) else { return }
        counters.set(spent, try counters.value(spent) + now - before)
        counters.set(timed, try counters.value(timed) + Int64(count))
    }
}
