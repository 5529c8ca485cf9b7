import Accounts
import Law
package import Records
package import Storage
import StoreBase

extension CentreStore {
    /// Returns the number of an old verdict that can convict one of these persons, and opens no register entry because
    /// of a gap. A later complete verdict in the same case settles the question.
    package func incompleteVerdict(about persons: [UInt64]) throws(StorageError) -> Serial? {
        guard law.nation.senders.earlierRegisters > 0 else { return nil }
        let rules = catalogue.editions.flatMap(\.accountTypes).filter { !$0.convicted.isEmpty }.flatMap(\.rules)
        let kinds = Set(rules.filter { $0.act != nil }.map(\.kind)).sorted()
        return try file.read { connection -> Serial? in
            let reading = CentreReading(store: self, connection: connection)
            let preparer = self.preparer(salts: AuthorSalts())
            for person in persons {
                let members = try self.persons(connection).members(of: SubjectNumber(person))
                var verdicts: [(number: Serial, card: DescribedRecord)] = []
                for anchor in try kinds.flatMap({ try reading.records(of: $0, about: members, in: 1, .present) }) {
                    guard let stored = try reading.record(anchor), let card = try reading.describe(stored, preparer),
                        !card.isCancelled
                    else { continue }
                    verdicts.append((stored.number, card))
                }
                for (number, card) in verdicts where card.mayHideConviction {
                    if !verdicts.contains(where: { $0.card.settles(card) }) { return number }
                }
            }
            return nil
        }
    }
}

extension DescribedRecord {
    fileprivate var mayHideConviction: Bool {
        guard legacyDay != nil, !claims.contains(where: { $0.effect == .open && $0.withdrawn == nil }) else {
            return false
        }
        return !edition.registerGaps(in: written, kind: kind, received: accounted) { type, rule in
            if case .open = rule.effect { !type.convicted.isEmpty } else { false }
        }.isEmpty
    }

    fileprivate func settles(_ other: DescribedRecord) -> Bool {
        guard let field = kind.field(role: .caseNumber)?.number, let number = values.text(field) else { return false }
        return number == other.values.text(field) && counted >= other.counted && !claims.isEmpty && !mayHideConviction
    }
}
