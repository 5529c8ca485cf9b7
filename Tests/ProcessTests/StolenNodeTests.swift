import Storage
import TestSupport
import Testing
import Transport
import Uplink
import Wire

@testable import NodeBase
@testable import Replication

/// Theft of a node of the centre together with its secret. The thief then has the key of the cluster's authority.
extension ProcessTests {
    @Suite(.serialized) struct StolenNode {
        private struct Thief {
            private let authority: Authority

            /// - Parameter stolen: a stopped node of the centre.
            init(of stolen: Seat) throws {
                let files = try OpenedFiles.open(OpenOptions(directory: stolen.directory), isReadOnly: true)
                defer { try? files.keyring.close() }
                let key = try #require(try files.keyring.secret(CentreNode.authorityKeyName))
                let text = String(decoding: try TestFile.bytes(files.directory.authority), as: UTF8.self)
                authority = try Authority(
                    cluster: files.configuration.clusterBytes,
                    certificate: try #require(NodeCertificates.certificates(text).first),
                    keyPEM: String(decoding: key, as: UTF8.self))
            }

            /// Calls a node of the centre under the name of a territory's node, with a key of the thief's own.
            ///
            /// - Returns: true if the centre sends anything but a refusal.
            func isHeard(as node: Seat, by centre: Seat) async throws -> Bool {
                let posed = try NodeConfiguration.load(NodeDirectory(node.directory))
                let key = try NodeKey.make(name: posed.name)
                let name = PeerName(
                    cluster: authority.cluster, role: .territory, place: posed.place, name: posed.name)
                let certificate = try authority.sign(
                    request: key.signingRequest, as: name, nowSeconds: SystemClock.wallSeconds)
                let identity = try Identity(
                    cluster: authority.cluster, certificates: [certificate, authority.certificate],
                    keyPEM: key.keyPEM, authorities: [authority.certificate])
                let listen = try NodeConfiguration.load(NodeDirectory(centre.directory)).listen
                let (host, port) = try #require(HostAndPort.parse(listen ?? ""))
                let line = try? await Dialer.connect(
                    host: host, port: port, cluster: authority.cluster, identity: identity,
                    trust: .authorities([authority.certificate]))
                guard let line else { return false }
                defer { line.close("the answer is read") }
                var messages = line.messages.makeAsyncIterator()
                let first = try? await messages.next()
                guard case .uplink(.refused)? = first else { return first != nil }
                return (try? await messages.next()) != nil
            }
        }

        private static func authority(of seat: Seat) throws -> [UInt8] {
            try TestFile.bytes(seat.directory + "/tls/authority.pem")
        }

        @Test func theStolenNodesAreShutOutAndAllOthersGoOn() async throws {
            let group = try CentreGroup.Group()
            let (seat, away, taken) = (
                try group.cluster.join("KZ-75"), try group.cluster.join("KZ-10"), try group.cluster.join("KZ-39")
            )
            for (one, territory) in [(seat, "KZ-75"), (away, "KZ-10"), (taken, "KZ-39")] {
                _ = try one.register(try group.cluster.generate(territory, count: 5, seed: 1))
                try one.waitForEmptyBacklog()
            }
            var early: [String] = []
            try untilTrue("the first records have their numbers") {
                let records = try seat.records()
                early = records.compactMap { $0["number"].text }
                return !early.isEmpty && early.count == records.count
            }
            away.stop()
            let leader = try group.leader()
            let stolen = try #require(group.nodes.first { $0 !== leader })
            let left = group.nodes.filter { $0 !== stolen }
            stolen.kill()
            let thief = try Thief(of: stolen)
            // On a busy machine, an election can close the line.
            var isHeard = false
            for _ in 0..<20 where !isHeard {
                isHeard = try await thief.isHeard(as: away, by: leader)
                if !isHeard { Moment.pass(milliseconds: 200) }
            }
            #expect(isHeard, "the stolen key opens the centre")

            _ = try leader.done(["journal", "proof", early[0]])
            let before = try Self.authority(of: leader)
            try untilTrue("the command names the node that cannot get a certificate") {
                let listed = try leader.run(["centre", "member", "rekey", "--dry-run"])
                return listed.status == 1 && listed.errors.contains("certificate now: \(stolen.name).")
            }
            _ = try leader.done(["centre", "member", "rekey", stolen.name, taken.name])
            try untilTrue("the centre has a new authority") {
                try left.allSatisfy { try Self.authority(of: $0) != before }
            }
            try away.start()
            try untilTrue("the log says which nodes have a new certificate") {
                let journal = try group.leader().json(["journal", "show", "--action", "certificate.renewed"]).list
                return Set(journal.compactMap { $0["officer"].text }) == [seat.name, away.name]
            }
            for (one, territory) in [(seat, "KZ-75"), (away, "KZ-10")] {
                #expect(try Self.authority(of: one) == Self.authority(of: leader))
                let cards = try group.cluster.generate(territory, count: 5, seed: 2)
                try untilTrue("\(one.name) registers") { try one.register(cards)["accepted"].exists }
                try one.waitForEmptyBacklog()
            }
            var late: String?
            try untilTrue("a new record has its number") {
                late = try seat.confirmed().map(\.number).first { !early.contains($0) }
                return late != nil
            }
            try untilTrue("the new authority has signed a head") {
                try group.leader().json(["journal", "heads"]).list.count == 2
            }
            let next = try group.leader()
            let proof = group.cluster.folder.path("proof.txt")
            _ = try next.done(["journal", "proof", early[0], "--to", proof])
            let checked = try Program.run([
                "journal", "check-proof", proof, "--authority", next.directory + "/tls/authority.pem",
            ])
            #expect(checked.status == 0, "\(checked)")
            #expect(try await !thief.isHeard(as: away, by: next), "the stolen key opens nothing")
            #expect(try taken.status()["centre"]["connected"].flag == false)
            #expect(try Self.authority(of: taken) == before)

            try group.settle(left)
            let states = try group.digests(of: left)
            #expect(Set(states).count == 1, "\(states)")
            let (stolenKeys, keys) = (try SurvivingKeys(of: [stolen]), try SurvivingKeys(of: [left[0]]))
            let (known, new) = (
                try stolenKeys.tried(onRecordWith: early[0], at: left[0]),
                try stolenKeys.tried(onRecordWith: try #require(late), at: left[0])
            )
            #expect(known.blocks > 0 && known.opened == known.blocks, "\(known)")
            #expect(new.blocks > 0 && new.opened == 0, "\(new)")
            #expect(try keys.tried(onRecordWith: try #require(late), at: left[0]).opened == new.blocks)
        }
    }
}
