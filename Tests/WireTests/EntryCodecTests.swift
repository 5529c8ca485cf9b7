import Basics
import Records
import TestSupport
import Testing
import Vault
import Wire

struct EntryCodecTests {
    @Test(arguments: 1...300 as ClosedRange<UInt64>)
    func randomEntriesReadBack(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let entry = dice.entry()
        let bytes = EntryCodec.encode(entry)
        #expect(try EntryCodec.decode(bytes) == entry, "seed \(seed)")
        let plain = BlockPlain(writes: dice.writes(), content: Digest.of(bytes), signature: dice.bytes(dice.below(80)))
        #expect(try WritesCodec.decode(WritesCodec.encode(plain)) == plain, "seed \(seed)")
    }

    @Test(arguments: Samples.entries.map(\.entry))
    func theFixedEntriesReadBack(entry: Entry) throws {
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }

    /// Changed bytes never trap. They are refused, or encode to the same bytes again.
    @Test(arguments: 1...400 as ClosedRange<UInt64>)
    func changedBytesAreRefusedOrHaveOneForm(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let honest = EntryCodec.encode(dice.entry())
        for _ in 0..<50 {
            var bytes = honest
            switch dice.below(4) {
            case 0: bytes[dice.below(bytes.count)] = UInt8(truncatingIfNeeded: dice.next())
            case 1: bytes.insert(UInt8(truncatingIfNeeded: dice.next()), at: dice.below(bytes.count))
            case 2: bytes.removeLast(1 + dice.below(bytes.count))
            default: bytes.append(contentsOf: bytes.prefix(dice.below(40)))
            }
            if let entry = try? EntryCodec.decode(bytes) {
                #expect(EntryCodec.encode(entry) == bytes, "seed \(seed)")
            }
            if let plain = try? WritesCodec.decode(bytes) {
                #expect(WritesCodec.encode(plain) == bytes, "seed \(seed)")
            }
        }
    }

    /// A node looks this record up before it decodes the whole entry.
    @Test(arguments: 1...300 as ClosedRange<UInt64>)
    func theRecordIsReadFromTheBeginningOfAnEntry(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let entry = dice.entry()
        var record: RecordID?
        if case .document(let document) = entry.body { record = document.record }
        #expect(EntryCodec.record(of: EntryCodec.encode(entry)) == record)
    }

    @Test func aDoubledFieldIsRefused() {
        let bytes = EntryCodec.encode(Samples.started)
        // Protobuf allows both fields, and the last one counts.
        #expect(throws: WireError.notCanonical) { try EntryCodec.decode(Array(bytes[..<9]) + bytes) }
    }

    @Test func anOverlongNumberIsRefused() throws {
        var bytes = EntryCodec.encode(Samples.document)
        let seen = try #require(bytes.indices.first { bytes[$0...].starts(with: [0x10, 41]) })
        bytes.replaceSubrange(seen + 1...seen + 1, with: [41 | 0x80, 0])
        #expect(throws: WireError.badVarint) { try EntryCodec.decode(bytes) }
    }

    @Test func anExplicitZeroIsRefused() {
        let bytes = EntryCodec.encode(Samples.started)
        #expect(throws: WireError.notCanonical) { try EntryCodec.decode(bytes[..<9] + [0x10, 0] + bytes[9...]) }
    }

    @Test func fieldsOutOfOrderAreRefused() {
        let bytes = EntryCodec.encode(Samples.started)
        #expect(throws: WireError.notCanonical) { try EntryCodec.decode(Array(bytes[9...] + bytes[..<9])) }
    }

    /// The first array is canonical: `Write {field 1, integer 1}`. Each of the others means the same to protobuf, or
    /// nearly so.
    @Test func eachWriteHasOneForm() throws {
        let number: [UInt8] = [0x08, 1, 0x20, 2]
        let others: [[UInt8]] = [
            // The value in front of the field; the field twice, and as an explicit zero.
            [0x20, 2, 0x08, 1], [0x08, 2, 0x08, 1, 0x20, 2], [0x08, 0, 0x20, 2],
            // A place that follows from the order; two values; an empty list of dots.
            [0x08, 1, 0x10, 0, 0x20, 2], [0x08, 1, 0x20, 2, 0x20, 2], [0x08, 1, 0x20, 2, 0x30, 2],
            [0x08, 1, 0x20, 2, 0x5A, 0],
            // Decimal numbers with an explicit zero and in another order.
            [0x08, 1, 0x2A, 2, 0x10, 0], [0x08, 1, 0x2A, 4, 0x10, 1, 0x08, 2],
            // Members of a group: another order, an explicit zero and two values.
            [0x08, 1, 0x4A, 6, 0x0A, 4, 0x20, 2, 0x08, 1], [0x08, 1, 0x4A, 6, 0x0A, 4, 0x08, 0, 0x20, 2],
            [0x08, 1, 0x4A, 8, 0x0A, 6, 0x08, 1, 0x20, 2, 0x20, 2],
        ]
        func block(_ write: [UInt8]) -> [UInt8] { [0x0A, UInt8(write.count)] + write }
        #expect(try WritesCodec.decode(block(number)).writes == [Write(field: 1, place: 0, value: .integer(1))])
        for write in others {
            #expect(throws: WireError.notCanonical, "\(write)") { try WritesCodec.decode(block(write)) }
        }
        #expect(throws: WireError.notCanonical) { try WritesCodec.decode(block(number) + [0x1A, 0]) }
    }

    @Test func fieldsOfADocumentHaveOneOrder() {
        let act: [UInt8] = [0x08, 1]
        let record: [UInt8] = [0x12, 16] + [UInt8](repeating: 1, count: 16)
        let (document, turned) = (act + record, record + act)
        #expect((try? EntryCodec.decode([0x1A, 20] + document)) != nil)
        #expect(throws: WireError.notCanonical) { try EntryCodec.decode([0x1A, 20] + turned) }
        // An empty card kind is left out.
        #expect(throws: WireError.notCanonical) { try EntryCodec.decode([0x1A, 22] + document + [0x1A, 0]) }
    }

    @Test func anEntryThatClaimsToWriteAnAccountIsRefused() {
        let bytes = EntryCodec.encode(Samples.started)
        // No body is known from field 8 on. Such a field is refused even beside a known body.
        for field in [8, 9, 15] as [UInt8] {
            #expect(throws: WireError.unknownBody) { try EntryCodec.decode([field << 3 | 2, 2, 8, 1]) }
            #expect(throws: WireError.unknownBody) { try EntryCodec.decode(bytes + [field << 3 | 2, 2, 8, 1]) }
        }
        #expect(throws: WireError.unknownBody) { try EntryCodec.decode([]) }
    }

    /// An origin needs an author, an index and a digest of 32 bytes.
    @Test(arguments: [[], [0x08, 4], [0x08, 4, 0x10, 9], [0x08, 4, 0x10, 9, 0x1A, 1, 7]] as [[UInt8]])
    func anIncompleteOriginIsRefused(origin: [UInt8]) {
        let bytes = EntryCodec.encode(Samples.started) + [6 << 3 | 2, UInt8(origin.count)] + origin
        #expect(throws: WireError.outOfRange("origin")) { try EntryCodec.decode(bytes) }
    }

    @Test func anUnknownFieldInsideIsRefused() {
        let document: [UInt8] = [0x08, 1, 0x12, 16] + [UInt8](repeating: 1, count: 16)
        #expect((try? EntryCodec.decode([0x1A, 20] + document)) != nil)
        #expect(throws: WireError.unknownField(11, of: "Document")) {
            try EntryCodec.decode([0x1A, 22] + document + [0x58, 1])
        }
    }

    @Test func aDestructionNamesSearches() throws {
        let act = PersonalAct(.destroy, number: 3, ground: "94-V/25/2/8", day: Day(20_501), looks: [7, 300, 1 << 39])
        let paper = Decision.Act(number: "1", date: Day(20_501), basis: "claim 1", officer: "officer:a")
        let entry = Entry(
            stamp: Stamp(bits: 1), seen: 0, body: .control(.decision(Decision(act: paper, matter: .personal(act)))))
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }

    @Test(arguments: [nil, 0, 7] as [UInt16?]) func aBlockCanNameFormerDataInAList(place: UInt16?) throws {
        let part = PersonalAct.Part(record: RecordID(high: 1, low: 2), slot: 3, scope: .openings, former: place)
        let act = PersonalAct(.block, number: 3, parts: [part], ground: "94-V/25/2/8", day: Day(20_501))
        let paper = Decision.Act(number: "1", date: Day(20_501), basis: "claim 1", officer: "officer:a")
        let entry = Entry(
            stamp: Stamp(bits: 1), seen: 0, body: .control(.decision(Decision(act: paper, matter: .personal(act)))))
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }

    @Test func limitsAreEnforced() {
        #expect(throws: WireError.tooLarge("entry", limit: Limits.entryBytes)) {
            try EntryCodec.decode([UInt8](repeating: 0, count: Limits.entryBytes + 1))
        }
        var deep = Value.unknown
        for _ in 0...Limits.groupDepth {
            deep = .group([.init(field: 1, value: deep)])
        }
        let plain = WritesCodec.encode(BlockPlain(writes: [Write(field: 1, place: 0, value: deep)]))
        #expect(throws: WireError.tooLarge("groups within groups", limit: Limits.groupDepth)) {
            try WritesCodec.decode(plain)
        }
        // A length beyond the end of the bytes must not allocate memory.
        #expect(throws: WireError.truncated) { try EntryCodec.decode([0x1A, 0xFF, 0xFF, 0xFF, 0xFF, 0x7F]) }
    }

    @Test func aDotOutsideTheLogIsRefused() {
        // Write {field 1, replaces (author 0, index 1, place 0)}. Packing this dot would trap.
        let bytes: [UInt8] = [0x0A, 7, 0x08, 1, 0x5A, 3, 0, 1, 0]
        #expect(throws: WireError.outOfRange("dot")) { try WritesCodec.decode(bytes) }
    }

    @Test func consecutivePlacesTakeNoBytes() {
        let inOrder = (0..<10).map { Write(field: 1, place: UInt16($0), value: .flag(true)) }
        let apart = (0..<10).map { Write(field: 1, place: UInt16($0 * 2 + 1), value: .flag(true)) }
        let costs = [inOrder, apart].map { WritesCodec.encode(BlockPlain(writes: $0)).count }
        #expect(costs == [60, 80])
    }
}
