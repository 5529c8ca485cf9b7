import Law
import NodeBase
import Records
import StoreBase

/// Record as an officer with the reach `found` sees it: with the persons of the officer's searches, and no others.
extension ReadRecord {
    /// Returns the record with the present data of some persons. Their former data are left out, because a correction
    /// can have replaced somebody else.
    ///
    /// - Parameters:
    ///   - slots: slots of the persons who stay.
    ///   - whole: present values in which hidden persons of lists keep their places, as slots count them.
    ///   - hasOthers: true to leave out the free text, which can name the other persons of the card.
    func keeping(_ slots: Set<UInt16>, of whole: Values, hasOthers: Bool) -> ReadRecord {
        let replaced = Set(documents.flatMap { $0.entry.writes + $0.openedWrites }.flatMap(\.replaces))
        func stays(_ write: Write, at address: LogAddress) -> Bool {
            guard let value = write.value else { return true }
            switch kind.field(write.field)?.placement {
            case .person(let slot)?:
                return slots.contains(slot) && !replaced.contains(Dot(at: address, place: write.place))
            case .eachPerson(let first)?:
                let position = whole[write.field].map(\.value).firstIndex(of: value)
                return position.map { slots.contains(UInt16(clamping: Int(first) + $0)) } ?? false
            default: return false
            }
        }
        var record = self
        for (place, document) in documents.enumerated() {
            record.documents[place].opened = document.opened.compactMap { block in
                if block.slot == SealedBlock.numbersSlot { return block }
                if block.slot == 0 { return hasOthers ? nil : block }
                var block = block
                block.writes.removeAll { !stays($0, at: document.at) }
                return block
            }
        }
        return record
    }
}
