import TestSupport
import Testing
import Transport
import Vault

/// Replacement of the authority that signs the certificates of nodes.
@Suite(.serialized, .timeLimit(.minutes(2)))
struct AuthorityRotationTests {
    /// Cluster whose centre has a certificate of the next authority.
    private struct Replaced {
        let cluster: Cluster
        let next: Authority
        let centre: Identity

        init() throws {
            cluster = try Cluster()
            let named: [UInt8]
            (next, named) = try cluster.authority.successor(nowSeconds: Cluster.now)
            let held = try cluster.centre()
            let renewed = try next.renewed(held.certificate, nowSeconds: Cluster.now)
            centre = try held.following([renewed, next.certificate, named] + held.certificates.dropFirst())
        }

        /// Returns the identity of a territory's node with a certificate of the next authority.
        func renewed(_ held: Identity) throws -> Identity {
            let certificate = try next.renewed(held.certificate, nowSeconds: Cluster.now)
            return try held.following([certificate] + centre.certificates.dropFirst())
        }
    }

    @Test func aNodeWithAnEarlierCertificateFindsTheCentreAndHasNoNameThere() async throws {
        let replaced = try Replaced()
        var configuration = Configuration()
        configuration.takesLapsed = true
        let listener = try await Transport.Listener.bind(
            host: "127.0.0.1", port: 0, identity: replaced.centre, configuration: configuration)
        async let accepted = Cluster.first(of: listener)
        let caller = try await replaced.cluster.dial(listener.port, as: replaced.cluster.territory())
        let centre = try #require(await accepted)
        #expect(caller.peer?.name == "centre-1")
        #expect(centre.peer == nil && centre.certificate?.name.name == "kz-75-1")
        caller.close("done")
        await listener.close()
    }

    @Test func partnersKnowEachOtherWhateverTheAgeOfTheirCertificates() async throws {
        let replaced = try Replaced()
        let cluster = replaced.cluster
        let ended = try cluster.identity(
            .territory, place: "KZ-75", name: "kz-75-2", nowSeconds: Cluster.now - 9_000_000, lifeSeconds: 1_000)
        let renewed = try replaced.renewed(cluster.territory())
        var configuration = Configuration()
        configuration.admitsByKey = true
        for (listening, calling) in [(ended, renewed), (renewed, ended)] {
            let listener = try await Transport.Listener.bind(
                host: "127.0.0.1", port: 0, identity: listening, configuration: configuration)
            let trust = Trust.authorities(calling.authorities + calling.earlierAuthorities)
            // The same cluster's id and the same name, but an authority that none of the cluster's has named.
            await #expect(throws: TransportError.self) {
                try await cluster.dial(
                    listener.port, as: Cluster().territory(), trust: trust, configuration: configuration)
            }
            let caller = try await cluster.dial(listener.port, as: calling, trust: trust, configuration: configuration)
            let accepted = try #require(await Cluster.first(of: listener))
            #expect(caller.peer == listening.name && accepted.peer == calling.name)
            #expect(try accepted.certificate?.keyDigest == calling.certificate.keyDigest)
            caller.close("done")
            await listener.close()
        }
    }

    @Test func oneMoreReplacementThanTheLargestNumberWouldMakeTheChainTooLong() throws {
        let cluster = try Cluster()
        var (authority, centre) = (cluster.authority, try cluster.centre())
        for _ in 0..<Identity.replacementsMost {
            let (next, named) = try authority.successor(nowSeconds: Cluster.now)
            let renewed = try next.renewed(centre.certificate, nowSeconds: Cluster.now)
            centre = try centre.following([renewed, next.certificate, named] + centre.certificates.dropFirst())
            authority = next
        }
        #expect(centre.certificates.count <= Identity.longestChain)
        #expect(centre.certificates.count + 2 > Identity.longestChain)
    }

    @Test func aNodeWithANewCertificateRefusesTheEarlierAuthority() async throws {
        let replaced = try Replaced()
        let held = try replaced.cluster.territory()
        let next = try replaced.renewed(held)
        #expect(held.replacements == 0 && next.replacements == 1)
        #expect(try next.firstAuthorityKeys == held.authorityKeys, "the first decisions can still be checked")
        let listener = try await replaced.cluster.listen()
        await #expect(throws: TransportError.self) {
            try await replaced.cluster.dial(listener.port, as: next, trust: .authorities(next.authorities))
        }
        await listener.close()
    }

    /// Each node has a certificate that the authority has signed, but it is no authority.
    @Test func aNodeFollowsOnlyAnAuthorityThatItsOwnHasNamed() throws {
        let replaced = try Replaced()
        let held = try replaced.cluster.territory()
        let foreign = try Authority(cluster: replaced.cluster.id, nowSeconds: Cluster.now)
        let certificate = try foreign.renewed(held.certificate, nowSeconds: Cluster.now)
        let chain = [certificate, foreign.certificate] + replaced.centre.certificates
        #expect(throws: TransportError.self) { try held.following(chain) }
        #expect(throws: TransportError.self) { try held.following([certificate, held.certificates[0]]) }
    }

    /// The cluster's authority has signed the one of web addresses, too.
    @Test func aNodeDoesNotFollowTheAuthorityOfWebAddresses() throws {
        let cluster = try Cluster()
        let held = try cluster.territory()
        let host = try #require(HostName("centre.example.kz"))
        let web = try WebAuthority(of: cluster.authority, limitedTo: [host])
        let certificate = try web.signer.renewed(held.certificate, nowSeconds: Cluster.now)
        #expect(throws: TransportError.self) { try held.following([certificate, web.link]) }
    }
}
