import Foundation
import Glibc
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct Service {
        /// Socket on which a service manager receives the messages of its services.
        private final class Manager {
            private let descriptor: Int32

            init(path: String) throws {
                descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
                var address = sockaddr_un()
                address.sun_family = sa_family_t(AF_UNIX)
                try #require(path.utf8.count < MemoryLayout.size(ofValue: address.sun_path))
                withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: Array(path.utf8)) }
                let code = withUnsafePointer(to: &address) {
                    $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                        bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
                    }
                }
                try #require(code == 0)
            }

            /// Returns the next message, or nil if none comes within `seconds`.
            func message(seconds: Int32) -> String? {
                var watched = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
                guard poll(&watched, 1, seconds * 1000) > 0 else { return nil }
                var bytes = [UInt8](repeating: 0, count: 256)
                let count = recv(descriptor, &bytes, bytes.count, 0)
                return count < 0 ? nil : String(decoding: bytes.prefix(count), as: UTF8.self)
            }

            deinit { close(descriptor) }
        }

        @Test func aNodeReportsToItsServiceManagerWhenItAnswers() throws {
            let cluster = try TestCluster()
            #expect(cluster.centre.stop() == 0)
            let path = cluster.folder.path("notify")
            let manager = try Manager(path: path)
            let node = try NodeProcess(
                directory: cluster.centre.directory, environment: ["NOTIFY_SOCKET": path], isAwaited: false)
            #expect(manager.message(seconds: 60) == "READY=1", "\(node.log)")
            #expect(try cluster.centre.run(["node", "status"]).status == 0)
            #expect(node.stop() == 0)
        }

        @Test func aNodeFeedsTheWatchdogAsLongAsItsTurnsMove() throws {
            let shim = try ShimLibrary("stall")
            let cluster = try TestCluster()
            let (path, stall) = (cluster.folder.path("notify"), shim.folder.path("syncs"))
            let manager = try Manager(path: path)
            let seat = try cluster.join("KZ-75", starting: false)
            seat.environment = [
                "NOTIFY_SOCKET": path, "WATCHDOG_USEC": "2000000", "LD_PRELOAD": shim.path, "ESEP_STALL_SYNCS": stall,
            ]
            try seat.start(isAwaited: false)
            try #require((0..<240).contains { _ in manager.message(seconds: 60) == "READY=1" }, "\(seat.log)")
            for _ in 0..<2 { #expect(manager.message(seconds: 60) == "WATCHDOG=1") }
            // The turns must stand still for a minute.
            guard LongRun.isWanted else { return }
            let cards = try cluster.generate("KZ-75", count: 1, seed: 1)
            try TestFile.write([], to: stall)
            let clerk = try Program.start(["register", "--kind", "auto", "--file", cards, "--data", seat.directory])
            let fed = (0..<240).prefix { _ in manager.message(seconds: 10) != nil }.count
            #expect((60..<240).contains(fed), "the node has fed the watchdog \(fed) times, twice a second")
            seat.kill()
            _ = try clerk.finish()
        }
    }
}
