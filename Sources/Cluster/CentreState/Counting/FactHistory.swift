import Consensus
import Law
import Reports

/// Column with a day in the fact table of a kind.
struct DayColumn: Hashable {
    var kind: String
    /// Name of a `FactColumn`; nil for the accounting day.
    var name: String?
}

/// Rows that one transaction has changed, as far as figures are counted from them.
struct ChangedFacts {
    /// Days in the changed rows, before and after the change.
    private(set) var days: [(column: DayColumn, day: Day)] = []
    /// True if subjects have other persons, and `days` lacks the days of their cards.
    var hasOtherPersons = false
    /// True if another set of tables answers, or if other rules tell who is who.
    var hasOtherTables = false

    mutating func append(_ day: Int64, of kind: String, in column: String? = nil) {
        days.append((DayColumn(kind: kind, name: column), Day(Int32(clamping: day))))
    }
}

/// Rows that an answer is counted from.
enum CountSource: Hashable {
    /// Cards with a day of the column in the range; nil for all cards of the kind.
    case cards(DayColumn, days: ClosedRange<Day>?)
    /// The person of each subject.
    case persons
}

extension CountPlan {
    /// Returns everything that the answer depends on, apart from the editions.
    func sources(in tables: [String: FactTable]) -> Set<CountSource> {
        let questions = CountRun.questions(of: [self])
        var sources = Set(questions.map { CountSource($0.kind, $0.test, $0.accounted, in: tables) })
        sources.insert(CountSource(kind, test, accounted, in: tables))
        let countsPersons =
            switch measure {
            case .distinctSubjects, .distinctNamed: true
            case .rows, .sum, .distinctValues: false
            }
        let joinsPersons = questions.contains { question in
            question.keys.contains { if case .subject = $0 { true } else { false } }
        }
        if countsPersons || joinsPersons { sources.insert(.persons) }
        return sources
    }
}

extension CountSource {
    /// Finds the rows of a kind that can pass a test on these accounting days.
    fileprivate init(
        _ kind: String, _ test: FactTest, _ accounted: ClosedRange<Day>?, in tables: [String: FactTable]
    ) {
        let bounds = accounted == nil ? test.dayBounds : []
        guard let column = bounds.first?.column, tables[kind]?.columns.contains(column) ?? false else {
            self = .cards(DayColumn(kind: kind), days: accounted)
            return
        }
        var (first, last) = (Int64(Int32.min), Int64(Int32.max))
        for bound in bounds where bound.column == column {
            switch bound.comparison {
            case .greater, .greaterOrEqual: first = max(first, bound.day)
            case .less: last = min(last, bound.day - 1)
            case .lessOrEqual: last = min(last, bound.day)
            case .equal, .notEqual: break
            }
        }
        let days = Day(Int32(clamping: first))...Day(Int32(clamping: max(first, last)))
        self = .cards(DayColumn(kind: kind, name: column.name), days: days)
    }
}

extension FactTest {
    /// Comparisons of day columns with a constant that every row must pass.
    fileprivate var dayBounds: [(column: FactColumn, comparison: Comparison, day: Int64)] {
        switch self {
        case .all(let parts): parts.flatMap(\.dayBounds)
        case .compare(.column(let column), let comparison, .constant(let day)) where column.storage == .day:
            [(column, comparison, day)]
        default: []
        }
    }
}

/// Log index of the last change of each source since the start of the process.
struct FactHistory {
    private struct Days {
        var last: [Day: LogIndex] = [:]
        /// Last change of a day that `last` lacks.
        var others: LogIndex = 0

        mutating func note(_ day: Day, at index: LogIndex) {
            last[day] = index
            if last.count > FactHistory.dayLimit { self = Days(others: index) }
        }
    }

    /// Number of days that are noted for each column, some eleven years.
    private static let dayLimit = 4_000

    private var columns: [DayColumn: Days] = [:]
    private var persons: LogIndex = 0
    private var everything: LogIndex = 0

    /// Notes the changes of a transaction that ends at this index.
    mutating func add(_ changed: ChangedFacts, at index: LogIndex) {
        if changed.hasOtherTables { everything = index }
        if changed.hasOtherPersons { persons = index }
        for (column, day) in changed.days { columns[column, default: Days()].note(day, at: index) }
    }

    /// Returns the index of the last transaction that has changed a source; 0 if there was none.
    func lastChange(of source: CountSource) -> LogIndex {
        guard case .cards(let column, let range) = source else { return max(everything, persons) }
        guard let days = columns[column] else { return everything }
        var last = max(everything, days.others)
        for (day, index) in days.last where index > last && range?.contains(day) ?? true { last = index }
        return last
    }
}
