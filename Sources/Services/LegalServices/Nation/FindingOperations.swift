package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Reports
import Roles
import Storage
package import StoreBase
import TerritoryShard
import Vault

/// Operations that list findings, missing and overdue cards, and what one territory owes.
package struct FindingOperations {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    let overview: TerritoryOverview
    let cards: CentreCards

    package init(store: CentreStore, law: LawInForce, acts: CentreActs, overview: TerritoryOverview, cards: CentreCards)
    {
        self.store = store
        self.law = law
        self.acts = acts
        self.overview = overview
        self.cards = cards
    }

    package func add(to handlers: inout Handlers) {
        HeldOperations(cards: cards).add(to: &handlers)
        StandingOperations(cards: cards).add(to: &handlers)
        handlers[.listFindings] = list
        handlers[.listReconciliation] = list
        handlers[.listPunctuality] = punctuality
        handlers[.sampleRecords] = sample
        handlers[.showTerritory] = { call throws(NodeError) in
            .value(try await OwnTerritory(overview: overview).answer(call.caller))
        }
    }

    private func list(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let skip = try call.skip()
        let filter = FindingFilter(
            territory: try call.caller.territory(asking: call.query["territory"]), body: call.query["body"],
            code: call.query["code"],
            kind: call.kind, isOpen: call.query["open"] == "true",
            isReconciliation: call.operation == .listReconciliation, limit: try skip + call.limit())
        return .list(try await findings(filter, skipping: skip))
    }

    private func findings(
        _ filter: FindingFilter, skipping skip: Int
    ) async throws(NodeError) -> [FindingAnswer] {
        _ = try await acts.confirmedReadIndex(.cards)
        let today = SystemClock.today
        let lines = try NodeError.translating { () throws(StorageError) in try ordered(filter) }
        let edition = law.catalogue.edition(on: today)
        return try lines.dropFirst(skip).map { line throws(NodeError) in
            var answer = FindingAnswer(
                code: line.finding.code, severity: line.finding.severity == .error ? "error" : "warning",
                message: edition.problem(line.finding.code, path: line.finding.path).message.en,
                territory: line.territory, body: line.body, kind: line.kind, number: ConfirmedNumber(line.number).text,
                field: line.finding.path, other: RecordName.plain(line.finding.other), raised: line.raised.text,
                withdrawn: line.withdrawn?.text,
                days: UInt64(max(0, (line.withdrawn ?? today).number - line.raised.number)),
                isNote: edition.rule(line.finding.code)?.isNote == true)
            if let anchor = line.anchor, line.withdrawn == nil {
                let holds = try NodeError.translated(store.holds.of(anchor))
                answer.holds =
                    holds.first { $0.finding.code == answer.code && $0.finding.path == answer.field }?.holdKind.rawValue
            }
            if line.finding.code == Edition.damageCode {
                answer.command = edition.kind(line.kind)?.correction(of: line.finding.path, answer.number)
            }
            return answer
        }
    }

    private static func period(of call: ServiceCall) throws(NodeError) -> ReportPeriod {
        try ReportPeriod(call.required("period", "a period: 2026-03, 2026-Q1, 2026-H1 or 2026"), of: "period")
    }

    /// Draws cards of a sender by lot, so that the sender cannot know which ones are checked.
    private func sample(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let (period, limit) = (try Self.period(of: call), try call.limit())
        _ = try await acts.confirmedReadIndex(.cards)
        let all = try await withTaskExecutorPreference(ReportOperations.counts) { () throws(NodeError) in
            try await anchors(of: call.name("code"), in: period)
        }
        let drawn = all.shuffled().prefix(limit).sorted()
        var lines = try RecordQueries(store: store, law: law, acts: acts).lines(at: drawn)
        let values = try cards.clearValues(of: lines.map { $0.number ?? $0.provisional }, for: call.caller)
        for (place, about) in values.enumerated() { lines[place].about = about }
        return .value(RecordListAnswer(records: lines, next: nil))
    }

    private func anchors(of sender: String, in period: ReportPeriod) async throws(NodeError) -> [Int64] {
        try NodeError.translated(store.punctuality.records(of: sender, in: period))
    }

    private func punctuality(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let period = try Self.period(of: call)
        let territory = try call.caller.territory(asking: call.query["territory"])
        _ = try await acts.confirmedReadIndex(.cards)
        let senders = law.current.senders
        let lines = try await withTaskExecutorPreference(ReportOperations.counts) { () throws(NodeError) in
            try await countCards(in: period, of: territory)
        }
        func name(_ sender: String) -> String { senders.sender(sender)?.name ?? "" }
        var counts = lines.map { line in
            var count = PunctualityAnswer(
                territory: line.territory, sender: line.sender, name: name(line.sender), cards: UInt64(line.cards),
                late: UInt64(line.late))
            (count.zeroReports, count.lateZeroReports) = (UInt64(line.zeroReports), UInt64(line.lateZeroReports))
            return count
        }
        overview.reports.addRefused(to: &counts, in: period, of: territory, name: name)
        var bySender = Dictionary(grouping: counts, by: \.sender)
        for duty in try NodeError.translated(store.duties.missing(in: period))
        where duty.period.lastDay < SystemClock.today && duty.territory == territory ?? duty.territory {
            var own = bySender[duty.sender] ?? []
            let place = own.firstIndex { $0.territory == duty.territory || duty.territory.isEmpty } ?? own.count
            if place == own.count {
                own.append(.init(territory: duty.territory, sender: duty.sender, name: duty.name, cards: 0, late: 0))
            }
            own[place].missing += 1
            bySender[duty.sender] = own
        }
        return .list(SenderRanking(bySender.values.flatMap(\.self)).lines.flatMap { bySender[$0.sender] ?? [] })
    }

    private func countCards(in period: ReportPeriod, of territory: String?) async throws(NodeError)
        -> [PunctualityCounts.Line]
    {
        try NodeError.translated(store.punctuality.list(in: period, of: territory))
    }

    /// Lists errors first: damaged values, then those of national rules. Warnings of national rules follow, then
    /// warnings of accepted cards, and late cards last.
    private func ordered(_ filter: FindingFilter) throws(StorageError) -> [FindingLine] {
        var rest = filter
        var lines = filter.isReconciliation ? [] : try store.doubts.list(rest, isOfDamage: true)
        for severity in [RuleSeverity.error, .warning] {
            rest.limit = filter.limit - lines.count
            lines += try store.findings.list(rest, severity: severity)
        }
        if filter.isReconciliation { return lines }
        rest.limit = filter.limit - lines.count
        lines += try store.doubts.list(rest, isOfDamage: false)
        let isNote = store.catalogue.edition(on: SystemClock.today).rule(Edition.lateCode)?.isNote == true
        if filter.leavesOutNotes && isNote { return lines }
        rest.limit = filter.limit - lines.count
        return lines + (try store.findings.lateCards(rest))
    }
}

extension CardKind {
    /// Returns the command that corrects a field. For a member of a set, the command replaces the element.
    fileprivate func correction(of path: String, _ number: String) -> String? {
        if field(path: path) != nil { return "esep record correct \(number) --set \(path)=VALUE --reason ERR" }
        guard let set = fields.first(where: { $0.isSet && path.hasPrefix($0.path + ".") }) else { return nil }
        return "esep record correct \(number) --set '\(set.path)={\"remove\":[OLD],\"add\":[NEW]}' --reason ERR"
    }
}
