import Accounts
import Law
import Records
import Storage
import StoreBase
import Wire

/// Relinks the cards of a person whose data was destroyed at level 3. Release 4 gave each such card its own subject.
///
/// No row records which cards belong together. But level 3 numbered the persons of one destruction consecutively, and
/// each person's first card has kept that number. A restriction case therefore had one person if its lowest number has
/// no neighbour.
struct DestroyedSubjectRepair: ApplyComponent {
    let apply: CentreApply

    /// Changes only who is on the cards. The derivation after the migration writes facts and accounts.
    func join() throws {
        let cards = try connection.rows(
            """
            SELECT DISTINCT party.record, party.subject FROM closed CROSS JOIN party ON party.record = closed.record
            CROSS JOIN subject ON subject.number = party.subject WHERE subject.matter = 0
            """
        ) { (anchor: $0.integer(0), subject: $0.integer(1)) }
        var subjects: [UInt32: Set<Int64>] = [:]
        /// Matters that share a record. Its subjects can belong to either.
        var mixed: Set<UInt32> = []
        for card in cards {
            guard case .document(let document) = try apply.reading.entry(LogAddress(packed: card.anchor)).body
            else { continue }
            let matters = law.nation.personal.closures(of: document.record).filter { $0.state == .destroyed }
            for matter in matters { subjects[matter.number, default: []].insert(card.subject) }
            if matters.count > 1 { mixed.formUnion(matters.map(\.number)) }
        }
        let known = Set(cards.map(\.subject))
        for (matter, own) in subjects.sorted(by: { $0.key < $1.key }) where !mixed.contains(matter) {
            guard let first = own.min() else { continue }
            // A neighbour without cards can be a second person of this matter.
            let hasOthers = try [first - 1, first + 1].contains { number in
                try own.contains(number)
                    || !known.contains(number)
                        && connection.holds("SELECT 1 FROM subject WHERE number = ? AND matter = 0", number)
            }
            if !hasOthers { try move(cards.filter { $0.subject != first && own.contains($0.subject) }, to: first) }
        }
    }

    private func move(_ cards: [(anchor: Int64, subject: Int64)], to subject: Int64) throws {
        for card in cards {
            for table in ["party", "link"] {
                try connection.statement("UPDATE OR REPLACE \(table) SET subject = ? WHERE record = ? AND subject = ?")
                    .run(subject, card.anchor, card.subject)
            }
        }
    }
}
