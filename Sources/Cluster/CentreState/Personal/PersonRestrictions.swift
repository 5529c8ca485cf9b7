package import Accounts
package import Records
package import Storage
import StoreBase

extension CentrePersonalData {
    /// Returns the blocks in force that hide these persons, ascending. Such a block closes a slot of the person in at
    /// least one record. Blocks of others in the same records do not count, and neither do those of former values.
    ///
    /// - Parameter subjects: any subjects of the persons.
    package func blocks(of subjects: [SubjectNumber]) throws(StorageError) -> [PersonalRegister.Matter] {
        guard store.lawInForce.current.personal.hasBlocked else { return [] }
        return try store.file.read { connection in
            let members = try store.persons(connection).members(of: subjects)
            let select = try connection.statement("SELECT record FROM link WHERE subject = ?")
            var anchors: Set<Int64> = []
            for member in members {
                select.bind(Int64(member.number))
                while try select.next() { anchors.insert(select.integer(0)) }
            }
            let reading = CentreReading(store: store, connection: connection)
            var found: [UInt32: PersonalRegister.Matter] = [:]
            for anchor in anchors {
                let blocks = try store.subjects.closures(of: anchor, reading).filter { $0.state == .blocked }
                guard !blocks.isEmpty, let line = try line(anchor, connection, isWanted: members.contains) else {
                    continue
                }
                for block in blocks where block.closesPerson(in: line.parts) { found[block.number] = block }
            }
            return found.values.sorted { $0.number < $1.number }
        }
    }

    /// Returns all subjects of the persons whom blocks in force hide.
    package func blockedSubjects() throws(StorageError) -> Set<SubjectNumber> {
        let parts = store.lawInForce.current.personal.blocked.flatMap(\.parts)
        let anchors = try records(of: parts).map(\.anchor)
        let named = try store.file.read { connection -> Set<SubjectNumber> in
            let reading = CentreReading(store: store, connection: connection)
            return Set(try anchors.flatMap { try reading.subjects(of: $0).values })
        }
        var blocked: Set<SubjectNumber> = []
        for subject in named where try !blocks(of: [subject]).isEmpty {
            blocked.formUnion(try store.file.read { try store.persons($0).members(of: [subject]) })
        }
        return blocked
    }
}

extension PersonalRegister.Matter {
    /// Returns true if the matter closes one of these parts of a person. An act from before a record shared its id
    /// names the whole record.
    fileprivate func closesPerson(in own: [PersonalAct.Part]) -> Bool {
        own.contains { part in
            part.slot > 0 && (parts.contains(part) || parts.contains(.init(record: part.record, slot: part.slot)))
        }
    }
}
