import Law
import Records
import Roles
import Storage
import Synchronization

/// Parts of acts on personal data, for records that have one id.
///
/// An act names the id that stands in the entries, because all nodes look for it. If several records have this id, the
/// act names their entries one by one. So it closes nothing in the records of others.
extension PersonalAct.Part {
    /// Returns this part for each entry of a record that it concerns.
    func apart(in documents: [CentreDocument]) -> [PersonalAct.Part] {
        if case .entry = scope { return [self] }
        return documents.filter { document in
            scope.includes(document.at, opens: document.entry.act.opens)
                && document.entry.blocks.contains { $0.slot == slot }
        }.map { PersonalAct.Part(record: record, slot: slot, scope: .entry($0.at), former: former) }
    }
}

extension [PersonalAct.Part] {
    /// Returns the parts that concern one of several records with the same id.
    ///
    /// - Parameters:
    ///   - documents: all entries of the record.
    ///   - isFirst: true if the common id leads to this record. Acts from before the id was shared mean it.
    func concerning(_ documents: [CentreDocument], isFirst: Bool) -> [PersonalAct.Part] {
        let addresses = Set(documents.map(\.at))
        return filter { part in
            if case .entry(let at) = part.scope { addresses.contains(at) } else { isFirst }
        }
    }

    /// Returns the parts with the whole record in place of all its entries. The person then has no data left there, and
    /// keeps the slot without a name.
    func whole(in documents: [CentreDocument], _ kind: CardKind) -> [PersonalAct.Part] {
        var parts = self
        for slot in Set(map(\.slot)).sorted() {
            let isOfOnePerson = slot == 0 || kind.fields.contains { $0.placement == .person(slot: slot) }
            let left = documents.contains { document in
                document.entry.blocks.contains { $0.slot == slot }
                    && !contains { $0.slot == slot && $0.former == nil && $0.scope == .entry(document.at) }
            }
            guard isOfOnePerson, !left, let first = first(where: { $0.slot == slot }) else { continue }
            parts.removeAll { $0.slot == slot }
            parts.append(PersonalAct.Part(record: first.record, slot: slot))
        }
        return parts
    }
}

extension CentrePersonalData {
    /// Returns the records that parts of an act concern, with their parts.
    func records(of parts: [PersonalAct.Part]) throws(StorageError) -> [(anchor: Int64, parts: [PersonalAct.Part])] {
        let names = store.names.withLock { $0 }
        var found: [(anchor: Int64, parts: [PersonalAct.Part])] = []
        for (record, own) in Dictionary(grouping: parts, by: \.record).sorted(by: { $0.key < $1.key }) {
            let ids = names.ids(of: record)
            let known = try store.index.known(ids)
            for id in ids {
                guard let anchor = known[id]?.opening.packed else { continue }
                guard ids.count > 1 else {
                    found.append((anchor, own))
                    continue
                }
                let stored = try store.file.read { try CentreReading(store: store, connection: $0).record(anchor) }
                let concerned = own.concerning(stored?.documents ?? [], isFirst: id == record)
                if !concerned.isEmpty { found.append((anchor, concerned)) }
            }
        }
        return found
    }
}

extension PersonalDataErasure {
    /// Returns the stored records that parts with one record id concern, with their parts.
    func records(_ id: RecordID, _ parts: [PersonalAct.Part]) throws -> [(anchor: Int64, parts: [PersonalAct.Part])] {
        let ids = apply.preparer.names.ids(of: id)
        return try ids.compactMap { one in
            guard let anchor = try apply.known(one)?.opening.packed else { return nil }
            return ids.count == 1 ? (anchor, parts) : (anchor, try own(parts, of: anchor, isFirst: one == id))
        }.filter { !$0.parts.isEmpty }
    }

    /// Returns the parts that concern this record, of parts with an id that several records have.
    func own(_ parts: [PersonalAct.Part], of anchor: Int64, isFirst: Bool) throws -> [PersonalAct.Part] {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor), let kind = law.kind(of: stored) else {
            return []
        }
        return parts.concerning(stored.documents, isFirst: isFirst).whole(in: stored.documents, kind)
    }
}
