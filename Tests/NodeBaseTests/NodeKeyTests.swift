import Storage
import Synchronization
import TestSupport
import Testing
import Vault

@testable import NodeBase

/// Key numbers of blocks, and keys for bundles, in the keyring of a node.
struct NodeKeyTests {
    private let folder: TemporaryFolder
    private let keyring: Keyring

    init() throws {
        folder = try TemporaryFolder()
        keyring = try Self.keyring(in: folder)
    }

    /// Returns a new, empty keyring.
    static func keyring(in folder: TemporaryFolder) throws -> Keyring {
        try Keyring(
            path: folder.path("keyring.sqlite"), slot: folder.path("epoch.slot"),
            owner: FileOwner(cluster: [UInt8](repeating: 3, count: 16), node: "territory KZ-75"),
            secret: [UInt8](repeating: 7, count: 16), draw: SystemRandom.bytes)
    }

    @Test func aKeyNumberIsNeverDrawnTwiceEvenAfterACrash() throws {
        let counter = try LeafCounter(keyring: keyring)
        let first = try counter.draw()
        #expect(try counter.draw() == first + 1)
        // The first counter is still in memory, as before a crash. The next one knows only the keyring.
        let restarted = try LeafCounter(keyring: keyring)
        #expect(try restarted.draw() >= first + LeafCounter.reservation)
    }

    /// A destruction at one copy would otherwise delete the key of another person's block at the other copy.
    @Test func twoCopiesOfADirectoryDrawDifferentKeyNumbers() throws {
        // Both read the same mark, as from two copies of one keyring.
        let copies = try (0..<4).map { _ in try LeafCounter(keyring: keyring) }
        let numbers = try copies.map { copy in try Set((0..<20).map { _ in try copy.draw() }) }
        #expect(numbers.reduce(into: Set()) { $0.formUnion($1) }.count > 40, "at most one pair can be equal by chance")
    }

    @Test func machinesThatResumeOneSnapshotSkipDifferentKeyNumbersAtOnce() throws {
        let clock = ClockJumpsTests.Clock()
        let counter = try LeafCounter(keyring: keyring, jumps: clock.jumps)
        var last = try counter.draw()
        var skips: Set<UInt64> = []
        for hour in 1...4 {
            clock.seconds.withLock { $0 = Int64(hour) * 3_600 }
            let next = try counter.draw()
            skips.insert(next - last)
            last = try counter.draw()
            #expect(last == next + 1)
        }
        #expect(skips.count > 2, "at most one pair can be equal by chance")
        #expect(try LeafCounter(keyring: keyring).draw() > last)
    }

    @Test func aNewLeaderContinuesAfterTheKeyNumbersOfEarlierLeaders() throws {
        let counter = try LeafCounter(keyring: keyring)
        let used = 10 * LeafCounter.reservation
        counter.advance(to: used)
        let first = try counter.draw()
        #expect(first >= used)
        counter.advance(to: 5)
        #expect(try counter.draw() == first + 1)
        #expect(try LeafCounter(keyring: keyring).draw() >= first + LeafCounter.reservation)
    }

    @Test func aReplyKeyIsReplacedAfterItsReceiptAndDeletedAfterTheNext() throws {
        let keys = BundleKeys(keyring: keyring)
        #expect(try keys.replyForExport().number == 1)
        #expect(try keys.replyForExport().number == 1, "no receipt has used the key")
        try keys.used(1)
        #expect(try keys.replyForExport().number == 2)
        #expect(try keys.reply(1) != nil, "a receipt that is on its way can still be opened")
        try keys.used(2)
        #expect(try keys.reply(1) == nil)
        #expect(try keys.reply(2)?.isUsed == true)
    }

    @Test func anEarlierBundleKeyOfTheCentreDoesNotReplaceALaterOne() throws {
        let keys = BundleKeys(keyring: keyring)
        #expect(try keys.epoch()?.number == nil)
        try keys.learn(3, key: [UInt8](repeating: 3, count: Envelope.keyLength))
        try keys.learn(2, key: [UInt8](repeating: 2, count: Envelope.keyLength))
        let epoch = try keys.epoch()
        #expect(epoch?.number == 3 && epoch?.key.first == 3)
    }

    @Test func aRestoredCentreReplacesALostBundleKeyOfTheSameNumber() throws {
        let keys = BundleKeys(keyring: keyring)
        try keys.learn(2, key: [UInt8](repeating: 2, count: Envelope.keyLength))
        try keys.learn(2, key: [UInt8](repeating: 7, count: Envelope.keyLength))
        let epoch = try keys.epoch()
        #expect(epoch?.number == 2 && epoch?.key.first == 7)
    }
}
