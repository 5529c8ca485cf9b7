import Law

/// The offences that the country registered in one real year, by article and region.
struct RealYear: Sendable {
    static let file = "offences_of_a_year.csv"

    /// Numbers of the articles, such as `188-1`.
    let articles: [String]
    /// A count for each article, by the code of the region.
    private let regions: [String: [Int]]
    /// A count for each article, in the whole country.
    let country: [Int]

    /// Reads lines of an article, its count in the country, and its count in each region. The first line names the
    /// columns, and lines that begin with `#` are notes.
    init(_ bytes: [UInt8]) throws(CatalogueDefect) {
        var names: [String] = []
        var articles: [String] = []
        var columns: [[Int]] = []
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        for (place, line) in lines.enumerated() where !line.isEmpty && line.first != UInt8(ascii: "#") {
            let cells = line.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            guard !names.isEmpty else {
                names = cells
                columns = cells.dropFirst().map { _ in [] }
                continue
            }
            let counts = cells.dropFirst().compactMap { UInt32($0).map(Int.init) }
            guard cells.count == names.count, counts.count == columns.count,
                counts.first == counts.dropFirst().reduce(0, +)
            else {
                throw CatalogueDefect(
                    file: Self.file, place: "line \(place + 1)",
                    reason: "a count for each region is expected, after their sum")
            }
            articles.append(cells[0])
            for (column, count) in counts.enumerated() { columns[column].append(count) }
        }
        guard let country = columns.first, country.contains(where: { $0 > 0 }) else {
            throw CatalogueDefect(file: Self.file, place: "", reason: "the file has no offences")
        }
        self.articles = articles
        self.country = country
        regions = Dictionary(zip(names.dropFirst(2), columns.dropFirst())) { first, _ in first }
    }

    /// Returns a count for each article; nil if the year has no such region.
    func counts(in region: String) -> [Int]? { regions[region] }

    /// Returns a region's part of a national number, by its offences. The parts of all regions add up to the number.
    func share(of number: Int, in region: String) -> Int {
        let all = country.reduce(0, +)
        let before = regions.filter { $0.key < region }.values.joined().reduce(0, +)
        let own = regions[region]?.reduce(0, +) ?? 0
        return number * (before + own) / all - number * before / all
    }
}
