import Law
import Records
import Storage
import Vault

/// Keeps findings about contradictions, and the registers that depend on them, up to date in any order of arrival.
extension NationalRuleEvaluator {
    /// Notes the comparisons of the cards that refer to a new or changed record.
    func noteComparisons(with record: DescribedRecord) throws {
        let edition = record.judgingEdition
        for test in edition.nationPlan(of: record.kind.code).contradictionsElsewhere {
            try note(test, having: record.name, in: test.reference, edition)
        }
    }

    /// Notes the comparisons in all cases that a card has connected or separated.
    func noteComparisons(inCasesOf record: DescribedRecord, previous: DescribedRecord?) throws {
        var changed: [String] = []
        for link in law.contradictions.caseLinks where link.kind == record.kind.code {
            let (now, before) = (link.numbers(in: record.values), previous.map { link.numbers(in: $0.values) } ?? [])
            let isToggled = previous.map { $0.isCancelled != record.isCancelled || !$0.isOpened } ?? false
            if isToggled || now != before && Set(now + before).count > 1 { changed += now + before }
            if isToggled || previous != nil && now != before, link.former == link.present {
                let view = NationalRecordView(apply: apply)
                changed += view.formerValues(of: NationRecord(record)).flatMap(link.numbers)
                if let failure = view.failure { throw failure }
            }
        }
        apply.judging.changedCases.formUnion(changed)
    }

    /// Runs once for a proposal, because many cards can join one large case.
    func noteComparisonsInChangedCases() throws {
        let (view, edition) = (NationalRecordView(apply: apply), law.edition(decidingOn: today))
        let cases = CaseNumbers(links: law.contradictions.caseLinks, edition: edition)
        var numbers: Set<String> = []
        for number in apply.judging.changedCases.sorted() where !numbers.contains(number) {
            numbers.formUnion(cases.connected(with: [number], in: view))
        }
        if let failure = view.failure { throw failure }
        apply.judging.changedCases = []
        for number in numbers {
            for test in law.contradictions.caseTests {
                try note(test, having: number, in: test.restatements.first?.fields.own, edition)
            }
        }
    }

    private func note(_ test: NationalTest, having text: String, in field: FieldNumber?, _ edition: Edition) throws {
        guard let path = field.flatMap({ edition.kind(test.kind)?.field($0)?.path }) else { return }
        for anchor in try apply.values(of: store.blind.token(test.kind + "." + path, text)) {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: Int64(anchor), code: test.code, path: test.path))
        }
    }

    /// Derives the registers of the cards whose contradictions have begun or ended.
    func deriveContradicting() throws {
        let anchors = apply.judging.contradicting.sorted()
        apply.judging.contradicting = []
        for anchor in anchors {
            guard let record = try apply.accounts.deriveAgain(anchor)?.record else { continue }
            try apply.accounts.deriveCaused(
                by: record, anchor: anchor, previous: record, subjects: Set(apply.subjects(of: anchor).values))
        }
    }
}
