import Law
import Records
import Storage
import StoreBase
import Wire

/// Decides whether a destruction order covers a record that the order does not list.
///
/// An order covers the records first registered before it, whenever they arrive. A later record
/// concerns a new event, so restricting it would hide data that the order never considered.
struct DestructionScope: ApplyComponent {
    let apply: CentreApply

    func includes(_ anchor: Int64, in matter: PersonalRegister.Matter) throws -> Bool {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor), let record = try reading.describe(stored, apply.preparer)
        else { return true }
        // A card of an earlier register counts on its own day. An act that a recovered centre has decided again keeps
        // its day, but not its stamp.
        guard record.counted == matter.day else { return record.counted < matter.day }
        let stamp = try CentreErasures.stamps(of: law.nation.personal, connection)[matter.number]
        return stamp.map { record.accepted < $0 } ?? true
    }
}
