import Law
import Records
import Vault
import Wire

/// Writes of a document before encryption, split into plaintext and blocks as the catalogue places their fields.
struct DocumentParts {
    private(set) var clear: [Write] = []
    private(set) var blocks: [(slot: UInt16, plain: BlockPlain)] = []

    /// - Parameter content: digest of the document's canonical bytes. Block 0 stores it, and always exists.
    init(_ writes: some Collection<Write>, of kind: CardKind, content: Digest, signature: [UInt8]) {
        clear.reserveCapacity(writes.count)
        var bySlot: [(slot: UInt16, writes: [Write])] = [(0, [])]
        var elements: [FieldNumber: UInt16] = [:]
        for write in writes {
            let slot: UInt16
            switch Self.placement(of: write, in: kind) {
            case .clear:
                guard write.value != nil, kind.writtenNumbers.contains(write.field) else {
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
        blocks = bySlot.map { ($0.slot, BlockPlain(writes: $0.writes)) }
        (blocks[0].plain.content, blocks[0].plain.signature) = (content, signature)
    }

    /// Returns the place of a write. A removal has no value to hide, so it is always clear.
    private static func placement(of write: Write, in kind: CardKind) -> Placement {
        write.value == nil ? .clear : kind.placement(of: write.field)
    }

    /// Throws if a block or the entry would not decode. The log repeats the check of the entry, but cannot read blocks.
    ///
    /// This uses no key and assumes incompressible blocks, so a dry run gets the same verdict as a registration.
    func verify() throws(WireError) {
        let placeholders = try blocks.map { block throws(WireError) in
            let raw = WritesCodec.encode(block.plain)
            _ = try WritesCodec.decode(raw)
            // LZ4 adds at most a byte in 255 and 16 more, and the cipher adds 16.
            let sealed = [UInt8](repeating: 0, count: raw.count + raw.count / 255 + 32)
            return SealedBlock(leaf: 1 << 39, slot: block.slot, rawLength: UInt32(raw.count), sealed: sealed)
        }
        // The long id and the extra write reserve room for the data that registration adds.
        let document = DocumentEntry(
            act: .correct, record: .none, kind: "", edition: Day(0), number: Serial(year: 0, serial: 0), sender: "",
            document: String(repeating: "x", count: Limits.textBytes),
            writes: clear + [Write(field: RecordField.cancelled, place: .max, value: .unknown)], blocks: placeholders)
        _ = try EntryCodec.encodeVerified(Entry(stamp: Stamp(bits: 0), seen: 0, body: .document(document)))
    }
}

extension CheckedDocument {
    /// False for an ordinary new card, which is far below all limits of an entry. The size of an amendment depends on
    /// its record.
    var mayExceedEntryLimits: Bool {
        guard act == .new, canonical.count < Limits.blockBytes / 8 else { return true }
        return values.contains { one in
            guard case .group(let members) = one.value else { return false }
            return members.contains { if case .group = $0.value { true } else { false } }
        }
    }
}

extension Problem {
    /// Returns the refusal of a document whose entry would not decode.
    static func exceedsEntry(_ cause: String) -> Problem {
        Problem(
            code: "V008", path: "",
            message: Labels(
                en: "the document is too large for one log entry (\(cause))",
                kk: "құжат журналдың бір жазбасына сыймайды (\(cause))",
                ru: "документ не помещается в одну запись журнала (\(cause))"),
            remedy: Labels(
                en: "name each list element once, and send long lists in several corrections",
                kk: "тізімнің әр элементін бір рет атаңыз, ал ұзын тізімдерді бірнеше түзетумен тапсырыңыз",
                ru: "укажите каждый элемент списка один раз, а длинные списки передайте несколькими исправлениями"))
    }
}
