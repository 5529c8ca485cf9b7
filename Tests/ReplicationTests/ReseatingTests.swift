import Contract
import Foundation
import Logging
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Uplink
import Vault
import Wire

/// Copies of a directory must not share a new seat, or they would assign the same numbers.
struct ReseatingTests {
    private static let seat = TerritorySeat(
        cluster: [UInt8](repeating: 3, count: 16), territory: "KZ-75", author: AuthorNumber(4), seat: 1)

    private let folder: TemporaryFolder

    init() throws {
        folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.path("original"))
        try directory.create()
        let configuration = NodeConfiguration(
            name: "kz-75-1", role: .territory, place: "KZ-75", cluster: Hex.encode(Self.seat.cluster), author: 4,
            seat: 1, listen: nil, http: nil, centre: [])
        try OpenedFiles.makeKeyring(directory, configuration: configuration, seed: SystemRandom.secret()).close()
        try configuration.save(directory)
        try open("original") { _, store in try mark(of: "original").make(in: store) }
    }

    private func mark(of name: String) -> DirectoryMark { DirectoryMark(directory: NodeDirectory(folder.path(name))) }

    private func open<Value>(
        _ name: String, _ body: (TerritoryReseating, TerritoryStore) throws -> Value
    ) throws -> Value {
        let files = try OpenedFiles.open(OpenOptions(directory: folder.path(name)))
        defer { try? files.keyring.close() }
        let store = try TerritoryStore(path: files.directory.store, seat: Self.seat)
        defer { try? store.close() }
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        return try body(TerritoryReseating(files: files, stopping: StopSignal(), logger: logger), store)
    }

    private func copy(_ name: String, to copy: String) throws {
        try FileManager.default.copyItem(atPath: folder.path(name), toPath: folder.path(copy))
    }

    @Test func eachCopyRequestsItsSeatWithItsOwnLastingSeed() throws {
        func seed(_ name: String) throws -> [UInt8] { try open(name) { try $0.seed(for: $1).bytes } }
        let original = try seed("original")
        for name in ["one", "two"] { try copy("original", to: name) }
        let seeds = try [original, seed("one"), seed("two")]
        #expect(Set(seeds).count == 3)
        #expect(try ["original", "one", "two"].map(seed) == seeds)
    }

    @Test func aNewSeatConfirmsItsDirectoryButNoCopyOfIt() throws {
        func isInPlace(_ name: String) throws -> Bool { try open(name) { try mark(of: name).isInPlace($1) } }
        try copy("original", to: "restored")
        #expect(try !isInPlace("restored"))
        let answer = Reseated(author: 9, seat: 2, formers: [FormerLog(author: 4, seat: 1, last: 0, told: 0)])
        try open("restored") { try $0.reseat(answer, $1) }
        try copy("restored", to: "copy")
        #expect(try isInPlace("restored"))
        #expect(try !isInPlace("copy"))
    }
}
