import Foundation
import Terminal

/// Nodes of etcd on this machine, for comparison. They use TLS between each other and sync every put, which is the
/// default. The load comes over gRPC.
struct EtcdPeer {
    static let missing = "etcd is not installed (Debian: etcd-server, etcd-client)"

    private let folder: String
    private let clientPorts: [UInt16]

    static var isInstalled: Bool { ["etcd", "etcdctl"].allSatisfy { PeerProgram.find($0) != nil } }

    init(on stage: Stage, nodes: Int) throws {
        folder = stage.path("etcd")
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let peerPorts = try (0..<nodes).map { _ in try LoopbackPort.reserve() }
        clientPorts = try (0..<nodes).map { _ in try LoopbackPort.reserve() }
        let group = (0..<nodes).map { "etcd-\($0)=https://127.0.0.1:\(peerPorts[$0])" }
        for number in 0..<nodes {
            let peer = "https://127.0.0.1:\(peerPorts[number])"
            let client = "http://127.0.0.1:\(clientPorts[number])"
            stage.end(
                with: try PeerProgram.start(
                    "etcd",
                    [
                        "--name", "etcd-\(number)", "--data-dir", "\(folder)/\(number)", "--peer-auto-tls",
                        "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                        "--listen-client-urls", client, "--advertise-client-urls", client,
                        "--initial-cluster", group.joined(separator: ","), "--log-level", "error", "--snapshot-count",
                        "100000",
                    ]))
        }
    }

    /// Returns the client port of the leader, as soon as there is one.
    private func leading() async throws -> UInt16 {
        for _ in 0..<300 {
            for port in clientPorts {
                let status = try? PeerProgram.run(
                    "etcdctl", ["--endpoints=127.0.0.1:\(port)", "endpoint", "status", "-w", "fields"])
                let fields = Self.fields(status ?? "")
                if let own = fields["MemberID"], own == fields["Leader"] { return port }
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw Failure("etcd has no leader after 30 seconds.")
    }

    /// Puts values of this size.
    ///
    /// - Returns: milliseconds of each put, and puts per second.
    func put(count: Int, bytes: Int, clients: Int) async throws -> (latencies: Samples, rate: Double) {
        let port = try await leading()
        let before = try revision(port)
        let speed = try NetworkLoad(folder: folder).repeating(
            Self.request(bytes: bytes), to: "http://127.0.0.1:\(port)/etcdserverpb.KV/Put",
            options: ["-H", "content-type: application/grpc", "-H", "te: trailers"], count: count, clients: clients)
        // gRPC reports a failure with the status 200, too.
        let done = try revision(port) - before
        guard done == count else { throw Failure("etcd stored \(done) of \(count) values.") }
        return speed
    }

    private func revision(_ port: UInt16) throws -> Int {
        let status = try PeerProgram.run(
            "etcdctl", ["--endpoints=127.0.0.1:\(port)", "endpoint", "status", "-w", "fields"])
        return Self.fields(status)["Revision"].flatMap { Int($0) } ?? 0
    }

    /// Reads lines of the form `"Name" : value`.
    private static func fields(_ text: String) -> [String: String] {
        var fields: [String: String] = [:]
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 1).map {
                $0.trimmingCharacters(in: CharacterSet(charactersIn: "\" "))
            }
            if parts.count == 2 { fields[parts[0]] = parts[1] }
        }
        return fields
    }

    /// Returns a gRPC message: no compression, the length, and `PutRequest { key = 1; value = 2 }`.
    private static func request(bytes: Int) -> [UInt8] {
        let key = Array("esep".utf8)
        var message: [UInt8] = [0x0a, UInt8(key.count)] + key
        message += [0x12, UInt8(bytes & 0x7f) | 0x80, UInt8(bytes >> 7)]
        message += (0..<bytes).map { _ in UInt8.random(in: 33...126) }
        let length = UInt32(message.count)
        return [0] + [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: length >> $0) } + message
    }
}
