import Law
import Reports

/// Columns that one set of rules derives from the loaded columns of offences, decisions and court acts.
///
/// It holds no reference to these columns, except to the values of articles. So it outlives their eviction.
final class OffenceColumns {
    private let rules: OffenceRules
    /// Number of the last count that has used the columns.
    private(set) var lastUse = 0
    /// Revisions of the three tables from which `histories` and `columns` follow.
    private var revisions: [TableColumns.Revision?] = []
    private(set) var histories: (words: OffenceWords, parts: [OffenceHistories])?
    /// Columns by their normalised description.
    private var columns: [OffenceColumn: CodeColumn] = [:]
    /// Choices of articles, and the values whose codes they name.
    private var articles: (counted: CountedArticles, inputs: [ValueCodes?])?

    /// Rows that one thread derives at a time. Their statuses fit into the processor's cache.
    static let partRows = 1 << 13
    /// Number of columns above which those of earlier counts are dropped.
    private static let columnsKept = 128

    init(by rules: OffenceRules) { self.rules = rules }

    var bytes: Int {
        let ofColumns = columns.values.reduce(0) { $0 + $1.bytes + $1.values.bytes }
        let ofHistories = histories?.parts.reduce(0) { $0 + $1.bytes } ?? 0
        return ofColumns + ofHistories + (articles?.counted.bytes ?? 0)
    }

    subscript(column: OffenceColumn) -> CodeColumn? { columns[column.normalised] }

    /// Derives columns whose inputs are loaded.
    func prepare(_ asked: [OffenceColumn], from source: LoadedOffences, count: Int) {
        lastUse = count
        let present = rules.kinds.map { source.table(of: $0)?.revision }
        if present != revisions {
            let isSameOffences = present.first == revisions.first
            columns = columns.filter { isSameOffences && $0.key.fact == .article }
            (revisions, histories) = (present, nil)
        }
        let wanted = Set(asked.map(\.normalised))
        if columns.count + wanted.count > Self.columnsKept { columns = columns.filter { wanted.contains($0.key) } }
        let missing = wanted.filter { columns[$0] == nil }
        for column in missing where column.fact == .article { columns[column] = articleColumn(source) }
        let others = missing.filter { $0.fact != .article }
        if !others.isEmpty { derive(others, source) }
    }

    private func derive(_ missing: Set<OffenceColumn>, _ source: LoadedOffences) {
        let (words, parts) = histories ?? makeHistories(source)
        histories = (words, parts)
        let rows = parts.last?.rows.upperBound ?? 0
        // Each thread writes other rows of the columns.
        nonisolated(unsafe) let targets = Dictionary(grouping: missing, by: \.fact).flatMap { fact, periods in
            let values = ValueCodes(distinct: words.values(of: fact), fact.isFlag ? .integer : .text)
            return periods.map { period -> (column: OffenceColumn, codes: PackedCodes) in
                let column = CodeColumn(values)
                columns[period] = column
                return (period, column.packed(rows: rows))
            }
        }
        _ = parts.concurrentMap { part -> Bool in
            part.fill(targets)
            return true
        }
    }

    private func makeHistories(_ source: LoadedOffences) -> (words: OffenceWords, parts: [OffenceHistories]) {
        // The threads only read the cases.
        nonisolated(unsafe) let cases = OffenceCases(by: rules, in: source)
        let ranges = stride(from: 0, to: cases.count, by: Self.partRows).map {
            $0..<min($0 + Self.partRows, cases.count)
        }
        return (cases.words, ranges.concurrentMap { OffenceHistories(of: $0, in: cases) })
    }

    private func articleColumn(_ source: LoadedOffences) -> CodeColumn {
        let inputs = [rules.registrations.articles, rules.registrations.articleParts].map { column in
            column.flatMap { source.table(of: rules.kind)?.columns[$0.cell]?.values }
        }
        let known = articles.take().flatMap { $0.inputs.elementsEqual(inputs) { $0 === $1 } ? $0.counted : nil }
        var counted = known ?? CountedArticles(by: rules)
        let numbers = counted.numbers(in: source)
        articles = (counted, inputs)
        let values = ValueCodes(distinct: counted.articles.map { .text($0) }, .text)
        return CodeColumn(values, rows: numbers.count) { Int(numbers[$0]) }
    }
}

/// The loaded columns, as the source of offences.
struct LoadedOffences: OffenceSource {
    let loaded: FactColumns
    let tables: [String: FactTable]

    func table(of kind: String) -> TableColumns? { tables[kind].flatMap { loaded.tables[$0.name] } }

    func anchors(of kind: String) -> [Int64] { table(of: kind)?.records ?? [] }

    func column(_ input: OffenceInput) -> CodedColumn? {
        guard let table = table(of: input.kind), let column = table.columns[input.cell] else { return nil }
        let values = column.values
        return CodedColumn(column.packed, count: values.count) { values[$0] }
    }
}

extension OffenceInput {
    var cell: FactCell { isKey ? column.key : column.cell }
}

extension ValueCodes {
    /// Gives the values the codes from 1 on, in their order.
    fileprivate convenience init(distinct values: [FactValue], _ form: Form) {
        self.init(form)
        for value in values {
            if case .integer(let number) = value { _ = insert(number) }
            if case .text(let text) = value { _ = Array(text.utf8).withUnsafeBytes { insert($0) } }
        }
    }
}
