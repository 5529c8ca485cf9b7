import Law
import Reports
@testable import CentreState

/// Tests and terms of several plans, compiled into one flat list of steps that runs for each row. Each step writes one
/// register and reads earlier registers. A test that several plans share is computed once per row.
struct CountProgram {
    /// A column of a fact table.
    enum Cell: Hashable {
        case day, isLate, territory, sender, name
        case subject(UInt16)
        case column(FactColumn)
    }

    private enum Step {
        case cell(Int)
        case constant(Int64)
        case present(Int)
        /// Register, and range of the wanted numbers in `constants`.
        case isOneOf(Int, Range<Int>)
        case hasElement(Int, Range<Int>)
        /// Range of the parts' registers in `operands`.
        case all(Range<Int>)
        case any(Range<Int>)
        case not(Int)
        case compare(Int, Comparison, Int)
        case sum(Range<Int>)
        case size(Int)
        case offset(Int, Int64)
        case partner(Partner)
        /// The latest day of the rows, or the subject, that the partner's answer has for the row.
        case latest(Partner)
    }

    private struct Partner {
        /// Position of the answer in `CountPartners`.
        var answer: Int
        var first: Int
        var second: Int?
        var later: Int?
        var exists: Bool
    }

    private(set) var cells: [Cell] = []
    private var steps: [Step] = []
    private var operands: [Int] = []
    private var constants: [Int64] = []
    private var places: [Cell: Int] = [:]
    private var tests: [FactTest: Int] = [:]
    private var terms: [FactTerm: Int] = [:]
    private var joins: [FactJoin: Int] = [:]

    var registerCount: Int { steps.count }

    // MARK: Making

    /// Returns the register that holds a column.
    mutating func register(of cell: Cell) -> Int {
        if let known = places[cell] { return known }
        cells.append(cell)
        let place = add(.cell(cells.count - 1))
        places[cell] = place
        return place
    }

    /// Returns the register that is 1 if a row counts, and else 0.
    mutating func register(
        of test: FactTest, _ accounted: ClosedRange<Day>?, _ joins: [FactJoin], _ partners: CountPartners,
        _ numbers: inout CountNumbers
    ) -> Int {
        var parts = [register(of: test, &numbers)]
        if let accounted {
            let day = register(of: .day)
            let first = register(of: .constant(Int64(accounted.lowerBound.number)), &numbers)
            let last = register(of: .constant(Int64(accounted.upperBound.number)), &numbers)
            parts += [add(.compare(day, .greaterOrEqual, first)), add(.compare(day, .lessOrEqual, last))]
        }
        for join in joins { parts.append(register(of: join, partners)) }
        return add(.all(list(parts)))
    }

    private mutating func add(_ step: Step) -> Int {
        steps.append(step)
        return steps.count - 1
    }

    private mutating func list(_ parts: [Int]) -> Range<Int> {
        operands += parts
        return operands.count - parts.count..<operands.count
    }

    private mutating func register(of test: FactTest, _ numbers: inout CountNumbers) -> Int {
        if let known = tests[test] { return known }
        let step: Step
        switch test {
        case .always: step = .constant(1)
        case .all(let parts): step = .all(list(parts.map { register(of: $0, &numbers) }))
        case .any(let parts): step = .any(list(parts.map { register(of: $0, &numbers) }))
        case .not(let part): step = .not(register(of: part, &numbers))
        case .present(let column): step = .present(register(of: .column(column)))
        case .isOneOf(let column, let values):
            let start = constants.count
            constants += values.compactMap { value in
                switch value {
                case .text(let text): column.isNumber ? nil : numbers.text(text)
                case .integer(let integer): column.isNumber ? integer : nil
                case .absent: nil
                }
            }
            let place = register(of: .column(column))
            let wanted = start..<constants.count
            step = column.storage == .textSet ? .hasElement(place, wanted) : .isOneOf(place, wanted)
        case .compare(let left, let comparison, let right):
            step = .compare(register(of: left, &numbers), comparison, register(of: right, &numbers))
        case .isLate: return register(of: .isLate)
        }
        let place = add(step)
        tests[test] = place
        return place
    }

    private mutating func register(of term: FactTerm, _ numbers: inout CountNumbers) -> Int {
        if let known = terms[term] { return known }
        let step: Step
        switch term {
        case .column(let column): return register(of: .column(column))
        case .constant(let constant): step = .constant(constant)
        case .sum(let parts): step = .sum(list(parts.map { register(of: $0, &numbers) }))
        case .count(let column):
            let place = register(of: .column(column))
            step = column.storage == .textSet ? .size(place) : .present(place)
        case .offset(let inner, let by): step = .offset(register(of: inner, &numbers), by)
        }
        let place = add(step)
        terms[term] = place
        return place
    }

    /// Returns the register with the answer of the rows that a question searches: the day or the subject. Nil if no
    /// join compares the day.
    mutating func register(ofAnswerTo question: PartnerQuestion, _ partners: CountPartners) -> Int? {
        if let slot = question.subject { return register(of: .subject(slot)) }
        if question.hasDayBeside { return add(.latest(partner(of: question.joins[0], partners))) }
        return question.day.map { register(of: .column($0)) }
    }

    /// Returns the register with the subject of the card that a column names.
    mutating func register(
        ofSubjectFoundBy question: PartnerQuestion, for column: FactColumn, _ partners: CountPartners
    ) -> Int {
        let name = register(of: .column(column))
        let answer = partners.place(of: question)
        return add(.latest(Partner(answer: answer, first: name, second: nil, later: nil, exists: true)))
    }

    private mutating func register(of join: FactJoin, _ partners: CountPartners) -> Int {
        if let known = joins[join] { return known }
        var place = add(.partner(partner(of: join, partners)))
        if !join.alternatives.isEmpty {
            place = add(.any(list([place] + join.alternatives.map { register(of: $0, partners) })))
        }
        joins[join] = place
        return place
    }

    private mutating func ownDay(_ later: FactJoin.Later?) -> Int? {
        guard let later, let own = later.own else { return nil }
        return add(.offset(register(of: .column(own)), later.shift))
    }

    private mutating func partner(of join: FactJoin, _ partners: CountPartners) -> Partner {
        let keys = join.keys.map { key in
            switch key {
            case .columns(let own, _): register(of: .column(own))
            case .reference: register(of: .name)
            case .subject(let own, _): register(of: .subject(own))
            }
        }
        return Partner(
            answer: partners.place(of: PartnerQuestion(join)), first: keys[0], second: keys.count > 1 ? keys[1] : nil,
            later: ownDay(join.later), exists: join.exists)
    }

    // MARK: Running

    /// Computes all registers for one row.
    func run(
        _ cells: [Int64], into registers: UnsafeMutableBufferPointer<Int64>, _ numbers: CountNumbers,
        _ partners: CountPartners
    ) {
        for place in steps.indices {
            registers[place] =
                switch steps[place] {
                case .cell(let cell): cells[cell]
                case .constant(let constant): constant
                case .partner(let partner): isMet(partner, registers, partners) == partner.exists ? 1 : 0
                case .latest(let partner): latestDay(partner, registers, partners) ?? CountNumbers.absent
                case let step: value(of: step, registers, numbers)
                }
        }
    }

    private func value(
        of step: Step, _ registers: UnsafeMutableBufferPointer<Int64>, _ numbers: CountNumbers
    ) -> Int64 {
        let absent = CountNumbers.absent
        switch step {
        case .present(let part): return registers[part] == absent ? 0 : 1
        case .isOneOf(let part, let wanted):
            return wanted.contains { constants[$0] == registers[part] } ? 1 : 0
        case .hasElement(let part, let wanted):
            guard registers[part] != absent else { return 0 }
            return numbers.elements(ofSet: registers[part]).contains { place in
                wanted.contains { constants[$0] == numbers.element(at: place) }
            } ? 1 : 0
        case .all(let parts): return parts.allSatisfy { registers[operands[$0]] != 0 } ? 1 : 0
        case .any(let parts): return parts.contains { registers[operands[$0]] != 0 } ? 1 : 0
        case .not(let part): return registers[part] == 0 ? 1 : 0
        case .compare(let left, let comparison, let right):
            guard registers[left] != absent, registers[right] != absent else { return 0 }
            return comparison.holds(registers[left], registers[right]) ? 1 : 0
        case .sum(let parts):
            return parts.reduce(0) { sum, place in
                let part = registers[operands[place]]
                return part == absent ? sum : sum &+ part
            }
        case .size(let part):
            return registers[part] == absent ? 0 : Int64(numbers.elements(ofSet: registers[part]).count)
        case .offset(let part, let by): return registers[part] == absent ? absent : registers[part] &+ by
        case .cell, .constant, .partner, .latest: return absent
        }
    }

    private func isMet(
        _ partner: Partner, _ registers: UnsafeMutableBufferPointer<Int64>, _ partners: CountPartners
    ) -> Bool {
        guard let latest = latestDay(partner, registers, partners) else { return false }
        guard let later = partner.later else { return true }
        return registers[later] != CountNumbers.absent && latest > registers[later]
    }

    /// Returns the latest day of the rows with the keys of this row; nil if there are none.
    private func latestDay(
        _ partner: Partner, _ registers: UnsafeMutableBufferPointer<Int64>, _ partners: CountPartners
    ) -> Int64? {
        let first = registers[partner.first]
        let second = partner.second.map { registers[$0] } ?? 0
        guard first != CountNumbers.absent, second != CountNumbers.absent else { return nil }
        return partners.latest(partner.answer, first, second)
    }
}
