import CentreState
import Consensus
import Contract
import Foundation
import Logging
import Records
import TestSupport
import Testing
import Vault
import Wire

@testable import Node
@testable import NodeBase
@testable import Replication
@testable import Storage

/// Repairs of a keyring and of a search index that need no operator.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct SelfRepairTests {
    /// Opens a directory as a start does, and returns the keys in it.
    private func keys(in directory: NodeDirectory) async throws -> KeyringCopy {
        let files = try await KeyringRecovery.open(
            OpenOptions(directory: directory.root.path), logger: Logger(label: "test"))
        defer { try? files.keyring.close() }
        return try files.keyring.copy { _ in true }
    }

    private func flip(_ offset: Int, in path: String) throws {
        var bytes = try TestFile.bytes(path)
        bytes[offset] ^= 0x10
        try TestFile.write(bytes, to: path)
    }

    @Test func aMemberRegainsItsKeysWhicheverPageIsDamaged() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        _ = try await centre.learner()
        let directory = NodeDirectory(centre.folder.path("centre-2"))
        let own = try await keys(in: directory).secrets.filter { $0.name == NodeCertificates.keyName }
        // These steps replace the first run of the member.
        try NodeConfiguration.change(directory) { $0.awaitsKeys = nil }
        let configuration = try NodeConfiguration.load(directory)
        try RaftStore.make(directory.raftLog, owner: configuration.owner, stored: .joining)
        try CentreDirectoryTrust(directory: directory, configuration: configuration).take()
        let expected = try service.files.keyring.copy { $0 == "authority" || $0 == OpenedFiles.blindKeyName }
        // Byte 63 is part of the schema's version.
        for offset in [63] + (0..<6).map({ $0 * 4096 + 4_000 }) {
            try flip(offset, in: directory.keyring)
            let regained = try await keys(in: directory)
            #expect(regained.nodes == expected.nodes, "offset \(offset)")
            #expect(Set(regained.secrets).isSuperset(of: own + expected.secrets), "offset \(offset)")
        }
        try await centre.close()
    }

    @Test func theOnlyVoterKeepsItsDamagedKeyringAndNamesTheBackup() async throws {
        let folder = try TemporaryFolder()
        let directory = NodeDirectory(folder.path("centre-1"))
        _ = try await LocalNodeFactory(logger: Logger(label: "test")).initCentre(
            directory: directory.root.path, name: "centre-1", listen: "127.0.0.1:1", http: nil, secretFile: nil)
        let before = try await keys(in: directory)
        try flip(4_000, in: directory.keyring)
        let refusal = await #expect(throws: NodeError.self) { try await keys(in: directory) }
        #expect(refusal?.code == .damaged)
        #expect(refusal?.remedy.contains("esep backup restore") == true)
        try flip(4_000, in: directory.keyring)
        #expect(try await keys(in: directory) == before)
        // Page 3 lists the authors, and holds no key.
        try flip(2 * 4096 + 4_000, in: directory.keyring)
        #expect(try await keys(in: directory).nodes == before.nodes)
    }

    @Test func aLaggingPeerBringsNoDestroyedKeyBack() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let supply = KeyFetch.Supply(state: Self.state(1, applied: 0), parts: try service.keys.copies())
        let author = try #require(supply.parts.last?.nodes.first).author
        let keyring = try Keyring(
            path: centre.folder.path("new.sqlite"), slot: centre.folder.path("new.slot"), owner: service.files.owner,
            secret: [1], cost: .ofNewKeys, draw: SystemRandom.bytes)
        let erased = KeyringCopy.Named(name: "erased", bytes: CentreKeys.Erased(number: 2, index: 40).bytes)
        let own = KeyringCopy(punctured: [.init(author: author, leaf: 7)], secrets: [erased])
        #expect(try KeyringRecovery.fill(keyring, with: own, [supply]) == 40)
        #expect(try keyring.leafKey(author: author, leaf: 7) == nil)
        #expect(try keyring.leafKey(author: author, leaf: 8) != nil)
        #expect(try keyring.secret("erased") == nil, "the start executes all orders again")
        try keyring.close()
        try await centre.close()
    }

    private static func state(_ peer: ReplicaID, applied: LogIndex, leads term: Term? = nil) -> PeerState {
        PeerState(
            replica: peer, name: "peer", address: "", applied: applied, term: term ?? 5,
            leader: term == nil ? nil : peer)
    }

    @Test func aLaggingPeerAloneDoesNotSupplyTheKeys() {
        let rule = KeySuppliers(membership: Membership(voters: [1, 2, 3]), last: 20, term: 5)
        #expect(!rule.areEnough([]))
        #expect(!rule.areEnough([Self.state(2, applied: 19)]))
        #expect(!rule.areEnough([Self.state(2, applied: 19, leads: 4)]))
        #expect(rule.areEnough([Self.state(2, applied: 19, leads: 5)]))
        #expect(rule.areEnough([Self.state(2, applied: 20)]))
        #expect(rule.areEnough([Self.state(2, applied: 3), Self.state(3, applied: 4)]))
    }

    @Test func bothKindsOfNodeRestartAfterDamageOfTheIndex() async throws {
        let nodes = try await JoinedNodes()
        let running: [(any RunningNode, NodeIndex)] = [
            (nodes.node, nodes.node.node.index), (nodes.service, nodes.service.store.index),
        ]
        for (node, index) in running {
            try? index.deletingDamage { () throws(StorageError) -> Void in
                throw .damaged(file: "index.sqlite", what: "a block")
            }
            try await nodes.centre.until("the node restarts") { node.wantsRestart }
        }
        try await nodes.close()
    }

    @Test func aFailingDiskEndsTheRestarts() {
        var history = RepairHistory(text: "")
        var admitted: [Bool] = []
        for second in [100, 101, 102, 103, 104, 105, 3_700, 3_700] as [UInt64] {
            history = RepairHistory(text: history.text)
            admitted.append(history.admit(at: second))
        }
        #expect(admitted == [true, true, true, true, true, false, true, false])
    }
}
