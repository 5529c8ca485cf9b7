import CentreState
import Contract
import Law
import NodeBase
import Records
import Reports
import StoreBase

/// Figures for the public. Those of a published period stay as they are until a revision.
extension ReportOperations {
    func published(_ question: ReportQuestion) async throws(NodeError) -> ReportRunAnswer {
        let present = try await run(question).answer
        let periods = ReportSeries(question.period)?.periods ?? []
        guard periods.count == 1 else { return try await published(series: present, periods, question) }
        let counting = try counting(question, periods[0], hasCuts: true)
        guard let filed = filing(question.form, periods[0]) else {
            return try await withTaskExecutorPreference(Self.counts) { () throws(NodeError) in
                try await published(inParts: present, counting, question)
            }
        }
        var answer = present
        if var note = present.checks.first(where: \.isChange) {
            let isAtFiling = try canCount(filed)
            if isAtFiling { answer = try await run(question, as: PublishedCounts(position: filed.position)).answer }
            let counted = answer
            let isReduced = Self.restore(filed, in: &answer, counting, isAtFiling: isAtFiling)
            if answer.hasNewRules {
                // The filed digests are those of the true figures.
                var exact = question
                exact.isPublic = false
                let proof = try await run(exact, as: PublishedCounts(position: isAtFiling ? filed.position : nil))
                answer.parts += Self.formerParts(
                    of: filed, in: counted, provenBy: proof.answer.parts, beside: answer.parts, counting)
            }
            // The public must not learn in which figure and territory a single card has changed.
            (note.indicator, note.territory, note.cut) = ("", Self.nation, "")
            answer.checks = [note]
            let change: PublishedChange = answer.hasNewRules ? .formerRules : isReduced ? .reduced : .kept
            answer.sincePublication = change.rawValue
            answer.unfinished = present.unfinished
        }
        // A request for one unfiled indicator gets its figures, and the answer says that they are not published.
        guard question.indicator == nil || answer.unfiled.isEmpty else {
            answer.hasNewRules = false
            return answer
        }
        Self.withholdUnfiled(in: &answer, by: filed)
        answer.periodNote = counting.periodNote(isByFormerRules: answer.hasNewRules)?[question.language]
        return answer
    }

    /// Removes the indicators that the filing lacks. Under new rules, also the breakdowns that it has no digest of.
    static func withholdUnfiled(in answer: inout ReportRunAnswer, by filed: FiledReport) {
        let covered = filed.indicators
        answer.figures.removeAll { !covered.contains($0.indicator) }
        answer.parts.removeAll { !covered.contains($0.indicator) }
        guard answer.hasNewRules else { return }
        let cuts = Set(filed.figures.map { [$0.indicator, $0.cut ?? ""] })
        let proven = answer.parts.filter { cuts.contains([$0.indicator, $0.cut]) }
        if proven.count < answer.parts.count { answer.sincePublication = PublishedChange.formerRules.rawValue }
        answer.parts = proven
    }

    func filing(_ form: String, _ period: ReportPeriod) -> FiledReport? {
        law.current.placed.revisions(form: form, period: period.text).last?.report
    }

    func canCount(_ filed: FiledReport) throws(NodeError) -> Bool {
        try NodeError.translated(store.refusal(of: filed.position)) == nil
    }

    /// Takes totals that still differ from the filing itself, and removes their breakdowns, which it does not store.
    /// Returns true if there were any. New rules and destructions can cause such differences.
    ///
    /// - Parameter isAtFiling: true if the answer was counted at the position of the filing.
    static func restore(
        _ filed: FiledReport, in answer: inout ReportRunAnswer, _ counting: FormCounting, isAtFiling: Bool
    ) -> Bool {
        let changes = Set(answer.checks.filter(\.isChange).map { [$0.indicator, $0.cut] })
        let values = Dictionary(filed.figures.map { ([$0.indicator, $0.territory], $0.value) }) { $1 }
        answer.parts.removeAll { !changes.isDisjoint(with: [[$0.indicator, ""], [$0.indicator, $0.cut]]) }
        for head in counting.heads where changes.contains([head.code, ""]) {
            let rule = PublicRule(head, of: counting.form, in: counting.edition)
            for (place, figure) in answer.figures.enumerated() where figure.indicator == head.code {
                // New rules leave cases out. A sum that still has enough cases had enough at its filing, too.
                let hasCases = rule.isAmount && isAtFiling && answer.hasNewRules && figure.value != .null
                let value = rule.value(
                    values[[head.code, figure.territory]] ?? nil, cases: hasCases ? PublicRule.leastCasesOfSum : nil)
                answer.figures[place].value = .figure(unscaled: value, scale: head.scale)
            }
        }
        return !changes.isEmpty
    }

    /// Returns the filed breakdowns that another indicator reproduces, such as one that continues a former count. The
    /// filed digest proves that they are the same.
    private static func formerParts(
        of filed: FiledReport, in counted: ReportRunAnswer, provenBy parts: [ReportRunAnswer.Part],
        beside kept: [ReportRunAnswer.Part], _ counting: FormCounting
    ) -> [ReportRunAnswer.Part] {
        let exact = counting.heads.filter { PublicRule($0, of: counting.form, in: counting.edition) == .exact }
        let codes = Set(exact.map(\.code))
        let present = FiledReport.Figure.digests(of: parts).filter { codes.contains($0.indicator) }
        let shown = Set(kept.map { [$0.indicator, $0.cut] })
        return filed.figures.flatMap { digest -> [ReportRunAnswer.Part] in
            guard let cut = digest.cut, codes.contains(digest.indicator), !shown.contains([digest.indicator, cut]),
                let whole = counted.figures.first(where: { $0.indicator == digest.indicator }),
                let same = present.first(where: { $0.cut == cut && $0.value == digest.value })
            else { return [] }
            return counted.parts.filter { $0.indicator == same.indicator && $0.cut == cut }.map { part in
                var own = part
                (own.indicator, own.label, own.unit) = (whole.indicator, whole.label, whole.unit)
                return own
            }
        }
    }

    private func published(
        series present: ReportRunAnswer, _ periods: [ReportPeriod], _ question: ReportQuestion
    ) async throws(NodeError) -> ReportRunAnswer {
        let filed = law.current.placed.periods(of: question.form).compactMap { ReportPeriod($0) }
        var answer = present
        (answer.figures, answer.parts) = ([], [])
        for period in periods {
            var single = question
            single.period = period.text
            var own = filed.contains { $0.days.overlaps(period.days) } ? try await published(single) : present
            answer.hasNewRules = answer.hasNewRules || own.hasNewRules
            answer.unfiled = Set(answer.unfiled + own.unfiled).sorted()
            if own.sincePublication != nil || !own.unfiled.isEmpty {
                if let change = own.sincePublication, answer.sincePublication != PublishedChange.formerRules.rawValue,
                    answer.sincePublication == nil || change != PublishedChange.kept.rawValue
                {
                    answer.sincePublication = change
                }
                if !question.hasCuts { own.parts = [] }
                for place in own.figures.indices { own.figures[place].period = period.text }
                for place in own.parts.indices { own.parts[place].period = period.text }
            } else {
                own = present
            }
            answer.figures += own.figures.filter { $0.period == period.text }
            answer.parts += own.parts.filter { $0.period == period.text }
        }
        return answer
    }

    /// Returns the figures of an unpublished period whose months or quarters are published. A figure that is not
    /// their sum is counted at the latest publication, or at present while a part is unpublished.
    private func published(
        inParts present: ReportRunAnswer, _ whole: FormCounting, _ question: ReportQuestion
    ) async throws(NodeError) -> ReportRunAnswer {
        if let filed = whole.officialPeriod.flatMap({ filing(question.form, $0) }) {
            return try await published(present, within: filed, whole, question)
        }
        let length = ReportSchedule.length(of: whole.form, on: whole.period.firstDay, changeover: duties.changeover)
        let first = ReportPeriod(holding: whole.period.firstDay, length: length)
        let periods = Array(sequence(first: first) { $0.next }.prefix { $0.lastDay <= whole.period.lastDay })
        let filings = periods.map { filing(question.form, $0) }
        guard periods.count > 1, periods.last?.lastDay == whole.period.lastDay, filings.contains(where: { $0 != nil })
        else { return present }
        guard !filings.contains(where: { $0?.hasOtherRules(than: whole.form) == true }) else {
            return Self.marked(present, .presentRules)
        }
        let countings =
            try periods.map { period throws(NodeError) in try Self.counting(whole.form, whole.edition, period) } + [
                whole
            ]
        let plans = try countings.map { one throws(NodeError) in
            one.plans + (try PublicAnswer(question, [one], duties).plans)
        }
        var counts = PublishedCounts()
        var (answers, changed) = try await compare(countings, plans, with: filings, counts)
        guard !changed.isEmpty else { return present }
        // A later decision removes an offence of an earlier month, so the published months have no sum.
        guard !whole.readsOffenceState else { return Self.marked(present, .recounted) }
        if !filings.contains(nil), let last = filings.compactMap(\.self).max(by: { $0.position < $1.position }),
            try canCount(last)
        {
            counts.position = last.position
            (answers, changed) = try await compare(countings, plans, with: filings, counts)
        }
        var parts = answers.dropLast().map { (now: $0, published: $0) }
        var change = PublishedChange.kept
        for place in changed {
            if let filed = filings[place], try canCount(filed) {
                let then = try await compare(
                    [countings[place]], [plans[place]], with: [filed], PublishedCounts(position: filed.position))
                parts[place].published = then.answers[0]
                if then.changed.isEmpty { continue }
            }
            change = .recounted
        }
        counts.add(parts, for: plans[periods.count], whole: answers[periods.count])
        // A new rule can read a field that earlier facts lack.
        var answer = change == .kept ? try await run(question, as: counts).answer : present
        (answer.checks, answer.unfinished, answer.sincePublication) = (
            present.checks, present.unfinished, change.rawValue
        )
        return answer
    }

    /// Returns the figures of a single month or quarter, counted when the official period with its end was published.
    private func published(
        _ present: ReportRunAnswer, within filed: FiledReport, _ single: FormCounting, _ question: ReportQuestion
    ) async throws(NodeError) -> ReportRunAnswer {
        guard !filed.hasOtherRules(than: single.form) else { return Self.marked(present, .presentRules) }
        guard try canCount(filed) else { return Self.marked(present, .recounted) }
        var answer = try await run(question, as: PublishedCounts(position: filed.position)).answer
        guard answer.figures != present.figures || answer.parts != present.parts else { return present }
        (answer.checks, answer.unfinished) = (present.checks, present.unfinished)
        return Self.marked(answer, .kept)
    }

    private static func marked(_ answer: ReportRunAnswer, _ change: PublishedChange) -> ReportRunAnswer {
        var answer = answer
        answer.sincePublication = change.rawValue
        return answer
    }

    /// Returns the answers to the plans of each counting, and the places of those that differ from their filings.
    private func compare(
        _ countings: [FormCounting], _ plans: [[CountPlan]], with filings: [FiledReport?], _ counts: PublishedCounts
    ) async throws(NodeError) -> (answers: [[[CountRow]]], changed: [Int]) {
        let found = try await counts.count(plans.flatMap(\.self), in: store)
        let territories = Set(found.position.frontiers.map(\.territory)).sorted()
        var rest = found.answers[...]
        let answers = plans.map { own in
            defer { rest.removeFirst(own.count) }
            return Array(rest.prefix(own.count))
        }
        let changed = filings.indices.filter { place in
            let rows = Array(answers[place].prefix(countings[place].plans.count))
            return !changes(
                of: countings[place].report(territories: territories, answers: rows), [], since: filings[place]
            ).isEmpty
        }
        return (answers, changed)
    }
}
