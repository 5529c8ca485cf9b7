package import Law
import Records
import Reports
package import StoreBase
package import Vault

/// Row that a record has in the centre's fact table, derived without a store. A territory counts its own cards so.
package final class CountedCard: CardFacts, Sendable {
    private let card: CardKind
    private let values: Values
    private let day: Day
    private let territory: String
    private let sender: String
    package let isLate: Bool

    private init(_ record: DescribedRecord, territory: String) {
        (card, values, day) = (record.kind, record.values, record.counted)
        (self.territory, sender, isLate) = (territory, record.sender, record.isLate)
    }

    package var kind: String { card.code }

    package func value(_ column: FactColumn) -> FactValue {
        switch column {
        case .accountingDay: return .integer(Int64(day.number))
        case .territory: return .text(territory)
        case .sender: return .text(sender)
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
        package func card(of documents: [some OpenedDocument], accounted: Day, stepValues: [FieldValue] = [])
            -> CountedCard?
        {
            let own = documents.map {
                CentreDocument(
                    at: $0.at, stamp: $0.stamp, isSuspect: false, entry: $0.entry, opened: $0.opened,
                    confirmed: Serial(year: 0, serial: 0))
            }
            guard let record = preparer.merge(own, accounted: accounted, stepValues: stepValues), record.hasFactRow
            else { return nil }
            return CountedCard(record, territory: preparer.law.region(of: record, openedBy: territory))
        }
    }
}
