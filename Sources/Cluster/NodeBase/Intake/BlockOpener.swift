package import Law
package import Records
package import StoreBase
import Synchronization
import Transport
package import Vault
package import Wire

/// Decryptor of blocks for which this node has the keys. It decrypts a block, decompresses it with the dictionary of
/// the card kind, and decodes it.
///
/// A thread that opens many blocks should have its own opener, because derived keys are cached behind a lock.
package final class BlockOpener: BlockDecryptor {
    private let dictionaries: BlockDictionaries
    private let trees: Mutex<[UInt32: KeyTree]>
    /// Author whose blocks alone can be opened; nil for all. It is set at a restored node until the downlink is
    /// complete, because the node does not know before which keys were destroyed.
    private let only: UInt32?
    package let memories: RecordMemories? = RecordMemories()

    package init(dictionaries: BlockDictionaries, trees: [(author: UInt32, tree: KeyTree)], only: UInt32? = nil) {
        self.only = only
        self.dictionaries = dictionaries
        self.trees = Mutex(Dictionary(trees.map { ($0.author, $0.tree) }, uniquingKeysWith: { first, _ in first }))
    }

    package func learn(_ catalogue: Catalogue) {
        dictionaries.learn(catalogue)
        memories?.forget()
    }

    /// Adds the key tree of an author that was seated while this node runs.
    package func learn(author: UInt32, tree: KeyTree) {
        trees.withLock { $0[author] = tree }
        memories?.forget()
    }

    /// Adds the key of one block that this node received while it runs.
    package func grant(author: UInt32, leaf: UInt64, key: Secret) {
        trees.withLock { trees in
            if trees[author] == nil { trees[author] = KeyTree(nodes: []) }
            trees[author]?.grant(leaf, key)
        }
    }

    /// Deletes the keys of these blocks of an author.
    package func puncture(author: UInt32, _ leaves: [UInt64]) {
        trees.withLock { $0[author]?.puncture(leaves) }
        memories?.forget()
    }

    package func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? {
        trees.withLock { $0[author.number]?.leafKey(leaf) }
    }

    package func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        let dictionary = dictionaries.dictionary(kind: entry.kind, edition: entry.edition)
        let bound = entry.bound
        return entry.blocks.compactMap { block in
            guard
                let plain = open(
                    block, author: address.author, record: bound, salt: salt, dictionary: dictionary)
            else { return nil }
            return OpenedBlock(
                slot: block.slot, writes: plain.writes, content: plain.content, isSigned: !plain.signature.isEmpty)
        }
    }

    /// Decrypts all blocks of an entry, with signature and digest, so that they can be sealed again under another
    /// author. Omits blocks that do not open.
    package func plains(of entry: Entry, at address: LogAddress, salt: UInt64) -> [(slot: UInt16, plain: BlockPlain)] {
        let blocks: [SealedBlock]
        let bound: RecordID
        var dictionary = dictionaries.none
        switch entry.body {
        case .document(let document):
            blocks = document.blocks
            bound = document.bound
            dictionary = dictionaries.dictionary(kind: document.kind, edition: document.edition)
        case .access(let access):
            blocks = [access.block, access.terms].compactMap(\.self)
            bound = .none
        case .control: return []
        }
        return blocks.compactMap { block in
            open(block, author: address.author, record: bound, salt: salt, dictionary: dictionary)
                .map { (block.slot, $0) }
        }
    }

    package func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        let opened = [entry.block, entry.terms].compactMap(\.self).compactMap { block in
            open(block, author: address.author, record: .none, salt: salt, dictionary: dictionaries.none)
        }
        return opened.isEmpty ? nil : opened.flatMap(\.writes)
    }

    /// Returns the blocks of an entry that no key of this node decrypts. The answer does not depend on editions.
    package func undecrypted(in entry: Entry, by author: AuthorNumber, salt: UInt64) -> [SealedBlock] {
        switch entry.body {
        case .document(let document):
            document.blocks.filter { decrypt($0, author: author, record: document.bound, salt: salt) == nil }
        case .access(let access):
            [access.block, access.terms].compactMap(\.self).filter {
                decrypt($0, author: author, record: .none, salt: salt) == nil
            }
        case .control: []
        }
    }

    private func decrypt(_ block: SealedBlock, author: AuthorNumber, record: RecordID, salt: UInt64) -> [UInt8]? {
        guard let key = leafKey(author: author, leaf: block.leaf) else { return nil }
        let place = SealingContext(
            recordHigh: record.high, recordLow: record.low, author: author.number, slot: block.slot)
        return try? Sealing.open(block.sealed, key: key, leaf: block.leaf, salt: salt, at: place)
    }

    private func open(
        _ block: SealedBlock, author: AuthorNumber, record: RecordID, salt: UInt64, dictionary: LZ4Dictionary
    ) -> BlockPlain? {
        if let only, only != author.number { return nil }
        guard let packed = decrypt(block, author: author, record: record, salt: salt),
            let raw = try? LZ4Block.expand(
                packed, rawLength: Int(block.rawLength), limit: Limits.storedBlockBytes, dictionary: dictionary)
        else { return nil }
        return try? WritesCodec.decode(raw)
    }
}

extension DocumentEntry {
    /// Identifier to which the blocks of this entry are bound: the identity of the document. For a document that opens
    /// a record, this is also the record's id.
    var bound: RecordID {
        switch act {
        case .register, .zero: record
        case .correct, .cancel: Drafter.identity(sender: sender, document: document)
        }
    }
}
