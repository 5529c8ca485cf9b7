import Records
package import Vault
package import Wire

extension Level {
    /// Cipher of the blocks that are written at this level.
    package var blockCipher: Sealing.Cipher { self >= .sixth ? .gcmSIV : .gcm }
}

extension DownlinkItem {
    /// Returns encoded items whose blocks a territory of any release can open. Holding an entry back instead would also
    /// block all later numbers and restrictions.
    ///
    /// The bytes may change, because a territory keeps no hash chain over other territories' entries. Key and nonce
    /// stay: the centre accepts only one continuation of a resumed snapshot into a territory's log.
    package static func resealedWithGCM(_ items: [[UInt8]]) -> [[UInt8]] {
        items.map { bytes in
            guard case .entry(var foreign)? = try? DownlinkItem(decoding: bytes),
                var entry = try? EntryCodec.decode(foreign.bytes), case .document(var document) = entry.body
            else { return bytes }
            let bound = document.bound
            let blocks = document.blocks.map { foreign.resealedWithGCM($0, bound: bound) }
            guard blocks != document.blocks else { return bytes }
            document.blocks = blocks
            entry.body = .document(document)
            foreign.bytes = EntryCodec.encode(entry)
            return DownlinkItem.entry(foreign).encoded()
        }
    }
}

extension ForeignEntry {
    /// Leaves a destroyed or damaged block unchanged. The territory reports it as the centre does.
    fileprivate func resealedWithGCM(_ block: SealedBlock, bound: RecordID) -> SealedBlock {
        let place = SealingContext(
            recordHigh: bound.high, recordLow: bound.low, author: at.author.number, slot: block.slot)
        guard let key = granted.first(where: { $0.leaf == block.leaf })?.key,
            let plain = try? Sealing.open(block.sealed, key: key, leaf: block.leaf, salt: nonceSalt, at: place),
            let sealed = try? Sealing.seal(plain, key: key, leaf: block.leaf, salt: nonceSalt, at: place, cipher: .gcm)
        else { return block }
        return SealedBlock(leaf: block.leaf, slot: block.slot, rawLength: block.rawLength, sealed: sealed)
    }
}
