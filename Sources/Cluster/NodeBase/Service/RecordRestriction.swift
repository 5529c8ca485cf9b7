import Contract
package import Law
package import Records
import TerritoryShard

/// Blocked and destroyed data of a record.
extension ReadRecord {
    /// Returns the documents without the data that acts have closed. The keys may still exist.
    static func open(
        _ documents: [ReadDocument], _ closures: [PersonalRegister.Matter], _ kind: CardKind
    ) -> [ReadDocument] {
        guard !closures.isEmpty else { return documents }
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
        self.init(
            matter: UInt64(matter.number), state: matter.state.rawValue, act: matter.act.number,
            date: matter.act.date.text)
    }
}
