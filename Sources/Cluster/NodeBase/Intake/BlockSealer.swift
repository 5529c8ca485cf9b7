import Law
package import Records
package import Storage
import Transport
package import Vault
package import Wire

/// Encryptor of the personal data in one author's documents (design, "Formats"). It encodes the values, compresses them
/// with the dictionary of the card kind, and encrypts them under a separate leaf key for each block.
///
/// Only one task can use a sealer at a time, because it caches derived keys.
package struct BlockSealer {
    let author: AuthorNumber
    private let leaves: LeafCounter
    private let salt: UInt64
    private let dictionaries: BlockDictionaries
    private let level: LevelInForce
    private var tree: KeyTree
    /// Dictionary of the last document. Most documents of a stream have the same kind.
    private var last: (kind: CardKind, edition: Day, dictionary: LZ4Dictionary)?

    package init(
        author: AuthorNumber, tree: KeyTree, salt: UInt64, leaves: LeafCounter, dictionaries: BlockDictionaries,
        level: LevelInForce
    ) {
        self.level = level
        self.author = author
        self.dictionaries = dictionaries
        self.tree = tree
        self.salt = salt
        self.leaves = leaves
    }

    /// Splits writes into clear ones and blocks, as the catalogue places their fields, and seals the blocks.
    ///
    /// - Parameters:
    ///   - content: digest of the document's canonical bytes. It is stored in block 0, which every document has.
    ///   - hidesNumbers: true to seal the numbers of cases and acts, too.
    mutating func seal(
        _ writes: some Collection<Write>, of kind: CardKind, edition: Day, record: RecordID, content: Digest,
        signature: [UInt8], hidesNumbers: Bool
    ) throws(StorageError) -> (clear: [Write], blocks: [SealedBlock]) {
        var clear: [Write] = []
        clear.reserveCapacity(writes.count)
        var bySlot: [(slot: UInt16, writes: [Write])] = [(0, [])]
        var elements: [FieldNumber: UInt16] = [:]
        for write in writes {
            let slot: UInt16
            switch Self.placement(of: write, in: kind) {
            case .clear:
                guard hidesNumbers, write.value != nil, kind.writtenNumbers.contains(write.field) else {
                    clear.append(write)
                    continue
                }
                slot = SealedBlock.numbersSlot
            case .text: slot = 0
            case .person(let own): slot = own
            case .eachPerson(let first):
                slot = UInt16(clamping: Int(first) + Int(elements[write.field, default: 0]))
                elements[write.field, default: 0] += 1
            }
            let held = bySlot.firstIndex { $0.slot == slot } ?? bySlot.count
            if held == bySlot.count {
                bySlot.append((slot, []))
                // Most blocks are about a person, who has some 16 values.
                bySlot[held].writes.reserveCapacity(16)
            }
            bySlot[held].writes.append(write)
        }
        bySlot.sort { $0.slot < $1.slot }
        let dictionary = dictionary(of: kind, edition)
        var blocks: [SealedBlock] = []
        blocks.reserveCapacity(bySlot.count)
        for (slot, writes) in bySlot {
            let plain =
                slot == 0
                ? BlockPlain(writes: writes, content: content, signature: signature) : BlockPlain(writes: writes)
            blocks.append(try seal(plain, slot: slot, record: record, dictionary: dictionary))
        }
        return (clear, blocks)
    }

    private mutating func dictionary(of kind: CardKind, _ edition: Day) -> LZ4Dictionary {
        if let last, last.kind === kind, last.edition == edition { return last.dictionary }
        let dictionary = dictionaries.dictionary(kind: kind.code, edition: edition)
        // A node that does not know the edition yet can learn it soon.
        if dictionary !== dictionaries.none { last = (kind, edition, dictionary) }
        return dictionary
    }

    /// Returns the place of a write. A removal has no value to hide, so it is always clear.
    private static func placement(of write: Write, in kind: CardKind) -> Placement {
        write.value == nil ? .clear : kind.placement(of: write.field)
    }

    /// Seals a block of an access entry: basis and purpose, or search terms.
    mutating func seal(_ writes: [Write], slot: UInt16 = 0) throws(StorageError) -> SealedBlock {
        try seal(BlockPlain(writes: writes), slot: slot, record: .none, dictionary: dictionaries.none)
    }

    /// Seals the content of a block from another log again, for an entry that is moved to this author's log.
    package mutating func reseal(
        _ plain: BlockPlain, slot: UInt16, of document: DocumentEntry?
    ) throws(StorageError) -> SealedBlock {
        let dictionary =
            document.map { dictionaries.dictionary(kind: $0.kind, edition: $0.edition) } ?? dictionaries.none
        return try seal(plain, slot: slot, record: document?.bound ?? .none, dictionary: dictionary)
    }

    private mutating func seal(
        _ plain: BlockPlain, slot: UInt16, record: RecordID, dictionary: LZ4Dictionary
    ) throws(StorageError) -> SealedBlock {
        let leaf = try leaves.draw()
        guard let key = tree.leafKey(leaf) else {
            preconditionFailure("author \(author.number) cannot derive the key of its own new block \(leaf)")
        }
        let raw = WritesCodec.encode(plain)
        let place = SealingPlace(
            recordHigh: record.high, recordLow: record.low, author: author.number, slot: slot)
        do {
            let sealed = try Sealing.seal(
                LZ4Block.compress(raw, dictionary: dictionary), key: key, leaf: leaf, salt: salt, at: place,
                cipher: level.current.blockCipher)
            return SealedBlock(leaf: leaf, slot: slot, rawLength: UInt32(raw.count), sealed: sealed)
        } catch {
            preconditionFailure("sealing block \(leaf) of author \(author.number) failed: \(error)")
        }
    }
}
