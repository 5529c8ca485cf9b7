package import Law
package import Records
package import Vault

/// Decryptor of blocks, implemented by the node, which has the keys and the compression. Methods are called from any
/// thread, so an implementation must guard a cached path of a key tree.
package protocol BlockDecryptor: Sendable {
    /// Returns the blocks of a document entry, ascending by slot. Blocks that do not open are left out. The
    /// caller must take them for damaged, unless an act has closed them.
    ///
    /// - Parameter salt: random part of the nonces that the author used when it wrote the entry.
    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock]
    /// Returns basis, purpose and search terms of an access entry. Nil if no block opens.
    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]?
    /// Returns the key of one block, for a territory that holds the record. Nil if the key is missing.
    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret?
    /// Prepares for blocks of these editions' cards. May be called again, also with a catalogue that lacks an earlier
    /// edition.
    func learn(_ catalogue: Catalogue)
    /// Cache of large records that were decrypted with these keys; nil if the decryptor keeps none.
    var memories: RecordMemories? { get }
}

extension BlockDecryptor {
    package var memories: RecordMemories? { nil }

    /// Returns the numbers of cases and acts in an entry, which lists show. Opens no other block.
    ///
    /// - Parameter salt: returns the random part of the nonces in the entry.
    package func numbers<Failure>(
        in entry: DocumentEntry, at address: LogAddress, salt: () throws(Failure) -> UInt64
    ) throws(Failure) -> [Write] {
        var numbers = entry
        numbers.blocks.removeAll { $0.slot != SealedBlock.numbersSlot }
        guard !numbers.blocks.isEmpty else { return [] }
        return open(numbers, at: address, salt: try salt()).flatMap(\.writes)
    }
}

/// Content of one block.
package struct OpenedBlock: Hashable, Sendable {
    package var slot: UInt16
    package var writes: [Write]
    /// Digest of the document's canonical bytes. Only slot 0 has it.
    package var content: Digest?
    /// True if the node that accepted the document has verified the sender's signature. Only slot 0 says it.
    package var isSigned: Bool

    package init(slot: UInt16, writes: [Write], content: Digest?, isSigned: Bool = false) {
        self.slot = slot
        self.writes = writes
        self.content = content
        self.isSigned = isSigned
    }
}
