import Law
import Records

/// Corrections that are empty, or remove values that the record does not have.
extension ShownRecord {
    /// - Parameter wholeLists: lists that the correction states completely, which resolves their conflicts.
    func isUnchanged(by changes: [FieldChange], wholeLists: [FieldNumber]) -> Bool {
        changes.allSatisfy(removesAbsentValue) && !wholeLists.contains { view[$0]?.isDiscrepancy == true }
    }

    /// Adds the mark with which a correction reopens no step of a proceeding, and conflicts with no cancellation.
    func markingNoEffect(_ writes: [Write]) -> [Write] {
        guard let opening = documents.first(where: \.entry.act.opens) else { return writes }
        let mark = Dot(at: opening.at, place: Dot.placeOfCleaning)
        return writes + [Write(field: RecordField.cancelled, place: UInt16(writes.count), value: nil, replaces: [mark])]
    }

    /// Refuses the removal of a value that may only seem absent, because this node cannot decrypt it.
    func problemOfUnreadRemoval(in correction: CheckedDocument) -> Problem? {
        guard hasUnreadBlocks else { return nil }
        let kind = correction.kind
        let removal = correction.changes.first {
            removesAbsentValue($0) && (kind.placement(of: $0.field) != .clear || kind.writtenNumbers.contains($0.field))
        }
        guard let removal else { return nil }
        return Problem(
            code: "V011", path: kind.field(removal.field)?.path ?? "",
            message: Labels(
                en: "this node cannot read part of the record, so it cannot remove this value",
                kk: "бұл торап жазбаның бір бөлігін оқи алмайды, сондықтан бұл мәнді алып тастай алмайды",
                ru: "этот узел не может прочитать часть записи, поэтому не может убрать это значение"),
            remedy: Labels(
                en: "tell the operator, and repeat the correction when the record is readable",
                kk: "операторға хабарлап, жазба оқылатын болғанда түзетуді қайталаңыз",
                ru: "сообщите оператору и повторите исправление, когда запись станет доступна"))
    }

    private func removesAbsentValue(_ change: FieldChange) -> Bool {
        change == .clear(change.field) && view[change.field] == nil
    }
}
