package import Admin
package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Reports
import Roles
package import StoreBase
import TerritoryShard

/// Operations about reports: forms that are counted from facts, all from one snapshot (`Law/Reports/DESIGN.md`).
package struct ReportOperations {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    let decisions: DecisionOperations
    let publications: ChangedPublications

    package init(
        store: CentreStore, law: LawInForce, acts: CentreActs, decisions: DecisionOperations,
        publications: ChangedPublications
    ) {
        self.publications = publications
        self.store = store
        self.law = law
        self.acts = acts
        self.decisions = decisions
    }

    package func add(to handlers: inout Handlers) {
        handlers[.listReports] = { _ throws(NodeError) in .list(try await reportForms()) }
        handlers[.listDueReports] = { call throws(NodeError) in
            let (from, to) = (try call.day("from"), try call.day("to"))
            let due = try await reportsDue(from: from, to: to)
            return .list(await markingChanged(due, addsOlder: from == nil && to == nil))
        }
        handlers[.runReport] = { call throws(NodeError) in
            let period = call.query["period"] ?? endedPeriod(of: law.catalogue.formKey(typed: call.name("form"))).text
            let territory = try call.caller.territory(asking: call.query["territory"])
            let question = ReportQuestion(
                form: law.catalogue.formKey(typed: call.name("form")), period: period,
                indicator: call.query["indicator"],
                territory: territory,
                whenComplete: call.query["complete"] == "true", language: try call.language(),
                section: call.query["section"], isPublic: call.query["public"] == "true",
                hasCuts: call.query["cuts"] == "true")
            if call.query["public"] == "filed" {
                return .value(declaringAsFiled(try await filedCounts(question), in: question.language))
            }
            var recounting: ReportRecounting?
            if let position = call.query["at"] {
                recounting = try ReportRecounting(
                    question, at: position, limit: try call.limit(), filed: law.current.placed)
            }
            var report = try await runReport(question, recounting)
            if question.isPublic { report = declaringAsFiled(report, in: question.language) }
            if call.caller.reach != .nation { report.freshness.removeAll { $0.territory != territory } }
            return .value(report)
        }
        handlers[.placeReport] = { call throws(NodeError) in
            try call.caller.requireNation()
            let request: ReportPlaceRequest = try call.request()
            let report = try await placeReport(
                form: law.catalogue.formKey(typed: call.name("form")), period: request.period, note: request.note,
                act: try ActRequest(request.act), caller: call.caller)
            return .value(report)
        }
    }

    var duties: FilingDuties { FilingDuties(law.current.placed, law.catalogue) }

    /// Returns the newest official period that has ended. The count refuses an unknown form in any period.
    private func endedPeriod(of key: String) -> ReportPeriod {
        let today = SystemClock.today
        return law.catalogue.edition(on: today).form(key).map { ReportSchedule.period(of: $0, before: today) }
            ?? ReportPeriod(holding: today, length: .month)
    }

    private func filedCounts(_ question: ReportQuestion) async throws(NodeError) -> ReportRunAnswer {
        _ = try await acts.confirmedReadIndex(.cards)
        let (form, period) = (question.form, question.period)
        guard let counts = FiledCounts(form: form, period: period, in: law.current.placed, law.catalogue) else {
            throw NodeError(
                .notFound, "Form \(form) has no filed counts of \(period) for the public.",
                remedy: "See `esep report list`.", field: "period")
        }
        return counts.answer(of: question.territory, in: question.language)
    }

    /// Figures that leave the body, or that must be complete, are refused during a derivation. Others are marked.
    func runReport(
        _ question: ReportQuestion, _ recounting: ReportRecounting? = nil
    ) async throws(NodeError) -> ReportRunAnswer {
        if question.isPublic || question.whenComplete {
            return try await DerivationGuard.read(store) { () async throws(NodeError) in
                question.isPublic ? try await published(question) : try await run(question, recounting).answer
            }
        }
        let wasDeriving = try NodeError.translated(store.isRecomputing())
        var answer = try await run(question, recounting).answer
        answer.isDeriving = wasDeriving ? true : try NodeError.translated(store.isRecomputing())
        return answer
    }

    /// Returns the sources that a filed report lacks; nil if its form can no longer be counted.
    func gaps(of filed: FiledReport) async throws(NodeError) -> FiledGaps? {
        let question = ReportQuestion(form: filed.form, period: filed.period)
        guard (try? countings(of: question)) != nil else { return nil }
        guard try NodeError.translated(store.refusal(of: filed.position)) == nil else {
            return FiledGaps(estimatedFor: filed, missingToday: try await run(question).answer.missing)
        }
        let recounting = try ReportRecounting(question, at: "\(filed.position)", limit: 1, filed: law.current.placed)
        return FiledGaps(sources: try await run(question, recounting).answer.missing)
    }

    /// Code of the whole country in lists of territories.
    static let nation = "KZ"
}
