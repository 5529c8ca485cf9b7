import Contract
import Foundation
import Logging
import Storage
import TestSupport
import Testing
import Transport

@testable import Node
@testable import NodeBase

/// Tests the certificate that a node of the centre signs for its network API, and the one that it signs for others.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct APICertificateTests {
    private func hosts(_ names: [String], _ address: String?) throws -> [String] {
        try APICertificate.hosts(names, address: address).map(\.description)
    }

    @Test func theHostOfTheAddressIsAddedToTheGivenNames() throws {
        #expect(try hosts([], "10.0.0.1:8443") == ["10.0.0.1"])
        #expect(try hosts(["a.kz", "A.kz"], "10.0.0.1:8443") == ["a.kz", "10.0.0.1"])
        #expect(try hosts(["a.kz"], "0.0.0.0:8443") == ["a.kz"])
        #expect(try hosts(["localhost"], "127.0.0.1:8443") == ["localhost", "127.0.0.1"])
        #expect(try hosts(["::1"], "[::1]:8443") == ["::1"])
    }

    @Test(arguments: [
        ("a.kz", "a.kz 10.0.0.1", "a.kz 10.0.0.1"), ("a.kz c4.a.kz", "a.kz 10.0.0.1", "a.kz 10.0.0.1 c4.a.kz"),
        ("ca.kz", "ca.kz 10.0.0.4", "ca.kz 10.0.0.4"), ("", "10.0.0.4", "10.0.0.4"),
    ])
    func aMemberAtANewAddressKeepsACAThatPermitsItsNames(given: String, authority: String, certificate: String) {
        func names(_ text: String) -> [HostName] { text.split(separator: " ").compactMap { HostName(String($0)) } }
        let chosen = CertificateNames(
            given: names(given), all: names(given + " 10.0.0.4"), known: [names("a.kz 10.0.0.1")])
        #expect(chosen.authority == names(authority) && chosen.certificate == names(certificate))
    }

    @Test func anAddressThatOnlyThisMachineReachesNeedsNoCertificate() throws {
        #expect(try hosts([], "127.0.0.1:8080") == [])
        #expect(try hosts([], "localhost:8080") == [])
        #expect(try hosts([], nil) == [])
        #expect(try hosts([], "0.0.0.0:8443") == [], "no client can use this as a name")
    }

    @Test func aWrongNameIsRefusedWithTheWayToWriteIt() {
        for (name, address) in [("a b", "10.0.0.1:1"), ("0.0.0.0", "10.0.0.1:1"), ("a.kz", nil)] {
            let refusal = #expect(throws: NodeError.self, "\(name)") { try hosts([name], address) }
            #expect(refusal?.code == .invalid && refusal?.field == "http-name" && refusal?.remedy.isEmpty == false)
        }
    }

    /// New centre that does not run, with a network address.
    private struct StoppedCentre {
        let folder: TemporaryFolder
        let house = LocalNodeFactory(logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        let directory: NodeDirectory

        init(http: String? = "127.0.0.1:1") async throws {
            folder = try TemporaryFolder()
            directory = NodeDirectory(folder.path("centre-1"))
            _ = try await house.initCentre(
                directory: directory.root.path, name: "centre-1", listen: "127.0.0.1:1", http: http,
                secretFile: nil)
        }

        /// Returns the certificate that a node with these names uses.
        func certificate(names: [String], changing life: CertificateLife? = nil) throws -> HostCertificate {
            let files = try OpenedFiles.open(OpenOptions(directory: directory.root.path))
            defer { try? files.keyring.close() }
            let identity = try NodeCertificates.identity(files)
            let authority = try Authority.held(by: files, identity)
            if let life {
                let hosts = names.compactMap { HostName($0) }
                let old = try WebAuthority(of: authority, limitedTo: hosts).signer.issue(
                    to: hosts, for: identity, nowSeconds: life.signed, lifeSeconds: life.end - life.signed)
                try directory.write(NodeCertificates.text(of: [old.bytes]), to: directory.apiCertificate)
            }
            let made = try #require(
                try APICertificate.make(
                    files, names: names, authority: authority, node: identity, logger: house.logger))
            return try read(made.path, authority: limitedAuthority())
        }

        /// Returns the certificate that the machines of offices must trust.
        func limitedAuthority() throws -> [UInt8] {
            let text = String(decoding: try TestFile.bytes(directory.webAuthority), as: UTF8.self)
            return try #require(NodeCertificates.certificates(text).first)
        }

        /// Puts a certificate with a key of its own where earlier releases had it, and seals the keys as a start does.
        func startAfterAnUpgrade(names: [String]) throws {
            let files = try OpenedFiles.open(OpenOptions(directory: directory.root.path))
            defer { try? files.keyring.close() }
            let authority = try Authority.held(by: files, NodeCertificates.identity(files))
            let (key, old) = try authority.issue(
                to: names.compactMap { HostName($0) }, nowSeconds: SystemClock.wallSeconds)
            try directory.write(Array(key.utf8) + NodeCertificates.text(of: [old.bytes]), to: directory.apiCertificate)
            try NodeCertificates.sealKey(files)
        }

        func read(_ path: String, authority: [UInt8]) throws -> HostCertificate {
            let text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
            return try HostCertificate(
                der: try #require(NodeCertificates.certificates(text).first), authority: authority)
        }
    }

    @Test func aCertificateIsKeptUntilItsNamesChangeOrItIsDue() async throws {
        let centre = try await StoppedCentre()
        let first = try centre.certificate(names: ["localhost"])
        #expect(first.hosts.count == 2)
        #expect(try centre.certificate(names: ["localhost"]).bytes == first.bytes)
        let second = try centre.certificate(names: ["localhost", "a.kz"])
        #expect(second.hosts.count == 3)
        let now = SystemClock.wallSeconds
        let due = CertificateLife(signed: now - 300 * 86_400, end: now + 100 * 86_400)
        let renewed = try centre.certificate(names: ["localhost", "127.0.0.1"], changing: due)
        #expect(renewed.life.daysLeft(at: now + 60) > 400)
    }

    @Test func aKeyThatLayWithTheCertificateIsErasedAndTheNodesOwnKeyTakesItsPlace() async throws {
        let centre = try await StoppedCentre()
        let path = centre.directory.apiCertificate
        try centre.startAfterAnUpgrade(names: ["localhost", "127.0.0.1"])
        #expect(!SmallFile.exists(path))
        #expect(try centre.certificate(names: ["localhost"]).hosts.count == 2)
        #expect(try !String(decoding: TestFile.bytes(path), as: UTF8.self).contains("PRIVATE KEY"))
    }

    /// Offices trust the authority of a cluster that release 3.0 made, and it allows no other authority below it.
    @Test func theAuthorityOfAnEarlierReleaseSignsUntilTheOperatorChoosesTheLimitedOne() async throws {
        let centre = try await StoppedCentre()
        var files = try OpenedFiles.open(OpenOptions(directory: centre.directory.root.path))
        defer { try? files.keyring.close() }
        let identity = try NodeCertificates.identity(files)
        // Any authority that allows no other one stands for that of the earlier release.
        let earlier = try WebAuthority(
            of: Authority.held(by: files, identity), limitedTo: [try #require(HostName("a.kz"))]
        ).signer

        func isSigned(by authority: [UInt8]) throws -> Bool {
            let made = try #require(
                try APICertificate.make(
                    files, names: ["localhost"], authority: earlier, node: identity, logger: centre.house.logger))
            return (try? centre.read(made.path, authority: authority)) != nil
        }
        #expect(try isSigned(by: earlier.certificate))
        let limited = try centre.limitedAuthority()
        try APICertificate.choose(.limited, &files)
        #expect(try isSigned(by: limited))
        #expect(try NodeConfiguration.load(centre.directory).httpAuthority == .limited, "later starts keep the choice")
        try APICertificate.choose(.cluster, &files)
        #expect(try isSigned(by: earlier.certificate))
    }

    @Test func namesAreKeptForLaterStartsUntilTheyAreRemoved() async throws {
        let centre = try await StoppedCentre()
        func names(_ given: [String]?) throws -> [String]? {
            var files = try OpenedFiles.open(OpenOptions(directory: centre.directory.root.path))
            defer { try? files.keyring.close() }
            return try APICertificate.names(given, &files)
        }
        #expect(try names([]) == [])
        #expect(try names(["localhost", "a.kz"]) == ["localhost", "a.kz"])
        #expect(throws: NodeError.self) { try names(["a b"]) }
        #expect(try names(nil) == nil, "the operator gave a certificate")
        #expect(try names([]) == ["localhost", "a.kz"])
        #expect(try names([""]) == [])
        #expect(try names([]) == [])
    }

    @Test func aStoppedCentreIssuesACertificateForAnotherNode() async throws {
        let centre = try await StoppedCentre(http: nil)
        let options = OpenOptions(directory: centre.directory.root.path)
        let issued = try await centre.house.issueCertificate(options, names: ["kz-75.example.kz", "10.0.75.1"])
        #expect(issued.days > 400)
        let file = centre.folder.path("cert.pem")
        try TestFile.write(issued.certificate.utf8, to: file)
        let authority = try #require(NodeCertificates.certificates(issued.authority).first)
        let certificate = try centre.read(file, authority: authority)
        #expect(certificate.hosts.map(\.description).sorted() == ["10.0.75.1", "kz-75.example.kz"])
        let refusal = await #expect(throws: NodeError.self) {
            try await centre.house.issueCertificate(options, names: ["https://a.kz"])
        }
        #expect(refusal?.code == .invalid)
    }
}
