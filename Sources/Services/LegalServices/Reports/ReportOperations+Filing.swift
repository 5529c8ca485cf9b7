import Replication
import Admin
import Contract
import Law
import NodeBase
import Records
import Reports
import Roles
import StoreBase

/// Filing of the figures of a period, which is a national decision.
extension ReportOperations {
    func placeReport(
        form key: String, period text: String, note: String, act: ActRequest, caller: Caller
    ) async throws(NodeError) -> ReportRunAnswer {
        guard ReportPeriod(text) != nil else {
            throw NodeError(
                .invalid, "\(text) is not a single period.", remedy: "Place one period at a time, such as 2026-03.",
                field: "period")
        }
        guard !Identification.containsIIN(note) else {
            throw NodeError(
                .invalid, "The note has a person's number, and everybody can read it. The form was not published.",
                remedy: "Name nobody in the reason for a revision.", field: "note")
        }
        var question = ReportQuestion(form: key, period: text, whenComplete: true, isToPlace: true, note: note)
        let derivation = try await DerivationGuard(store)
        let (answer, tables) = try await run(question)
        try derivation.requireUnchanged()
        if let broken = answer.checks.first(where: { $0.severity == "E" }) {
            throw NodeError(
                .refused,
                "\(key) is not published: \(broken.code) \(broken.indicator) \(broken.territory), \(broken.message).",
                remedy: "See `esep report run \(key) --period \(text)`.", field: "form")
        }
        // A stored act can lack digests. The same figures then need no note, so this act has none either.
        let newest = law.current.placed.revisions(form: key, period: answer.period).last?.report
        let isRepeat = note.isEmpty && newest.map { !$0.figures.contains { $0.cut != nil } } ?? false
        var digests = isRepeat ? [] : FiledReport.Figure.digests(of: answer.parts) + CardGaps.filed(with: answer)
        // For the same reason, an act without a note covers no section that the act before it lacks.
        digests += tables.map { FiledReport.Figure($0) }.filter { section in
            !note.isEmpty || newest?.figures.contains { $0.indicator == section.indicator } ?? true
        }
        if !note.isEmpty || newest == nil || newest?.method != nil, let period = ReportPeriod(text),
            let form = law.catalogue.edition(on: period.lastDay).form(key)
        {
            digests.append(FiledReport.Figure(methodOf: form))
        }
        var report = FiledReport(
            form: key, period: answer.period, note: note, position: answer.position,
            figures: answer.figures.map { FiledReport.Figure($0) } + digests)
        // The act keeps the mark after the damage is repaired. The mark does not replace the reason for a revision.
        if answer.unreadRecords != nil, !law.current.placed.lacksNote(report) {
            let marks = Language.allCases.map { ReportRunAnswer.unreadMark[$0] }
            report.note = ((note.isEmpty ? [] : [note]) + marks).joined(separator: ". ")
        }
        try await derivation.committing { () async throws(NodeError) in
            try await decisions.decide([.reportPlaced(report)], act, caller)
        }
        // The report is filed, so its response must not be refused any more.
        question.whenComplete = false
        return try await runReport(question)
    }
}
