import Law
import Records
import Roles
import Synchronization
import Vault
import Wire

/// Sealing as intake does it. An author always has the keys of its new blocks, so all authors share this object. Blocks
/// are opened with the keys of one node (`NodeKeys`).
final class SimulatedKeys: Sendable {
    private let trees = Mutex<[UInt32: KeyTree]>([:])

    /// Seed of the key tree of an author. No two authors have the same.
    static func seed(of author: UInt32) -> Secret {
        guard let seed = Secret((0..<32).map { UInt8(truncatingIfNeeded: author &* 7 &+ UInt32($0)) }) else {
            preconditionFailure("a seed has 32 bytes")
        }
        return seed
    }

    private func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? {
        trees.withLock { trees in
            trees[author.number, default: KeyTree(seed: Self.seed(of: author.number))].leafKey(leaf)
        }
    }

    /// Key of the search index, the same at every node.
    static let blind: BlindIndexKey = {
        guard let secret = Secret(Array(repeating: 3, count: 32)) else { preconditionFailure("a secret has 32 bytes") }
        return BlindIndexKey(secret)
    }()

    static func identity(_ entry: DocumentEntry) -> RecordID {
        let name = RecordName.id(sender: entry.sender, document: entry.document)
        return RecordID(high: name.high, low: name.low)
    }

    private static func place(_ author: AuthorNumber, _ record: RecordID, _ slot: UInt16) -> SealingContext {
        SealingContext(recordHigh: record.high, recordLow: record.low, author: author.number, slot: slot)
    }

    func seal(
        _ plain: BlockPlain, slot: UInt16, leaf: UInt64, author: AuthorNumber, salt: UInt64, record: RecordID
    ) -> SealedBlock {
        let raw = WritesCodec.encode(plain)
        guard let key = leafKey(author: author, leaf: leaf),
            let sealed = try? Sealing.seal(raw, key: key, leaf: leaf, salt: salt, at: Self.place(author, record, slot))
        else { preconditionFailure("author \(author.number) cannot seal block \(leaf)") }
        return SealedBlock(leaf: leaf, slot: slot, rawLength: UInt32(raw.count), sealed: sealed)
    }

    /// Returns the content of all blocks for which there is a key.
    static func plains(
        of entry: DocumentEntry, at address: LogAddress, salt: UInt64, key: (UInt64) -> Secret?
    ) -> [(slot: UInt16, plain: BlockPlain)] {
        let record = identity(entry)
        return entry.blocks.compactMap { block in
            guard let key = key(block.leaf),
                let raw = try? Sealing.open(
                    block.sealed, key: key, leaf: block.leaf, salt: salt,
                    at: place(address.author, record, block.slot)),
                let plain = try? WritesCodec.decode(raw)
            else { return nil }
            return (block.slot, plain)
        }
    }
}

/// Counter of the key numbers of one author.
final class Leaves: Sendable {
    private let last: Mutex<UInt64>

    init(after last: UInt64) { self.last = Mutex(last) }

    func draw() -> UInt64 {
        last.withLock { last in
            last += 1
            return last
        }
    }

    /// Last number that was drawn. The keyring holds it, so a restored keyring sets it back.
    var mark: UInt64 {
        get { last.withLock { $0 } }
        set { last.withLock { $0 = newValue } }
    }
}

/// Author, salt and key counter that a node seals blocks with.
struct Sealer: Sendable {
    let author: AuthorNumber
    let salt: UInt64
    let leaves: Leaves
}

extension SimulatedKeys {
    /// Returns the draft that intake makes of a checked document that opens a record.
    func draft(_ document: CheckedDocument, _ sealer: Sealer) -> Draft {
        let writes = document.values.enumerated().map { place, value in
            Write(field: value.field, place: UInt16(place), value: value.value)
        }
        return draft(
            act: .register, kind: document.kind, edition: document.edition.from, sender: document.sender,
            document: document.document, target: nil, writes: writes, content: Digest.of(document.canonical), sealer)
    }

    /// Seals each value in the block that the catalogue names for its field. All other values stay clear.
    ///
    /// - Parameter target: the document that this one corrects, at the centre the record; nil if this document opens a
    ///   record.
    func draft(
        act: DocumentAct, kind: CardKind, edition: Day, sender: String, document: String, target: RecordID?,
        writes: [Write], content: Digest, _ sealer: Sealer
    ) -> Draft {
        let name = RecordName.id(sender: sender, document: document)
        let identity = RecordID(high: name.high, low: name.low)
        var clear: [Write] = []
        var slots: [UInt16: [Write]] = [0: []]
        var elements: [FieldNumber: UInt16] = [:]
        for write in writes {
            switch kind.field(write.field)?.placement {
            case .text: slots[0, default: []].append(write)
            case .person(let slot): slots[slot, default: []].append(write)
            case .eachPerson(let first):
                slots[first + elements[write.field, default: 0], default: []].append(write)
                elements[write.field, default: 0] += 1
            default: clear.append(write)
            }
        }
        let blocks = slots.sorted { $0.key < $1.key }.map { slot, writes in
            let plain = slot == 0 ? BlockPlain(writes: writes, content: content) : BlockPlain(writes: writes)
            return seal(
                plain, slot: slot, leaf: sealer.leaves.draw(), author: sealer.author, salt: sealer.salt,
                record: identity)
        }
        let token = Self.blind.token("content", bytes: content.bytes)
        return Draft(
            act: act, record: target ?? identity, identity: identity, content: token, kind: kind.code, edition: edition,
            sender: sender, document: document, writes: clear, blocks: blocks, tokens: [])
    }
}
