import Basics
import Records
import TestSupport
import Testing
import Uplink
import Vault
import Wire

/// Tests of batches whose entries lack what the receiver can derive.
@Suite struct SlimBatchTests {
    /// Returns an entry that opens a record. Its record id is the hash of sender and document id, as in a territory's
    /// log.
    static func opening(_ dice: inout Dice) -> Entry {
        var entry = dice.entry()
        guard case .document(var document) = entry.body else { return entry }
        document.document += "1"
        let id = RecordName.id(sender: document.sender, document: document.document)
        document.act = .register
        document.record = RecordID(high: id.high, low: id.low)
        entry.body = .document(document)
        return entry
    }

    static func batch(_ entries: [[UInt8]], isSlim: Bool = true) -> Batch {
        Batch(
            author: 7, first: 1, entries: entries,
            digest: entries.reduce(Digest.of([9])) { LogChain.digest(after: $0, $1) }, isSlim: isSlim)
    }

    static let sample: Message = {
        var dice = Dice(seed: 1)
        return .uplink(.batch(batch([EntryCodec.encode(opening(&dice)), EntryCodec.encode(dice.entry())])))
    }()

    @Test(arguments: 1...50 as ClosedRange<UInt64>)
    func entriesOfEveryKindAreRestored(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        var entries = Samples.entries.map(\.entry)
        for _ in 0..<20 {
            entries.append(Self.opening(&dice))
            entries.append(dice.entry())
        }
        let message = Message.uplink(.batch(Self.batch(entries.map { EntryCodec.encode($0) })))
        #expect(try Message(decoding: message.encoded()) == message, "seed \(seed)")
    }

    @Test func eachOpeningIsShorterByTheIdOfItsRecord() throws {
        var dice = Dice(seed: 3)
        let entries = (0..<100).map { _ in EntryCodec.encode(Self.opening(&dice)) }
        let slim = Message.uplink(.batch(Self.batch(entries))).encoded()
        let plain = Message.uplink(.batch(Self.batch(entries, isSlim: false))).encoded()
        // The length in front of an entry can also become a byte shorter.
        #expect((plain.count - 1_900...plain.count - 1_800 + 8).contains(slim.count))
    }

    @Test func anAmendmentNamesItsRecordInFull() throws {
        var dice = Dice(seed: 4)
        var entry = Self.opening(&dice)
        guard case .document(var document) = entry.body else {
            Issue.record("the opening is no document")
            return
        }
        document.act = .correct
        document.document += "-2"
        entry.body = .document(document)
        let bytes = EntryCodec.encode(entry)
        let sent = Message.uplink(.batch(Self.batch([bytes]))).encoded()
        #expect(sent.firstRange(of: bytes) != nil)
    }

    /// No log holds a document entry without a record id. If one is sent, the receiver must not add the id.
    @Test func anEntryWithoutARecordIDIsNotSentInSlimForm() throws {
        var dice = Dice(seed: 5)
        let entry = EntryCodec.encode(Self.opening(&dice))
        let message = Message.uplink(.batch(Self.batch([entry])))
        let sent = message.encoded()
        // The end of the message holds the one entry in slim form.
        let lacking = Array(sent.suffix(entry.count - 18))
        #expect(!entry.elementsEqual(lacking))
        let odd = Message.uplink(.batch(Self.batch([lacking])))
        let read = try Message(decoding: odd.encoded())
        guard case .uplink(.batch(let batch)) = read else {
            Issue.record("another message came out")
            return
        }
        #expect(batch.entries == [lacking])
        #expect(!batch.isSlim)
    }

    /// Changed bytes are refused, or the digest of the batch does not match. No entry grows by more than its record id.
    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func changedBytesNeitherTrapNorPass(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let entries = (0..<5).map { _ in EntryCodec.encode(Self.opening(&dice)) }
        let batch = Self.batch(entries)
        let honest = Message.uplink(.batch(batch)).encoded()
        for _ in 0..<500 {
            var bytes = honest
            for _ in 0...dice.below(3) { bytes[dice.below(bytes.count)] = UInt8(truncatingIfNeeded: dice.next()) }
            if dice.below(4) == 0 { bytes.removeLast(dice.below(bytes.count)) }
            guard case .uplink(.batch(let read))? = try? Message(decoding: bytes) else { continue }
            #expect(read.entries.reduce(0) { $0 + $1.count } <= bytes.count + 18 * read.entries.count)
            guard read.entries != entries else { continue }
            let digest = read.entries.reduce(Digest.of([9])) { LogChain.digest(after: $0, $1) }
            #expect(digest != batch.digest, "seed \(seed)")
        }
    }

    @Test func onlyTheWelcomeAnnouncesSlimBatches() throws {
        let plain = Message.uplink(MessageTests.uplink[1]).encoded()
        guard case .uplink(.welcome(var welcome)) = try Message(decoding: plain) else {
            Issue.record("no welcome")
            return
        }
        #expect(!welcome.takesSlimBatches)
        welcome.takesSlimBatches = true
        let said = Message.uplink(.welcome(welcome))
        #expect(try Message(decoding: said.encoded()) == said)
    }
}
