import Contract
import Law

/// Figure of a report: a whole number, or a number with decimal digits such as money or a share.
struct Amount: Hashable, Sendable {
    /// Value without its decimal point: 12.50 is 1250 with a scale of 2.
    var unscaled: Int64
    var scale: Int

    init(_ unscaled: Int64, scale: Int = 0) {
        self.unscaled = unscaled
        self.scale = scale
    }

    /// Reads a figure of an answer. Returns nil for null and for texts.
    init?(_ json: JSONValue) {
        switch json {
        case .integer(let integer): self.init(integer)
        case .number(let text):
            let parts = text.split(separator: ".", maxSplits: 1)
            let digits = parts.count > 1 ? parts[1] : ""
            guard let first = parts.first, let unscaled = Int64(first + digits) else { return nil }
            self.init(unscaled, scale: digits.utf8.count)
        default: return nil
        }
    }

    /// Approximate value for charts. Printed figures never pass through it.
    var double: Double {
        var value = Double(unscaled)
        for _ in 0..<scale { value /= 10 }
        return value
    }

    var json: JSONValue {
        guard scale > 0 else { return .integer(unscaled) }
        let (whole, part) = digits
        return .number((unscaled < 0 ? "-" : "") + whole + "." + part)
    }

    /// Digits before and after the decimal point, without a sign.
    fileprivate var digits: (whole: String, part: String) {
        let text = String(unscaled.magnitude)
        let padded = String(repeating: "0", count: max(0, scale + 1 - text.utf8.count)) + text
        return (String(padded.dropLast(scale)), String(padded.suffix(scale)))
    }

    /// Returns the change from an earlier figure in tenths of a percent, rounded half away from zero. Returns nil if
    /// there was nothing before.
    func change(since earlier: Amount) -> Amount? {
        guard earlier.unscaled > 0, earlier.scale == scale else { return nil }
        let (difference, isTooLarge) = unscaled.subtractingReportingOverflow(earlier.unscaled)
        guard !isTooLarge else { return nil }
        // A sum of money times 2000 can exceed 64 bits.
        let rounded = (Int128(difference.magnitude) * 2_000 + Int128(earlier.unscaled)) / (2 * Int128(earlier.unscaled))
        return Amount(Int64(clamping: difference < 0 ? -rounded : rounded), scale: 1)
    }
}

extension Visit {
    /// Returns a figure as people write it: `12,528` or `46.3` in English, `12 528` or `46,3` otherwise.
    func amount(_ amount: Amount) -> String {
        let (whole, part) = amount.digits
        let text = number(Int(whole) ?? 0) + (part.isEmpty ? "" : (language == .en ? "." : ",") + part)
        return (amount.unscaled < 0 ? "\u{2212}" : "") + text
    }

    /// Returns a figure of an answer; a dash if it is not known.
    func amount(_ amount: Amount?) -> String { amount.map { self.amount($0) } ?? "–" }

    /// Returns a change with its sign: `+2.7`.
    func change(_ change: Amount) -> String { (change.unscaled > 0 ? "+" : "") + amount(change) }
}
