import Foundation
import Storage
import StoreFixtures
import Testing

/// Tests of the file with forms that officers have begun.
@Suite struct FormFileTests {
    private let scratch: Scratch
    private let keyring: Keyring
    private let text = Array("Цой Виктор, 850707100017".utf8)

    init() throws {
        scratch = try Scratch()
        keyring = try Keyring(
            path: scratch.file("keyring.sqlite"), slot: scratch.file("epoch.slot"), owner: Fixture.owner,
            secret: [1, 2, 3], cost: KeyringTests.cost,
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
    }

    private func open() throws -> FormFile {
        try FormFile(path: scratch.file("forms.sqlite"), owner: Fixture.owner, keyring: keyring)
    }

    @Test func aFormOutlivesTheNodeAndIsNowhereInClear() throws {
        let file = try open()
        try file.keep([1], number: 7, acts: 0, until: 900)
        try file.keep(text, number: 7, acts: 0, until: 900)
        try file.keep([2], number: 8, acts: 0, until: 900)
        try file.delete(8)
        #expect(Data(try scratch.bytes()).range(of: Data(text)) == nil)
        try file.close()
        #expect(try open().all(acts: 0, now: 0) == [7: text])
    }

    @Test func aFormEndsWithItsTermAndWithTheNextAct() throws {
        let file = try open()
        try file.keep([1], number: 1, acts: 2, until: 900)
        try file.keep([2], number: 2, acts: 2, until: 901)
        #expect(try file.all(acts: 2, now: 900) == [2: [2]])
        #expect(try file.all(acts: 3, now: 0).isEmpty)
        try file.deleteEnded(acts: 2, now: 900)
        #expect(try file.all(acts: 2, now: 0) == [2: [2]])
        try file.deleteEnded(acts: 3, now: 900)
        #expect(try file.all(acts: 2, now: 0).isEmpty)
    }

    /// An officer can type while the node carries out the act.
    @Test func aFormThatIsStoredAfterTheActLeavesNoBytes() throws {
        let file = try open()
        try file.deleteEnded(acts: 3, now: 0)
        try file.keep(text, number: 1, acts: 2, until: 900)
        let log = scratch.file("forms.sqlite-wal")
        #expect(try SmallFile.length(log) > 0)
        try file.deleteEnded(acts: 3, now: 0)
        #expect(try SmallFile.length(log) == 0)
    }

    @Test func aDamagedFileIsMadeAnew() throws {
        let damaged = Data(repeating: 0x33, count: 20_000)
        try damaged.write(to: URL(fileURLWithPath: scratch.file("forms.sqlite")))
        let file = try open()
        try file.keep(text, number: 1, acts: 0, until: 900)
        #expect(try file.all(acts: 0, now: 0) == [1: text])
    }
}
