import Accounts
package import Records
import Roles
package import Storage

/// Corrections that put another person into the place of a blocked one.
extension CentrePersonalData {
    /// Correction after which a slot had another subject.
    private struct Replacement {
        var at: LogAddress
        var former: SubjectNumber
    }

    /// Returns the numbers of records in which a correction has replaced a person since the matter began, ascending.
    ///
    /// An act names slots, not persons. So a destruction would also take the data of the person who is there now.
    package func corrected(since matter: PersonalRegister.Matter) throws(StorageError) -> [Serial] {
        let parts = matter.parts.filter { $0.slot > 0 && $0.scope == .record }
        let known = try store.index.known(Set(parts.map(\.record)).sorted())
        var begun: UInt64?
        var corrected: [PersonalAct.Part] = []
        for part in parts {
            guard let anchor = known[part.record]?.opening.packed,
                let present = try store.subjects.slots(in: anchor)[part.slot]
            else { continue }
            for replacement in try replacements(of: part.slot, in: anchor) {
                if begun == nil, let at = try beginning(of: matter) { begun = try leaf(of: at) }
                guard let begun, let leaf = try leaf(of: replacement.at), leaf > begun else { continue }
                // The first one since then has the person whom the officer has blocked.
                if try isOther(replacement.former, than: present) { corrected.append(part) }
                break
            }
        }
        return try numbers(of: corrected)
    }

    /// Returns true if two subjects are other persons. A corrected card says something else, often about the same
    /// person.
    private func isOther(_ former: SubjectNumber, than present: SubjectNumber) throws(StorageError) -> Bool {
        try store.file.read { connection in
            let persons = try store.persons(connection)
            if try persons.person(of: former) == persons.person(of: present) { return false }
            let rows = store.subjectRows(connection)
            guard let one = try rows.known(former), let other = try rows.known(present) else { return true }
            // Papers and previous names of the former person can have stayed on the card.
            let (before, after) = (PersonGroup([one]), PersonGroup([other]))
            let different = before.comparison(with: after).different
            let isOther = different.contains(.name) || different.contains(.number) && different.contains(.birth)
            return isOther || !before.mayBe(after)
        }
    }

    /// Returns the replacements in a slot, in the order in which they were applied.
    private func replacements(of slot: UInt16, in anchor: Int64) throws(StorageError) -> [Replacement] {
        try store.file.read { connection in
            return try connection.rows(
                """
                SELECT amendment.at, former.subject FROM former
                JOIN amendment ON amendment.record = former.record AND amendment.place = former.place
                WHERE former.record = ? AND former.slot = ? ORDER BY former.place
                """,
                anchor, Int64(slot)
            ) {
                Replacement(
                    at: LogAddress(packed: $0.integer(0)),
                    former: SubjectNumber(UInt64($0.integer(1))))
            }
        }
    }

    /// Returns the address of the act that began a matter.
    func beginning(of matter: PersonalRegister.Matter) throws(StorageError) -> LogAddress? {
        try store.decisions().first { taken in
            guard case .personal(let act) = taken.decision.matter else { return false }
            return act.verb == .block && act.number == matter.number
        }?.at
    }

    /// Returns the place of an entry in the order in which the centre applied all entries. Nil for entries from before
    /// the tree over all logs, which is older than any matter.
    private func leaf(of at: LogAddress) throws(StorageError) -> UInt64? {
        if case .leaf(let leaf)? = try store.tree.place(of: at) { leaf } else { nil }
    }
}
