import Foundation
import Logging
import Node
import NodeBase
import TestSupport
import Testing

/// Protection of a node's directory: the rights of other users, and the operator's secret.
@Suite struct NodeDirectoryTests {
    private let folder: TemporaryFolder
    private let data: String

    init() throws {
        folder = try TemporaryFolder()
        data = folder.path("data")
        try FileManager.default.createDirectory(
            atPath: data + "/tls", withIntermediateDirectories: true, attributes: [.posixPermissions: 0o755])
    }

    private func mode(_ path: String) throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
    }

    @Test func aDirectoryThatIsOpenToOtherUsersIsClosedAndReportedOnce() throws {
        let directory = NodeDirectory(data)
        #expect(directory.closeToOthers().map(\.isClosed) == [true, true])
        #expect(try mode(data) == 0o700)
        #expect(try mode(data + "/tls") == 0o700)
        #expect(directory.closeToOthers().isEmpty)
    }

    private func centre(secretFile: String? = nil) async throws -> LocalNodeFactory {
        let house = LocalNodeFactory(logger: Logger(label: "test"))
        _ = try await house.initCentre(
            directory: data, name: "centre-1", listen: "127.0.0.1:1", http: nil, secretFile: secretFile)
        return house
    }

    private func isSound(_ house: LocalNodeFactory, _ directory: String) async -> Bool {
        let report = try? await house.verify(
            OpenOptions(directory: directory), accountsOnly: false, progress: { _, _ in })
        return report?.checks.first?.passed ?? false
    }

    @Test func aCopyOfTheDirectoryCannotBeOpenedWithoutTheMovedSecret() async throws {
        let house = try await centre()
        let directory = NodeDirectory(data)
        let secret = folder.path("elsewhere")
        #expect(directory.secretWarning?.contains("esep node secret --to") == true)
        for wrong in [data + "/other", data + "/tls/secret"] {
            await #expect(throws: NodeError.self, "\(wrong)") { try await house.moveSecret(of: data, to: wrong) }
        }
        try TestFile.write([1, 2, 3], to: folder.path("taken"))
        await #expect(throws: NodeError.self) { try await house.moveSecret(of: data, to: folder.path("taken")) }
        #expect(try TestFile.bytes(folder.path("taken")) == [1, 2, 3])

        let bytes = try TestFile.bytes(directory.secret)
        try await house.moveSecret(of: data, to: secret)
        #expect(try TestFile.bytes(secret) == bytes && mode(secret) == 0o600)
        #expect(directory.secretWarning == nil)
        #expect(await isSound(house, data), "the node finds the secret in the new file")

        // On another machine the copy has no such file.
        let copy = folder.path("copy")
        try FileManager.default.copyItem(atPath: data, toPath: copy)
        try FileManager.default.moveItem(atPath: secret, toPath: secret + ".away")
        #expect(await !isSound(house, copy))
    }

    /// A service runs under an account of its own, and its operator runs commands as root.
    @Test(.enabled(if: geteuid() == 0, "needs root")) func theNodesAccountCanReadItsConfigurationAfterACommandOfRoot()
        async throws
    {
        func owner(_ path: String) throws -> Int? {
            try FileManager.default.attributesOfItem(atPath: path)[.ownerAccountID] as? Int
        }
        let house = try await centre()
        let (configuration, secret) = (NodeDirectory(data).configuration, folder.path("elsewhere"))
        let account = 65_534
        for path in [data, configuration] { #expect(chown(path, uid_t(account), gid_t(account)) == 0) }
        _ = try await house.changeAddresses(AddressChange(directory: data, http: "127.0.0.1:1"))
        #expect(try NodeConfiguration.load(NodeDirectory(data)).http == "127.0.0.1:1")
        #expect(try owner(configuration) == account && mode(configuration) == 0o600)
        try await house.moveSecret(of: data, to: secret)
        #expect(try owner(configuration) == account)
        #expect(try owner(secret) == 0, "only root reads the secret")
    }

    @Test func anInterruptedMoveOfTheSecretCanBeRepeated() async throws {
        let house = try await centre()
        let directory = NodeDirectory(data)
        let bytes = try TestFile.bytes(directory.secret)
        try await house.moveSecret(of: data, to: folder.path("elsewhere"))
        try TestFile.write(bytes, to: directory.secret)
        try await house.moveSecret(of: data, to: folder.path("elsewhere"))
        #expect(directory.secretWarning == nil)
        #expect(await isSound(house, data))
    }

    @Test func aDirectoryOfTheFirstReleaseServesAllRoutesAndANewOneFew() async throws {
        _ = try await centre()
        let directory = NodeDirectory(data)
        #expect(try NodeConfiguration.load(directory).routes == .open)
        let lines = try TestFile.lines(directory.configuration).filter {
            !String(decoding: $0, as: UTF8.self).contains("httpRoutes")
        }
        try TestFile.write(Array(lines.joined(separator: [0x0A])), to: directory.configuration)
        #expect(try NodeConfiguration.load(directory).routes == .all)
    }

    @Test func aNodeRemembersTheSecretFileWithWhichItWasCreated() async throws {
        let house = try await centre(secretFile: folder.path("elsewhere"))
        #expect(NodeDirectory(data).secretWarning == nil)
        #expect(await isSound(house, data))
    }

    @Test func theDefaultSecretLiesBesideTheDirectoryAndMovesWithIt() async throws {
        let (manager, file) = (FileManager.default, try NodeDirectory(data).newSecretFile())
        let house = try await centre(secretFile: file)
        #expect(try file == data + ".secret" && mode(file) == 0o600)
        let (moved, secret) = (folder.path("moved"), try TestFile.bytes(file))
        #expect(try NodeDirectory(data).newSecretFile(holding: secret) == file)
        #expect(try NodeDirectory(data).newSecretFile(holding: [1]) == data + ".2.secret")

        try manager.moveItem(atPath: data, toPath: moved)
        _ = try await centre(secretFile: try NodeDirectory(data).newSecretFile())
        #expect(try TestFile.bytes(file) == secret)
        try manager.moveItem(atPath: file, toPath: moved + ".secret")
        #expect(await isSound(house, moved))
        try TestFile.write([UInt8](repeating: 7, count: 32), to: file)
        #expect(await isSound(house, moved), "the former place has the secret of another node")
    }

    @Test func theModeOfADirectoryCountsAndNotThatOfALinkToIt() throws {
        let link = folder.path("link")
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: data)
        #expect(NodeDirectory(link).closeToOthers().count == 2)
        #expect(try mode(data) == 0o700)
        #expect(NodeDirectory(link).closeToOthers().isEmpty)
    }
}
