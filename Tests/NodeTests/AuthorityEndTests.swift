import Foundation
import Logging
import Storage
import TestSupport
import Testing
import Transport

@testable import Node
@testable import NodeBase

/// Warnings before the end of the authority's certificate, which only officers replace.
struct AuthorityEndTests {
    /// Returns the certificate of a node whose authority ends after this number of days.
    private func certificate(daysLeft: UInt64, in folder: TemporaryFolder, _ logger: Logger) async throws
        -> OwnCertificate
    {
        let directory = NodeDirectory(folder.path("centre-1"))
        _ = try await LocalNodeFactory(logger: logger).initCentre(
            directory: directory.root.path, name: "centre-1", listen: "127.0.0.1:1", http: nil, secretFile: nil)
        let cluster = try NodeConfiguration.load(directory).clusterBytes
        let signed = SystemClock.wallSeconds + daysLeft * 86_400 + 3_600 - Authority.authorityLifeSeconds
        let authority = try Authority(cluster: cluster, nowSeconds: signed)
        try PEM.write([authority.certificate], to: directory.authority)
        let files = try OpenedFiles.open(OpenOptions(directory: directory.root.path))
        defer { try? files.keyring.close() }
        return try OwnCertificate(files, logger: logger)
    }

    @Test(arguments: [(50, 1), (70, 0)] as [(UInt64, Int)])
    func operatorsAreWarnedSixtyDaysBeforeTheAuthorityEnds(daysLeft: UInt64, warnings: Int) async throws {
        let captured = BadPeerTests.CapturedLog()
        let logger = Logger(label: "test") { _ in BadPeerTests.Handler(captured: captured) }
        let folder = try TemporaryFolder()
        let own = try await certificate(daysLeft: daysLeft, in: folder, logger)
        #expect(own.warnings.count == warnings)
        #expect(own.warnings.allSatisfy { $0.contains("the cluster's authority is valid until") })
        own.watch()
        own.watch()
        #expect(captured.messages(with: "the cluster's authority is valid until").count == warnings)
    }
}
