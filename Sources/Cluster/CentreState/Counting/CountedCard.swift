package import Law
package import Records
import Reports
package import StoreBase
package import Vault

/// Row that a record has in the centre's fact table, derived without a store. A territory counts its own cards so.
package final class CountedCard: CardFacts, Sendable {
    private let card: CardKind
    private let values: Values
    private let document: String
    package let day: Day
    package let territory: String
    package let sender: String
    /// The facts lack the held values. A card that is held as a whole must not be counted.
    package let holds: [Hold]
    package let isLate: Bool

    private init(_ record: DescribedRecord, territory: String) {
        (card, values, day) = (record.kind, record.effective, record.counted)
        (document, holds) = (record.document, record.holds)
        (self.territory, sender, isLate) = (territory, record.sender, record.isLate)
    }

    package var kind: String { card.code }

    package func value(_ column: FactColumn) -> FactValue {
        switch column {
        case .accountingDay: return .integer(Int64(day.number))
        case .territory: return .text(territory)
        case .sender: return .text(sender)
        case .cardName: return .text(sender + "/" + document)
        case .isLate: return .integer(isLate ? 1 : 0)
        default:
            let stored = fact(column.name)
            guard let name = column.clockRegion, case .integer(let moment) = stored else { return stored }
            let region: String? = if case .text(let code) = fact(name) { code } else { nil }
            return .integer(Int64(RegionTime.day(of: moment, in: region).number))
        }
    }

    private func fact(_ name: String) -> FactValue {
        card.factColumns.first { $0.name == name }.map { card.fact($0, of: values) } ?? .absent
    }

    /// Merges records with the code that the centre's applier uses.
    package struct Reader: Sendable {
        private let preparer: CentrePreparer
        private let territory: String

        package init(of territory: String, _ law: NationLaw, blind: BlindIndexKey, opening: any BlockDecryptor) {
            self.territory = territory
            preparer = CentrePreparer(
                law: CentreLaw(law, persons: .present), blind: blind, opening: opening, salts: AuthorSalts())
        }

        /// Returns nil for a cancelled record and for a zero report.
        ///
        /// - Parameters:
        ///   - findings: open findings of the record.
        ///   - unjudged: documents that the centre has not confirmed, so that the findings do not cover them.
        package func card(
            of documents: [some OpenedDocument], accounted: Day, stepValues: [FieldValue] = [],
            findings: [Law.Finding] = [], unjudged: [LogAddress] = []
        ) -> CountedCard? {
            let own = documents.map {
                CentreDocument(
                    at: $0.at, stamp: $0.stamp, isSuspect: false, entry: $0.entry, opened: $0.opened,
                    confirmed: Serial(year: 0, serial: 0))
            }
            func merge(_ documents: [CentreDocument], _ findings: [Law.Finding]) -> DescribedRecord? {
                preparer.merge(
                    documents, accounted: accounted, stepValues: stepValues, holds: .stored(findings.map(HoldRow.init)))
            }
            guard var record = merge(own, findings), record.isCounted, record.isOpened, !record.isCancelled
            else { return nil }
            if !unjudged.isEmpty {
                let judged = merge(own.filter { !unjudged.contains($0.at) }, []).map { preparer.doubts(about: $0) }
                var now = preparer.doubts(about: record)
                let isNew = own.allSatisfy { unjudged.contains($0.at) }
                if isNew, let hold = preparer.law.nation.senderHold(of: record.sender, on: record.kind) {
                    now.append(hold)
                }
                let expected = Self.expected(findings, judged: judged ?? [], now: now)
                if expected != findings { record = merge(own, expected) ?? record }
            }
            return CountedCard(record, territory: preparer.law.region(of: record, openedBy: territory))
        }

        /// Returns the findings that will be open once the centre has all documents. A doubt that the centre has seen,
        /// and about which no finding is open, was confirmed.
        private static func expected(_ open: [Law.Finding], judged: [Hold], now: [Hold]) -> [Law.Finding] {
            func has(_ holds: [Hold], _ finding: Law.Finding) -> Bool {
                holds.contains { $0.code == finding.code && $0.path == finding.path }
            }
            let new = now.filter { !judged.contains($0) }
            return open.filter { !has(new, $0) && (has(now, $0) || !has(judged, $0)) }
                + new.map { Law.Finding(code: $0.code, severity: .warning, path: $0.path) }
        }
    }
}
