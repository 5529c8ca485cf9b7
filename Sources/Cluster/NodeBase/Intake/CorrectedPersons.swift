import Accounts
import Law
import Records

extension CardKind {
    /// Returns the writes of a correction with the origin of each corrected person in a list.
    ///
    /// The new element also names the dots of the element that it replaces. So a later act on the person reaches both.
    ///
    /// - Parameters:
    ///   - shown: record as the author of the correction saw it.
    ///   - earlier: elements that each element has replaced. The new element names them, too. Otherwise nothing would
    ///     lead to them once the elements between are destroyed.
    func namingOrigins(
        _ writes: [Write], in shown: Records.RecordView, earlier: [Dot: [Dot]] = [:]
    ) -> [Write] {
        var removed: [(person: SubjectIdentity, write: Write)] = []
        for write in writes where write.value == nil && !write.isStatementMark && isListOfPersons(write.field) {
            let former = shown[write.field]?.versions.first { write.replaces.contains($0.dot) }?.value
            if let former, let person = SubjectIdentity(former, of: write.field, self) {
                removed.append((person, write))
            }
        }
        guard !removed.isEmpty else { return writes }
        return writes.map { write in
            guard let value = write.value, isListOfPersons(write.field),
                let person = SubjectIdentity(value, of: write.field, self),
                let origin = removed.firstIndex(where: {
                    $0.write.field == write.field && person.isCorrection(of: $0.person)
                })
            else { return write }
            var write = write
            var origins = removed.remove(at: origin).write.replaces
            var next = 0
            while next < origins.count {
                origins += (earlier[origins[next]] ?? []).filter { !origins.contains($0) }
                next += 1
            }
            write.replaces = origins
            return write
        }
    }
}

extension ShownRecord {
    /// Returns the lists with a destroyed person that a correction states completely, with a person whom they lack.
    ///
    /// Nothing is left to recognise the destroyed person, and a sender that repeats its list would bring the data back.
    func lists(mayRegainDestroyedBy correction: CheckedDocument) -> Set<FieldNumber> {
        let lists = correction.wholeLists.filter { list in
            guard let destroyed = destroyedPersons[list] else { return false }
            func identities(_ values: [Value]) -> [SubjectIdentity] {
                values.compactMap { SubjectIdentity($0, of: list, correction.kind) }
            }
            let (stated, remaining) = (correction.elements(of: list), view.persons(in: list).subtracting(destroyed))
            var removed = identities(view.elements(of: list).filter { remaining.contains($0) && !stated.contains($0) })
            for person in identities(stated.filter { !remaining.contains($0) }) {
                guard let origin = removed.firstIndex(where: person.isCorrection) else { return true }
                removed.remove(at: origin)
            }
            return false
        }
        return Set(lists)
    }
}

extension Records.RecordView {
    /// Returns the elements of a list, and those of the other lists in its conflict.
    func persons(in list: FieldNumber) -> Set<Value> {
        Set(elements(of: list) + (self[list]?.conflict.flatMap(\.values) ?? []))
    }
}
