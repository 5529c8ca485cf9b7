import Law
import Reports

/// Test that is prepared for the lanes of some filters.
indirect enum LaneTest {
    /// Lanes that pass, by the code in a column. Every test of a single column becomes such a table.
    case byCode(CodeColumn, LaneTable)
    case all([LaneTest])
    case any([LaneTest])
    /// The opposite of a test in these lanes.
    case not(LaneTest, in: Lanes)
    case compare(FactTerm, Comparison, FactTerm)
    /// True if a row of another kind matches. It has one join for each lane.
    case matched([FactJoin])
}

/// Selects rows from loaded columns. Each step is one loop over a column, or over the rows that are left.
final class RowSelector {
    let memory: StepMemory
    private let loaded: FactColumns
    private let tables: [String: FactTable]
    /// Columns of persons that this count has made from columns of subjects.
    private var persons: [ObjectIdentifier: CodeColumn] = [:]

    /// Share of a column's codes up to which a test counts as selective.
    static let selective = 0.25

    init(_ loaded: FactColumns, _ tables: [String: FactTable]) {
        memory = loaded.memory
        self.loaded = loaded
        self.tables = tables
    }

    /// Returns the anchor of each row. A kind without a table has no rows.
    func records(of kind: String) -> [Int64] { tables[kind].flatMap { loaded.tables[$0.name] }?.records ?? [] }

    /// Returns a column that `FactColumns.prepare` has loaded, with persons in place of subjects.
    func column(_ cell: FactCell, of kind: String) -> CodeColumn {
        guard let name = tables[kind]?.name else { return CodeColumn(ValueCodes(cell.form)) }
        if let derived = cell.offence, let column = loaded.offences[derived.rules]?[derived] { return column }
        guard let table = loaded.tables[name], let column = table.columns[cell] else {
            preconditionFailure("column \(cell) of \(kind) was not prepared")
        }
        guard cell.isSubject, let codes = loaded.persons else { return column }
        let made = persons[ObjectIdentifier(column)] ?? codes.persons(in: column, rows: table.records.count)
        persons[ObjectIdentifier(column)] = made
        return made
    }

    /// - Parameters:
    ///   - filters: one filter for each lane, all of one shape.
    ///   - wanted: further test of the rows.
    func select(_ filters: [RowFilter], wanted: LaneTest? = nil) -> Selection {
        let kind = filters[0].kind
        let own = [accounted(filters), prepared(filters.map(\.test), of: kind)] + [wanted].compactMap(\.self)
        var steps = ranked(combined(own, isAll: true))
        for place in filters[0].joins.indices {
            // Few rows tell a join which keys matter. Many rows are better selected by the keys that it has found.
            let joins = filters.map { $0.joins[place] }
            steps += ranked(prepared(joins, of: kind, atOnce: steps.allSatisfy { $0.share > Self.selective }))
        }
        steps.sort { $0.share < $1.share }
        guard case .byCode(let first, let passed) = steps[0].test else {
            preconditionFailure("the test of the accounting day is missing")
        }
        var selection = Selection(of: records(of: kind).count, first.codes, passed, memory)
        for (test, _) in steps.dropFirst() where selection.count > 0 {
            if case .byCode(let column, let passed) = test {
                let codes = column.codes
                selection.keep { _, row in passed[codes[row]] }
            } else {
                memory.scope {
                    let passed = lanes(passing: test, in: selection, of: kind)
                    selection.keep { place, _ in passed[place] }
                }
            }
        }
        return selection
    }

    /// Returns the tests that must all hold, each with the share of codes that pass. Tests without a table rank last.
    private func ranked(_ test: LaneTest) -> [(test: LaneTest, share: Double)] {
        switch test {
        case .all(let parts): return parts.flatMap(ranked)
        case .byCode(_, let passed): return [(test, passed.estimatedShare)]
        case .any, .not, .compare, .matched: return [(test, 2)]
        }
    }

    // MARK: Preparing tests

    /// Returns the test of the accounting day. The empty row of a record that no longer counts fails it.
    private func accounted(_ filters: [RowFilter]) -> LaneTest {
        let ranges = filters.lanes(by: \.accounted).map { days, lanes in
            (days.map { Int64($0.lowerBound.number)...Int64($0.upperBound.number) } ?? .min ... .max, lanes)
        }
        return byInteger(in: column(FactCell(.day), of: filters[0].kind), for: filters.count) { day in
            ranges.reduce(0) { $0 | ($1.0.contains(day) ? $1.1 : 0) }
        }
    }

    private func byInteger(in column: CodeColumn, for count: Int, _ lanes: (Int64) -> Lanes) -> LaneTest {
        let (integers, passed) = (column.values.integers, LaneTable(codes: column.values.count, lanes: count, memory))
        for code in integers.indices.dropFirst() { passed.insert(lanes(integers[code]), at: code) }
        return .byCode(column, passed)
    }

    /// - Parameter tests: one test for each lane, all of one shape.
    func prepared(_ tests: [FactTest], of kind: String) -> LaneTest {
        let parts = tests[0].parts.indices.map { place in prepared(tests.map { $0.parts[place] }, of: kind) }
        switch tests[0] {
        case .always, .all: return combined(parts, isAll: true)
        case .any: return combined(parts, isAll: false)
        case .not: return negated(parts[0], in: tests.allLanes)
        case .isLate:
            return byInteger(in: column(FactCell(.isLate), of: kind), for: tests.count) { $0 == 0 ? 0 : tests.allLanes }
        case .present(let fact):
            let column = column(fact.cell, of: kind)
            let passed = LaneTable(codes: column.values.count, lanes: tests.count, memory)
            passed.invert(tests.allLanes)
            passed.excludeEmpty()
            return .byCode(column, passed)
        case .isOneOf(let fact, _):
            return isOneOf(tests.lanes(by: \.values), in: column(fact.cell, of: kind), for: tests.count)
        case .compare(.column(let fact), let comparison, .constant):
            let limits = Array(tests.lanes(by: \.limit))
            return byInteger(in: column(fact.cell, of: kind), for: tests.count) { value in
                limits.reduce(0) { $0 | (comparison.holds(value, $1.key) ? $1.value : 0) }
            }
        case .compare(let left, let comparison, let right): return .compare(left, comparison, right)
        }
    }

    private func isOneOf(_ lists: [[FactValue]: Lanes], in column: CodeColumn, for count: Int) -> LaneTest {
        let values = column.values.elements ?? column.values
        let wanted = LaneTable(codes: values.count, lanes: count, memory)
        for (list, lanes) in lists {
            for value in list {
                if case .text(let text) = value, values.form == .text { wanted.insert(lanes, at: values.find(text)) }
                if case .integer(let number) = value, values.form == .integer {
                    wanted.insert(lanes, at: values.find(number))
                }
            }
        }
        wanted.excludeEmpty()
        guard column.values.form == .set else { return .byCode(column, wanted) }
        let (members, ends) = (column.values.members, column.values.memberEnds)
        let passed = LaneTable(codes: column.values.count, lanes: count, memory)
        for code in 0..<column.values.count {
            for place in ends[code]..<ends[code + 1] { passed.insert(wanted[Int(members[place])], at: code) }
        }
        return .byCode(column, passed)
    }

    func negated(_ test: LaneTest, in lanes: Lanes) -> LaneTest {
        guard lanes != 0 else { return test }
        guard case .byCode(_, let passed) = test else { return .not(test, in: lanes) }
        passed.invert(lanes)
        return test
    }

    /// Returns a test that all parts hold, or that any does. Tables for the same column become one.
    func combined(_ parts: [LaneTest], isAll: Bool) -> LaneTest {
        var tables: [ObjectIdentifier: LaneTable] = [:]
        var left: [LaneTest] = []
        for part in parts.flatMap({ part in if isAll, case .all(let inner) = part { inner } else { [part] } }) {
            guard case .byCode(let column, let passed) = part, let first = tables[ObjectIdentifier(column)] else {
                if case .byCode(let column, let passed) = part { tables[ObjectIdentifier(column)] = passed }
                left.append(part)
                continue
            }
            first.combine(with: passed, isAll: isAll)
        }
        return left.count == 1 ? left[0] : isAll ? .all(left) : .any(left)
    }

    // MARK: Running tests

    /// Returns the lanes in which each row of a selection passes a test.
    private func lanes(passing test: LaneTest, in selection: Selection, of kind: String) -> StepMemory.Buffer<Lanes> {
        let (count, rows) = (selection.count, selection.rows)
        let result = memory.buffer(count, of: Lanes.self)
        func combine(_ parts: [LaneTest], from first: Lanes, _ operation: (Lanes, Lanes) -> Lanes) {
            result.initialize(repeating: first)
            for part in parts {
                memory.scope {
                    let passed = lanes(passing: part, in: selection, of: kind)
                    for place in 0..<count { result[place] = operation(result[place], passed[place]) }
                }
            }
        }
        switch test {
        case .byCode(let column, let passed):
            let codes = column.codes
            for place in 0..<count { result[place] = passed[codes[Int(rows[place])]] }
        case .all(let parts): combine(parts, from: .max, &)
        case .any(let parts): combine(parts, from: 0, |)
        case .not(let part, let lanes): combine([part], from: lanes, ^)
        case .compare(let left, let comparison, let right):
            let (left, right) = (values(of: left, in: selection, of: kind), values(of: right, in: selection, of: kind))
            for place in 0..<count {
                let isKnown = left[place] != Self.absent && right[place] != Self.absent
                result[place] = isKnown && comparison.holds(left[place], right[place]) ? .max : 0
            }
        case .matched(let joins): match(joins, with: selection, of: kind, into: result)
        }
        return result
    }

    /// Value of an empty column. No field can have it, because amounts have at most 18 digits.
    static let absent = Int64.min

    /// Returns the value of a term for each row of a selection.
    func values(of term: FactTerm, in selection: Selection, of kind: String) -> StepMemory.Buffer<Int64> {
        let (count, rows) = (selection.count, selection.rows)
        let result = memory.zeros(count, of: Int64.self)
        switch term {
        case .constant(let constant): result.update(repeating: constant)
        case .column(let fact):
            let column = column(fact.cell, of: kind)
            let (codes, integers) = (column.codes, column.values.numbers)
            for place in 0..<count {
                let code = codes[Int(rows[place])]
                result[place] = code == 0 ? Self.absent : integers[code]
            }
        case .count(let fact):
            let column = column(fact.cell, of: kind)
            let (codes, ends, isSet) = (column.codes, column.values.memberEnds, column.values.form == .set)
            for place in 0..<count {
                let code = codes[Int(rows[place])]
                result[place] = Int64(isSet ? ends[code + 1] - ends[code] : min(code, 1))
            }
        case .sum(let parts):
            for part in parts.map({ values(of: $0, in: selection, of: kind) }) {
                for place in 0..<count where part[place] != Self.absent { result[place] &+= part[place] }
            }
        case .offset(let inner, let by):
            let inner = values(of: inner, in: selection, of: kind)
            for place in 0..<count { result[place] = inner[place] == Self.absent ? Self.absent : inner[place] &+ by }
        }
        return result
    }
}
