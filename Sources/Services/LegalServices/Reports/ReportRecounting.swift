import CentreState
import Consensus
import Contract
import Law
import NodeBase
import Records
import Reports
import Synchronization

/// Count of a form at an earlier position of the log, with its difference to today.
///
/// Two positions can differ by one card. So a position is no part of a `ReportQuestion`, which letters and the release
/// gate ask.
struct ReportRecounting {
    /// Thread of all recounts. Each loads columns of its own, so they run one after another.
    private static let thread = BlockingThread("esep.recounts")
    /// Number of recounts that run or wait, and its limit.
    private static let waiting = Atomic(0)
    private static let waitingMost = 4

    private let position: UInt64
    private let question: ReportQuestion
    /// Greatest number of listed cards.
    private let limit: Int
    /// Filings whose figures were counted up to the position. A sheet must not name a later act beside these figures.
    let revisions: [FiledReports.Revision]

    /// Filing that was counted at the position.
    var filing: FiledReport? { revisions.last { $0.report.position == position }?.report }

    /// - Parameter text: a position, or `ReportRecount.filed`.
    init(_ question: ReportQuestion, at text: String, limit: Int, filed: FiledReports) throws(NodeError) {
        guard let period = ReportPeriod(question.period) else {
            throw NodeError(
                .invalid, "\(question.period) is not a single period.",
                remedy: "Count one period at a time at an earlier position.", field: "period")
        }
        guard !question.whenComplete else {
            throw NodeError(
                .invalid, "Figures of an earlier position cannot become more complete.",
                remedy: "Leave out --complete: the answer names what was missing then.", field: "complete")
        }
        guard !question.isPublic else {
            throw NodeError(
                .invalid, "Figures of an earlier position are not for the public.", remedy: "Leave out at or public.",
                field: "at")
        }
        let revisions = filed.revisions(form: question.form, period: period.text)
        if text == ReportRecount.filed {
            guard let newest = revisions.last else {
                throw NodeError(
                    .notFound, "Form \(question.form) for \(period.text) is not published.",
                    remedy: "Give the position that an earlier answer names.", field: "at")
            }
            position = newest.report.position
        } else {
            guard let number = UInt64(text) else {
                throw NodeError(
                    .invalid, "\(text) is not a position of the log.",
                    remedy: "Give the position that an earlier answer names.", field: "at")
            }
            position = number
        }
        self.question = question
        self.limit = limit
        self.revisions = revisions.filter { [position] in $0.report.position <= position }
    }

    /// Answers plans at the position.
    ///
    /// - Parameter plans: begin with those of `form`, and include those of `sections`.
    func count(
        _ plans: [CountPlan], of form: FormCounting, _ sections: [SectionCounting], in store: CentreStore
    ) async throws(NodeError) -> (position: CountPosition, answers: [[CountRow]], difference: ReportRecount) {
        var figures = sections.map { PastCountQuestion.Figure(name: ReportRecount.section, plans: $0.plans) }
        for indicator in form.form.indicators {
            var single = form.form
            (single.indicators, single.balances) = ([indicator], [])
            let own = try ReportOperations.counting(single, form.edition, form.period, today: form.today).plans
            figures.append(PastCountQuestion.Figure(name: indicator.code, plans: own))
        }
        let asked = PastCountQuestion(
            position: position, plans: plans, figures: figures, territory: question.territory, limit: limit)
        let found = try await answer(asked, in: store)
        var difference = ReportRecount(
            presentPosition: found.presentPosition.index.number, changes: changes(in: form, found),
            cards: found.cards.map(ReportRecount.Card.init), totalCards: UInt64(found.totalCards))
        difference.revision = revisions.last { $0.report.position == position }.map { UInt64($0.number) }
        difference.destructions = UInt64(found.destructions)
        return (found.position, found.answers, difference)
    }

    private func answer(_ question: PastCountQuestion, in store: CentreStore) async throws(NodeError) -> PastCount {
        // A wrong position must not wait for other recounts.
        if let refusal = try NodeError.translated(store.refusal(of: position)) { throw error(refusal) }
        return try await Self.queued { () throws(NodeError) in
            try NodeError.translated(store.recount(question)).mapError(error).get()
        }
    }

    /// Runs a count at an earlier position after those that wait.
    static func queued<Value: Sendable>(_ count: () throws(NodeError) -> Value) async throws(NodeError) -> Value {
        let place = Self.waiting.add(1, ordering: .relaxed).newValue
        defer { Self.waiting.subtract(1, ordering: .relaxed) }
        guard place <= Self.waitingMost else {
            throw NodeError(
                .busy, "The centre is counting other forms at earlier positions. Nothing was counted.",
                remedy: "Try again in a minute.")
        }
        let outcome = await withTaskExecutorPreference(Self.thread) {
            Result { () throws(NodeError) in try count() }
        }
        return try outcome.get()
    }

    private func changes(in form: FormCounting, _ found: PastCount) -> [ReportRunAnswer.Placing.Change] {
        let territories = Set(found.presentPosition.frontiers.map(\.territory)).sorted()
        let (then, today) = (found.answers, found.presentAnswers)
        let reports = [then, today].map { answers in
            let report = form.report(territories: territories, answers: Array(answers.prefix(form.plans.count)))
            let figures = ReportOperations.figures(of: report, report.bodies(), question, period: nil).figures
            return FiledReport(form: "", period: "", note: "", position: 0, figures: figures.map { .init($0) })
        }
        let scales = Dictionary(form.heads.map { ($0.code, $0.scale) }, uniquingKeysWith: { first, _ in first })
        return reports[1].changes(since: reports[0], scales: scales)
    }

    private func error(_ refusal: PastCount.Refusal) -> NodeError {
        switch refusal {
        case .tooOld(let oldest):
            NodeError(
                .refused,
                "Position \(position) is before new rules last changed stored facts. Nothing was counted.",
                remedy: "Give position \(oldest) or a later one. The act of a filed form keeps its figures.",
                field: "at")
        case .future(let newest):
            NodeError(
                .invalid, "The log of the centre has not reached position \(position). Nothing was counted.",
                remedy: "Give position \(newest) or an earlier one.", field: "at")
        }
    }
}

extension ReportRecount.Card {
    fileprivate init(_ card: PastCount.Card) {
        let cause: ReportRecount.Cause =
            switch card.cause {
            case .arrived: .arrived
            case .corrected: .corrected
            case .cancelled: .cancelled
            case .person: .person
            case .related: .related
            }
        self.init(
            number: ConfirmedNumber(card.number).text, kind: card.kind, territory: card.territory, cause: cause,
            indicators: card.figures)
    }
}
