import Law

/// Map of the regions. Fill shows changes and shares, circles show counts: a filled map of counts would only show
/// where the country is large.
struct RegionMap {
    private let shapes: HoneycombShapes
    /// Names of the regions in the language of the page.
    private let name: (String) -> String
    private static let width = 580.0
    private let scale: Double

    init(_ edition: Edition, name: @escaping (String) -> String) {
        shapes = HoneycombShapes.of(edition)
        self.name = name
        scale = Self.width / (shapes.high.x - shapes.low.x)
    }

    private var height: Int { Int(((shapes.high.y - shapes.low.y) * scale).rounded()) }

    private func place(_ point: MapPoint) -> MapPoint {
        MapPoint(x: (point.x - shapes.low.x) * scale, y: (point.y - shapes.low.y) * scale)
    }

    private func drawing(_ sentence: String, _ content: HTML) -> HTML {
        "<svg viewBox=\"0 0 580 \(height)\" role=\"img\" aria-label=\"\(sentence)\">\(content)</svg>"
    }

    /// Returns the shapes of all regions.
    private func regions(fill: (String) -> String, title: (String) -> String, hatched: Set<String> = []) -> HTML {
        let horizontal = Honeycomb.unitX * scale
        let vertical = Honeycomb.unitY * scale
        let move = "translate(\(Ink.factor(-shapes.low.x * scale)) \(Ink.factor(-shapes.low.y * scale)))"
        let stretch = "scale(\(Ink.factor(horizontal)) \(Ink.factor(vertical)))"
        let parts: [HTML] = shapes.paths.keys.sorted().map { region in
            let path = shapes.paths[region] ?? ""
            let hatch: HTML = "<path d=\"\(path)\" fill=\"url(#growing-region)\" stroke=\"none\"/>"
            let shape: HTML = "<path d=\"\(path)\" vector-effect=\"non-scaling-stroke\"/>"
            let head: HTML = "<g fill=\"\(fill(region))\" data-region=\"\(region)\"><title>\(title(region))</title>"
            return "\(head)\(shape)\(hatch, if: hatched.contains(region))</g>"
        }
        return "<g transform=\"\(move) \(stretch)\" stroke=\"#fff\" stroke-width=\"1.5\">\(parts)</g>"
    }

    private static func text(
        _ text: String, _ x: Double, _ y: Double, anchor: String = "start", size: String = "12",
        colour: String = Ink.text, _ more: HTML = .empty
    ) -> HTML {
        let place: HTML = "x=\"\(Ink.at(x))\" y=\"\(Ink.at(y))\" text-anchor=\"\(anchor)\" font-size=\"\(size)\""
        return "<text \(place) fill=\"\(colour)\" \(more)>\(text)</text>"
    }
}

// MARK: Counts by settlement

extension RegionMap {
    struct Circle {
        var settlement: Settlement
        var name: String
        var count: Int
    }

    /// Returns a map with a circle for each settlement. The area of a circle shows the count.
    ///
    /// - Parameters:
    ///   - missing: regions whose data are missing. They are dark grey.
    ///   - write: returns the text of a count.
    func counts(_ circles: [Circle], sentence: String, missing: Set<String> = [], write: (Int) -> String) -> HTML {
        let sorted = circles.filter { $0.count > 0 }.sorted {
            ($1.count, $0.settlement.id) < ($0.count, $1.settlement.id)
        }
        let most = Double(sorted.first?.count ?? 1)
        // The largest circle has a radius of 24, whatever is counted.
        let factor = 24 / most.squareRoot()
        let drawn: [HTML] = sorted.map { circle in
            let point = place(MapPoint(circle.settlement))
            let radius = max(factor * Double(circle.count).squareRoot(), 0.8)
            let round: HTML = "<circle cx=\"\(Ink.at(point.x))\" cy=\"\(Ink.at(point.y))\" r=\"\(Ink.at(radius))\""
            // Small circles have no names of their own: the page must reach a clerk on a slow line.
            guard radius > 3 else { return "\(round)/>" }
            return "\(round)><title>\(circle.name): \(write(circle.count))</title></circle>"
        }
        let round: HTML =
            "<g fill=\"\(Ink.strong)\" fill-opacity=\".62\" stroke=\"#fff\" stroke-width=\".7\">\(drawn)</g>"
        var names = MapNames(width: Self.width)
        for circle in sorted.prefix(3) {
            let radius = factor * Double(circle.count).squareRoot()
            names.add("\(circle.name) \(write(circle.count))", beside: place(MapPoint(circle.settlement)), radius)
        }
        let texts = names.placed.map { Self.text($0.text, $0.x, $0.y, anchor: $0.anchor, Ink.halo) }
        let land = regions(fill: { missing.contains($0) ? Self.unknown : Ink.land }, title: name)
        return drawing(sentence, "\(land)\(round)\(texts)\(scaleOfCircles(most: most, factor: factor, write: write))")
    }

    private func scaleOfCircles(most: Double, factor: Double, write: (Int) -> String) -> [HTML] {
        var power = 1
        while Double(power * 10) <= most { power *= 10 }
        var x = 14.0
        let counts = most >= 100 ? [power / 10, power] : [power]
        return counts.map { count in
            let radius = max(factor * Double(count).squareRoot(), 0.8)
            x += radius
            let y = Double(height) - 28
            let circle: HTML = "<circle cx=\"\(Ink.at(x))\" cy=\"\(Ink.at(y))\" r=\"\(Ink.at(radius))\""
            let text = Self.text(write(count), x + radius + 4, y + 4)
            x += radius + 50
            return "\(circle) fill=\"\(Ink.strong)\" fill-opacity=\".62\"/>\(text)"
        }
    }
}

// MARK: Changes by region

extension RegionMap {
    /// Step of the change. Colour-blind eyes and a grey printer tell the steps apart: brown is more, green is less.
    private struct Step {
        var most: Int
        var words: String
        var fill: String
        var ink: String
    }

    private static let steps = [
        Step(most: -15, words: "≤ −15", fill: "#1b7d74", ink: "#fff"),
        Step(most: -5, words: "−14…−5", fill: "#a6d8d0", ink: Ink.text),
        Step(most: 4, words: "−4…+4", fill: "#eef1f0", ink: Ink.text),
        Step(most: 14, words: "+5…+14", fill: "#e8c88f", ink: Ink.text),
        Step(most: .max, words: "≥ +15", fill: "#a8641c", ink: "#fff"),
    ]
    private static let unknown = Ink.pale
    static let missingWords = Labels(
        en: "Data of the dark grey regions are missing, wholly or in part.",
        kk: "Қою сұр өңірлердің деректері толығымен не ішінара жоқ.",
        ru: "По тёмно-серым регионам данных нет полностью или частично.")

    /// Returns the step of a change in whole percent. The colour follows from the number that is printed on it.
    private static func step(_ change: Int) -> Step { steps.first { change <= $0.most } ?? steps[2] }

    /// Returns a map with the regions filled by their change.
    ///
    /// - Parameters:
    ///   - changes: whole percent by region. A region without one is dark grey.
    ///   - growing: regions whose figures may still grow. They are hatched.
    func changes(_ changes: [String: Int], growing: Set<String>, growingWords: String, sentence: String) -> HTML {
        func title(_ region: String) -> String {
            let words = growing.contains(region) ? " (\(growingWords))" : ""
            return name(region) + (changes[region].map { ": \(Self.signed($0)) %" } ?? ": –") + words
        }
        func fill(_ region: String) -> String { changes[region].map { Self.step($0).fill } ?? Self.unknown }
        let land = regions(fill: fill, title: title, hatched: growing)
        let places = shapes.middles.map { ($0.key, place($0.value), false) }
        let cities = shapes.honeycomb.cities.map { ($0.key, place($0.value), true) }
        let figures: [HTML] = (places + cities).sorted { $0.0 < $1.0 }.map { region, point, isCity in
            let step = changes[region].map(Self.step)
            let round: HTML = "<circle cx=\"\(Ink.at(point.x))\" cy=\"\(Ink.at(point.y))\" r=\"13\""
            let ring: HTML = "\(round) fill=\"\(fill(region))\" stroke=\"\(Ink.text)\" stroke-width=\"1.2\"/>"
            let disc: HTML = "<g data-region=\"\(region)\"><title>\(title(region))</title>\(ring)</g>"
            let text = Self.text(
                changes[region].map(Self.signed) ?? "–", point.x, point.y + 4, anchor: "middle",
                colour: step?.ink ?? Ink.text, "font-weight=\"700\"")
            return "\(disc, if: isCity)\(text)"
        }
        return drawing(sentence, "\(hatch)\(land)\(figures)\(legend(growing.isEmpty ? nil : growingWords))")
    }

    private static func signed(_ change: Int) -> String {
        change < 0 ? "\u{2212}\(change.magnitude)" : change > 0 ? "+\(change)" : "0"
    }

    /// Patterns of lines over regions that may still grow. The first is drawn against the stretch of the shapes' units.
    private var hatch: HTML {
        let (x, y) = (1 / (Honeycomb.unitX * scale), 1 / (Honeycomb.unitY * scale))
        let line: HTML = "<path d=\"M0 0V8\" stroke=\"#fff\" stroke-width=\"3\" stroke-opacity=\".55\"/></pattern>"
        let size: HTML = "width=\"8\" height=\"8\" patternUnits=\"userSpaceOnUse\""
        let stretch = "scale(\(Ink.factor(x)) \(Ink.factor(y))) rotate(45)"
        return """
            <defs><pattern id="growing-region" \(size) patternTransform="\(stretch)">\(line)\
            <pattern id="growing" \(size) patternTransform="rotate(45)">\(line)</defs>
            """
    }

    private func legend(_ growingWords: String?) -> [HTML] {
        var legend: [HTML] = Self.steps.enumerated().map { place, step in
            let x = 4 + place * 46
            let box: HTML =
                "<path d=\"M\(x) 6h44v9h-44z\" fill=\"\(step.fill)\" stroke=\"\(Ink.pale)\" stroke-width=\".6\"/>"
            return box
                + Self.text(step.words, Double(x + 22), 27, anchor: "middle", size: "10.5", colour: Ink.second)
        }
        guard let growingWords else { return legend }
        legend.append(
            "<path d=\"M4 38h44v9h-44z\" fill=\"#a8641c\"/><path d=\"M4 38h44v9h-44z\" fill=\"url(#growing)\"/>")
        legend.append(Self.text(growingWords, 54, 47, size: "10.5", colour: Ink.second))
        return legend
    }
}
