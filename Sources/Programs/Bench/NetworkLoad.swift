import Contract
import Foundation
import Terminal

/// Load from stock programs over TCP on loopback. They take hardly any processor time, so the stores are compared, and
/// not their clients.
struct NetworkLoad {
    /// Folder for the files that the programs read and write.
    let folder: String

    /// Sends one request again and again, with `h2load`. Throws unless each one succeeds.
    ///
    /// - Parameter options: protocol and header fields.
    /// - Returns: milliseconds of each request, and requests per second.
    func repeating(
        _ body: [UInt8], to address: String, options: [String], count: Int, clients: Int
    ) throws -> (latencies: Samples, rate: Double) {
        let (file, log) = (folder + "/request", folder + "/requests.log")
        try Data(body).write(to: URL(fileURLWithPath: file))
        try? FileManager.default.removeItem(atPath: log)
        try PeerProgram.run(
            "h2load",
            ["-n", "\(count)", "-c", "\(clients)", "-m", "1", "-d", file, "--log-file=\(log)"] + options + [address])
        // Columns: start, status and duration; times in microseconds.
        let requests = try String(contentsOfFile: log, encoding: .utf8).split(separator: "\n")
            .map { $0.split(separator: "\t").compactMap { Double($0) } }.filter { $0.count == 3 && $0[1] == 200 }
        guard requests.count == count, let begun = requests.map({ $0[0] }).min(),
            let ended = requests.map({ $0[0] + $0[2] }).max()
        else { throw Failure("\(address) accepted \(requests.count) of \(count) requests.") }
        return (Samples(requests.map { $0[2] / 1000 }), 1_000_000 * Double(count) / (ended - begun))
    }

    /// Submits cards, each in a request of its own, with `wrk`: `h2load` can send only one body.
    ///
    /// - Parameter cards: `count` cards, and `clients + 1` more for the requests that are open at the end.
    /// - Returns: cards per second.
    func submit(_ cards: ArraySlice<[UInt8]>, count: Int, clients: Int, to node: String) throws -> Double {
        let (file, script) = (folder + "/cards", folder + "/cards.lua")
        try Data(cards.joined(separator: [UInt8(ascii: "\n")])).write(to: URL(fileURLWithPath: file))
        try Data(Self.cardsScript.utf8).write(to: URL(fileURLWithPath: script))
        let said = try PeerProgram.run(
            "wrk",
            ["-t", "1", "-c", "\(clients)", "-d", "10m", "--timeout", "1m", "-s", script, node, "--", file, "\(count)"])
        let words = said.split(whereSeparator: \.isWhitespace)
        guard words.dropLast().last == "rate", let rate = words.last.flatMap({ Double($0) }) else {
            throw Failure("The node did not register all \(count) cards: \(said)")
        }
        return rate
    }

    private static let cardsScript = """
        local ffi = require("ffi")
        ffi.cdef("int clock_gettime(int, long *); void _exit(int);")
        local requests, sent, answered, count, begun = {}, 0, 0, 0, nil
        local function now()
          local time = ffi.new("long[2]")
          ffi.C.clock_gettime(1, time)
          return tonumber(time[0]) + tonumber(time[1]) / 1e9
        end
        local function finish(text) print(text); io.stdout:flush(); ffi.C._exit(0) end
        function init(arguments)
          count = tonumber(arguments[2])
          for card in io.lines(arguments[1]) do
            requests[#requests + 1] = wrk.format("POST", "/v1/documents", {["Content-Type"] = "application/json"}, card)
          end
        end
        function request() sent = sent + 1; begun = begun or now(); return requests[sent] end
        function response(status, _, body)
          if status ~= 201 then finish(body) end
          answered = answered + 1
          if answered == count then finish("rate " .. count / (now() - begun)) end
        end
        """

    /// Submits a file of cards as one stream, with `curl`.
    ///
    /// - Returns: cards per second.
    func stream(_ file: String, count: Int, to node: String) throws -> Double {
        let begun = ContinuousClock.now
        let said = try PeerProgram.run(
            "curl",
            ["-sf", "--noproxy", "*", "-X", "POST", "-H", "Content-Type: application/x-ndjson", "-T", file]
                + [node + "/v1/documents"])
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        let registered = try said.utf8.split(separator: UInt8(ascii: "\n")).count { line in
            if case .registered = try DocumentAnswer(line: Array(line)) { true } else { false }
        }
        guard registered == count else { throw Failure("The node registered \(registered) of \(count) cards.") }
        return Double(count) / seconds
    }
}
