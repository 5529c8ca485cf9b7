import Law
import Records
package import Reports
package import Storage
import StoreBase

/// Lists the cards that senders were required to submit, and those that are missing (V015).
package struct ReportingObligations {
    let file: DatabaseFile
    let law: CentreLaw

    /// Card kind that a sender owed for a month or a quarter and did not submit.
    package struct MissingCard: Hashable, Sendable {
        package var sender: String
        package var name: String
        package var kind: String
        package var period: ReportPeriod
        /// Territory in whose figures the duty counts; empty if the act names none.
        package var territory: String
    }

    /// Lists missing cards by month, sender and kind. A quarterly card is listed under the last month of its quarter.
    package func missing(in period: ReportPeriod) throws(StorageError) -> [MissingCard] {
        try file.read { connection in
            let senders = try senders(connection)
            // Desks ask for this list, and must not wait for the count of a long series.
            let count = FactCount(FactColumns(budget: 0), of: law.tables, from: .present, connection)
            return try duties(in: SubmissionCounts.months(of: period), of: senders, count, connection).filter {
                !$0.isMet
            }
            .map { duty in
                MissingCard(
                    sender: duty.sender, name: senders.sender(duty.sender)?.name ?? "", kind: duty.kind,
                    period: duty.period, territory: duty.territory)
            }
        }
    }

    /// Answers count plans about duties (DI.02). A month that is not over by the leader's clock has no duties yet.
    ///
    /// - Parameter past: the earlier position whose facts `count` has; nil for today.
    func answer(
        _ plans: [CountPlan], _ count: FactCount, _ connection: Connection, _ answers: inout [[CountRow]],
        at past: PastFacts? = nil
    ) throws {
        let days = plans.filter { $0.kind == CountPlan.duties }.compactMap(\.accounted)
        guard let first = days.map(\.lowerBound).min(), let last = days.map(\.upperBound).max() else { return }
        let senders = try senders(connection, at: past)
        guard let began = senders.list.flatMap({ $0.duties.map(\.from) }).min() else { return }
        let from = SubmissionCounts.month(of: max(first, began))
        let today = try past.map { Day(milliseconds: $0.milliseconds) } ?? CentreStore.day(connection)
        let to = min(SubmissionCounts.month(of: last), SubmissionCounts.month(of: today) - 1)
        guard from <= to else { return }
        let rows = try duties(in: from...to, of: senders, count, connection, at: past)
        // A plan of a series looks only at the duties of its own period.
        let byEnd = Dictionary(grouping: rows, by: \.period.lastDay)
        for (place, plan) in plans.enumerated() where plan.kind == CountPlan.duties {
            let own = byEnd.filter { plan.accounted?.contains($0.key) ?? true }.flatMap(\.value)
            answers[place] = DutyRow.answer(plan, from: own)
        }
    }

    /// Returns the cards that each sender owed for these months and for quarters that end in them, by month, sender and
    /// kind.
    private func duties(
        in months: ClosedRange<Int>, of senders: SenderRegister, _ count: FactCount, _ connection: Connection,
        at past: PastFacts? = nil
    ) throws -> [DutyRow] {
        // A quarter that ends in the first month began two months earlier.
        let handed = try handed(in: months.lowerBound - 2...months.upperBound, count, connection, at: past)
        var duties: [DutyRow] = []
        for number in months {
            guard let month = ReportPeriod(year: number / 12, length: .month, ordinal: number % 12 + 1) else {
                continue
            }
            let quarter = ReportPeriod(holding: month.firstDay, length: .quarter)
            for sender in senders.list {
                guard let duty = senders.duty(of: sender.code, monthEnding: month.lastDay) else { continue }
                for owed in duty.kinds.sorted().map({ OwedKind($0) })
                where !owed.isQuarterly || quarter.lastDay == month.lastDay {
                    let period = owed.isQuarterly ? quarter : month
                    let edition = law.nation.catalogue.edition(on: period.lastDay)
                    guard !edition.hasEnded(owed.kind, on: period.firstDay) else { continue }
                    let isMet = SubmissionCounts.months(of: period).contains {
                        handed.contains(Handed(month: $0, sender: sender.code, kind: owed.kind))
                    }
                    duties.append(
                        DutyRow(
                            territory: duty.territory, sender: sender.code, kind: owed.kind, period: period,
                            isMet: isMet))
                }
            }
        }
        return duties
    }

    /// Month for which a sender submitted cards of one kind.
    private struct Handed: Hashable {
        var month: Int
        var sender: String
        var kind: String
    }

    /// Returns submissions by month. Documents count for the month in which they were accepted. A figure that the
    /// sender itself computed arrives after its period, so it counts for the last month of the period.
    private func handed(
        in months: ClosedRange<Int>, _ count: FactCount, _ connection: Connection, at past: PastFacts?
    ) throws -> Set<Handed> {
        let figures = law.nation.catalogue.allKinds.filter(\.isOwed)
        let counts = past == nil ? "handed" : PastFacts.handed
        let select = try connection.statement(
            "SELECT month, sender, kind, zeros FROM \(counts) WHERE month BETWEEN ?2 AND ?3")
        select.bind(past?.number, Int64(months.lowerBound), Int64(months.upperBound))
        var handed: Set<Handed> = []
        while try select.next() {
            let row = Handed(month: Int(select.integer(0)), sender: select.text(1), kind: select.text(2))
            if select.integer(3) > 0 || !figures.contains(where: { $0.code == row.kind }) { handed.insert(row) }
        }
        let first = Int64(Day(year: months.lowerBound / 12, month: months.lowerBound % 12 + 1, day: 1).number)
        for kind in figures {
            guard let end = kind.field(path: "period_to"),
                let column = kind.factColumns.first(where: { $0.path.field == end.number })
            else { continue }
            let plan = CountPlan(
                kind: kind.code, test: .compare(.column(column), .greaterOrEqual, .constant(first)), accounted: nil,
                joins: [], measure: .rows, groups: [.sender, .column(column)])
            for row in try count.answers([plan])[0] {
                guard case .text(let sender) = row.groups[0], case .integer(let day) = row.groups[1] else { continue }
                let month = SubmissionCounts.month(of: Day(Int32(clamping: day)))
                handed.insert(Handed(month: month, sender: sender, kind: kind.code))
            }
        }
        return handed
    }

    /// Returns the register of senders that results from the decisions in this snapshot.
    func senders(_ connection: Connection, at past: PastFacts? = nil) throws -> SenderRegister {
        // Decisions include whole editions and placed forms. The law has read them, unless a commit lies between it and
        // the snapshot.
        let decisions = try connection.row("SELECT COUNT(*) FROM decision") { Int($0.integer(0)) }
        if past == nil, decisions == law.nation.generation { return law.nation.senders }
        var senders = SenderRegister()
        for taken in try CentreStore.decisions(connection) where past?.includes(taken.at) ?? true {
            senders.apply(taken.decision)
        }
        return senders
    }
}
