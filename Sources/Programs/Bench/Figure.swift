import Contract
import Foundation
import Terminal

/// A measured value, with its goal and the limit of this machine.
struct Figure {
    enum Goal {
        case atLeast(Double)
        case atMost(Double)

        func holds(for value: Double) -> Bool {
            switch self {
            case .atLeast(let least): value >= least
            case .atMost(let most): value <= most
            }
        }

        var text: String {
            switch self {
            case .atLeast(let least): "≥ \(Figure.text(least))"
            case .atMost(let most): "≤ \(Figure.text(most))"
            }
        }
    }

    /// The same work without the node, or the one step that the node cannot avoid. In the unit of the figure.
    struct Limit {
        var name: String
        var value: Double
    }

    var benchCase: String
    var name: String
    var value: Double
    var unit: String
    var goal: Goal?
    var limit: Limit?
    /// Value in each round; empty if it was measured once.
    var values: [Double] = []
    /// Ratio to the limit in each round; empty if the value was measured once.
    var ratios: [Double] = []

    init(
        _ benchCase: BenchCase, _ name: String, _ value: Double, _ unit: String, goal: Goal? = nil, limit: Limit? = nil
    ) {
        self.benchCase = benchCase.rawValue
        self.name = name
        self.value = value
        self.unit = unit
        self.goal = goal
        self.limit = limit
    }

    /// Takes the median of all rounds.
    init(_ benchCase: BenchCase, _ name: String, _ unit: String, rounds: [Double], goal: Goal? = nil) {
        self.init(benchCase, name, Samples(rounds).median, unit, goal: goal)
        values = rounds
    }

    /// Compares with another program that took turns. Values are medians of all rounds.
    ///
    /// - Parameters:
    ///   - others: values of the other program in the same rounds; empty if it is not installed.
    ///   - goal: goal for the value, from the value of the other program.
    init(
        _ benchCase: BenchCase, _ name: String, _ unit: String, rounds: [Double], beside other: String,
        _ others: [Double], goal: (Double) -> Goal? = { _ in nil }
    ) {
        self.init(benchCase, name, unit, rounds: rounds)
        guard !others.isEmpty else { return }
        limit = Limit(name: other, value: Samples(others).median)
        ratios = zip(rounds, others).map { $0 / $1 }
        // The two medians can be of different rounds, in which the machine had other speeds. So the ratio decides.
        self.goal = goal(value / Samples(ratios).median)
    }

    var holds: Bool? { goal.map { $0.holds(for: value) } }
    var ratio: Double? {
        ratios.isEmpty ? limit.flatMap { $0.value > 0 ? value / $0.value : nil } : Samples(ratios).median
    }

    /// Returns a median with the least and the greatest value of all rounds: `0.31 (0.28–0.35)`.
    private static func text(_ median: Double, of rounds: [Double]) -> String {
        guard let least = rounds.min(), let most = rounds.max() else { return text(median) }
        return "\(text(median)) (\(text(least))–\(text(most)))"
    }

    /// Returns a whole number from 100 on, and two decimals below 100.
    static func text(_ value: Double) -> String {
        guard value.isFinite else { return "–" }
        if value >= 100 { return DisplayText.grouped(UInt64(value.rounded())) }
        return String(format: "%.2f", value)
    }

    static func table(_ figures: [Figure]) -> String {
        var table = Table(
            .text("case"), .text("figure"), .number("value"), .text("unit"), .text("goal"), .text("holds"),
            .number("limit"), .number("ratio"), .text("what limits"))
        for figure in figures {
            table.add(
                figure.benchCase, figure.name, text(figure.value, of: figure.values), figure.unit,
                figure.goal?.text ?? "",
                figure.holds.map { $0 ? "yes" : "NO" } ?? "", figure.limit.map { text($0.value) } ?? "",
                figure.ratio.map { text($0, of: figure.ratios) } ?? "", figure.limit?.name ?? "")
        }
        return table.text
    }

    var json: JSONValue {
        var members: [JSONValue.Member] = [
            .init("case", .string(benchCase)), .init("figure", .string(name)), .init("value", Self.number(value)),
            .init("unit", .string(unit)),
        ]
        if !values.isEmpty { members.append(.init("values", .array(values.map(Self.number)))) }
        if let goal {
            members.append(.init("goal", .string(goal.text)))
            members.append(.init("holds", .bool(goal.holds(for: value))))
        }
        if let limit {
            members.append(.init("limit", .string(limit.name)))
            members.append(.init("limit_value", Self.number(limit.value)))
            members.append(.init("ratio", ratio.map(Self.number) ?? .null))
            if !ratios.isEmpty { members.append(.init("ratios", .array(ratios.map(Self.number)))) }
        }
        return .object(members)
    }

    private static func number(_ value: Double) -> JSONValue {
        value.isFinite ? .number(String(format: "%.4f", value)) : .null
    }
}

/// Sorted measurements of one quantity.
struct Samples {
    private let sorted: [Double]

    init(_ values: [Double]) {
        precondition(!values.isEmpty, "nothing was measured")
        sorted = values.sorted()
    }

    /// Returns the least measurement that `share` of all measurements do not exceed.
    func quantile(_ share: Double) -> Double {
        sorted[max(0, min(sorted.count - 1, Int((Double(sorted.count) * share).rounded(.up)) - 1))]
    }

    var median: Double { quantile(0.5) }
    var p99: Double { quantile(0.99) }
}
