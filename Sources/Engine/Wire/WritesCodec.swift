package import Records
package import Vault

/// The plaintext of a block. Only slot 0 holds the content digest and the signature.
package struct BlockPlain: Hashable, Sendable {
    package var writes: [Write]
    /// SHA-256 of the document's canonical bytes. It would confirm a guessed document, so it must not outlive the
    /// block's key.
    package var content: Digest?
    /// Not empty if the node that accepted the document has verified the sender's signature. The
    /// signature itself is a value of the card.
    package var signature: [UInt8]

    package init(writes: [Write], content: Digest? = nil, signature: [UInt8] = []) {
        self.writes = writes
        self.content = content
        self.signature = signature
    }
}

/// Encodes and decodes the plaintext of blocks.
package enum WritesCodec {
    package static func encode(_ plain: BlockPlain) -> [UInt8] { plain.encodedFields }

    /// Throws if encoding the decoded block gives other bytes.
    ///
    /// Only an oversized block gets the lenient limits.
    package static func decode(_ bytes: [UInt8]) throws(WireError) -> BlockPlain {
        let limits: EntryLimits = bytes.count > Limits.blockBytes ? .lenient : .strict
        guard bytes.count <= limits.blockBytes else { throw .tooLarge("block", limit: limits.blockBytes) }
        return try ProtoReader.canonical(bytes, limits: limits)
    }
}

extension BlockPlain: StrictMessage {
    static var hasOneForm: Bool { true }
    static var blank: BlockPlain { BlockPlain(writes: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.code(1, writes: &writes, "block")
        try coder.value(2, &content, "content")
        try coder.value(3, &signature, "signature", limit: Limits.blockBytes)
    }
}
