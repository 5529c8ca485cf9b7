import Foundation
import Law

/// Shapes of the regions, computed from the settlements of an edition alone. No outline is copied, and the shapes are
/// not boundaries.
///
/// 1. Project each settlement (`MapPoint`).
/// 2. Lay a honeycomb. A cell is land if a settlement lies within `reach`.
/// 3. Close gaps: grow the land and shrink it again. So steppe without a settlement becomes land, the outside does not.
/// 4. Give each cell to the region of its nearest settlement. Cities are drawn as discs on top.
/// 5. Give a part that is cut off and holds one settlement to the region around it.
/// 6. Smooth: a cell with four neighbours of another region joins that region.
struct Honeycomb: Sendable {
    /// Cell at a column of a row. Odd rows are shifted by half a cell.
    struct Cell: Hashable, Comparable, Sendable {
        var column: Int
        var row: Int

        static func < (left: Cell, right: Cell) -> Bool { (left.row, left.column) < (right.row, right.column) }

        /// Neighbours, clockwise from the upper right, in the order of the cell's sides.
        var neighbours: [Cell] {
            let shift = row & 1
            return [
                Cell(column: column + shift, row: row - 1), Cell(column: column + 1, row: row),
                Cell(column: column + shift, row: row + 1), Cell(column: column - 1 + shift, row: row + 1),
                Cell(column: column - 1, row: row), Cell(column: column - 1 + shift, row: row - 1),
            ]
        }

        /// Centre in units of the lattice: half a cell's width, and half its side.
        var middle: (x: Int, y: Int) { (2 * column + (row & 1), 3 * row) }

        var point: MapPoint {
            MapPoint(x: Double(middle.x) * Honeycomb.unitX, y: Double(middle.y) * Honeycomb.unitY)
        }
    }

    /// Width of a cell in kilometres.
    private static let pitch = 44.0
    private static let reach = 70.0
    private static let closing = 6
    static let unitX = pitch / 2
    static let unitY = pitch / 3.0.squareRoot() / 2

    /// Region of each cell of land.
    let regions: [Cell: String]
    /// Regions of one or two settlements, drawn as discs, with the place of their largest settlement.
    let cities: [String: MapPoint]

    init(_ settlements: [Settlement]) {
        let byRegion = Dictionary(grouping: settlements, by: \.region)
        let cities = byRegion.filter { $0.value.count <= 2 }
        self.cities = cities.compactMapValues { settlements in
            settlements.max { ($0.population, $1.id) < ($1.population, $0.id) }.map(MapPoint.init)
        }
        let places = settlements.map(MapPoint.init)
        let land = Self.land(around: places)
        // Sorted, so that equal distances give the same map for any order of the settlements.
        let seeds = zip(settlements, places).filter { cities[$0.0.region] == nil }
            .sorted { ($0.0.region, $0.0.id) < ($1.0.region, $1.0.id) }
        let points = seeds.map(\.1)
        var regions: [Cell: String] = [:]
        for cell in land {
            regions[cell] = Self.nearest(to: cell.point, in: points).map { seeds[$0].0.region }
        }
        Self.joinLoneParts(&regions, seeds: points)
        for _ in 0..<2 { Self.smooth(&regions) }
        self.regions = regions
    }

    private static func land(around places: [MapPoint]) -> Set<Cell> {
        var land: Set<Cell> = []
        let rows = Int(reach / unitY / 3) + 1
        let columns = Int(reach / pitch) + 2
        for place in places {
            let row = Int((place.y / unitY / 3).rounded())
            let column = Int((place.x / pitch).rounded())
            for row in row - rows...row + rows {
                for column in column - columns...column + columns {
                    let cell = Cell(column: column, row: row)
                    if place.distance(to: cell.point) <= reach * reach { land.insert(cell) }
                }
            }
        }
        for _ in 0..<closing { land.formUnion(land.flatMap(\.neighbours)) }
        for _ in 0..<closing { land = land.filter { $0.neighbours.allSatisfy(land.contains) } }
        return land
    }

    /// Returns the position of the nearest point, the first of equal ones.
    private static func nearest(to place: MapPoint, in points: [MapPoint]) -> Int? {
        var nearest: (position: Int, distance: Double)?
        for (position, point) in points.enumerated() {
            let distance = place.distance(to: point)
            if nearest.map({ distance < $0.distance }) ?? true { nearest = (position, distance) }
        }
        return nearest?.position
    }

    private static func joinLoneParts(_ regions: inout [Cell: String], seeds: [MapPoint]) {
        let cells = regions.keys.sorted()
        var homes: [Cell: Int] = [:]
        let points = cells.map(\.point)
        for seed in seeds {
            guard let home = nearest(to: seed, in: points) else { continue }
            homes[cells[home], default: 0] += 1
        }
        var seen: Set<Cell> = []
        for start in cells where !seen.contains(start) {
            let own = regions[start]
            var part: Set<Cell> = [start]
            var open = [start]
            while let cell = open.popLast() {
                for next in cell.neighbours where regions[next] == own && part.insert(next).inserted {
                    open.append(next)
                }
            }
            seen.formUnion(part)
            guard part.reduce(0, { $0 + (homes[$1] ?? 0) }) <= 1 else { continue }
            let around = part.flatMap(\.neighbours).compactMap { regions[$0] }.filter { $0 != own }
            guard let (other, _) = most(around) else { continue }
            for cell in part { regions[cell] = other }
        }
    }

    private static func smooth(_ regions: inout [Cell: String]) {
        let before = regions
        for (cell, own) in before {
            guard let (other, count) = most(cell.neighbours.compactMap { before[$0] }), count >= 4, other != own
            else { continue }
            regions[cell] = other
        }
    }

    /// Returns the most frequent name; among equals the first of the alphabet, so that each run gives the same map.
    private static func most(_ names: [String]) -> (name: String, count: Int)? {
        let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
        return counts.min { ($1.value, $0.key) < ($0.value, $1.key) }.map { ($0.key, $0.value) }
    }
}

/// Place on the map in kilometres: Lambert's azimuthal equal-area projection with its centre at 48° N 67° E.
struct MapPoint: Hashable, Sendable {
    var x: Double
    var y: Double

    init(x: Double, y: Double) {
        self.x = x
        self.y = y
    }

    init(_ settlement: Settlement) {
        let latitude = settlement.latitude * .pi / 180
        let longitude = (settlement.longitude - 67) * .pi / 180
        let centre = 48 * Double.pi / 180
        let cosines = cos(centre) * cos(latitude) * cos(longitude)
        let factor = 6_371 * (2 / (1 + sin(centre) * sin(latitude) + cosines)).squareRoot()
        x = factor * cos(latitude) * sin(longitude)
        let north = cos(centre) * sin(latitude) - sin(centre) * cos(latitude) * cos(longitude)
        y = -factor * north
    }

    /// Returns the square of the distance in kilometres.
    func distance(to other: MapPoint) -> Double {
        (x - other.x) * (x - other.x) + (y - other.y) * (y - other.y)
    }
}
