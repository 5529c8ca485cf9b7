import Law
import Synchronization

/// Drawn form of a honeycomb: one path for each region, and the place of its figure.
struct HoneycombShapes: Sendable {
    /// Path data in whole numbers of the lattice, by region.
    let paths: [String: String]
    /// Places where the figures of the regions are written.
    let middles: [String: MapPoint]
    let honeycomb: Honeycomb
    /// Corners of the drawing in kilometres.
    let low: MapPoint
    let high: MapPoint

    private static let corners = [(0, -2), (1, -1), (1, 1), (0, 2), (-1, 1), (-1, -1)]

    private static let kept = Mutex<(edition: Day, shapes: HoneycombShapes)?>(nil)

    /// Returns the shapes of an edition. They are computed once and kept until another edition is drawn.
    static func of(_ edition: Edition) -> HoneycombShapes {
        if let known = kept.withLock({ $0 }), known.edition == edition.from { return known.shapes }
        // Computed outside the lock: two first visitors may both compute, but no visitor waits.
        let shapes = HoneycombShapes(Honeycomb(edition.settlements))
        kept.withLock { $0 = (edition.from, shapes) }
        return shapes
    }

    init(_ honeycomb: Honeycomb) {
        self.honeycomb = honeycomb
        let cells = Dictionary(grouping: honeycomb.regions.keys, by: { honeycomb.regions[$0] ?? "" })
        paths = cells.mapValues { Self.path(around: Set($0)) }
        middles = Self.middles(honeycomb, cells)
        let points = honeycomb.regions.keys.map(\.point)
        low = MapPoint(x: (points.map(\.x).min() ?? 0) - 40, y: (points.map(\.y).min() ?? 0) - 40)
        high = MapPoint(x: (points.map(\.x).max() ?? 0) + 40, y: (points.map(\.y).max() ?? 0) + 40)
    }

    private struct Corner: Hashable, Comparable {
        var x: Int
        var y: Int

        static func < (left: Corner, right: Corner) -> Bool { (left.x, left.y) < (right.x, right.y) }
    }

    /// Joins the outer sides of the cells to rings.
    private static func path(around cells: Set<Honeycomb.Cell>) -> String {
        var sides: [Corner: [Corner]] = [:]
        for cell in cells.sorted() {
            let (x, y) = cell.middle
            for (place, next) in cell.neighbours.enumerated() where !cells.contains(next) {
                let (from, to) = (corners[place], corners[(place + 1) % 6])
                sides[Corner(x: x + from.0, y: y + from.1), default: []].append(Corner(x: x + to.0, y: y + to.1))
            }
        }
        var path = ""
        while let start = sides.keys.min() {
            path += "M\(start.x) \(start.y)"
            var here = start
            while let next = sides[here]?.popLast() {
                if sides[here]?.isEmpty == true { sides[here] = nil }
                if next == start { break }
                let (x, y) = (next.x - here.x, next.y - here.y)
                path += x == 0 ? "v\(y)" : "l\(x)" + (y < 0 ? "\(y)" : " \(y)")
                here = next
            }
            path += "z"
        }
        return path
    }

    /// Returns a cell deep inside each region, near its middle and away from the discs of the cities.
    private static func middles(
        _ honeycomb: Honeycomb, _ cells: [String: [Honeycomb.Cell]]
    ) -> [String: MapPoint] {
        let discs = Array(honeycomb.cities.values)
        return cells.compactMapValues { cells in
            let free = cells.filter { cell in discs.allSatisfy { $0.distance(to: cell.point) > 150 * 150 } }.sorted()
            let own = free.isEmpty ? cells.sorted() : free
            let count = Double(own.count)
            let middle = MapPoint(
                x: own.reduce(0) { $0 + $1.point.x } / count, y: own.reduce(0) { $0 + $1.point.y } / count)
            let depths = depths(of: Set(cells))
            let deepest = own.compactMap { depths[$0] }.max() ?? 1
            return own.filter { depths[$0] ?? 1 >= min(deepest, 3) }
                .min { $0.point.distance(to: middle) < $1.point.distance(to: middle) }?.point
        }
    }

    /// Returns the number of cells from each cell to the edge, from 1 at the edge.
    private static func depths(of cells: Set<Honeycomb.Cell>) -> [Honeycomb.Cell: Int] {
        var depths: [Honeycomb.Cell: Int] = [:]
        var inner = cells
        var depth = 1
        while !inner.isEmpty {
            let edge = inner.filter { !$0.neighbours.allSatisfy(inner.contains) }
            for cell in edge { depths[cell] = depth }
            inner.subtract(edge)
            depth += 1
        }
        return depths
    }
}
