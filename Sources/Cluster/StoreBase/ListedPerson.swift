import Accounts
package import Law
package import Records

/// Document with the blocks that this node could open.
package protocol OpenedDocument {
    var at: LogAddress { get }
    var stamp: Stamp { get }
    var entry: DocumentEntry { get set }
    var opened: [OpenedBlock] { get set }
    /// Cache for the document's record. Only that of the first document is used.
    var memory: RecordMemory? { get }
}

extension OpenedDocument {
    package var memory: RecordMemory? { nil }
}

extension Array where Element: OpenedDocument {
    /// Returns the open blocks that hold persons of lists. The documents are all those of one record.
    package func listedPersons(_ kind: CardKind) -> [RewrittenPersons.Block] {
        resolvingNames.flatMap { document in
            document.opened.compactMap { block in
                block.writes.first { kind.isListOfPersons($0.field) }.map {
                    RewrittenPersons.Block(at: document.at, slot: block.slot, person: $0)
                }
            }
        }
    }
}

extension CardKind {
    /// Returns the list of persons to which a slot belongs, with its first slot. Nil for a person with a slot of their
    /// own.
    package func listOfPersons(with slot: UInt16) -> (field: FieldNumber, first: UInt16)? {
        for field in fields {
            if case .person(slot) = field.placement { return nil }
        }
        for field in fields {
            if case .eachPerson(let first) = field.placement, first <= slot { return (field.number, first) }
        }
        return nil
    }
}

/// Person in a list of persons, such as a suspect of a case.
///
/// Each document seals each person of a list apart. A correction writes a person anew, so several blocks can hold data
/// of the same person.
package struct ListedPerson {
    private let person: Value
    private let others: [Value]
    private let list: FieldNumber
    private let kind: CardKind

    /// - Parameters:
    ///   - person: present element of the list.
    ///   - others: other present elements.
    package init(_ person: Value, beside others: [Value], in list: FieldNumber, of kind: CardKind) {
        self.person = person
        self.others = others
        self.list = list
        self.kind = kind
    }

    /// Returns the parts of an act about the present and the former data of the person.
    ///
    /// - Parameter areFormer: true if a correction replaces the present element, and the person stays in the list.
    package func parts(in documents: [some OpenedDocument], areFormer: Bool = false) -> [PersonalAct.Part] {
        let persons = documents.listedPersons(kind).filter { $0.person.field == list }
        let openings = Set(documents.filter(\.entry.act.opens).map(\.at))
        let foreign = replacedByOthers(among: persons, openings: openings)
        let own = blocks(among: persons, foreign)
        var parts: [PersonalAct.Part] = []
        for document in documents {
            for block in own where block.at == document.at {
                // Otherwise the act would also close what the other person's correction has written.
                let isFormer = areFormer || foreign.contains(block)
                // A sender can repeat the document with somebody else in this place of the list.
                let isContested = persons.contains {
                    openings.contains($0.at) && $0.slot == block.slot && $0.person.value != block.person.value
                }
                let part = PersonalAct.Part(
                    record: document.entry.record, slot: block.slot,
                    scope: document.entry.act.opens && !isContested ? .openings : .entry(document.at),
                    former: isFormer ? block.person.place : nil)
                if !parts.contains(part) { parts.append(part) }
            }
        }
        return parts
    }

    /// Returns the elements that other present persons have replaced, directly or through other corrections.
    ///
    /// - Parameter openings: documents that open the record. Their equal elements count as one.
    private func replacedByOthers(
        among blocks: [RewrittenPersons.Block], openings: Set<LogAddress>
    ) -> Set<RewrittenPersons.Block> {
        var found: Set<RewrittenPersons.Block> = []
        var last = blocks.filter { $0.person.value.map(others.contains) ?? false }
        while !last.isEmpty {
            let origins = Set(last.flatMap(\.person.replaces))
            let replaced = blocks.filter { origins.contains(Dot(at: $0.at, place: $0.person.place)) }
            let copied = replaced.filter { openings.contains($0.at) }.map(\.person.value)
            last = blocks.filter { block in
                let isCopy = openings.contains(block.at) && copied.contains(block.person.value)
                return (isCopy || replaced.contains(block)) && !found.contains(block)
            }
            found.formUnion(last)
        }
        return found
    }

    /// Returns the present element of the person, and former ones.
    ///
    /// - Parameter foreign: elements that other persons have replaced. A common name or birth date does not make them
    ///   former data of this person.
    private func blocks(
        among persons: [RewrittenPersons.Block], _ foreign: Set<RewrittenPersons.Block>
    ) -> [RewrittenPersons.Block] {
        let identity = SubjectIdentity(person, of: list, kind)
        let neighbours = others.compactMap { SubjectIdentity($0, of: list, kind) }
        var left = persons
        var found: [RewrittenPersons.Block] = []
        func take(_ isOwn: (RewrittenPersons.Block) -> Bool) -> [RewrittenPersons.Block] {
            let own = left.filter(isOwn)
            left.removeAll(where: own.contains)
            found += own
            return own
        }
        var last = take { block in
            guard let value = block.person.value, !others.contains(value) else { return false }
            if value == person { return true }
            let former = SubjectIdentity(value, of: list, kind)
            let hasOwnNumber = former?.number != nil && former?.number == identity?.number
            return (hasOwnNumber || !foreign.contains(block))
                && Self.isFormer(former, of: identity, beside: neighbours)
        }
        // Former data that were destroyed name nobody any more. Only the element that replaced them leads there.
        while !last.isEmpty {
            let origins = Set(last.flatMap(\.person.replaces))
            last = take { origins.contains(Dot(at: $0.at, place: $0.person.place)) }
        }
        return found
    }

    /// Returns true if a replaced element was about the person.
    private static func isFormer(
        _ former: SubjectIdentity?, of own: SubjectIdentity?, beside others: [SubjectIdentity]
    ) -> Bool {
        guard let former, let own, own.isCorrection(of: former) else { return false }
        return former.number == nil || former.number == own.number || !others.contains { $0.number == former.number }
    }
}
