import Foundation
import TestSupport
import Testing
import Transport

/// Tests with OpenSSL, which verifies for curl and Python, what clients accept from the authority of web addresses.
struct WebAuthorityTests {
    private let folder: TemporaryFolder
    private let cluster: Cluster

    init() throws {
        folder = try TemporaryFolder()
        cluster = try Cluster()
    }

    private func authority(_ hosts: String...) throws -> WebAuthority {
        try WebAuthority(of: cluster.authority, limitedTo: hosts.compactMap { HostName($0) })
    }

    private func file(_ name: String, _ der: [UInt8]) throws -> String {
        let text = Data(der).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
        let pem = "-----BEGIN CERTIFICATE-----\n\(text)\n-----END CERTIFICATE-----\n"
        try TestFile.write(Array(pem.utf8), to: folder.path(name))
        return folder.path(name)
    }

    @Test(arguments: [true, false]) func aRenewalKeepsKeyNamesAndAuthority(isLimited: Bool) throws {
        let hosts = ["kz-75.example.kz", "10.0.75.1"].compactMap { HostName($0) }
        let own = cluster.authority
        let web = isLimited ? try WebAuthority(of: own, limitedTo: hosts) : WebAuthority(unlimited: own)
        let held = try web.signer.issue(to: hosts, nowSeconds: Cluster.now).certificate
        let later = Cluster.now + 300 * 86_400
        #expect(try own.renewed(ofServer: held.bytes, nowSeconds: Cluster.now + 86_400) == nil, "it is not due")
        let bytes = try #require(try own.renewed(ofServer: held.bytes, nowSeconds: later)?.first)
        let next = try HostCertificate(der: bytes, authority: web.signer.certificate)
        #expect(next.hosts == held.hosts && !next.life.isDue(at: later))
        #expect(try X509File(der: bytes).key == X509File(der: held.bytes).key)
    }

    /// Otherwise a territory could get a certificate for any name, without the consent of two operators.
    @Test func onlyACertificateOfThisClusterForHostsIsRenewed() throws {
        let hosts = [try #require(HostName("centre.example.kz"))]
        let foreign = try WebAuthority(of: Cluster().authority, limitedTo: hosts)
        let ofOtherNames = try authority("kz-75.example.kz")
        let others = try [foreign, ofOtherNames].map {
            try $0.signer.issue(to: hosts, nowSeconds: Cluster.now).certificate.bytes
        }
        for bytes in others + [cluster.authority.certificate, [1, 2, 3]] {
            #expect(try cluster.authority.renewed(ofServer: bytes, nowSeconds: Cluster.now + 300 * 86_400) == nil)
        }
    }

    /// Signs a certificate for the host, and verifies it as a client that trusts this one authority.
    private func verify(_ host: String, signedBy web: WebAuthority, trusting trusted: [UInt8]) throws -> Tool {
        let name = try #require(HostName(host))
        let (_, certificate) = try web.signer.issue(to: [name], nowSeconds: Cluster.now)
        let option = if case .domain = name { "-verify_hostname" } else { "-verify_ip" }
        return try Tool([
            "openssl", "verify", "-x509_strict", "-purpose", "sslserver", option, host, "-CAfile",
            file("trusted.pem", trusted), "-untrusted", file("link.pem", web.link),
            file("server.pem", certificate.bytes),
        ])
    }

    @Test func clientsAcceptTheNamesOfTheAuthorityAndRefuseAllOthers() throws {
        let web = try authority("centre.example.kz", "10.0.0.1")
        for host in ["centre.example.kz", "10.0.0.1"] {
            let verified = try verify(host, signedBy: web, trusting: web.signer.certificate)
            #expect(verified.status == 0, "\(host): \(verified)")
        }
        for host in ["bank.example.kz", "example.kz", "10.0.0.2", "2001:db8::1"] {
            let verified = try verify(host, signedBy: web, trusting: web.signer.certificate)
            #expect(verified.status != 0 && verified.output.contains("subtree violation"), "\(host): \(verified)")
        }
    }

    /// A limit for addresses says nothing about domains, and the other way round.
    @Test func anAuthorityForOneKindOfNameIsRefusedForTheOther() throws {
        let (addresses, domains) = (try authority("10.0.0.1"), try authority("centre.example.kz"))
        let address = try verify("10.0.0.1", signedBy: addresses, trusting: addresses.signer.certificate)
        #expect(address.status == 0, "\(address)")
        for (host, web) in [("centre.example.kz", addresses), ("10.0.0.1", domains), ("2001:db8::1", domains)] {
            let verified = try verify(host, signedBy: web, trusting: web.signer.certificate)
            #expect(verified.status != 0 && verified.output.contains("subtree violation"), "\(host): \(verified)")
        }
    }

    @Test func allNodesHaveTheSameAuthorityForTheSameNames() throws {
        let (first, second) = (try authority("a.kz", "b.kz"), try authority("B.kz", "a.kz"))
        let verified = try verify("a.kz", signedBy: first, trusting: second.signer.certificate)
        #expect(verified.status == 0, "\(verified)")
        let other = try verify("a.kz", signedBy: first, trusting: authority("a.kz").signer.certificate)
        #expect(other.status != 0, "\(other)")
    }

    @Test func aClientThatTrustsTheClusterAcceptsTheServerToo() throws {
        let web = try authority("centre.example.kz", "10.0.0.1")
        #expect(cluster.authority.allowsLimited && !web.signer.allowsLimited)
        for host in ["centre.example.kz", "10.0.0.1"] {
            let verified = try verify(host, signedBy: web, trusting: cluster.authority.certificate)
            #expect(verified.status == 0, "\(host): \(verified)")
        }
    }
}
