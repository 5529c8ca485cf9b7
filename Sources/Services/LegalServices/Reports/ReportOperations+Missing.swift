import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Reports
import Roles
import StoreBase
import TerritoryShard

/// Territories, bodies and card kinds whose data a report lacks.
extension ReportOperations {
    /// Adds the gaps of each period, and the territories that are missing only because they lack cards of some kinds.
    func addMissingCards(
        _ cards: [CardGaps], to answer: inout ReportRunAnswer, of countings: ArraySlice<FormCounting>,
        _ question: ReportQuestion,
        at position: CountPosition
    ) throws(NodeError) {
        let section = countings.last?.form.sections.first { $0.code == question.section }
        var kinds: Set<String> = []
        for counting in countings where !position.closedLoads.isEmpty {
            kinds.formUnion(section?.countedKinds(in: counting.edition) ?? [])
            kinds.formUnion(counting.form.indicators.flatMap { $0.countedKinds(in: counting.edition) })
        }
        let coverage = try KindCoverage(
            of: kinds, since: countings.map(\.period.firstDay).min(), held: store.held(of: kinds, in: law.catalogue),
            at: position, store)
        var earlier: [ReportRunAnswer.MissingPeriod] = []
        for (place, counting) in zip(1..., countings) {
            let (period, isLast) = (counting.period.text, place == countings.count)
            let known =
                isLast
                ? answer.missing.map(\.code) : answer.missingEarlier.first { $0.period == period }?.territories ?? []
            cards[place - 1].mark(
                &answer, period: countings.count > 1 ? period : nil, territory: question.territory,
                publicIn: question.isPublic ? counting.edition : nil)
            let gaps = cards[place - 1].missingKinds(
                of: counting.form.indicators.map(\.code), in: period,
                beside: coverage.gaps(in: counting)
            ).filter {
                !known.contains($0.territory) && $0.territory == question.territory ?? $0.territory
            }
            answer.missingKinds += gaps
            if isLast {
                var lacking = gaps.map(\.territory)
                if let section {
                    // A kind that only the indicators read leaves the section complete.
                    let unloaded = section.countedKinds(in: counting.edition).sorted().flatMap { kind in
                        coverage.unloaded(kind, in: counting.period.days).map { (territory: $0, kind: kind) }
                    }
                    let columns = section.columnNames(in: counting.form)
                    let unsent = cards[place - 1].missingKinds(of: columns, in: period, beside: []).map(\.territory)
                    lacking = Set(unloaded.map(\.territory) + unsent).subtracting(known).sorted()
                    if let territory = question.territory { lacking.removeAll { $0 != territory } }
                    for territory in lacking {
                        let gap = gaps.first { $0.territory == territory }
                        let named = gap?.kinds ?? []
                        let own = unloaded.filter { $0.territory == territory && !named.contains($0.kind) }.map(\.kind)
                        guard !own.isEmpty else { continue }
                        answer.missingKinds.append(
                            .init(period: period, territory: territory, kinds: own, indicators: gap?.indicators ?? []))
                    }
                }
                answer.missing.insert(contentsOf: sources(lacking, [], counting.edition, question.language), at: 0)
            } else if !known.isEmpty || !gaps.isEmpty {
                earlier.append(.init(period: period, territories: (known + gaps.map(\.territory)).sorted()))
            }
        }
        answer.missingEarlier = earlier
    }

    /// Returns the periods of a series in which territories are missing.
    func gaps(
        in reports: ArraySlice<FinishedReport>, _ question: ReportQuestion, at position: CountPosition
    ) -> [ReportRunAnswer.MissingPeriod] {
        let (coverage, placed) = (StatedCoverage(at: position), law.current.placed)
        return reports.compactMap { report in
            let note = placed.revisions(form: question.form, period: report.period.text).last?.report.note
            let codes = ReportCompleteness.missing(
                in: report, frontiers: position.frontiers, coverage: coverage, note: note
            )
            .filter { $0 == question.territory ?? $0 }
            return codes.isEmpty ? nil : .init(period: report.period.text, territories: codes)
        }
    }

    /// Returns the missing territories, then the missing bodies, with their names.
    func sources(
        _ territories: [String], _ senders: [SilentSender], _ edition: Edition, _ language: Language
    ) -> [ReportRunAnswer.MissingSource] {
        let missing = territories.map { code in
            ReportRunAnswer.MissingSource(
                code: code, name: edition.region(code)?.labels[language] ?? code, territory: code)
        }
        return missing
            + senders.map { sender in
                let name = law.current.senders.sender(sender.code)?.name ?? ""
                return ReportRunAnswer.MissingSource(
                    code: sender.code, name: name.isEmpty ? sender.code : name, territory: sender.territory)
            }
    }

    /// Throws while waiting can still bring documents of the period. Waiting does not help with a territory that has no
    /// node or no figures, so the answer only lists it as missing.
    func requireComplete(
        _ question: ReportQuestion, _ period: ReportPeriod, at position: CountPosition
    ) throws(NodeError) {
        if SystemClock.today <= period.lastDay {
            throw NodeError(
                .refused, "Form \(question.form) for \(period.text) is not complete: the period has not ended.",
                remedy: "Wait until the period has ended, or run the report without --complete.", field: "complete")
        }
        let behind = ReportCompleteness.behind(
            period,
            frontiers: position.frontiers.filter { question.territory == nil || $0.territory == question.territory },
            contacts: acts.contacts)
        let unnamed = behind.filter { !$0.isNamed(in: question.note) }
        guard unnamed.isEmpty else {
            let codes = Set(unnamed.map(\.territory)).sorted().joined(separator: ", ")
            let lastEntries = unnamed.map { "\($0.territory) (\($0.node.map { $0 + ": " } ?? "")\($0.through))" }
                .joined(separator: ", ")
            throw NodeError(
                .refused,
                """
                Form \(question.form) for \(period.text) is not complete. Territories that are behind, with the day of \
                their last entry: \(lastEntries).
                """,
                remedy: """
                    Wait for these territories. To place the form without them, name each in the note: \
                    "without \(codes)".
                    """,
                field: "complete")
        }
    }
}
