import Contract
import Foundation
@testable import Node
@testable import NodeBase
import ServiceLifecycle
import Storage
import TestSupport
import Testing
import Transport
import Uplink
import Vault
import Wire

/// Limits of a join token. Its holder gets neither the group's keys, nor the rights of an operator, nor the seat of a
/// working node.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct AccessTests {
    typealias Centre = BadPeerTests.Centre
    typealias Territory = CertificateTests.Territory

    private static func keyring(_ path: String, _ centre: Centre, node: String) throws -> Keyring {
        let directory = NodeDirectory(path)
        return try Keyring(
            path: directory.keyring, slot: directory.epochSlot, owner: FileOwner(cluster: centre.cluster, node: node),
            secret: try TestFile.bytes(directory.secret),
            draw: { count in (0..<count).map { _ in UInt8.random(in: 0...255) } })
    }

    private static func join(
        _ centre: Centre, _ token: String, _ name: String, rebuilding: Bool = false, replaces: String? = nil
    ) async throws -> String {
        try await join(
            centre.house, token, in: centre.folder.path(name), name, rebuilding: rebuilding, replaces: replaces)
    }

    /// - Returns: the node's directory.
    private static func join(
        _ house: LocalNodeFactory, _ token: String, in path: String, _ name: String, rebuilding: Bool = false,
        replaces: String? = nil
    ) async throws -> String {
        let listen = "127.0.0.1:\(try Ports.free())"
        _ = try await house.join(
            JoinOptions(
                directory: path, token: token, name: name, listen: listen, http: nil, peer: nil, secretFile: nil,
                isRebuild: rebuilding, replaces: replaces))
        return path
    }

    @Test func aNodeOfTheCentreGetsTheGroupsKeysOnlyWhenItIsAdded() async throws {
        let centre = try await Centre()
        let path = try await Self.join(centre, try await centre.token("centre", ""), "centre-2")
        let keyring = try Self.keyring(path, centre, node: "centre centre")
        #expect(try keyring.secret("authority") == nil && keyring.trees().isEmpty)
        try keyring.close()

        let second = try await centre.house.open(OpenOptions(directory: path))
        let running = Task { try await second.run() }
        try await centre.until("it says what it waits for") {
            let status = try await second.nodeStatus()
            return status.state == "starting" && status.reason.contains("esep centre member add centre-2")
        }
        try await centre.add("centre-2")
        // The node stops without a command, to restart with the keys.
        try await running.value
        #expect(second.wantsRestart)
        let filled = try Self.keyring(path, centre, node: "centre centre")
        #expect(try filled.secret("authority") != nil && filled.trees().count == 1)
        try filled.close()
        try await centre.close()
    }

    @Test func aNodeThatWasNotAddedHasNoRightsOfAnOperator() async throws {
        let centre = try await Centre()
        centre.node.onForwarded { _, asker in Array("\(asker)".utf8) }
        let number = try await centre.learner()
        let askers = [("centre-9", UInt64(9), "stranger(\"centre-9\")"), ("centre-2", number, "centre(\"centre-2\")")]
        for (name, number, asker) in askers {
            let line = try await centre.dial(try centre.identity(number: number, name: name))
            line.post(.uplink(.question(number: 1, bytes: [1])), .control)
            var messages = line.messages.makeAsyncIterator()
            var answer: [UInt8]?
            while answer == nil, let message = try await messages.next() {
                if case .uplink(.answer(1, let bytes)) = message { answer = bytes }
            }
            #expect(String(decoding: answer ?? [], as: UTF8.self) == asker)
            line.close("answered")
        }
        try await centre.close()
    }

    @Test func aConnectedNodeIsReplacedOnlyIfTheRequestNamesIt() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre)
        try await territory.start()
        try await centre.until("it is connected") {
            try await centre.standing().territories.contains { $0.state == "connected" }
        }
        let token = try await centre.token()
        for wrong in [nil, "kz-75-9"] {
            let error = await #expect(throws: NodeError.self) {
                _ = try await Self.join(centre, token, "kz-75-2", rebuilding: true, replaces: wrong)
            }
            #expect(error?.sentence.contains("kz-75-1") ?? false, "\(String(describing: error))")
        }
        #expect(try await territory.node?.nodeStatus().state == "serving")
        _ = try await Self.join(centre, token, "kz-75-2", rebuilding: true, replaces: "kz-75-1")
        try await centre.until("the node before is fenced") {
            try await territory.node?.nodeStatus().state == "read-only"
        }
        try await territory.stop()
        try await centre.close()
    }

    /// A rebuild replaces all nodes of the territory, so the lost node can have a working one beside it.
    @Test func aRebuildOfALostNodeSparesTheConnectedOneBesideIt() async throws {
        let centre = try await Centre()
        func waitFor(_ node: String, _ state: String) async throws {
            try await centre.until("\(node) is \(state)") {
                try await centre.standing().territories.contains { $0.node == node && $0.state == state }
            }
        }
        let first = try await Territory(at: centre)
        try await first.start()
        try await waitFor("kz-75-1", "connected")
        let second = try await Territory(at: centre, name: "kz-75-2")
        try await second.start()
        try await waitFor("kz-75-2", "connected")
        try await second.stop()
        try await waitFor("kz-75-2", "away")

        let token = try await centre.token()
        for wrong in [nil, "kz-75-2", "kz-75-1,kz-75-9"] {
            let error = await #expect(throws: NodeError.self) {
                _ = try await Self.join(centre, token, "kz-75-3", rebuilding: true, replaces: wrong)
            }
            #expect(error?.sentence.contains("--replace kz-75-1`") ?? false, "\(String(describing: error))")
        }
        #expect(try await first.node?.nodeStatus().state == "serving")
        _ = try await Self.join(centre, token, "kz-75-3", rebuilding: true, replaces: "kz-75-2,kz-75-1")
        try await centre.until("the node that the request names is fenced") {
            try await first.node?.nodeStatus().state == "read-only"
        }
        try await first.stop()
        try await centre.close()
    }

    /// Each of the two nodes sends a seed. The centre must use the seed of the node that got the seat.
    @Test func theCentreCanReadTheNodeThatWonARaceForOneToken() async throws {
        let centre = try await Centre()
        var trees: [(author: UInt32, nodes: [KeyNode])] = []
        for territory in ["KZ-10", "KZ-11", "KZ-15", "KZ-19", "KZ-23"] {
            let token = try await centre.token("territory", territory)
            let (house, a, b) = (centre.house, "\(territory)-a", "\(territory)-b")
            let (pathOfA, pathOfB) = (centre.folder.path(a), centre.folder.path(b))
            async let first = try? Self.join(house, token, in: pathOfA, a)
            async let second = try? Self.join(house, token, in: pathOfB, b)
            let seated = [await first, await second].compactMap(\.self)
            #expect(seated.count == 1)
            let keyring = try Self.keyring(try #require(seated.first), centre, node: "territory \(territory)")
            trees += try keyring.trees().map { ($0.author, $0.tree.nodes) }
            try keyring.close()
        }
        try await centre.close()
        let keyring = try Self.keyring(centre.folder.path("centre-1"), centre, node: "centre centre")
        let held = try keyring.trees()
        for (author, nodes) in trees {
            let known = held.first { $0.author == author }
            #expect(known?.tree.nodes == nodes, "the centre cannot read what author \(author) writes")
        }
        try keyring.close()
    }

    /// This message needs twice the time after which a silent connection is closed. No other message can come before
    /// its end.
    @Test func aConnectionBetweenNodesOfTheCentreStaysOpenDuringALongMessage() async throws {
        let centre = try await Centre()
        centre.node.onForwarded { request, _ in Array(request.suffix(4)) }
        let line = try Line(to: centre.port, bytesPerSecond: 60_000)
        let peer = try await Dialer.connect(
            host: "127.0.0.1", port: line.port, cluster: centre.cluster,
            identity: try centre.identity(number: 9, name: "centre-9"),
            trust: .authorities([centre.authority.certificate]))
        var dice = Dice(seed: 3)
        let noise = (0..<300_000).map { _ in UInt8(truncatingIfNeeded: dice.next()) }
        peer.post(.uplink(.question(number: 1, bytes: noise)), .data)
        var messages = peer.messages.makeAsyncIterator()
        var answer: [UInt8]?
        while answer == nil, let message = try await messages.next() {
            if case .uplink(.answer(1, let bytes)) = message { answer = bytes }
        }
        #expect(answer == Array(noise.suffix(4)))
        peer.close("answered")
        line.cut()
        try await centre.close()
    }
}
