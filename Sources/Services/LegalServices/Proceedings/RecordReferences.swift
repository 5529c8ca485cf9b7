import Accounts
import CentreState
package import Contract
package import Law
package import NodeBase
import Records

/// Meaning of references, as far as a node holds the cards. Voters use the same `NumberedCard` when they derive rows.
extension ProceedingStore {
    /// Returns the name, `SENDER/DOCUMENT`, of the card that a number means in a field. Returns any other text, and the
    /// number of a card that this node lacks, as it is.
    package func name(meantBy text: String, in field: Field) throws(NodeError) -> String {
        let card = try NumberedCard.find(text) { number throws(NodeError) in
            let opening = try record(numbered: number).map(named)?.documents.first(where: \.entry.act.opens)
            return opening.map { NumberedCard(entry: $0.entry, author: $0.at.author) }
        }
        guard let name = card?.name(for: field, in: catalogue) else { return text }
        return name.sender + "/" + name.document
    }

    /// Returns the name of the card that a field of a record means; nil if the field is empty.
    func name(in field: FieldNumber, of record: ReadRecord) throws(NodeError) -> String? {
        guard let text = named(record).values.text(field), let field = record.kind.field(field) else { return nil }
        return try name(meantBy: text, in: field)
    }

    /// Returns the record that a field of a record means; nil if the field is empty, or if this node lacks the record.
    func record(in field: FieldNumber, of record: ReadRecord) throws(NodeError) -> ReadRecord? {
        let held = try name(in: field, of: record).flatMap(Drafter.identity(named:)).flatMap(self.record(of:))
        guard let held, held.sharesID, let text = record.values.text(field) else { return held }
        if let numbered = try self.record(withIDOf: held, numbered: text) { return numbered }
        return try self.record(withIDOf: held, meantBy: record.documents[0].at.author)
    }

    /// Returns the record that a number selects among those with one id; nil for any other text.
    func record(withIDOf held: ReadRecord, numbered text: String) throws(NodeError) -> ReadRecord? {
        guard held.sharesID, PrintedNumbers.isNumber(text) else { return nil }
        let found = try record(numbered: AccountNumber(text).map { ConfirmedNumber($0.serial).text } ?? text)
        return found?.documents[0].entry.record == held.documents[0].entry.record ? found : nil
    }

    /// Returns the numbers of the records that the references of a record mean.
    package func references(of record: ReadRecord) throws(NodeError) -> [RecordAnswer.Reference] {
        var references: [RecordAnswer.Reference] = []
        for field in record.kind.fields where field.namesRecord {
            guard let other = try self.record(in: field.number, of: record) else { continue }
            references.append(RecordAnswer.Reference(field: field.path, number: other.number))
        }
        return references
    }
}

extension ReadRecord {
    /// Confirmed number, or else the provisional one.
    package var number: String { confirmed.map { ConfirmedNumber($0).text } ?? provisional(of: documents[0]) }

    /// Numbers by which other cards can name the record.
    package var numbers: [String] { documents.map(provisional) + (confirmed == nil ? [] : [number]) }
}
