import Accounts
import Foundation
import Law
import Terminal

/// Measures `Law` on one core: loading, checking and comparing. Counts the CPU time of the calling thread, so other
/// processes do not change the figures.
struct LawFigures {
    private let catalogue: Catalogue

    init() throws(Failure) {
        do {
            let catalogue = try Catalogue.embedded()
            self.catalogue = catalogue
        } catch {
            throw Failure("The embedded catalogue cannot be loaded: \(error.sentence).")
        }
    }

    /// Returns the seconds to load all editions that the program contains.
    static func secondsToLoad() throws(Failure) -> Double {
        let begun = processorSeconds()
        let loaded = try? Catalogue.load()
        let spent = processorSeconds() - begun
        guard loaded?.editions.isEmpty == false else { throw Failure("The embedded catalogue cannot be loaded.") }
        return spent
    }

    /// Returns the seconds to check each document. The least of three measurements counts, so that interruptions do
    /// not.
    ///
    /// - Throws: if a document is refused, because a refusal takes less time.
    func secondsToCheck(_ lines: [[UInt8]], territory: String, today: UInt64) throws(Failure) -> [Double] {
        var checker = Checker(catalogue: catalogue)
        let context = CheckContext(territory: territory, receivedMilliseconds: today)
        var least = [Double](repeating: .infinity, count: lines.count)
        for _ in 0..<3 {
            for (place, line) in lines.enumerated() {
                let begun = Self.processorSeconds()
                let outcome = checker.check(line, in: context)
                least[place] = min(least[place], Self.processorSeconds() - begun)
                if case .refused(let problems) = outcome {
                    let first = problems.first.map { "\($0.code) \($0.path)" } ?? ""
                    throw Failure("Generated document \(place + 1) was refused: \(first).")
                }
            }
        }
        return least
    }

    /// Returns the seconds to compare each of the `asked` cards with all `open` cards of the other kinds.
    func secondsToCompare(
        asked: [[UInt8]], open: [[UInt8]], territory: String, today: UInt64
    ) throws(Failure) -> [Double] {
        let rules = catalogue.newest.likeness
        var checker = Checker(catalogue: catalogue)
        let context = CheckContext(territory: territory, receivedMilliseconds: today)
        func traits(_ line: [UInt8]) throws(Failure) -> (kind: String, traits: LikenessTraits) {
            guard case .accepted(let card) = checker.check(line, in: context) else {
                throw Failure("A generated card was refused.")
            }
            return (
                card.kind.code, LikenessTraits(of: Values(card.values), kind: card.kind.code, rules: rules)
            )
        }
        var table = LikenessTable(rules: rules)
        for (place, line) in open.enumerated() {
            let card = try traits(line)
            table.insert(Int64(place), kind: card.kind, card.traits)
        }
        var spent: [Double] = []
        var proposed = 0
        for line in asked {
            let card = try traits(line)
            let begun = Self.processorSeconds()
            proposed += table.candidates(for: -1, kind: card.kind, card.traits).count
            spent.append(Self.processorSeconds() - begun)
        }
        guard proposed > 0 else { throw Failure("No similar card was found among \(open.count) cards.") }
        return spent
    }

    /// Returns the CPU time of this thread so far.
    static func processorSeconds() -> Double {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1_000_000_000
    }
}
