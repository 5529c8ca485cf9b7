/// Places for the names of circles on a map, so that no name covers another.
struct MapNames {
    struct Name: Hashable {
        var text: String
        var x: Double
        var y: Double
        var anchor: String

        /// Estimated width: the page's font is not known here.
        var width: Double { Double(text.count) * 7 }
        var left: Double {
            switch anchor {
            case "start": x
            case "end": x - width
            default: x - width / 2
            }
        }

        func overlaps(_ other: Name) -> Bool {
            abs(y - other.y) < 14 && left < other.left + other.width && other.left < left + width
        }
    }

    let width: Double
    private(set) var placed: [Name] = []

    /// Adds a name beside, above or below a circle. A name without a free place is left out: the title of the circle
    /// still has it.
    mutating func add(_ text: String, beside point: MapPoint, _ radius: Double) {
        let (x, y) = (point.x, point.y)
        let places = [
            Name(text: text, x: x + radius + 4, y: y + 4, anchor: "start"),
            Name(text: text, x: x - radius - 4, y: y + 4, anchor: "end"),
            Name(text: text, x: x, y: y + radius + 13, anchor: "middle"),
            Name(text: text, x: x, y: y - radius - 5, anchor: "middle"),
        ]
        let free = places.first { name in
            name.left >= 0 && name.left + name.width <= width && !placed.contains(where: name.overlaps)
        }
        if let free { placed.append(free) }
    }
}
