import Law
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import Vault

/// Keeps the findings about end cards up to date that rest on a third card, in any order of arrival.
extension NationalRuleEvaluator {
    /// Notes the tests of end cards that can mean this record instead of the one they refer to, or no longer can.
    func noteEnds(affectedBy record: DescribedRecord, anchor: Int64, previous: DescribedRecord?) throws {
        let edition = record.judgingEdition
        let plan = edition.nationPlan(of: record.kind.code)
        guard record.isCounted, !plan.evidenceElsewhere.isEmpty || !plan.evidenceByEnds.isEmpty else { return }
        let view = NationalRecordView(apply: apply, asking: record.asking)
        for values in [record.values] + (previous.map { [$0.values] } ?? []) {
            for test in plan.evidenceElsewhere {
                for end in try ends(test, fitting: values, of: anchor, record, view) { note([test], of: end) }
            }
            for test in plan.evidenceByEnds {
                guard let reference = test.reference, let name = values.text(reference),
                    let dayField = test.evidence?.endDay, let day = values.day(dayField),
                    let ended = view.record(named: name)
                else { continue }
                for end in try ends(test, fitting: ended.values, of: nil, record, view) where end != anchor {
                    // The ended record stops being an alternative only for later ends of other records.
                    guard let other = try view.seen(end)?.record.values, other.text(reference) != name,
                        let otherDay = other.day(dayField), day < otherDay
                    else { continue }
                    note([test], of: end)
                }
            }
        }
        if let failure = view.failure { throw failure }
        if view.earlierRegisters.contains(record.sender) {
            try noteAwaiting(store.blind.token(AwaitedDomain.record, LegacyNumber.anyRegister + "/" + record.document))
        }
    }

    /// Returns the end cards whose numbers can fit both a record with these values and another record.
    ///
    /// - Parameters:
    ///   - anchor: the record with these values, if it is known. Most records share no number, and cost one lookup.
    ///   - cause: the new or changed card.
    private func ends(
        _ test: NationalTest, fitting values: Values, of anchor: Int64?, _ cause: DescribedRecord,
        _ view: NationalRecordView
    ) throws -> [Int64] {
        let terms = try test.termsOfEnds(fitting: values, edition: cause.judgingEdition, in: view) { term in
            let token = cause.asking.terms.first { $0.term == term }?.token ?? store.blind.token(term.domain, term.text)
            return try apply.values(of: token).contains { Int64($0) != anchor }
        }
        return try terms.flatMap { try apply.values(of: store.blind.token($0.domain, $0.text)) }.map { Int64($0) }
    }
}

extension NationalRecordView {
    var earlierRegisters: [String] { apply.law.nation.senders.sendersOfEarlierRegisters }

    func hasDestroyedPerson(_ record: NationRecord) -> Bool {
        apply.store.hasClosures.withLock { $0 }
            && hasRow("SELECT 1 FROM closed WHERE record = ? AND slot > 0 AND scope >= 0", of: record) { _ in true }
    }

    func hasOpenFinding(of test: NationalTest, about record: NationRecord) -> Bool {
        hasRow("SELECT code, path FROM finding WHERE record = ? AND +withdrawn IS NULL", of: record) {
            $0.text(0) == test.code && $0.text(1) == test.path
        }
    }

    private func hasRow(_ query: String, of record: NationRecord, where matches: (Statement) -> Bool) -> Bool {
        do {
            guard let anchor = try apply.known(RecordID(name: record.name))?.opening.packed else { return false }
            return try apply.connection.rows(query, anchor) { matches($0) }.contains(true)
        } catch {
            failure = failure ?? error
            return false
        }
    }
}
