import Law
import Records
import StoreBase

/// Finds the blocks of one person in a list of persons, such as the suspects of a case.
///
/// The slot of the merged record counts all persons, and the slot of a block only those of its document. A correction
/// writes a person anew, so blocks with former data of the same person count, too.
struct PersonListBlocks {
    /// Blocks of the person. Empty if the list has nobody in this slot.
    let parts: [PersonalAct.Part]

    /// - Returns: nil if the slot belongs to a person outside of lists.
    init?(_ slot: UInt16, in stored: CentreReading.Record, _ kind: CardKind, _ law: NationLaw) {
        guard let (field, first) = kind.listOfPersons(with: slot) else { return nil }
        let view = law.view(of: stored.documents, as: kind, isSuspect: \.isSuspect)
        var present: [Value] = []
        for version in view[field]?.versions ?? []
        where !present.contains(version.value) {
            present.append(version.value)
        }
        let position = Int(slot) - Int(first)
        guard present.indices.contains(position) else {
            parts = []
            return
        }
        let person = present.remove(at: position)
        parts = ListedPerson(person, beside: present, in: field, of: kind).parts(in: stored.documents)
    }
}
