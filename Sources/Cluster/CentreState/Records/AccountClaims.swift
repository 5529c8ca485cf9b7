import Accounts
import Law
import Records
import StoreBase

/// Statements of merged records about the special accounts.
extension CentrePreparer {
    /// Returns the claims of a record that count, with those of entries that its earlier versions opened, and the
    /// claims that its holds suspend or alter.
    ///
    /// - Parameters:
    ///   - slots: slots of its persons and entities, ascending.
    ///   - former: its earlier versions, as they were written.
    func claims(
        of record: DescribedRecord, _ slots: [UInt16], _ former: [ReplacedVersion], _ closure: DestroyedRecordParts?,
        memory: RecordMemory? = nil
    ) -> (counted: [AccountClaim], held: [AccountClaim]) {
        func claims(_ values: Values, _ former: [ReplacedVersion]) -> [AccountClaim] {
            var own = AccountRecord(
                kind: record.kind.code, reference: record.name, accounted: record.accounted, values: values,
                slots: slots)
            own.legacyDay = record.legacyDay
            var former = former
            if let closure {
                own.values = closure.withPresence(own.values, since: record.latest, record.kind)
                for (place, version) in former.enumerated() {
                    former[place].values = closure.withPresence(version.values, since: version.from, record.kind)
                }
            }
            if former.isEmpty { return rules.claims(of: own) }
            let inputs = OpeningInputs(own, rules.edition(of: own), of: catalogue)
            let opened = (memory ?? RecordMemory()).map(former.map(\.values), in: inputs) {
                rules.openingClaims(of: own, in: former[$0].values)
            }
            return rules.claims(of: own, former: former, opened: opened)
        }
        if record.holds.isEmpty && former.isEmpty { return (claims(record.values, []), []) }
        let versions = counted(former, of: record, memory)
        let values = countedValues(of: record)
        let counted = values.map { claims($0, versions) } ?? []
        if record.holds.isEmpty && values == record.values { return (counted, []) }
        let stated = claims(record.values, versions)
        let kept = counted.despite(contradicting: record.heldTargets).limited(to: stated)
        return (kept, record.isCancelled ? [] : stated.filter { !kept.contains($0) })
    }

    /// Returns the values of a record that count, or that counted until it was cancelled; nil if the card is held.
    private func countedValues(of record: DescribedRecord) -> Values? {
        guard record.isCancelled else { return record.holds.holdsCard ? nil : record.effective }
        let holds = holds(
            of: ReplacedVersion(values: record.written, from: record.latest, until: record.latest), of: record)
        if holds.isEmpty { return record.values }
        let kind = record.kind
        return holds.holdsCard ? nil : kind.compared(kind.values(record.written, without: holds, in: record.edition))
    }

    /// Returns the earlier versions of a record as they were stated, oldest first.
    func formerVersions(of record: DescribedRecord, _ documents: [CentreDocument]) -> [ReplacedVersion] {
        writtenVersions(of: record, documents).map {
            ReplacedVersion(values: record.kind.compared($0.values), from: $0.from, until: $0.until)
        }
    }

    /// Returns the earlier versions of a record without the values and versions that were held.
    func countedVersions(of record: DescribedRecord, _ documents: [CentreDocument]) -> [ReplacedVersion] {
        counted(writtenVersions(of: record, documents), of: record, documents.first?.memory)
    }

    private func counted(
        _ written: [ReplacedVersion], of record: DescribedRecord, _ memory: RecordMemory?
    ) -> [ReplacedVersion] {
        let kind = record.kind
        // The entry of a search notice was open, whatever was held.
        let isNotice = law.holding.noticeKinds.contains(kind.code)
        let inputs = HoldingInputs(record, isNotice: isNotice)
        let versions = (memory ?? RecordMemory()).map(written, in: inputs) { place -> ReplacedVersion? in
            let version = written[place]
            var whole = version
            if place > 0, !isNotice {
                // Entries store computed values only for the first version.
                let (first, own) = (Set(written[0].values.all), Set(version.values.all))
                let changed = Set(first.symmetricDifference(own).map(\.field))
                whole.values = kind.recomputed(version.values, changed: changed, in: record.edition)
            }
            let holds = isNotice ? [] : holds(of: whole, of: record)
            if holds.holdsCard { return nil }
            let values = holds.isEmpty ? version.values : kind.values(whole.values, without: holds, in: record.edition)
            return ReplacedVersion(values: kind.compared(values), from: version.from, until: version.until)
        }
        return versions.compactMap(\.self)
    }

    /// Returns the earlier versions of a record with numbers as they were written, oldest first.
    func writtenVersions(of record: DescribedRecord, _ documents: [CentreDocument]) -> [ReplacedVersion] {
        guard documents.count > 1 else { return [] }
        let (author, numbered) = (documents[0].at.author, documents.numberedCards)
        let areOwn = names.areOwn(to: author)
        let stamps = documents.map(\.stamp).sorted()
        return documents.formerValues(as: record.kind, isSuspect: \.isSuspect).enumerated().map { place, values in
            var values = areOwn ? names.values(values, of: record.kind, in: author) : values
            values = names.values(values, of: record.kind, naming: numbered, in: catalogue)
            return ReplacedVersion(values: values, from: stamps[place], until: stamps[place + 1])
        }
    }

    /// Tells whether a stored record is accounted and satisfies the condition of an account rule, or did so before it
    /// was corrected or cancelled. A held card counts as one that has not arrived.
    func standing(
        of named: AccountClaim.NamedCard, in stored: CentreReading.Record?
    ) -> AccountClaim.NamedCard.Standing {
        guard let stored, let record = merge(stored), record.isCounted, record.isOpened else { return .fails }
        guard let values = evidence(of: record) else { return named.isOptional ? .holds : .fails }
        let context = ConditionContext(edition: record.edition, received: record.accounted)
        func fits(_ values: Values) -> Bool {
            if record.kind.code == named.kind { return named.condition.holds(over: values, in: context) }
            // A card of another kind states none of the fields that the condition reads.
            return named.condition.holds(over: Values([]), in: context)
        }
        if !record.isCancelled, fits(values) { return named.holding(values, in: context) }
        if record.isCancelled, countedValues(of: record).map(fits) ?? false { return .held(until: record.latest) }
        guard let held = countedVersions(of: record, stored.documents).last(where: { fits($0.values) }) else {
            return .fails
        }
        return .held(until: held.until)
    }
}
