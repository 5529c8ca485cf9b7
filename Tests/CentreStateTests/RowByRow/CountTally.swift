import Law
import Reports

/// Figures of one plan while rows are counted.
struct CountTally {
    /// Register whose values divide the figure into groups, and the kind of its numbers.
    enum Group {
        case text(Int)
        case number(Int)
        /// Register of a set. A row counts once in the group of each element.
        case set(Int)
        /// Register of a set. A row counts in one group, with the rows that have the same elements.
        case wholeSet(Int)
    }

    enum Measure {
        /// Sum of the register's values, or number of rows if there is no register.
        case amount(Int?)
        /// Number of different texts or subjects in the register.
        case distinct(Int)
        /// Number of different values in a numeric column.
        case distinctNumbers(Int)
    }

    /// Greatest sum of a figure, in units or hundredths. The limit leaves room for later totals over territories and
    /// card kinds.
    private static let sumLimit: Int64 = 100_000_000_000_000_000

    private let groups: [Group]
    private let measure: Measure
    /// Positions in `figures`, by the values of the groups.
    private var places: [[Int64]: Int] = [:]
    private var figures: [Int64] = []
    /// True if a sum exceeds `sumLimit`. The figures are then invalid.
    private(set) var isTooLarge = false
    private var members = GroupedMembers()
    /// Numbers of values, for `distinctNumbers`.
    private var values = PairTable()

    init(groups: [Group], measure: Measure) {
        self.groups = groups
        self.measure = measure
        // Without groups, even an empty count returns one row.
        if groups.isEmpty { _ = place(under: []) }
    }

    mutating func add(_ registers: UnsafeMutableBufferPointer<Int64>, _ numbers: CountNumbers) {
        var keys: [[Int64]] = [[]]
        for group in groups {
            switch group {
            case .text(let register), .number(let register), .wholeSet(let register):
                for place in keys.indices { keys[place].append(registers[register]) }
            case .set(let register):
                guard registers[register] != CountNumbers.absent else { return }
                let elements = numbers.elements(ofSet: registers[register]).map { numbers.element(at: $0) }
                keys = keys.flatMap { key in elements.map { key + [$0] } }
            }
        }
        for key in keys { count(registers, under: key) }
    }

    private mutating func count(_ registers: UnsafeMutableBufferPointer<Int64>, under key: [Int64]) {
        let place = place(under: key)
        switch measure {
        case .amount(nil): figures[place] += 1
        case .amount(let register?):
            guard registers[register] != CountNumbers.absent else { return }
            let (sum, overflow) = figures[place].addingReportingOverflow(registers[register])
            figures[place] = sum
            if overflow || sum.magnitude > Self.sumLimit.magnitude { isTooLarge = true }
        case .distinct(let register), .distinctNumbers(let register):
            var member = registers[register]
            guard member != CountNumbers.absent else { return }
            if case .distinctNumbers = measure { member = values.insert(member, 0, Int64(values.count)).value }
            if members.insert(Int(member), under: place) { figures[place] += 1 }
        }
    }

    private mutating func place(under key: [Int64]) -> Int {
        if let known = places[key] { return known }
        places[key] = figures.count
        figures.append(0)
        return figures.count - 1
    }

    func rows(_ numbers: CountNumbers) -> [CountRow] {
        places.map { key, place in
            CountRow(groups: zip(groups, key).map { Self.value($1, of: $0, numbers) }, value: figures[place])
        }
    }

    private static func value(_ number: Int64, of group: Group, _ numbers: CountNumbers) -> FactValue {
        guard number != CountNumbers.absent else { return .absent }
        return switch group {
        case .number: .integer(number)
        case .text, .set: .text(numbers.texts[number])
        case .wholeSet: .text(numbers.text(ofSet: number))
        }
    }
}

/// Set of pairs of member and group. Most members have only one group, which fits into an array; `others` holds the
/// further pairs.
struct GroupedMembers {
    private var groups: [Int32] = []
    private var others = PairTable()

    /// Adds a pair. Returns true if the pair is new.
    mutating func insert(_ member: Int, under group: Int) -> Bool {
        if member >= groups.count {
            groups += repeatElement(-1, count: max(member + 1, groups.count * 2) - groups.count)
        }
        let first = groups[member]
        if first < 0 {
            groups[member] = Int32(group)
            return true
        }
        return first != group && others.insert(Int64(member), Int64(group), 0).isNew
    }
}
