import Accounts
import Law
import Records
import StoreBase
import Vault

/// The source of the holds with which a record is merged.
enum HoldSource {
    /// The rules about one document, for a card that has no rows yet.
    case evaluated
    case stored([HoldRow])
}

extension DescribedRecord {
    /// Returns what a finding holds of the record, or of one of its earlier versions; nil if it holds nothing.
    func hold(for finding: Law.Finding, in version: Values? = nil) -> Hold? {
        judgingEdition.hold(
            code: finding.code, path: finding.path, other: finding.other, in: version ?? written,
            of: judgingEdition.kind(kind.code) ?? kind, received: received)
            ?? Hold(senderCode: finding.code, on: kind)
    }

    /// Names of the records on which the card has no effect, because its reference is held.
    var heldTargets: Set<String> {
        Set(
            holds.filter { $0.extent == .reference }.flatMap { hold in
                let all = references
                let named = all.filter { $0.name == hold.other }
                let doubted = named.isEmpty ? all.filter { hold.doubtedFields.contains($0.field) } : named
                return (doubted.isEmpty ? all : doubted).map(\.name) + (hold.other.isEmpty ? [] : [hold.other])
            })
    }

    /// The records that the card names.
    var references: [(field: FieldNumber, name: String)] {
        written.all.compactMap { value in
            guard case .text(let name) = value.value, case .reference? = kind.field(value.field)?.type else {
                return nil
            }
            return (value.field, name)
        }
    }

    /// True if a rule that reads one of these fields cannot be evaluated, because personal data are destroyed or
    /// unreadable. The last result of the rule then stays.
    func lacksAny(of fields: [FieldNumber]) -> Bool {
        isPartial
            && kind.withInputs(fields).contains { field in
                switch kind.placement(of: field) {
                case .clear: false
                case .text, .person: written[field].isEmpty
                case .eachPerson: true
                }
            }
    }
}

extension CardKind {
    /// True if a destruction can remove one of these fields, or an input of one.
    func hasPersonalData(in fields: [FieldNumber]) -> Bool {
        withInputs(fields).contains { placement(of: $0) != .clear }
    }

    fileprivate func withInputs(_ fields: [FieldNumber]) -> [FieldNumber] {
        fields + fields.flatMap { field($0)?.computed?.inputs ?? [] }
    }
}

/// Decides what is held of a record. Nothing here reads the store, so a preparer does it for new cards.
extension CentrePreparer {
    /// Returns what the rules about one document hold of a record, or of one of its earlier versions.
    func doubts(about record: DescribedRecord, in version: ReplacedVersion? = nil) -> [Hold] {
        guard record.isCounted, record.isOpened else { return [] }
        let edition = record.judgingEdition
        let received = version.map { min(Day(milliseconds: $0.from.milliseconds), record.received) }
        let found = edition.holds(
            in: version?.values ?? record.written, of: edition.kind(record.kind.code) ?? record.kind,
            received: received ?? record.received)
        return record.isPartial ? found.filter { !record.lacksAny(of: $0.doubtedFields) } : found
    }

    /// Returns the hash of what a rule doubts. Of a set with a held element, the other elements do not count.
    func basis(of hold: Hold, in values: Values) -> Int64 {
        var doubted = hold.doubtedFields.filter { !hold.heldFields.contains($0) }.flatMap { values[$0] }
        if case .values(let held) = hold.extent { doubted += held }
        let parts = doubted.map { one in
            var bytes = [UInt8(truncatingIfNeeded: one.field >> 8), UInt8(truncatingIfNeeded: one.field)]
            one.value.appendCanonicalBytes(to: &bytes)
            return bytes
        }
        let bytes = parts.sorted { $0.lexicographicallyPrecedes($1) }.flatMap(\.self)
        return Int64(bitPattern: blind.token("hold", bytes: bytes).high)
    }

    /// Returns the rows that a record must have. New rows have no day and no version.
    ///
    /// - Parameters:
    ///   - stored: its rows until now.
    ///   - findings: its open findings.
    func holdRows(of record: DescribedRecord, stored: [HoldRow], findings: [Law.Finding]) -> [HoldRow] {
        let counts = record.isCounted && record.isOpened && !record.isCancelled
        var rows = stored.filter { $0.state != .open }.map { row in
            var row = row
            let present = counts ? record.hold(for: row.finding).map { basis(of: $0, in: record.written) } : nil
            row.state = present == row.basis ? .confirmed : .lapsed
            return row
        }
        guard counts else { return rows }
        func add(_ finding: Law.Finding, _ hold: Hold, isOfDocument: Bool) {
            let basis = basis(of: hold, in: record.written)
            guard !rows.contains(where: { $0.finding.isSame(as: finding) && $0.basis == basis }) else { return }
            var row = stored.first { $0.state == .open && $0.finding.isSame(as: finding) } ?? HoldRow(finding)
            (row.finding, row.basis, row.isOfDocument) = (finding, basis, isOfDocument)
            rows.append(row)
        }
        for hold in doubts(about: record) {
            let finding = Law.Finding(code: hold.code, severity: .warning, path: hold.path)
            add(findings.first { $0.isSame(as: finding) } ?? finding, hold, isOfDocument: true)
        }
        for finding in findings {
            guard let hold = record.hold(for: finding) else { continue }
            let isOfDocument = stored.contains {
                $0.isOfDocument && $0.state == .open && $0.finding.isSame(as: finding)
            }
            if isOfDocument ? record.lacksAny(of: hold.doubtedFields) : needsOtherData(finding, of: record) {
                add(finding, hold, isOfDocument: isOfDocument)
            }
        }
        return rows
    }

    /// Returns true if `doubts` cannot tell whether a finding is true. Any other finding of a document rule holds only
    /// while `doubts` has it, because it can be left from rules that have changed since.
    private func needsOtherData(_ finding: Law.Finding, of record: DescribedRecord) -> Bool {
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        return record.judgingEdition.rule(finding.code)?.scope != .document
            || (plan.presence + plan.absence).contains { $0.code == finding.code && $0.path == finding.path }
            || record.edition.problems(
                ofMerged: record.written, kind: record.kind, received: record.accounted, withRatesOf: catalogue.editions
            ).contains { $0.code == finding.code && $0.path == finding.path }
    }

    /// Returns what is held of a version of a record that no longer counts: an earlier one, or a cancelled one. It has
    /// no findings, but a value that never counted must not leave a cancelled register entry. `HoldingInputs` must
    /// have all that this reads of the record.
    func holds(of version: ReplacedVersion, of record: DescribedRecord) -> [Hold] {
        let unconfirmed = doubts(about: record, in: version).filter { hold in
            let finding = Law.Finding(code: hold.code, severity: .warning, path: hold.path)
            return !record.holdRows.contains { $0.confirms(finding, basis: basis(of: hold, in: version.values)) }
        }
        return unconfirmed
            + record.holdRows.filter { $0.state == .open }.compactMap { row in
                record.hold(for: row.finding, in: version.values).flatMap {
                    !row.isOfDocument || record.lacksAny(of: $0.doubtedFields) ? $0 : nil
                }
            }
    }

    /// Returns the values by which other cards may judge a card; nil if it is held. A search notice stays as it is
    /// stated, because its entry is open, and other cards must be able to end it.
    func evidence(of record: DescribedRecord) -> Values? {
        if record.holds.isEmpty || law.holding.noticeKinds.contains(record.kind.code) { return record.values }
        return record.holds.holdsCard ? nil : record.effective
    }
}
