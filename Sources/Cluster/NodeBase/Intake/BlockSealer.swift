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
    private var tree: KeyTree
    /// Dictionary of the last document. Most documents of a stream have the same kind.
    private var last: (kind: CardKind, edition: Day, dictionary: LZ4Dictionary)?

    package init(
        author: AuthorNumber, tree: KeyTree, salt: UInt64, leaves: LeafCounter, dictionaries: BlockDictionaries
    ) {
        self.author = author
        self.dictionaries = dictionaries
        self.tree = tree
        self.salt = salt
        self.leaves = leaves
    }

    /// Encrypts the blocks of a document.
    mutating func seal(
        _ parts: DocumentParts, of kind: CardKind, edition: Day, record: RecordID
    ) throws(StorageError) -> [SealedBlock] {
        let dictionary = dictionary(of: kind, edition)
        return try parts.blocks.map { block throws(StorageError) in
            try seal(block.plain, slot: block.slot, record: record, dictionary: dictionary)
        }
    }

    private mutating func dictionary(of kind: CardKind, _ edition: Day) -> LZ4Dictionary {
        if let last, last.kind === kind, last.edition == edition { return last.dictionary }
        let dictionary = dictionaries.dictionary(kind: kind.code, edition: edition)
        // A node that does not know the edition yet can learn it soon.
        if dictionary !== dictionaries.none { last = (kind, edition, dictionary) }
        return dictionary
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
        let place = SealingContext(
            recordHigh: record.high, recordLow: record.low, author: author.number, slot: slot)
        do {
            let sealed = try Sealing.seal(
                LZ4Block.compress(raw, dictionary: dictionary), key: key, leaf: leaf, salt: salt, at: place)
            return SealedBlock(leaf: leaf, slot: slot, rawLength: UInt32(raw.count), sealed: sealed)
        } catch {
            preconditionFailure("encrypting block \(leaf) of author \(author.number) failed: \(error)")
        }
    }
}
