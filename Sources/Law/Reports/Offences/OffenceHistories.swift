package import Law

/// The statuses of some adjacent rows of offences over time. The facts of any period follow from them by a short scan.
package struct OffenceHistories: Sendable {
    package let rows: Range<Int>
    /// Statuses of each offence by ascending day. The first one begins on its accounting day.
    private var statuses: [OffenceStatus] = []
    /// Position of each row's first status, followed by the number of all statuses.
    private var starts: [UInt32] = [0]
    /// Territory of each row's card.
    private var territories: [UInt16] = []

    package init(of rows: Range<Int>, in cases: OffenceCases) {
        self.rows = rows
        statuses.reserveCapacity(rows.count * 5 / 2)
        starts.reserveCapacity(rows.count + 1)
        territories.reserveCapacity(rows.count)
        var course = CaseCourse(in: cases)
        for row in rows {
            if cases.offences.counts(row) {
                course.derive(row)
                append(course.statuses, of: row, cases)
            }
            starts.append(UInt32(statuses.count))
            territories.append(cases.offences.offices[row])
        }
    }

    package var bytes: Int {
        MemoryLayout<OffenceStatus>.stride * statuses.capacity + 4 * starts.capacity + 2 * territories.capacity
    }

    /// Adds what the offence's own card says to the course of its case.
    private mutating func append(_ course: [OffenceStatus], of row: Int, _ cases: OffenceCases) {
        let (entered, removal) = (cases.offences.entered[row], cases.offences.removal(row))
        var previous: OffenceStatus?
        for place in course.indices where place + 1 == course.count || course[place + 1].from > entered {
            var status = course[place]
            status.from = max(status.from, entered)
            if !cases.offences.byProsecutor[row] { status.firstOffice = cases.offences.offices[row] }
            if status.procedure == 0 { status.procedure = cases.offences.procedures[row] }
            status.termEnd = max(status.termEnd, cases.offences.termEnd(row, procedure: status.procedure))
            if let removal { status.remove(removal) }
            if let previous {
                status.earlierOutcomes = previous.earlierOutcomes
                if previous.outcome != 0, Day(previous.from).civil.year != Day(status.from).civil.year {
                    status.earlierOutcomes |= 1 << previous.outcome
                }
            }
            statuses.append(status)
            previous = status
        }
    }

    /// Writes the numbers of the values (`OffenceWords`) of these rows. The search for each row's status goes on from
    /// one period to the next, and serves all facts of a period.
    ///
    /// - Parameter columns: any columns but that of the article, each with the zeroed codes of all rows of the table.
    package func fill(_ columns: [(column: OffenceColumn, codes: PackedCodes)]) {
        // Position after the last status of each row that has begun.
        var ends = Array(starts.dropLast())
        let periods = Dictionary(grouping: columns) { $0.column.days.upperBound }
        for (last, own) in periods.sorted(by: { $0.key < $1.key }) {
            for offset in 0..<rows.count {
                var end = ends[offset]
                while end < starts[offset + 1], statuses[Int(end)].from <= last.number { end += 1 }
                ends[offset] = end
            }
            for (column, codes) in own { fill(column, into: codes, ends) }
        }
    }

    private func fill(_ column: OffenceColumn, into codes: PackedCodes, _ ends: [UInt32]) {
        let (fact, first) = (column.fact, column.days.lowerBound.number)
        let isOffice = fact == .office || fact == .firstOffice
        @inline(__always) func write(_ number: (_ own: Range<Int>) -> UInt16) {
            for offset in 0..<rows.count {
                let own = Int(starts[offset])..<Int(ends[offset])
                // An offence that is not yet entered has only a territory.
                if !own.isEmpty || isOffice {
                    codes.set(own.isEmpty ? territories[offset] : number(own), at: rows.lowerBound + offset)
                }
            }
        }
        switch fact {
        case .outcome:
            write { own in
                let outcome = UInt16(statuses[own.upperBound - 1].outcome)
                return isNew(outcome, among: own, from: first) ? outcome : 0
            }
        case .term:
            let today = min(column.today, column.days.upperBound).number
            let running = UInt16(OffenceRules.Term.running.rawValue)
            let expired = UInt16(OffenceRules.Term.expired.rawValue)
            write { own in
                let term = statuses[own.upperBound - 1].termEnd < today ? expired : running
                return statuses[own.upperBound - 1].isOpen ? term : 0
            }
        default: write { statuses[$0.upperBound - 1].number(of: fact) }
        }
    }

    /// Returns true if an offence had an outcome neither on the eve of a day, nor on an earlier 31 December.
    @inline(__always) private func isNew(_ outcome: UInt16, among own: Range<Int>, from day: Int32) -> Bool {
        var place = own.upperBound - 1
        while place >= own.lowerBound, statuses[place].from >= day { place -= 1 }
        guard place >= own.lowerBound else { return true }
        return UInt16(statuses[place].outcome) != outcome && statuses[place].earlierOutcomes >> outcome & 1 == 0
    }

    /// Returns the statuses of a row; none if it does not count.
    func statuses(of row: Int) -> ArraySlice<OffenceStatus> {
        statuses[Int(starts[row - rows.lowerBound])..<Int(starts[row - rows.lowerBound + 1])]
    }
}

extension OffenceColumn {
    /// The column without the days on which its fact does not depend, so that periods can share it.
    package var normalised: OffenceColumn {
        let last = fact == .article ? Day.last : days.upperBound
        return OffenceColumn(
            fact: fact, days: fact == .outcome ? days : last...last, today: fact == .term ? min(today, last) : last,
            rules: rules)
    }
}
