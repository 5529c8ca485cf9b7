import Client
import Contract
import Foundation
import Logging
import NodeBase
import ServiceLifecycle
import Synchronization
import Terminal
import TestSupport
import Testing

@testable import Portal

/// Test of the network API with a caller and a node that verify each other.
@Suite struct VerifiedCallTests {
    private let folder: TemporaryFolder
    private let authority: String
    private let server: CertificateFiles
    private let caller: ClientCertificate

    init() throws {
        let folder = try TemporaryFolder()
        func file(_ name: String, _ text: String) throws -> String {
            try TestFile.write(Array((text + "\n").utf8), to: folder.path(name))
            return folder.path(name)
        }
        self.folder = folder
        authority = try file("authority.pem", Certificates.authority)
        server = CertificateFiles(
            chain: try file("server.pem", Certificates.server), key: try file("server.key", Certificates.serverKey))
        caller = ClientCertificate(
            chain: try file("caller.pem", Certificates.caller), key: try file("caller.key", Certificates.callerKey))
    }

    /// Serves a fake node over TLS on loopback while `body` runs with its URL.
    private func serving(
        clientAuthority: String?, officers: FakeOfficers = FakeOfficers(),
        _ body: @escaping @Sendable (_ url: String, _ port: Int) async throws -> Void
    ) async throws {
        let port = try Ports.free()
        let node = try FakeNode(directory: folder.url.path, http: "127.0.0.1:\(port)", officers: officers)
        let access = NetworkAccess(routes: .all, clientAuthorityFile: clientAuthority, certificate: server)
        try await node.serve(access: access) { addresses in
            let url = try #require(addresses.network)
            #expect(url == "https://127.0.0.1:\(port)")
            try await body(url, port)
        }
    }

    private static func ask(_ url: String, _ place: NodePlace) async throws -> Int {
        try await Client.connected(to: place, name: url) { try await $0.bytes(.listCatalogue).count }
    }

    @Test func anUnreadableCertificateOfTheCallerIsNamed() async {
        let missing = ClientCertificate(chain: folder.path("missing.pem"), key: folder.path("missing.key"))
        let failure = await #expect(throws: Failure.self) {
            try await Client.connected(
                to: .network("https://127.0.0.1:1", authority: nil, certificate: missing), name: "node"
            ) { _ in }
        }
        #expect(failure?.sentence.contains("missing.pem") == true)
    }

    @Test func aCallerAndANodeVerifyEachOthersCertificates() async throws {
        try await serving(clientAuthority: authority) { [authority, caller] url, _ async throws in
            #expect(try await Self.ask(url, .network(url, authority: authority, certificate: caller)) > 0)
            let refused = await #expect(throws: Failure.self, "a caller without a certificate") {
                try await Self.ask(url, .network(url, authority: authority))
            }
            #expect(refused?.remedy == "Give --client-cert and --client-key.")
            await #expect(throws: (any Error).self, "a node whose authority the caller does not trust") {
                try await Self.ask(url, .network(url, authority: nil, certificate: caller))
            }
        }
    }

    /// Officers are known by the keys of their certificates, so any authority can have signed these.
    @Test func aCertificateIsAcceptedButNotRequiredWithoutAnAuthorityOfCallers() async throws {
        try await serving(clientAuthority: nil) { [authority, caller] url, _ async throws in
            #expect(try await Self.ask(url, .network(url, authority: authority)) > 0)
            #expect(try await Self.ask(url, .network(url, authority: authority, certificate: caller)) > 0)
        }
    }

    /// Browsers show a dialog to their users whenever a server asks for a certificate.
    @Test(arguments: [true, false])
    func aClientIsAskedForACertificateOnlyIfAnOfficerHasOne(haveCertificates: Bool) async throws {
        let officers = FakeOfficers(haveCertificates: haveCertificates)
        try await serving(clientAuthority: nil, officers: officers) { [authority, caller] url, _ async throws in
            #expect(try await Self.ask(url, .network(url, authority: authority, certificate: caller)) > 0)
        }
        #expect(officers.certificatesShown == (haveCertificates ? 1 : 0))
    }

    /// Officers of a nation that gets its first officer during the test.
    private final class LateOfficers: OfficerService {
        private let inner = FakeOfficers()
        private let first = Mutex(false)

        var areRequired: Bool { false }
        var isInSetup: Bool { true }
        var letsSystemAccountRegister: Bool { false }
        var exist: Bool { first.withLock { $0 } }
        var haveCertificates: Bool { false }
        func add() { first.withLock { $0 = true } }

        func signIn(_ request: SignInRequest, from address: String) async throws(NodeError) -> SessionAnswer {
            try await inner.signIn(request, from: address)
        }
        func signOut(_ session: String) async { await inner.signOut(session) }
        func officer(bearing value: String) async throws(NodeError) -> KnownOfficer {
            try await inner.officer(bearing: value)
        }
        func officer(withCertificateKey key: [UInt8]) -> KnownOfficer? { nil }
        func officer(
            _ login: String, forwardedBy territory: String?, pass: String?
        ) async throws(NodeError) -> KnownOfficer {
            try await inner.officer(login, forwardedBy: territory, pass: pass)
        }
        func requireToken(of login: String, for sender: String) async throws(NodeError) {
            try await inner.requireToken(of: login, for: sender)
        }
    }

    /// Server that opens no port. It reports whether there was an officer at its start, and runs until the shutdown.
    private struct Application: Service {
        let officers: LateOfficers
        let started: AsyncStream<Bool>.Continuation

        func run() async throws {
            started.yield(officers.exist)
            try await gracefulShutdown()
        }
    }

    @Test func anAddressForOthersOpensWithTheFirstOfficer() async throws {
        let identity = try FakeNode(http: "10.0.0.1:8443").identity
        let network = try #require(
            try Network(identity, NetworkAccess(routes: .all, certificate: server), officers: LateOfficers()))
        #expect(network.isOpenToStrangers && network.url == "https://10.0.0.1:8443")
        let officers = LateOfficers()
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        let (starts, started) = AsyncStream<Bool>.makeStream()
        let group = ServiceGroup(
            configuration: .init(
                services: [
                    NetworkServer(
                        network: network, officers: officers, mayOpen: false, logger: logger,
                        certificate: GivenCertificate(), onBound: {},
                        application: { _, _ in Application(officers: officers, started: started) })
                ], logger: logger))
        async let running: Void = group.run()
        try await Task.sleep(for: .milliseconds(200))
        officers.add()
        var iterator = starts.makeAsyncIterator()
        #expect(await iterator.next() == true, "the server started after the first officer was added")
        await group.triggerGracefulShutdown()
        try await running
    }

    @Test func anAddressForOthersNeedsNoOfficersIfCallersNeedCertificates() throws {
        let identity = try FakeNode(http: "10.0.0.1:8443").identity
        let access = NetworkAccess(routes: .all, clientAuthorityFile: authority, certificate: server)
        #expect(try Network(identity, access, officers: FakeOfficers())?.isOpenToStrangers == false)
        let own = #expect(throws: NodeError.self, "the node has no certificate") {
            try Network(identity, NetworkAccess(routes: .all), officers: FakeOfficers())
        }
        #expect(own?.code == .invalid)
    }

    @Test func anAddressWithoutACertificateForItsNameUsesTheKeyInTheNodesKeyring() throws {
        var identity = try FakeNode(http: "10.0.0.1:8443").identity
        identity.certificateFile = server.chain
        identity.keyPEM = Certificates.serverKey
        let network = try Network(identity, NetworkAccess(routes: .all), officers: FakeOfficers())
        #expect(network?.isNameless == true && network?.tls != nil)
    }

    @Test func aSilentConnectionLosesItsPlaceBeforeTheHandshake() async throws {
        try await serving(clientAuthority: nil) { _, port async throws in
            let begin = ContinuousClock.now
            let closed = await withCheckedContinuation { done in
                Thread.detachNewThread { done.resume(returning: Result { try RawSocket(port: port).receiveAll() }) }
            }
            #expect(try closed.get().isClosed)
            #expect(ContinuousClock.now - begin > .seconds(Limits.headerSeconds - 1))
        }
    }
}

/// Certificates that are valid from 2023 to 2097. The server's certificate names 127.0.0.1 and localhost.
private enum Certificates {
    static let authority = """
        -----BEGIN CERTIFICATE-----
        MIIBnjCCAUOgAwIBAgIUJ7SStP90F5DPaHCEEeN8A67GstkwCgYIKoZIzj0EAwIw
        GzEZMBcGA1UEAwwQYWdlbmN5IGF1dGhvcml0eTAgFw0yMzEyMjExODQ5NDBaGA8y
        MDk3MTEyMjE4NDk0MFowGzEZMBcGA1UEAwwQYWdlbmN5IGF1dGhvcml0eTBZMBMG
        ByqGSM49AgEGCCqGSM49AwEHA0IABMauR4/L7F2MwP4kR45hQwAKwRsQrkQGd76y
        X66EVGBWAdyL9Qepr5UnU1gyhGv0bsqZtddB/aHBtxVf42uCBb2jYzBhMB0GA1Ud
        DgQWBBRVF30ZoL/hQKh+1prdgjkP17OD7DAfBgNVHSMEGDAWgBRVF30ZoL/hQKh+
        1prdgjkP17OD7DAPBgNVHRMBAf8EBTADAQH/MA4GA1UdDwEB/wQEAwICBDAKBggq
        hkjOPQQDAgNJADBGAiEAuz8VVugDUskFkN8bN/Md9WqMZN/9QT/7kLW8830U/RQC
        IQCi/ccByc8FJshht3/Xf5HFhPmEQeO+U2CizpLJXgPhug==
        -----END CERTIFICATE-----
        """
    static let server = """
        -----BEGIN CERTIFICATE-----
        MIIBpDCCAUmgAwIBAgIUcSyZZW6keZOOkcu8+LSx1SxTD+IwCgYIKoZIzj0EAwIw
        GzEZMBcGA1UEAwwQYWdlbmN5IGF1dGhvcml0eTAgFw0yMzEyMjExODQ5NDJaGA8y
        MDk3MDgxNDE4NDk0MlowETEPMA0GA1UEAwwGc2VydmVyMFkwEwYHKoZIzj0CAQYI
        KoZIzj0DAQcDQgAENOzItNWJLhgnqid58cR7zKCdcJJBpol0Wksvm9Zpq8GLywjX
        lLCGFv1MIGrkHMnk23IXjcABY64/ybdkEUqvlKNzMHEwGgYDVR0RBBMwEYcEfwAA
        AYIJbG9jYWxob3N0MBMGA1UdJQQMMAoGCCsGAQUFBwMBMB0GA1UdDgQWBBSzDO/l
        /JVtMSO0iFaInz5UIUtW1jAfBgNVHSMEGDAWgBRVF30ZoL/hQKh+1prdgjkP17OD
        7DAKBggqhkjOPQQDAgNJADBGAiEAvbZ6UM7ei+kkBLm7nUTPu+gOflB3VoQAtjCs
        iYolYq8CIQDheTkQzdEb5E5IBGm6n4s2urJ/RQ3jHMqFtBITBrA9yg==
        -----END CERTIFICATE-----
        """
    static let serverKey = """
        -----BEGIN PRIVATE KEY-----
        MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgwDVjzT5i5lEKsi08
        n4IDXh+zqg4R8gWfkxKoBRORL1KhRANCAAQ07Mi01YkuGCeqJ3nxxHvMoJ1wkkGm
        iXRaSy+b1mmrwYvLCNeUsIYW/UwgauQcyeTbcheNwAFjrj/Jt2QRSq+U
        -----END PRIVATE KEY-----
        """
    static let caller = """
        -----BEGIN CERTIFICATE-----
        MIIBhzCCAS2gAwIBAgIUcSyZZW6keZOOkcu8+LSx1SxTD+MwCgYIKoZIzj0EAwIw
        GzEZMBcGA1UEAwwQYWdlbmN5IGF1dGhvcml0eTAgFw0yMzEyMjExODQ5NDRaGA8y
        MDk3MDgxNDE4NDk0NFowETEPMA0GA1UEAwwGY2xpZW50MFkwEwYHKoZIzj0CAQYI
        KoZIzj0DAQcDQgAEppMAcr0j7eufHdXQnGODXSHnOeuK7PJet1txmY4aq++bLlYm
        IrYSTDIJUz3Dd83q7mlpwt2EVeOFFb22xcMOsKNXMFUwEwYDVR0lBAwwCgYIKwYB
        BQUHAwIwHQYDVR0OBBYEFCho1v6ei1loiymtmB6pPZIdVc1TMB8GA1UdIwQYMBaA
        FFUXfRmgv+FAqH7Wmt2COQ/Xs4PsMAoGCCqGSM49BAMCA0gAMEUCIQD5+EvGscs+
        OHTF1WiBZSmW/fT4koHjL9oXmSbLPe07HwIgcLpRJT8+yS54tSY8ID8ZqT12/kbN
        5gKewGeRMXf9DbY=
        -----END CERTIFICATE-----
        """
    static let callerKey = """
        -----BEGIN PRIVATE KEY-----
        MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgUNAftTGijqVIban5
        59Ow9xl1o0igpl07G4yjD4TLfHShRANCAASmkwByvSPt658d1dCcY4NdIec564rs
        8l63W3GZjhqr75suViYithJMMglTPcN3zeruaWnC3YRV44UVvbbFww6w
        -----END PRIVATE KEY-----
        """
}
