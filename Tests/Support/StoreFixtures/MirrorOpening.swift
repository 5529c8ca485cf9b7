import Consensus
import Foundation
package import Law
package import Records
import Roles
import Storage
package import StoreBase
import TerritoryShard
import Uplink
package import Vault
import Wire

/// "Seals" by inverting every bit. It needs no keys, and no file contains a value in clear.
package struct MirrorOpening: BlockDecryptor {
    package init() {}

    package static func seal(
        _ writes: [Write], slot: UInt16, leaf: UInt64, content: Digest?, isSigned: Bool = false
    ) -> SealedBlock {
        let plain = WritesCodec.encode(
            BlockPlain(writes: writes, content: content, signature: isSigned ? [1] : []))
        return SealedBlock(leaf: leaf, slot: slot, rawLength: UInt32(plain.count), sealed: plain.map { ~$0 })
    }

    package func learn(_ catalogue: Catalogue) {}

    package func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        entry.blocks.compactMap { block in
            guard let plain = try? WritesCodec.decode(block.sealed.map { ~$0 }) else { return nil }
            return OpenedBlock(
                slot: block.slot, writes: plain.writes, content: plain.content, isSigned: !plain.signature.isEmpty)
        }
    }

    package func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        let blocks = [entry.block, entry.terms].compactMap(\.self)
        return blocks.isEmpty ? nil : blocks.flatMap { (try? WritesCodec.decode($0.sealed.map { ~$0 }).writes) ?? [] }
    }

    package func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? {
        Secret(Array(repeating: UInt8(truncatingIfNeeded: leaf), count: 32))
    }
}
