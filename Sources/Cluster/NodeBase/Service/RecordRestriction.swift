import Accounts
import Contract
package import Law
package import Records
import StoreBase

extension PersonalRegister {
    /// True if an act has destroyed data of a record. A list must then read the whole record for its numbers.
    package func hasDestroyed(in record: RecordID) -> Bool { matters(of: record).contains { $0.state == .destroyed } }
}

/// Blocked and destroyed data of a record.
extension ReadRecord {
    /// Returns the values by which lists show and find the record.
    package func listed(_ catalogue: Catalogue) -> [FirstDocument] {
        documents.map { FirstDocument($0.entry, opened: $0.openedWrites, at: $0.stamp, catalogue) }
    }

    /// Returns the documents without the data that acts have closed. The keys may still exist.
    static func open(
        _ documents: [ReadDocument], _ closures: [PersonalRegister.Matter], _ kind: CardKind
    ) -> [ReadDocument] {
        guard !closures.isEmpty else { return documents }
        let open = withoutBlocks(documents, closures, kind)
        guard isLeftByAll(documents, closures.filter { $0.state == .destroyed }, kind) else { return open }
        return open.map { document in
            var document = document
            document.opened.removeAll { $0.slot == SealedBlock.numbersSlot }
            // Stored entries can have the numbers in clear.
            document.entry.writes.removeAll { kind.writtenNumbers.contains($0.field) }
            return document
        }
    }

    /// True if the last person of a record is destroyed. Courts publish their acts under the numbers of case and act,
    /// so these would name the person. A card that describes nobody and continues another one loses them with its text.
    static func isLeftByAll(
        _ documents: [ReadDocument], _ destroyed: [PersonalRegister.Matter], _ kind: CardKind
    ) -> Bool {
        let parts = destroyed.flatMap(\.parts).filter { $0.record == documents.first?.entry.record }
        guard !parts.isEmpty else { return false }
        var state = RecordState()
        for one in withoutBlocks(documents, destroyed, kind) {
            state.apply(one.entry, at: one.at, stamp: one.stamp, suspect: one.isSuspect, opened: one.openedWrites)
        }
        let values = Values(state.view(isSet: kind.accumulates).shownValues)
        guard kind.parties(in: values).isEmpty else { return false }
        let continuesCard = kind.fields.contains { field in
            if case .reference = field.type { field.isKey && values.text(field.number) != nil } else { false }
        }
        return parts.contains { $0.slot > 0 || continuesCard && $0.scope == .record }
    }

    /// Returns the lists in which the orders concern a person, and not only data before a correction.
    static func lists(
        of kind: CardKind, in documents: [ReadDocument], with orders: [PersonalRegister.Matter]
    ) -> [FieldNumber] {
        let parts = orders.flatMap(\.parts).filter { part in
            part.record == documents.first?.entry.record && part.hidesPerson(of: kind)
                && documents.contains { part.scope.includes($0.at, opens: $0.entry.act.opens) }
        }
        return Set(parts.compactMap { kind.listOfPersons(with: $0.slot)?.field }).sorted()
    }

    private static func withoutBlocks(
        _ documents: [ReadDocument], _ closures: [PersonalRegister.Matter], _ kind: CardKind
    ) -> [ReadDocument] {
        let rewritten = rewritten(in: documents, closures, kind)
        return documents.map { document in
            var document = document
            let (record, opens) = (document.entry.record, document.entry.act.opens)
            if closures.contains(where: { $0.includes(0, of: record, in: document.at, opens: opens) }) {
                document.hideClearTexts(of: kind)
            }
            document.opened.removeAll { block in
                closures.contains { $0.includes(block.slot, of: record, in: document.at, opens: opens) }
                    || rewritten.contains { $0.at == document.at && $0.slot == block.slot }
            }
            return document
        }
    }

    /// Returns the blocks in which corrections have written closed persons of lists anew.
    package static func rewritten(
        in documents: [ReadDocument], _ closures: [PersonalRegister.Matter], _ kind: CardKind
    ) -> [RewrittenPersons.Block] {
        RewrittenPersons(in: documents.listedPersons(kind)) { dot in
            guard let document = documents.first(where: { $0.at == dot.at }) else { return false }
            let (record, opens) = (document.entry.record, document.entry.act.opens)
            let parts = closures.flatMap(\.parts).filter {
                $0.record == record && $0.scope.includes(document.at, opens: opens)
            }
            // An act on former data leaves the elements that replaced them open.
            func isClosed(_ slot: UInt16) -> Bool { parts.contains { $0.slot == slot && $0.former == nil } }
            let open = document.opened.first { $0.writes.contains { $0.place == dot.place } }
            if let slot = open?.slot ?? parts.first(where: { $0.former == dot.place })?.slot { return isClosed(slot) }
            // The element is in a block that cannot be opened any more. The author of the correction could open it, so
            // its key was deleted.
            let opened = Set(document.opened.map(\.slot))
            return document.entry.blocks.contains { !opened.contains($0.slot) && isClosed($0.slot) }
        }.blocks
    }
}

extension RestrictionAnswer {
    package init(_ matter: PersonalRegister.Matter) {
        let isNamed = matter.state != .destroyed
        self.init(
            matter: isNamed ? UInt64(matter.number) : 0, state: matter.state.rawValue,
            act: isNamed ? matter.act.number : "", date: isNamed ? matter.act.date.text : "")
    }
}
