import Contract
import Foundation
import Logging
import Storage
import TestSupport
import Testing
import Transport

@testable import Node
@testable import NodeBase

/// The private key of a node: a secret of its keyring, which earlier releases stored in clear.
struct SealedKeyTests {
    private let folder: TemporaryFolder
    private let directory: NodeDirectory

    init() async throws {
        folder = try TemporaryFolder()
        directory = NodeDirectory(folder.path("centre-1"))
        _ = try await LocalNodeFactory(logger: Logger(label: "test")).initCentre(
            directory: directory.root.path, name: "centre-1", listen: "127.0.0.1:1", http: nil,
            secretFile: folder.path("secret"))
    }

    private func opened<Value>(_ body: (OpenedFiles) throws -> Value) throws -> Value {
        let files = try OpenedFiles.open(OpenOptions(directory: directory.root.path))
        defer { try? files.keyring.close() }
        return try body(files)
    }

    private func key() throws -> String { try opened { try NodeCertificates.identity($0).keyPEM } }

    /// Returns the files of the node that contain this private key in clear, as text or as bytes.
    private func places(of keyPEM: String) throws -> [String] {
        let lines = keyPEM.split(separator: "\n").dropFirst().dropLast()
        let bytes = try #require(Data(base64Encoded: lines.joined()))
        // The first 36 bytes say only which kind of key follows.
        let forms = [Data(try #require(lines.first).utf8), Data(bytes.dropFirst(36).prefix(32))]
        let names = FileManager.default.enumerator(atPath: directory.root.path)?.compactMap { $0 as? String } ?? []
        return names.filter { name in
            let content = FileManager.default.contents(atPath: directory.root.path + "/" + name) ?? Data()
            return forms.contains { content.range(of: $0) != nil }
        }
    }

    /// Leaves the private key as releases below 4 stored it.
    private static func writeKeyInClear(_ files: OpenedFiles) throws {
        try SmallFile.replace(files.directory.clearKey, with: Array(try NodeCertificates.identity(files).keyPEM.utf8))
    }

    @Test func aDiskWithoutTheOperatorsSecretIsNoIdentity() throws {
        let key = try key()
        #expect(try places(of: key) == [])
        try opened { try Self.writeKeyInClear($0) }
        #expect(try places(of: key) == ["tls/key.pem"], "the search finds a key")
        try opened { try NodeCertificates.sealKey($0) }
        try FileManager.default.removeItem(atPath: folder.path("secret"))
        let refusal = #expect(throws: NodeError.self) { try self.key() }
        #expect(refusal?.field == "secret-file")
    }

    /// Steps of the move of a clear key into the keyring, after which the process can end.
    enum Step: CaseIterable {
        case begun, stored, overwritten
    }

    @Test(arguments: Step.allCases) func aClearKeyIsSealedAfterAnyInterruption(step: Step) throws {
        let key = try key()
        try opened { files in
            try Self.writeKeyInClear(files)
            switch step {
            case .begun: try files.keyring.remove(NodeCertificates.keyName)
            case .stored: break
            case .overwritten:
                try TestFile.write([UInt8](repeating: 0, count: key.utf8.count), to: directory.clearKey)
            }
        }
        #expect(try self.key() == key)
        try opened { try NodeCertificates.sealKey($0) }
        #expect(!SmallFile.exists(directory.clearKey))
        #expect(try self.key() == key)
    }
}
