import Accounts
import Law
import Records

/// Statements of merged records about the special accounts.
extension CentrePreparer {
    /// Returns the claims of a record, with those of entries that its earlier versions opened.
    ///
    /// - Parameters:
    ///   - slots: slots of its persons and entities, ascending.
    ///   - former: its earlier versions.
    func claims(
        of record: DescribedRecord, _ slots: [UInt16], _ former: [ReplacedVersion], _ closure: DestroyedRecordParts?
    )
        -> [AccountClaim]
    {
        var own = AccountRecord(
            kind: record.kind.code, reference: record.name, accounted: record.accounted, values: record.values,
            slots: slots)
        own.legacyDay = record.legacyDay
        guard let closure else { return rules.claims(of: own, former: former) }
        own.values = closure.withPresence(own.values, since: record.latest, record.kind)
        let former = former.map { version in
            var version = version
            version.values = closure.withPresence(version.values, since: version.from, record.kind)
            return version
        }
        return rules.claims(of: own, former: former)
    }

    /// Returns the earlier versions of a record, oldest first.
    func formerVersions(of record: DescribedRecord, _ documents: [CentreDocument]) -> [ReplacedVersion] {
        guard documents.count > 1, let plan = plans[ObjectIdentifier(record.kind)] else { return [] }
        let author = documents[0].at.author
        let stamps = documents.map(\.stamp).sorted()
        let history = history(of: documents, plan, accounted: record.accounted, last: record.written)
        return history.indices.dropLast().map { place in
            var values = history[place].values
            if names.areOwn(to: author) { values = names.values(values, of: record.kind, in: author) }
            values = names.values(values, of: record.kind, naming: documents.numberedCards, in: catalogue)
            return ReplacedVersion(
                values: record.kind.compared(values), from: stamps[place], until: stamps[place + 1])
        }
    }

    /// Tells whether a stored record is accounted and satisfies the condition of an account rule, or did so before it
    /// was corrected or cancelled.
    func standing(
        of named: AccountClaim.NamedCard, in stored: CentreReading.Record?
    ) -> AccountClaim.NamedCard.Standing {
        guard let stored, let record = merge(stored), record.isCounted, record.isOpened else { return .fails }
        let context = ConditionContext(edition: record.edition, received: record.accounted)
        func fits(_ values: Values) -> Bool {
            if record.kind.code == named.kind { return named.condition.holds(over: values, in: context) }
            // A card of another kind states none of the fields that the condition reads.
            return named.condition.holds(over: Values([]), in: context)
        }
        if fits(record.values) { return record.isCancelled ? .held(until: record.latest) : .holds }
        guard let held = formerVersions(of: record, stored.documents).last(where: { fits($0.values) }) else {
            return .fails
        }
        return .held(until: held.until)
    }
}
