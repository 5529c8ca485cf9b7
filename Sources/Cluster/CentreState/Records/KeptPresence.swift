import Accounts
import Law
import Records
import Storage
import Wire

/// Keeps which destroyed fields each version of a card had filled in, if an account rule asks for that. An
/// inspection is about its subject only if the card has a BIN. Without this fact, the entry would be about nobody, and
/// the cancelled entry of a former subject would disappear.
extension PersonalDataErasure {
    /// - Parameter record: the record before the act closes these parts.
    func keepPresence(in parts: [PersonalAct.Part], of record: DescribedRecord, _ stored: CentreReading.Record) throws {
        let rules = law.catalogue.allAccountTypes.flatMap(\.rules).filter { $0.kind == record.kind.code }
        let fields = Set(rules.flatMap(\.fields)).filter { field in
            parts.contains { record.kind.placement(of: field) == .person(slot: $0.slot) }
        }
        guard !fields.isEmpty else { return }
        let versions = apply.preparer.formerVersions(of: record, stored.documents).map { ($0.from, $0.values) }
        let insert = try connection.statement("INSERT OR IGNORE INTO kept_fact(record, name, number) VALUES(?, ?, ?)")
        for (stamp, values) in versions + [(record.latest, record.values)] {
            for field in fields {
                try insert.run(
                    stored.anchor, "\(DestroyedRecordParts.presence) \(field) \(stamp.bits)", !values[field].isEmpty)
            }
        }
    }
}

extension DestroyedRecordParts {
    /// First word of the names in `kept_fact`. The number of the field and the stamp of the version follow.
    fileprivate static let presence = "has"

    /// Returns a version's values, and for each destroyed one a value that is present and equal to no other.
    func withPresence(_ values: Values, since stamp: Stamp, _ kind: CardKind) -> Values {
        var latest: [FieldNumber: (stamp: UInt64, isPresent: Bool)] = [:]
        for (name, fact) in facts {
            let words = name.split(separator: " ")
            guard words.count == 3, words[0] == Self.presence, let field = FieldNumber(words[1]),
                let own = UInt64(words[2]), own <= stamp.bits, own >= latest[field]?.stamp ?? 0
            else { continue }
            // A later version has its own values, unless the whole person is destroyed.
            let isClosed = parts.contains { $0.scope == .record && kind.placement(of: field) == .person(slot: $0.slot) }
            if isClosed || own == stamp.bits { latest[field] = (own, fact == .integer(1)) }
        }
        let lost = latest.filter { $0.value.isPresent && values[$0.key].isEmpty }.keys.sorted()
        return lost.isEmpty ? values : values.adding(lost.map { FieldValue(field: $0, value: .group([])) })
    }
}
