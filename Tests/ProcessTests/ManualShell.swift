import Foundation
import Testing
import Vault

@testable import TestSupport

/// Runs the command blocks of the operators' manual on one machine. Folders, addresses and ports are replaced. The
/// shell does what systemd and people do: it starts nodes by their units, and types tokens, passwords and codes.
final class ManualShell {
    /// Password and one-time secret of an officer.
    struct Secrets {
        var password: String
        var codeKey: [UInt8] = []
        var lastStep: UInt64 = 0
    }

    let home: TemporaryFolder
    private(set) var nodes: [String: Seat] = [:]
    private(set) var officers: [String: Secrets] = [:]
    private let ports: (nodes: String, web: String)
    private let clock: ShimLibrary
    /// Seconds that all processes add to the time. They run on a day on which no list of the catalogue ends soon.
    private let ahead = 1_781_000_000 - Int(Date().timeIntervalSince1970)
    private var lastSignedIn: String?
    private var token = ""
    private var request = ""
    private var firstHalves: [String: String] = [:]

    init() throws {
        home = try TemporaryFolder()
        clock = try ShimLibrary("clock")
        ports = ("\(try Ports.free())", "\(try Ports.free())")
        for folder in ["etc", "lib", "backups"] {
            try FileManager.default.createDirectory(atPath: home.path(folder), withIntermediateDirectories: true)
        }
        let settings = local(try Repository.text(of: "ops/packaging/backup.conf"))
        try TestFile.write(settings.utf8, to: home.path("etc/backup.conf"))
    }

    /// Returns the blocks between a heading and the next one, each with the word behind its opening mark.
    static func blocks(of heading: String, in page: String) throws -> [(kind: String, text: String)] {
        let text = try Repository.text(of: "ops/docs/operating/" + page)
        let start = try #require(text.range(of: "# \(heading)\n")).upperBound
        let end = text.range(of: "\n##", range: start..<text.endIndex)?.lowerBound ?? text.endIndex
        let parts = text[start..<end].components(separatedBy: "\n```")
        return stride(from: 1, to: parts.count, by: 2).map { place in
            let kind = parts[place].prefix { $0 != "\n" }
            return (String(kind), String(parts[place].dropFirst(kind.count + 1)))
        }
    }

    /// Returns a text of the manual with the places of this machine.
    func local(_ text: String) -> String {
        text.replacing("sudo ", with: "").replacing("install -g esep ", with: "install ")
            .replacing(/--data ([a-z])/) { "--data /var/lib/esep/\($0.1)" }
            .replacing("/var/lib/esep", with: home.path("lib")).replacing("/etc/esep", with: home.path("etc"))
            .replacing("/var/backups/esep", with: home.path("backups")).replacing("/usr/bin/esep", with: "esep")
            .replacing(/\b10\.0\.([0-9]+\.[0-9]+)\b/) { "127.0.\($0.1)" }
            .replacing(/(127\.[0-9.]+):7510/) { "\($0.1):\(ports.nodes)" }
            .replacing(/(127\.[0-9.]+):443/) { "\($0.1):\(ports.web)" }
    }

    /// Runs each command of a block, and returns the last result. A comment with a login says who runs the command.
    @discardableResult
    func run(_ block: String) throws -> Program.Result? {
        var last: Program.Result?
        for line in local(block).replacing("\\\n", with: "").split(separator: "\n") where !line.hasPrefix("apt ") {
            if let unit = line.wholeMatch(of: /systemctl (?:enable --now|start) (esep|esep-backup)@(\S+)/) {
                if unit.1 == "esep" { try start(String(unit.2)) }
                if unit.1 == "esep-backup", !unit.2.hasSuffix(".timer") { try backUp(String(unit.2)) }
                continue
            }
            let login = line.firstMatch(of: /(?:# |esep sign-in )([a-z]\.[a-z]+)/).map { String($0.1) }
            let command = line.replacing(/\s+#.*/, with: "").replacing(/approve (N|1)\b/, with: "approve \(request)")
            last = try type(String(command), as: login)
        }
        return last
    }

    private func type(_ command: String, as login: String?) throws -> Program.Result {
        // The manual's second operator agrees in the session that was opened last.
        let login = login ?? (command.contains(/esep (approve|cluster config)/) ? lastSignedIn : nil)
        var result = try shell(command, as: login, input: token + "\n")
        if let login, result.errors.contains("--password -") {
            result = try shell(command + " --password -", as: login, input: try proof(of: login))
        }
        guard [0, 3].contains(result.status) else { throw Child.Failure(description: "\(result)") }
        if command.contains("esep sign-in") { lastSignedIn = login }
        if let number = result.errors.firstMatch(of: /esep approve ([0-9]+)/) { request = String(number.1) }
        if let half = result.errors.firstMatch(of: /Write down (\S+) as/),
            let officer = command.firstMatch(of: /officer reset (\S+)/)
        {
            firstHalves[String(officer.1)] = String(half.1)
        }
        if let line = result.output.wholeMatch(of: /(\S{60,})\n/), !line.1.hasPrefix("/") { token = String(line.1) }
        handOver(result.output)
        for path in result.output.split(separator: "\n") where path.hasPrefix("/") && path.hasSuffix(".txt") {
            handOver(String(decoding: try TestFile.bytes(String(path)), as: UTF8.self))
        }
        return result
    }

    private var environment: [String: String] { ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(ahead)"] }

    /// Runs one line with the sessions of an officer, or of the system account. Accepts every exit status.
    func shell(_ line: String, as login: String? = nil, input: String = "") throws -> Program.Result {
        var result = try attempt(line, as: login, input: input)
        // A busy machine can miss the time limit for a connection. Nothing was sent then.
        for _ in 0..<5 where result.errors.contains("cannot be reached: it does not answer") {
            result = try attempt(line, as: login, input: input)
        }
        return result
    }

    private func attempt(_ line: String, as login: String?, input: String) throws -> Program.Result {
        let sessions = home.path("sessions-" + (login ?? "root"))
        try FileManager.default.createDirectory(
            atPath: sessions, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        try TestFile.write(input.utf8, to: home.path("typed"))
        let folder = try Program.folderForPath(in: home)
        let script = "cd '\(home.url.path)'; PATH='\(folder)':$PATH; { \(line)\n} <typed >output 2>errors"
        let variables = environment.merging(["XDG_RUNTIME_DIR": sessions]) { first, _ in first }
        let child = try Child("/bin/bash", ["-c", script], environment: variables)
        let status = try #require(child.wait(seconds: 600), "\(line)")
        return Program.Result(
            arguments: [line], status: status, bytes: try TestFile.bytes(home.path("output")),
            errors: String(decoding: try TestFile.bytes(home.path("errors")), as: UTF8.self))
    }

    // MARK: Units

    func start(_ name: String) throws {
        let seat = nodes[name] ?? Seat(name: name, directory: home.path("lib/" + name))
        let options = try shell(". etc/\(name).conf; echo $ESEP_OPTIONS").output
        seat.extra = options.split(whereSeparator: \.isWhitespace).map(String.init)
        seat.environment = environment
        nodes[name] = seat
        try seat.start()
    }

    func backUp(_ name: String) throws {
        let unit = try Repository.text(of: "ops/packaging/esep-backup@.service").replacing("\\\n", with: "")
        let command = try #require(unit.firstMatch(of: /\nExecStart=(.*)/)).1.replacing("%i", with: name)
        let folders = "mkdir -p $BACKUP_TO/\(name) $BACKUP_KEYS_TO/\(name)"
        let result = try shell("cp backup.pub etc; . etc/backup.conf; \(folders); " + local(String(command)))
        guard result.status == 0 else { throw Child.Failure(description: "\(result)") }
    }

    // MARK: People

    /// Reads slips, as the officers do who get them.
    private func handOver(_ text: String) {
        var login = ""
        for line in text.split(separator: "\n") {
            if let head = line.prefixMatch(of: /([a-z0-9.-]+) \(/) {
                login = String(head.1)
            } else if line.hasPrefix("first half of the password: ") {
                firstHalves[login] = line.components(separatedBy: ": ")[1]
            } else if line.hasPrefix("password: ") {
                let first = firstHalves.removeValue(forKey: login) ?? ""
                officers[login] = Secrets(password: first + line.components(separatedBy: ": ")[1])
            } else if line.hasPrefix("key to type: ") {
                let key = line.components(separatedBy: ": ")[1]
                officers[login]?.codeKey = ProcessTests.SecondOfficer.Person.decoded(key)
            }
        }
    }

    /// Returns the password and an unused code, each on a line. Waits for the authenticator if all codes are used.
    private func proof(of login: String) throws -> String {
        let secrets = try #require(officers[login])
        guard !secrets.codeKey.isEmpty else { return secrets.password + "\n" }
        func step(in seconds: UInt64) -> UInt64 {
            OneTimeCode.step(atSeconds: UInt64(Int(Date().timeIntervalSince1970) + ahead) + seconds)
        }
        // A node accepts the codes before and after its own. The earlier one must last until the node has it.
        let next = max(secrets.lastStep + 1, step(in: 20) - 1)
        for _ in 0..<400 where next > step(in: 0) + 1 { Moment.pass(milliseconds: 100) }
        officers[login]?.lastStep = next
        return "\(secrets.password)\n\(OneTimeCode.code(secrets.codeKey, step: next))\n"
    }
}
