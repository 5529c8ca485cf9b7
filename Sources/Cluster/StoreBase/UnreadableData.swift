package import Law
package import Records

/// Reason why encrypted data is unreadable, although no official order made it inaccessible.
package enum UnreadableCause: Hashable, Sendable, CustomStringConvertible {
    case missingKey
    /// The node lacks the edition whose dictionary compressed the block, or that has the card's kind.
    case unknownEdition(Day)
    /// AES-GCM cannot tell a wrong key from a changed byte.
    case notAuthentic
    /// The entry itself does not decode, for the given reason.
    case undecodable(String)

    package var description: String {
        switch self {
        case .missingKey: "its key is missing"
        case .unknownEdition(let day): "the edition of \(day.text) is missing"
        case .notAuthentic: "its key is wrong, or a byte has changed"
        case .undecodable(let reason): "it cannot be decoded: \(reason)"
        }
    }
}

extension BlockDecryptor {
    /// Returns the reason why a block did not open.
    ///
    /// - Parameter document: nil for a block of an access entry.
    package func cause(
        of block: SealedBlock, in document: DocumentEntry?, by author: AuthorNumber, _ catalogue: Catalogue
    ) -> UnreadableCause {
        if leafKey(author: author, leaf: block.leaf) == nil { return .missingKey }
        guard let document else { return .notAuthentic }
        let edition = catalogue.edition(on: document.edition)
        let isKnown = edition.from == document.edition && edition.kind(document.kind) != nil
        return isKnown ? .notAuthentic : .unknownEdition(document.edition)
    }

    /// Returns the blocks of an access entry that do not open.
    package func unopened(in entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [SealedBlock] {
        var (notes, terms) = (entry, entry)
        (notes.terms, terms.block) = (nil, nil)
        return [(entry.block, notes), (entry.terms, terms)].compactMap { block, alone in
            block != nil && open(alone, at: address, salt: salt) == nil ? block : nil
        }
    }
}

extension DocumentEntry {
    /// Returns the blocks that are not among the opened ones.
    package func unopened(besides opened: [OpenedBlock]) -> [SealedBlock] {
        blocks.filter { block in !opened.contains { $0.slot == block.slot } }
    }
}

/// Records or entries that a node cannot fully read, although no official order made their data inaccessible.
package struct UnreadableData: Hashable, Sendable {
    package private(set) var count = 0
    /// The first few, each with its cause.
    package private(set) var examples: [String] = []

    package static let examplesMost = 5

    package init() {}

    package mutating func add(_ name: String, _ cause: UnreadableCause) {
        count += 1
        if examples.count < Self.examplesMost { examples.append("\(name): \(cause)") }
    }

    /// Counts more of them without their names.
    package mutating func raise(to total: Int) { count = max(count, total) }

    /// The examples as one clause.
    package var list: String {
        examples.joined(separator: "; ") + (count > examples.count ? "; \(count - examples.count) more" : "")
    }
}

/// Result of opening every block of a store.
package struct BlockCensus: Sendable {
    package var opened = 0
    /// Opened blocks that describe a person or an organisation.
    package var persons = 0
    /// Blocks that no answer needs: closed by an act, of a cancelled record, or with a key that the centre sends again.
    package var skipped = 0
    package var unread = UnreadableData()

    package init() {}

    package mutating func add(opened slots: [UInt16]) {
        opened += slots.count
        persons += slots.count { $0 != 0 && $0 != SealedBlock.numbersSlot }
    }

    /// Finding of `esep node verify`.
    package var finding: String {
        let read = "\(opened) opened, \(persons) of them about persons" + (skipped > 0 ? "; \(skipped) closed" : "")
        guard unread.count > 0 else { return read }
        return "\(unread.count) cannot be read, and no act has closed them (\(unread.list)); \(read)"
    }
}
