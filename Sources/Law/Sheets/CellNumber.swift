/// A number of a workbook in decimal digits. It has at most 15 of them, because a spreadsheet keeps no more.
struct CellNumber {
    private(set) var isNegative: Bool
    /// Values of the digits, without zeros at either end. The number is 0.DIGITS times ten to the power of `point`.
    private var digits: [UInt8] = []
    private var point = 0

    /// - Parameter raw: number as a workbook stores it, such as `46358` or `1.5E-2`.
    init?(_ raw: String) {
        var rest = raw.utf8[...]
        isNegative = rest.first == UInt8(ascii: "-")
        if isNegative || rest.first == UInt8(ascii: "+") { rest.removeFirst() }
        var wholeCount: Int?
        while let byte = rest.popFirst() {
            if byte &- 48 <= 9 {
                digits.append(byte - 48)
            } else if byte == UInt8(ascii: "."), wholeCount == nil {
                wholeCount = digits.count
            } else {
                guard byte | 0x20 == UInt8(ascii: "e"), let exponent = Int(Substring(rest)),
                    (-400...400).contains(exponent)
                else { return nil }
                point = exponent
                break
            }
        }
        guard !digits.isEmpty else { return nil }
        let zeros = digits.prefix { $0 == 0 }.count
        point += (wholeCount ?? digits.count) - zeros
        digits.removeFirst(zeros)
        keep(15)
    }

    var isZero: Bool { digits.isEmpty }
    /// Number of digits behind the point.
    var places: Int { max(0, digits.count - point) }

    /// Returns the number with at most so many digits behind the point. Halves are rounded away from zero.
    func rounded(places: Int) -> CellNumber {
        var number = self
        number.keep(point + places)
        return number
    }

    /// Returns the number times a power of ten.
    func shifted(by power: Int) -> CellNumber {
        var number = self
        if !isZero { number.point += power }
        return number
    }

    /// The digits before the point; empty for a number below 1.
    var whole: String { written(0..<max(0, point)) }

    /// Returns the first digits behind the point, filled with zeros.
    func fraction(places: Int) -> String { written(point..<(point + places)) }

    /// The number as JSON has it. An integer of more than 15 digits has an exponent, so that a field shows the loss.
    var text: String {
        guard !isZero else { return "0" }
        let sign = isNegative ? "-" : ""
        if point > 15 || point < -15 {
            let rest = digits.count > 1 ? "." + written(1..<digits.count) : ""
            return "\(sign)\(digits[0])\(rest)E\(point > 0 ? "+" : "")\(point - 1)"
        }
        return sign + (point > 0 ? whole : "0") + (places > 0 ? "." + fraction(places: places) : "")
    }

    private func written(_ range: Range<Int>) -> String {
        String(decoding: range.map { digits.indices.contains($0) ? digits[$0] + 48 : 48 }, as: UTF8.self)
    }

    /// Rounds to a number of leading digits.
    private mutating func keep(_ count: Int) {
        if count < digits.count {
            let roundsUp = count >= 0 && digits[count] >= 5
            digits.removeSubrange(max(0, count)...)
            if roundsUp {
                while digits.last == 9 { digits.removeLast() }
                if digits.isEmpty { (digits, point) = ([1], point + 1) } else { digits[digits.count - 1] += 1 }
            }
        }
        while digits.last == 0 { digits.removeLast() }
        if isZero { (point, isNegative) = (0, false) }
    }
}
