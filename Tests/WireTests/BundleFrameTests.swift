import TestSupport
import Testing
import Uplink
import Vault
import Wire

struct BundleFrameTests {
    private static let reader = Secret([UInt8](repeating: 7, count: 32))
    private static let drawn = Secret([UInt8](repeating: 9, count: 32))

    static let entries = BundleEntries(
        previous: Digest.of([1]), digest: Digest.of([2]), isFenced: true, entries: [[10, 11], [12]])
    static let receipt = BundleReceipt(frontier: 41, digest: Digest.of([3]), items: [[5], [6, 7]])

    /// Returns a frame that is sealed with a fixed key and carries a fixed signature.
    static func frame(_ what: BundleFrame.What) -> BundleFrame {
        let body = what == .entries ? entries.encoded() : receipt.encoded()
        let reply = BundleFrame.Reply(downlink: 17, number: 3, key: [UInt8](repeating: 0x33, count: 32))
        var frame = BundleFrame(
            what, cluster: [UInt8](repeating: 1, count: 16), author: 7, first: 40, last: 41, keyNumber: 2,
            rawLength: UInt32(body.count), wallMilliseconds: 1_772_500_000_000,
            reply: what == .entries ? reply : .none, certificate: what == .entries ? [0x30, 0x03, 1, 2, 3] : [])
        if let reader, let drawn,
            let envelope = try? Envelope.seal(
                body, to: Envelope.publicKey(of: reader), drawn: drawn, head: frame.envelopeHead)
        {
            (frame.key, frame.sealed) = envelope
        }
        frame.signature = [0x30, 0x01, 0x02]
        return frame
    }

    static let samples: [(name: String, bytes: [UInt8])] = [
        ("bundle-entries", frame(.entries).bytes), ("bundle-receipt", frame(.receipt).bytes),
    ]

    @Test(arguments: [BundleFrame.What.entries, .receipt])
    func bothKindsOfFramesReadBack(what: BundleFrame.What) throws {
        let frame = Self.frame(what)
        #expect(try BundleFrame(decoding: frame.bytes) == frame)
        let reader = try #require(Self.reader)
        let body = try Envelope.open(frame.sealed, key: frame.key, with: reader, head: frame.envelopeHead)
        switch what {
        case .entries: #expect(try BundleEntries(decoding: body) == Self.entries)
        case .receipt, .messages: #expect(try BundleReceipt(decoding: body) == Self.receipt)
        }
    }

    @Test func messagesReadBackAndTheReplyKeyShowsTheirDirection() throws {
        let said = BundleMessages(
            [.uplink(.downlinkTaken(position: 7)), .bundleKey(BundleKey(number: 2, key: Digest.of([1]).bytes))],
            request: Digest.of([2]).bytes)
        #expect(try BundleMessages(decoding: said.encoded()) == said)
        #expect(throws: WireError.self) { try BundleMessages(decoding: said.encoded().dropLast()) }
        for (what, isOfCentre) in [(BundleFrame.What.entries, false), (.receipt, true)] {
            var frame = Self.frame(what)
            frame.what = .messages
            #expect(try BundleFrame(decoding: frame.bytes).isOfCentre == isOfCentre)
        }
    }

    /// An empty list deletes the credentials of a territory. Without a list, the territory keeps them.
    @Test(arguments: [nil, [], [KeyringCopy.Named(name: "officer 01", bytes: [4, 5])]] as [[KeyringCopy.Named]?])
    func aReceiptBringsTheCredentialsOfOfficers(secrets: [KeyringCopy.Named]?) throws {
        var receipt = Self.receipt
        receipt.credentials = secrets.map { KeyringCopy(secrets: $0) }
        #expect(try BundleReceipt(decoding: receipt.encoded()) == receipt)
        #expect((receipt.encoded() == Self.receipt.encoded()) == (secrets == nil), "earlier programs read the others")
    }

    @Test func aTerritoryThatTakesCredentialsSaysSoInItsFrame() throws {
        var frame = Self.frame(.entries)
        frame.reply.takesCredentials = true
        let read = try BundleFrame(decoding: frame.bytes)
        #expect(read == frame && read.reply.number == 3 && read.reply.takesCredentials)
        // An earlier centre repeats the marked number.
        #expect(BundleFrame.Reply.number(frame.reply.markedNumber) == 3 && BundleFrame.Reply.number(3) == 3)
    }

    @Test func framesFollowEachOtherInAFile() throws {
        let (first, second) = (Self.frame(.entries).bytes, Self.frame(.receipt).bytes)
        let file = first + second
        #expect(try BundleFrame.length(of: file) == first.count)
        #expect(try BundleFrame.length(of: file[first.count...]) == second.count)
    }

    /// The signature covers every byte before it. So a changed frame is refused, or other bytes must be verified.
    @Test func everyChangedByteIsRefusedOrChangesWhatIsSigned() throws {
        let frame = Self.frame(.entries)
        let bytes = frame.bytes
        for place in bytes.indices {
            var changed = bytes
            changed[place] ^= 0x40
            guard let read = try? BundleFrame(decoding: changed) else { continue }
            #expect(read.signed != frame.signed || read.signature != frame.signature, "byte \(place)")
        }
    }

    @Test func aTruncatedFrameIsReportedAsTruncated() {
        let bytes = Self.frame(.entries).bytes
        for count in [1, 8, 90, 143, 144, 200, bytes.count - 1] {
            #expect(throws: BundleFrame.Failure.truncated) { try BundleFrame(decoding: Array(bytes.prefix(count))) }
        }
        #expect(throws: BundleFrame.Failure.notABundle) { try BundleFrame(decoding: Array("{\"a\":1}".utf8)) }
        #expect(throws: BundleFrame.Failure.notABundle) { try BundleFrame(decoding: []) }
        var newer = bytes
        newer[8] = 2
        #expect(throws: BundleFrame.Failure.unknownVersion(2)) { try BundleFrame(decoding: newer) }
    }

    @Test func framesOfEveryReleaseUpToThisOneAreRead() throws {
        var frame = Self.frame(.entries)
        for version in [1, UInt8(Level.newest.number)] {
            frame.version = version
            #expect(frame.bytes[8] == version)
            #expect(try BundleFrame(decoding: frame.bytes) == frame)
        }
        frame.version += 1
        #expect(throws: BundleFrame.Failure.unknownVersion(frame.version)) { try BundleFrame(decoding: frame.bytes) }
    }

    @Test func lengthsOverTheLimitsAreRefused() {
        var bytes = Self.frame(.entries).bytes
        for place in 140..<144 { bytes[place] = 0xFF }
        #expect(throws: BundleFrame.Failure.malformed("its lengths are over the limit")) {
            try BundleFrame.length(of: bytes)
        }
        var longBody = Self.frame(.entries).bytes
        longBody[50] = 0xFF
        #expect(throws: BundleFrame.Failure.self) { try BundleFrame(decoding: longBody) }
    }

    @Test(arguments: 1...300 as ClosedRange<UInt64>)
    func noBytesTrapTheReader(seed: UInt64) {
        var dice = Dice(seed: seed)
        var bytes = Self.frame(dice.below(2) == 0 ? .entries : .receipt).bytes
        for _ in 0..<1 + dice.below(8) { bytes[dice.below(bytes.count)] = UInt8(truncatingIfNeeded: dice.next()) }
        if dice.below(2) == 0 { bytes.removeLast(dice.below(bytes.count)) }
        _ = try? BundleFrame(decoding: bytes)
        _ = try? BundleEntries(decoding: bytes)
        _ = try? BundleReceipt(decoding: bytes)
    }
}
