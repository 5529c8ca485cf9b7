import HandMade
import Law
import Reports
@testable import CentreState
import Storage

/// Answers plans from the fact tables row by row, and keeps nothing between two counts. It shares no code with the
/// count over columns, except the rules for the state of an offence, so it judges that one. Tables that joins search
/// are read first.
struct CountRun {
    private let plans: [CountPlan]
    private let tables: [String: FactTable]
    private let connection: Connection
    private var numbers = CountNumbers()
    private var partners: CountPartners
    private var derived: DerivedFacts?

    init(plans: [CountPlan], tables: [String: FactTable], connection: Connection) throws {
        self.plans = plans
        self.tables = tables
        self.connection = connection
        partners = CountPartners(Self.questions(of: plans))
    }

    mutating func answers() throws -> [[CountRow]] {
        try findPartners()
        var answers = Array(repeating: [CountRow](), count: plans.count)
        let counted = plans.indices.filter { plans[$0].kind != CountPlan.duties }
        for (kind, places) in Dictionary(grouping: counted, by: { plans[$0].kind }).sorted(by: { $0.key < $1.key }) {
            guard let table = tables[kind] else { continue }
            for (place, rows) in try count(places, table) { answers[place] = rows }
        }
        return answers
    }

    // MARK: Joins

    static func questions(of plans: [CountPlan]) -> Set<PartnerQuestion> {
        var questions = Set(plans.flatMap(\.joins).flatMap(\.all).flatMap { PartnerQuestion($0).all })
        for case .distinctNamed(_, let kind, let slot) in plans.map(\.measure) {
            questions.insert(PartnerQuestion(subject: slot, of: kind))
        }
        return questions
    }

    private mutating func findPartners() throws {
        let levels = Dictionary(grouping: Self.questions(of: plans), by: \.depth).sorted { $0.key < $1.key }
        for (_, level) in levels {
            for (kind, asked) in Dictionary(grouping: level, by: \.kind) {
                guard let table = tables[kind] else { continue }
                try find(asked, table)
            }
        }
    }

    private mutating func find(_ questions: [PartnerQuestion], _ table: FactTable) throws {
        var program = CountProgram()
        let asked = questions.map { question in
            (
                test: program.register(
                    of: question.test, question.accounted, question.joins, partners, &numbers),
                keys: question.keys.map { program.register(of: $0) },
                answer: program.register(ofAnswerTo: question, partners)
            )
        }
        var found = Array(repeating: PairTable(), count: questions.count)
        try read(table, program) { registers, _ in
            for (place, question) in asked.enumerated() where registers[question.test] != 0 {
                let first = registers[question.keys[0]]
                let second = question.keys.count > 1 ? registers[question.keys[1]] : 0
                let answer = question.answer.map { registers[$0] } ?? 0
                guard first != CountNumbers.absent, second != CountNumbers.absent, answer != CountNumbers.absent else {
                    continue
                }
                found[place].raise(first, second, to: answer)
            }
        }
        for (question, answer) in zip(questions, found) { partners.take(answer, to: question) }
    }

    // MARK: Figures

    private mutating func count(
        _ places: [Int], _ table: FactTable
    ) throws -> [(place: Int, rows: [CountRow])] {
        var program = CountProgram()
        var tests: [Int] = []
        var tallies: [CountTally] = []
        for place in places {
            let plan = plans[place]
            tests.append(program.register(of: plan.test, plan.accounted, plan.joins, partners, &numbers))
            tallies.append(
                CountTally(
                    groups: plan.resolvedGroups.map { Self.group($0, &program) },
                    measure: Self.measure(plan, &program, partners)))
        }
        try read(table, program) { registers, numbers in
            for place in tests.indices where registers[tests[place]] != 0 { tallies[place].add(registers, numbers) }
        }
        for (place, tally) in zip(places, tallies) where tally.isTooLarge {
            guard case .sum(let column) = plans[place].measure else { continue }
            throw StorageError.sumTooLarge(kind: plans[place].kind, field: column.name, largest: nil)
        }
        return zip(places, tallies).map { ($0, $1.rows(numbers)) }
    }

    private static func group(_ group: CountPlan.Group, _ program: inout CountProgram) -> CountTally.Group {
        switch group {
        case .territory: .text(program.register(of: .territory))
        case .sender: .text(program.register(of: .sender))
        case .kind: preconditionFailure("a plan of records counts one kind")
        case .column(let column) where column.storage == .textSet: .wholeSet(program.register(of: .column(column)))
        case .column(let column):
            column.isNumber
                ? .number(program.register(of: .column(column))) : .text(program.register(of: .column(column)))
        case .buckets, .pairs: preconditionFailure("no form groups by ranges")
        case .elements(let column): .set(program.register(of: .column(column)))
        }
    }

    private static func measure(
        _ plan: CountPlan, _ program: inout CountProgram, _ partners: CountPartners
    ) -> CountTally.Measure {
        switch plan.measure {
        case .rows: .amount(nil)
        case .shortfall: preconditionFailure("no indicator counts missing cards")
        case .sum(let column): .amount(program.register(of: .column(column)))
        case .distinctSubjects(let slot): .distinct(program.register(of: .subject(slot)))
        case .distinctNamed(let column, let kind, let slot):
            .distinct(
                program.register(
                    ofSubjectFoundBy: PartnerQuestion(subject: slot, of: kind), for: column, partners))
        case .distinctValues(let column):
            column.isNumber
                ? .distinctNumbers(program.register(of: .column(column)))
                : .distinct(program.register(of: .column(column)))
        }
    }

    // MARK: Rows

    /// Reads all rows of a table, and computes the program's registers for each row.
    private mutating func read(
        _ table: FactTable, _ program: CountProgram,
        each: (UnsafeMutableBufferPointer<Int64>, CountNumbers) throws -> Void
    ) throws {
        let columns = program.cells.map { name(of: $0, in: table) }
        let derived = try program.cells.map { try derivedValues(of: $0) }
        let rows = try connection.statement(
            "SELECT \(columns.isEmpty ? "1" : columns.joined(separator: ", ")) FROM \(table.name) ORDER BY record")
        defer { rows.reset() }
        let forms = program.cells.map { Form($0) }
        var cells = [Int64](repeating: CountNumbers.absent, count: columns.count)
        let registers = UnsafeMutableBufferPointer<Int64>.allocate(capacity: program.registerCount)
        registers.initialize(repeating: 0)
        defer { registers.deallocate() }
        var row = 0
        while try rows.next() {
            for place in cells.indices {
                cells[place] = derived[place]?[row] ?? value(of: forms[place], rows, Int32(place))
            }
            row += 1
            program.run(cells, into: registers, numbers, partners)
            try each(registers, numbers)
        }
    }

    /// Returns the number of each row's value; nil for a stored column.
    private mutating func derivedValues(of cell: CountProgram.Cell) throws -> [Int64]? {
        guard case .column(let column) = cell, let offence = column.offence else { return nil }
        let facts = try derived ?? DerivedFacts(offence.rules.kinds.compactMap { tables[$0] }.flatMap(cards))
        derived = facts
        return facts.values(of: offence).map { value in
            switch value {
            case .absent: CountNumbers.absent
            case .integer(let number): number
            case .text(let text): numbers.text(text)
            }
        }
    }

    private func cards(in table: FactTable) throws -> [FactRow] {
        let names = (["territory", "day"] + table.columns.map(\.quotedName)).joined(separator: ", ")
        return try connection.rows("SELECT \(names) FROM \(table.name) ORDER BY record") { row in
            var card = FactRow(kind: table.kind, name: "", territory: row.text(0), day: Day(Int32(row.integer(1))))
            for (place, column) in zip(Int32(2)..., table.columns) where !row.isNull(place) {
                card.values[column.name] = column.isNumber ? .integer(row.integer(place)) : .text(row.text(place))
            }
            return card
        }
    }

    private func name(of cell: CountProgram.Cell, in table: FactTable) -> String {
        switch cell {
        case .day: "day"
        case .isLate: "is_late"
        case .territory: "territory"
        case .sender: "sender"
        case .name: "name"
        case .subject(let slot) where !table.slots.contains(slot): "NULL"
        case .subject(let slot): "(SELECT person FROM subject WHERE number = subject_\(slot))"
        case .column(let column) where column.offence != nil: "NULL"
        case .column(let column): "\"f_\(column.name)\""
        }
    }

    /// Conversion of a column's value into a number.
    private enum Form {
        case integer, text, set, subject

        init(_ cell: CountProgram.Cell) {
            switch cell {
            case .day, .isLate: self = .integer
            case .territory, .sender, .name: self = .text
            case .subject: self = .subject
            case .column(let column): self = column.isNumber ? .integer : column.storage == .textSet ? .set : .text
            }
        }
    }

    private mutating func value(of form: Form, _ row: Statement, _ column: Int32) -> Int64 {
        if row.isNull(column) { return CountNumbers.absent }
        return switch form {
        case .integer: row.integer(column)
        case .text: row.withBytes(column) { numbers.text($0) }
        case .set: row.withBytes(column) { numbers.set($0) }
        case .subject: numbers.subject(row.integer(column))
        }
    }
}
