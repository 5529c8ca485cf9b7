import CentreState
import Law
import Records
import Roles
import StoreBase
import TerritoryShard
import Wire

/// Document entry of a record, decoded, with the blocks that could be opened.
struct ReadEntry: OpenedDocument {
    var at: LogAddress
    var stamp: Stamp
    var document: DocumentEntry
    var opened: [OpenedBlock] = []

    init?(_ at: LogAddress, bytes: [UInt8]) {
        guard let entry = try? EntryCodec.decode(bytes), case .document(let document) = entry.body else { return nil }
        (self.at, stamp, self.document) = (at, entry.stamp, document)
    }

    init(_ document: CentreDocument) {
        (at, stamp, self.document, opened) = (document.at, document.stamp, document.entry, document.opened)
    }

    var entry: DocumentEntry {
        get { document }
        set { document = newValue }
    }

    var opens: Bool { document.act.opens }

    /// Returns true if all blocks were opened, except those that these matters close.
    func isOpen(except closures: [PersonalRegister.Matter]) -> Bool {
        document.blocks.allSatisfy { block in
            opened.contains { $0.slot == block.slot }
                || closures.contains { $0.includes(block.slot, of: document.record, in: at, opens: opens) }
        }
    }
}

extension CardKind {
    /// Returns the fields that can have data which these matters close.
    func fields(in closures: [PersonalRegister.Matter], of record: RecordID) -> Set<FieldNumber> {
        let slots = closures.flatMap(\.parts).filter { $0.record == record }.map(\.slot)
        guard !slots.isEmpty else { return [] }
        return Set(
            fields.filter { field in
                switch field.placement {
                case .text: slots.contains(0)
                case .person(let slot): slots.contains(slot)
                case .eachPerson(let first): slots.contains { $0 >= first }
                default: false
                }
            }.map(\.number))
    }
}

extension [ReadEntry] {
    /// Record as the product merges these entries.
    var merged: RecordView? {
        guard let first = first(where: \.opens), let kind = Papers.kind(first.document) else { return nil }
        return resolvingNames.merged(as: kind)
    }
}
