package import Vault

/// Keys for bundles in the keyring of a territory's node: the centre's public key, to which bundles are sealed, and the
/// node's own reply keys, to which receipts are sealed.
///
/// A receipt contains keys of blocks, so the key that opens the receipt must not exist for ever. The first export after
/// a receipt draws a new reply key. The import of the next receipt deletes the older key. At most two are stored.
package struct BundleKeys {
    private let keyring: Keyring

    package struct Reply: Hashable {
        package var number: UInt32
        /// True if a receipt under this key was imported.
        package var isUsed: Bool
        package var secret: Secret
    }

    private static let epochName = "bundle epoch of the centre"
    private static let repliesName = "bundle replies"
    private static let replyBytes = 4 + 1 + Secret.byteCount
    private static let repliesMost = 2

    package init(keyring: Keyring) { self.keyring = keyring }

    /// Stores the centre's key for an epoch, unless the stored key belongs to a later epoch. A centre that was restored
    /// from a backup can assign the number of a lost key again. Then only the later key opens bundles.
    ///
    /// Call this only with keys from the centre: from its line, or from a receipt that its authority has signed.
    package func learn(_ number: UInt32, key: [UInt8]) throws(StorageError) {
        guard key.count == Envelope.keyLength, number > 0 else { return }
        if let held = try epoch(), held.number > number || held == (number, key) { return }
        try keyring.store(bigEndianBytes(number) + key, name: Self.epochName)
    }

    /// Returns the latest known epoch with its key, or nil if the centre has not sent one.
    package func epoch() throws(StorageError) -> (number: UInt32, key: [UInt8])? {
        guard let bytes = try keyring.secret(Self.epochName) else { return nil }
        guard bytes.count == 4 + Envelope.keyLength else { throw damaged(Self.epochName) }
        return (bytes[..<4].reduce(0) { $0 << 8 | UInt32($1) }, Array(bytes[4...]))
    }

    /// Returns the reply key for an export. Draws a new key if the newest was used.
    package func replyForExport() throws(StorageError) -> Reply {
        var held = try replies()
        if let newest = held.last, !newest.isUsed { return newest }
        let reply = Reply(number: (held.last?.number ?? 0) + 1, isUsed: false, secret: keyring.drawSecret())
        held.append(reply)
        try keep(held.suffix(Self.repliesMost))
        return reply
    }

    package func reply(_ number: UInt32) throws(StorageError) -> Reply? {
        try replies().first { $0.number == number }
    }

    /// Marks a reply key as used after the import of its receipt, and deletes older keys.
    package func used(_ number: UInt32) throws(StorageError) {
        var held = try replies().filter { $0.number >= number }
        guard let place = held.firstIndex(where: { $0.number == number }) else { return }
        held[place].isUsed = true
        try keep(held[...])
    }

    /// Deletes used reply keys now, and not with the next receipt: receipts contain keys of blocks, also of blocks that
    /// were destroyed later.
    package func dropUsed() throws(StorageError) {
        guard try replies().contains(where: \.isUsed) else { return }
        // Makes sure that an unused key remains: the next key gets its number plus 1.
        _ = try replyForExport()
        try keep(replies().filter { !$0.isUsed }[...])
    }

    /// Replaces all reply keys by a new one. No receipt that was written before can then be opened.
    package func dropAll() throws(StorageError) {
        guard let newest = try replies().last else { return }
        do throws(StorageError) {
            try keep([Reply(number: newest.number + 1, isUsed: false, secret: keyring.drawSecret())])
        } catch .notErased {
            // The new key is stored. The next deletion also removes the bytes of the old keys.
        }
    }

    private func replies() throws(StorageError) -> [Reply] {
        guard let bytes = try keyring.secret(Self.repliesName) else { return [] }
        guard bytes.count.isMultiple(of: Self.replyBytes) else { throw damaged(Self.repliesName) }
        var replies: [Reply] = []
        for start in stride(from: 0, to: bytes.count, by: Self.replyBytes) {
            let row = bytes[start..<start + Self.replyBytes]
            guard let secret = Secret(Array(row.dropFirst(5))) else { throw damaged(Self.repliesName) }
            replies.append(
                Reply(
                    number: row.prefix(4).reduce(0) { $0 << 8 | UInt32($1) }, isUsed: row[start + 4] == 1,
                    secret: secret))
        }
        return replies
    }

    private func keep(_ replies: ArraySlice<Reply>) throws(StorageError) {
        var bytes: [UInt8] = []
        for reply in replies {
            bytes += bigEndianBytes(reply.number)
            bytes.append(reply.isUsed ? 1 : 0)
            bytes += reply.secret.bytes
        }
        try keyring.store(bytes, name: Self.repliesName, destroysFormer: true)
    }

    private func damaged(_ name: String) -> StorageError {
        .damaged(file: "keyring.sqlite", what: "the secret \(name)")
    }
}
