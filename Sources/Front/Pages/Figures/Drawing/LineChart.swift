/// Lines over a common axis that begins at zero. Each line is named at its end, so there is no legend to decode.
///
/// Names are right of the axis, where no line runs. If the main line ends earlier, its name is above its last point.
struct LineChart {
    struct Line {
        var name: String
        /// Values under the marks; nil where a value is missing or still to come.
        var values: [Double?]
        /// True for the line that the chart is about. It is drawn above the others, with its last value.
        var isMain: Bool
    }

    /// Texts under the axis.
    var marks: [String]
    var lines: [Line]
    /// Sentence that says the same as the drawing.
    var sentence: String

    private static let width = 720.0
    private static let height = 270.0
    private static let left = 60.0
    private static let right = 644.0
    private static let top = 18.0
    private static let bottom = 240.0

    private var most: Double {
        let values = lines.flatMap(\.values).compactMap { $0 }
        return max(values.max() ?? 0, 1) * 1.08
    }

    private func x(_ place: Int) -> Double {
        guard marks.count > 1 else { return (Self.left + Self.right) / 2 }
        return Self.left + Double(place) * (Self.right - Self.left) / Double(marks.count - 1)
    }

    private func y(_ value: Double) -> Double {
        Self.bottom - (Self.bottom - Self.top) * max(value, 0) / most
    }

    /// Returns the distance between two rules: the smallest of 1, 2, 2.5 and 5 times a power of ten that gives at most
    /// five rules.
    static func step(upTo most: Double) -> Double {
        var power = 1.0
        while power * 50 < most { power *= 10 }
        let steps = power == 1 ? [1, 2, 5, 10] : [1, 2, 2.5, 5, 10]
        return power * (steps.first { most / (power * $0) <= 5 } ?? 10)
    }

    /// - Parameter write: returns the text of a value.
    func drawing(_ write: (Double) -> String) -> HTML {
        let sorted = lines.filter { !$0.isMain } + lines.filter(\.isMain)
        return """
            <svg viewBox="0 0 720 270" role="img" aria-label="\(sentence)">\(rules(write))\(names)\
            \(sorted.map(path))\(lastValue(write))\(ends)</svg>
            """
    }

    private func rules(_ write: (Double) -> String) -> [HTML] {
        let step = Self.step(upTo: most)
        return (0...5).map { Double($0) * step }.filter { $0 <= most }.map { value in
            let height = Ink.at(y(value))
            let colour = value == 0 ? Ink.second : Ink.rule
            let line: HTML = "<path d=\"M\(Ink.at(Self.left)) \(height)H\(Ink.at(Self.right))\" stroke=\"\(colour)\"/>"
            return line + Self.text(write(value), x: Self.left - 6, y: y(value) + 4, anchor: "end")
        }
    }

    private var names: [HTML] {
        let last = lines.first(where: \.isMain)?.values.lastIndex { $0 != nil }
        return marks.enumerated().map { place, mark in
            Self.text(mark, x: x(place), y: Self.height - 9, anchor: "middle", isBold: place == last)
        }
    }

    /// Returns a line that is broken where a value is missing.
    private func path(_ line: Line) -> HTML {
        var path = ""
        var isDrawing = false
        for (place, value) in line.values.enumerated() {
            if let value { path += "\(isDrawing ? "L" : "M")\(Ink.at(x(place))) \(Ink.at(y(value)))" }
            isDrawing = value != nil
        }
        let (colour, width) = line.isMain ? (Ink.strong, 3) : (Ink.pale, 2)
        let stroke: HTML = "fill=\"none\" stroke=\"\(colour)\""
        return
            "<path d=\"\(path)\" \(stroke) stroke-width=\"\(width)\" stroke-linejoin=\"round\"/>"
    }

    private static func end(of line: Line) -> (place: Int, value: Double)? {
        guard let place = line.values.lastIndex(where: { $0 != nil }), let value = line.values[place] else {
            return nil
        }
        return (place, value)
    }

    private func lastValue(_ write: (Double) -> String) -> HTML {
        guard let line = lines.first(where: \.isMain), let (place, value) = Self.end(of: line) else { return .empty }
        let dot: HTML = "<circle cx=\"\(Ink.at(x(place)))\" cy=\"\(Ink.at(y(value)))\" r=\"5\" fill=\"\(Ink.strong)\"/>"
        let isNamedHere = !line.name.isEmpty && place < marks.count - 1
        // At the left end, a text in the middle would cover the numbers of the axis.
        return dot
            + Self.text(
                (isNamedHere ? line.name + ": " : "") + write(value), x: x(place), y: y(value) - 12,
                anchor: place == 0 ? "start" : "middle", size: 14, colour: Ink.strong, isBold: true, Ink.halo)
    }

    /// Returns the names right of the axis, each near the end of its line.
    private var ends: [HTML] {
        let ends = lines.compactMap { line -> (line: Line, height: Double)? in
            guard !line.name.isEmpty, let (place, value) = Self.end(of: line) else { return nil }
            return place == marks.count - 1 || !line.isMain ? (line, y(value) + 5) : nil
        }.sorted { $0.height < $1.height }
        return zip(ends, Self.apart(ends.map(\.height))).map { end, height in
            Self.text(
                end.line.name, x: Self.right + 12, y: height, anchor: "start", size: 14,
                colour: end.line.isMain ? Ink.strong : Ink.second, isBold: true)
        }
    }

    /// Moves texts apart that would overlap. None goes below the axis, where the names of the periods are.
    ///
    /// - Parameter heights: wished heights in ascending order.
    static func apart(_ heights: [Double]) -> [Double] {
        let gap = 16.0
        var moved: [Double] = []
        for height in heights { moved.append(max(height, (moved.last ?? -gap) + gap)) }
        var limit = bottom + 5
        for place in moved.indices.reversed() {
            moved[place] = min(moved[place], limit)
            limit = moved[place] - gap
        }
        return moved
    }

    private static func text(
        _ text: String, x: Double, y: Double, anchor: String, size: Int = 12, colour: String = Ink.second,
        isBold: Bool = false, _ more: HTML = .empty
    ) -> HTML {
        let place: HTML = "x=\"\(Ink.at(x))\" y=\"\(Ink.at(y))\" text-anchor=\"\(anchor)\" font-size=\"\(size)\""
        let weight: HTML = " font-weight=\"700\""
        return "<text \(place) fill=\"\(colour)\"\(weight, if: isBold)\(" \(more)", if: !more.isEmpty)>\(text)</text>"
    }
}
