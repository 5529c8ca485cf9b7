import Foundation

/// Line on stderr that shows the progress of a long command. By default it is not shown if stderr is no terminal.
package struct ProgressBar {
    private let isShown = Console.isTerminal(STDERR_FILENO)
    package var total: UInt64?
    private let unit: String
    private let isLogged: Bool
    private let begin = ContinuousClock.now
    private var drawn: ContinuousClock.Instant?

    /// - Parameters:
    ///   - total: the value of `done` at the end; nil if it is unknown.
    ///   - isLogged: true to print a line every ten seconds if stderr is no terminal.
    package init(total: UInt64?, unit: String, isLogged: Bool = false) {
        self.isLogged = isLogged
        self.total = total
        self.unit = unit
    }

    /// Updates the line, at most ten times a second.
    package mutating func update(done: UInt64, count: UInt64) {
        guard isShown || isLogged else { return }
        let now = ContinuousClock.now
        guard isShown || now - (drawn ?? begin) >= .seconds(10) else { return }
        if let drawn, now - drawn < .milliseconds(100) { return }
        drawn = now
        let seconds = Double((now - begin).components.seconds) + Double((now - begin).components.attoseconds) / 1e18
        let rate = seconds > 0 ? UInt64(Double(count) / seconds) : 0
        let text = Self.line(done: done, total: total, count: count, unit: unit, rate: rate)
        Console.write(Array((isShown ? "\r\u{1B}[K\(text)" : text + "\n").utf8), to: STDERR_FILENO)
    }

    package func finish() {
        if isShown, drawn != nil { Console.write(Array("\r\u{1B}[K".utf8), to: STDERR_FILENO) }
    }

    static func line(done: UInt64, total: UInt64?, count: UInt64, unit: String, rate: UInt64) -> String {
        let counts = "\(DisplayText.grouped(count)) \(unit), \(DisplayText.grouped(rate))/s"
        guard let total, total > 0 else { return counts }
        let filled = Int(min(done, total) * 30 / total)
        let bar = String(repeating: "█", count: filled) + String(repeating: "░", count: 30 - filled)
        return "\(bar) \(min(done, total) * 100 / total) %  \(counts)"
    }
}
