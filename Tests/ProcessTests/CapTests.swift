import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Limits that an operator sets for a line: bytes per second, and hours of the day for data.
    @Suite(.serialized) struct Caps {
        private static let grounds = ["--act", "4-o", "--basis", "tariff"]

        /// Territory with its own line, which got the cap when it connected.
        private struct Bench {
            let cluster: TestCluster
            let line: Line
            let seat: Seat

            init(_ cap: [String]) throws {
                cluster = try TestCluster()
                line = try Line(to: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
                seat = try cluster.join("KZ-75", peer: line.address, starting: false)
                try config(cap)
                try seat.start()
            }

            func config(_ cap: [String]) throws {
                _ = try cluster.centre.done(["cluster", "config", "--territory", "KZ-75"] + cap + Caps.grounds)
            }
        }

        /// Checks only a minimum duration. A busy machine can need longer, but never less time.
        @Test func aCappedLineCarriesNoMoreThanItsBytesASecond() throws {
            let rate = 4_096
            let bench = try Bench(["--bandwidth", "4K"])
            try bench.seat.waitForEmptyBacklog()
            let file = try bench.cluster.generate("KZ-75", count: 250, seed: 9)
            let before = bench.line.carried
            let shown = try bench.cluster.centre.done(["cluster", "config"])
            #expect(shown.output.contains("connection of KZ-75: at most 4.0 KiB a second"), "\(shown)")
            let begin = ContinuousClock.now
            #expect(try bench.seat.register(file)["accepted"].integer == 250)
            try bench.seat.waitForEmptyBacklog(tries: 4_000)
            let seconds = Double((ContinuousClock.now - begin).components.seconds + 1)
            let carried = bench.line.carried - before
            // The cap charges keep-alives and the frames of TLS only afterwards. It allows the bytes of one second
            // at the beginning, and one batch of two seconds can exceed it.
            let data = Double(carried) / 1.05 - 8_192
            #expect(data > 3 * Double(rate), "too little went over to tell: \(carried) bytes")
            #expect(data / Double(rate) <= seconds + 3, "\(carried) bytes in \(seconds) s at \(rate) bytes/s")
            try untilTrue("all are confirmed") { try bench.cluster.centre.confirmedCount() == 250 }
            print("cap: \(carried) bytes over a line of \(rate) bytes/s in \(seconds) s")
        }

        @Test func outsideItsHoursALineCarriesControlAlone() throws {
            let hours = Self.hoursFromNow(2)
            let bench = try Bench(["--hours", hours])
            try untilTrue("the line stands") { try bench.seat.status()["centre"]["connected"].flag == true }
            let file = try bench.cluster.generate("KZ-75", count: 300, seed: 9)
            let before = bench.line.carried
            #expect(try bench.seat.register(file)["accepted"].integer == 300)
            let backlog = try #require(try bench.seat.backlog())
            #expect(backlog >= 300)
            // The keep-alive of the node reports its backlog. Control messages still pass, but no data has passed.
            try untilTrue("the centre hears what waits", tries: 2_000) {
                try bench.cluster.centre.status()["territories"][0]["backlog"].integer == backlog
            }
            #expect(try bench.seat.backlog() == backlog)
            #expect(try bench.cluster.centre.confirmed().isEmpty)
            let held = "held back until \(hours.prefix(5))"
            for question in [["cluster", "status"], ["account", "count"], ["territory", "list"]] {
                let told = try bench.cluster.centre.run(question)
                #expect(told.output.contains("entries still to come; \(held)"), "\(question): \(told)")
            }
            for question in [["cluster", "status"], ["node", "status"]] {
                let told = try bench.seat.run(question)
                #expect(told.output.contains(held), "\(question): \(told)")
            }
            #expect(try bench.cluster.centre.status()["territories"][0]["line_cap"]["open"].flag == false)
            let control = bench.line.carried - before
            #expect(control < 16_384, "\(control) bytes of control")
            try bench.config([])
            try bench.seat.waitForEmptyBacklog()
            try untilTrue("all are confirmed") { try bench.cluster.centre.confirmedCount() == 300 }
            #expect(bench.line.carried - before > 2 * 16_384, "what waited is more than what control takes")
            #expect(try !bench.cluster.centre.run(["cluster", "status"]).output.contains("held back"))
            bench.seat.stop()
            try untilTrue("what waits at a node without a line is not known") {
                try !bench.cluster.centre.status()["territories"][0]["backlog"].exists
            }
        }

        /// Returns the time of day in UTC+5 that is this many hours from now.
        private static func hoursFromNow(_ hours: Int) -> String {
            let minute = (Int(Date().timeIntervalSince1970) / 60 + 5 * 60) % 1_440
            func text(_ minute: Int) -> String {
                let (hour, rest) = (minute / 60 % 24, minute % 60)
                return "\(hour < 10 ? "0" : "")\(hour):\(rest < 10 ? "0" : "")\(rest)"
            }
            return "\(text(minute + hours * 60))-\(text(minute + hours * 60 + 60))"
        }
    }
}
