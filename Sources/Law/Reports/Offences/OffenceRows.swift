package import Law

/// Derives the facts of offences from a list of cards, for a caller that has no columns.
package struct OffenceRows: Sendable {
    private let words: OffenceWords
    private let histories: OffenceHistories
    private let articles: [FactValue]

    /// - Parameter cards: cards of any kinds, in the order of their anchors.
    package init(cards: [some CardFacts], rules: OffenceRules) {
        let source = ListedColumns(cards, rules)
        defer { withExtendedLifetime(source) {} }
        let cases = OffenceCases(by: rules, in: source)
        (words, histories) = (cases.words, OffenceHistories(of: 0..<cases.count, in: cases))
        var counted = CountedArticles(by: rules)
        let numbers = counted.numbers(in: source)
        articles = numbers.map { $0 == 0 ? .absent : .text(counted.articles[Int($0) - 1]) }
    }

    /// Returns a value for each registration among the cards, in their order.
    package func values(of column: OffenceColumn) -> [FactValue] {
        guard column.fact != .article else { return articles }
        var numbers = [UInt16](repeating: 0, count: articles.count)
        numbers.withUnsafeMutableBytes { histories.fill([(column, PackedCodes($0.baseAddress, width: 2))]) }
        let values = [.absent] + words.values(of: column.fact)
        return numbers.map { values[Int(UInt16(littleEndian: $0))] }
    }
}

/// Columns that are made from cards.
private final class ListedColumns: OffenceSource {
    private var anchors: [String: [Int64]] = [:]
    private var columns: [OffenceInput: UnsafeMutableBufferPointer<UInt32>] = [:]
    /// Values of each column. All case numbers are under nil.
    private var values: [OffenceInput?: [FactValue]] = [:]

    init(_ cards: [some CardFacts], _ rules: OffenceRules) {
        let places = Dictionary(grouping: cards.indices) { cards[$0].kind }
        anchors = places.mapValues { $0.map { Int64($0) } }
        var known: [OffenceInput?: [FactValue: UInt32]] = [:]
        for input in rules.inputs(of: .state) + rules.inputs(of: .article) where columns[input] == nil {
            let (own, list) = (places[input.kind] ?? [], input.isKey ? nil : input)
            let codes = UnsafeMutableBufferPointer<UInt32>.allocate(capacity: own.count)
            var (numbers, distinct) = (known[list] ?? [.absent: 0], values[list] ?? [.absent])
            for (row, place) in own.enumerated() {
                let value = Self.value(input.column, of: cards[place], rules)
                let number = numbers[value] ?? UInt32(distinct.count)
                if numbers.updateValue(number, forKey: value) == nil { distinct.append(value) }
                codes.initializeElement(at: row, to: number.littleEndian)
            }
            (columns[input], known[list], values[list]) = (codes, numbers, distinct)
        }
    }

    deinit {
        for codes in columns.values { codes.deallocate() }
    }

    private static func value(_ column: FactColumn, of card: some CardFacts, _ rules: OffenceRules) -> FactValue {
        guard column.clockRegion != nil, let stored = rules.registrations.registered else { return card.value(column) }
        guard case .integer(let moment) = card.value(stored) else { return .absent }
        return .integer(Int64(RegionTime.day(of: moment, in: nil).number))
    }

    func anchors(of kind: String) -> [Int64] { anchors[kind] ?? [] }

    func column(_ input: OffenceInput) -> CodedColumn? {
        guard let codes = columns[input], let distinct = values[input.isKey ? nil : input] else { return nil }
        return CodedColumn(PackedCodes(codes.baseAddress, width: 4), count: distinct.count) { distinct[$0] }
    }
}
