import ArgumentParser
import Client
import ClientCommands
import Contract
import Foundation
import Law
import NodeBase
import Terminal

struct SenderCommands: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sender", abstract: "Manage senders (agencies that submit documents), and sign their documents.",
        subcommands: [
            SenderRegister.self, SenderClose.self, SenderList.self, SenderRevoke.self, SenderMissing.self,
            SenderLeague.self,
            SenderSample.self, SenderSign.self,
        ])
}

struct SenderRegister: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "register",
        abstract: "Register a sender, or change its certificate and expected cards. Needs the centre.",
        discussion: """
            A registration releases the cards that are held because the sender was unknown (V031). Without options, \
            the command also confirms a sender that the end of setup has registered.

            With --cert, the sender's documents must be signed (V002, V003). This applies at each territory as soon as \
            it has received the decision. With --owes, the sender must submit these cards or a zero report every month \
            (V015), and a card given as RF-1/quarter every quarter. With --territory, the form DISCIPLINE counts these \
            cards for that territory.

            With --before, the sender's cards that are dated before this day come from an earlier register. Reports \
            count them on their own date, and none is late. Register such a sender first, and then its cards. No \
            clean certificate is issued until `esep sender close` ends the load.

              esep sender register POLICE-75 --cert police.pem --act 17-o \\
                --basis "Order 25" --data centre
              esep sender register COURT-10 --owes CT-1 --territory KZ-10 --act 18-o \\
                --basis "Order 25" --data centre
              esep sender register KUI-2010 --before 2026-01-01 --act 19-o \\
                --basis "Order 25" --data centre
            """)

    @Argument(help: "The sender's code, as in sender_subject of its documents.") var code: String
    @Option(help: "The sender's name.") var name: String?
    @Option(
        help: ArgumentHelp("X.509 certificate (.cer, .crt, .pem) with a P-256, Ed25519 or RSA key.", valueName: "file"))
    var cert: String?
    @Option(help: "The certificate's first day, such as 2026-03-31. Default: from the certificate.") var from: String?
    @Option(help: "The certificate's last day. Default: from the certificate.") var to: String?
    @Option(help: "Expected cards: CR-1,CR-2 every month, RF-1/quarter every quarter. An empty list removes them.")
    var owes: String?
    @Option(help: "The territory where these cards are expected: KZ-75.") var territory: String?
    @Option(help: "Cards dated before this day come from an earlier register: 2026-01-01.") var before: String?
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = SenderRegisterRequest(
            code: code, name: name, certificate: try cert.map { try credentialFile($0, .certificate) }, from: from,
            to: to,
            owes: owes.map { $0.split(separator: ",").map(String.init) }, territory: territory,
            before: before, act: act.fields)
        guard let answer: SenderAnswer = try await fetch(.registerSender, request) else { return }
        Console.say(SenderList.table([answer]))
        if let warning = answer.warning { Console.complain("warning: " + warning) }
    }
}

struct SenderClose: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "close",
        abstract: "Close the load of a legacy register against the source's count. Needs the centre.",
        discussion: """
            The command is refused unless the centre has exactly this many uncancelled cards of the register. \
            Afterwards, nodes refuse further cards of the register (D030), but accept corrections. A load cannot be \
            reopened. Repeat the command to correct --territory or --complete-from.

              esep sender close OLD-39 --territory KZ-39 --cards 4812377 \\
                --complete-from 2015-01-01 --act 20-o --basis "Order 25" --data centre
            """)

    @Argument(help: "The sender's code.") var code: String
    @Option(help: "A territory of the register, or KZ for all. Can be repeated.") var territory: [String]
    @Option(help: "The number of uncancelled cards according to the source system.") var cards: UInt32
    @Option(help: "The day from which these territories' cards are complete. Reports show other periods as missing.")
    var completeFrom: String?
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = SenderCloseRequest(
            territories: territory, cards: UInt64(cards), completeFrom: completeFrom, act: act.fields)
        guard let answer: SenderCloseAnswer = try await fetch(.closeSender, of: ["code": code], request) else { return }
        Console.say(LoadText.text(answer))
        if let warning = answer.warning { Console.complain("warning: " + warning) }
    }
}

struct SenderList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the registered senders that the node knows, and those to review.",
        discussion: """
            A second table has the senders that the end of setup has registered, until `esep sender register` \
            confirms them. At the centre, it also has the unregistered senders whose cards are held.
            """)

    @Flag(help: "With --json, list the unregistered senders too, and count cards. Only at the centre.")
    var unregistered = false
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let query: [(String, String?)] = [("unregistered", unregistered || !json ? "true" : nil)]
        let senders: [SenderAnswer] = try await connection.withClient { try await $0.list(.listSenders, query: query) }
        guard !json else { return Console.say(JSONValue.values(senders)) }
        Console.say(Self.table(senders.filter { $0.review != SenderAnswer.unregistered }))
        let waiting = senders.filter { $0.review != nil }
        guard !waiting.isEmpty else { return }
        Console.say("\nTo review:\n" + Self.reviewTable(waiting))
        Console.say(
            """
            Confirm a sender with `esep sender register CODE`, which also releases its cards. Withdraw a wrong \
            registration with `esep sender revoke CODE --registration`. For a look-alike, see \
            `esep held list --body CODE`.
            """)
    }

    private static func reviewTable(_ senders: [SenderAnswer]) -> String {
        var table = Table(.text("code"), .text("state"), .number("cards"), .number("held"))
        for sender in senders {
            let unknown = sender.resembles.map { "look-alike of \($0)" } ?? "not registered"
            table.add(
                sender.code, sender.review == SenderAnswer.automatic ? "registered at the end of setup" : unknown,
                sender.cards.map { String($0) } ?? "", sender.heldCards.map { String($0) } ?? "")
        }
        return table.text
    }

    static func table(_ senders: [SenderAnswer]) -> String {
        var table = Table(
            .text("code"), .text("name"), .text("certificate"), .text("from"), .text("to"), .text("state"),
            .text("owes"), .text("earlier register"), .text("order"))
        for sender in senders {
            let owes = sender.owes.joined(separator: " ") + (sender.territory.isEmpty ? "" : " at \(sender.territory)")
            let earlier = LoadText.state(of: sender)
            if sender.certificates.isEmpty {
                table.add(sender.code, sender.name, "", "", "", "", owes, earlier, sender.act)
            }
            for (place, certificate) in sender.certificates.enumerated() {
                let state = certificate.revoked.map { "revoked by \($0)" } ?? "in force"
                table.add(
                    place == 0 ? sender.code : "", place == 0 ? sender.name : "", certificate.id, certificate.from,
                    certificate.to, state, place == 0 ? owes : "", place == 0 ? earlier : "",
                    place == 0 ? sender.act : "")
            }
        }
        return table.text
    }
}

struct SenderRevoke: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Revoke a sender's certificates, or its registration. Needs the centre.",
        discussion: """
            Nodes that have received the revocation refuse all documents signed with the certificate (V002), whatever \
            their date.

              esep sender revoke POLICE-75 --cert-id 0a1b2c3d4e5f6071 --act 19-o \\
                --basis "key lost" --data centre
            """)

    @Argument(help: "The sender's code.") var code: String
    @Option(help: "The id of one certificate in `esep sender list`. Default: all certificates.") var certID: String?
    @Flag(help: "Withdraw the registration of a sender without certificates. After setup, all its cards are then held.")
    var registration = false
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = SenderRevokeRequest(
            certificateID: certID, registration: registration ? true : nil, act: act.fields)
        guard let answer: SenderAnswer = try await fetch(.revokeSender, of: ["code": code], request) else { return }
        let withdrawn = "\(code) is no longer registered. After setup, its cards are held until it is registered again."
        Console.say(registration ? withdrawn : SenderList.table([answer]))
    }
}

struct SenderMissing: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "missing",
        abstract: "List senders that submitted neither the expected cards nor a zero report for a period.")

    @Option(help: "A finished period: 2026-03, 2026-Q1, 2026-H1 or 2026.") var period: String
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let missing: [MissingAnswer] = try await connection.withClient {
            try await $0.list(.listMissing, query: [("period", period)])
        }
        guard !json else { return Console.say(JSONValue.values(missing)) }
        var table = Table(.text("sender"), .text("name"), .text("card"), .text("period"), .text("finding"))
        for one in missing { table.add(one.sender, one.name, one.kind, one.period, "\(one.code) \(one.severity)") }
        Console.say(table.text)
        if let first = missing.first { Console.say("\(first.message). \(first.remedy).") }
    }
}

struct SenderLeague: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "league", abstract: "Rank senders by late and missing cards, the worst first.",
        discussion: """
            Refused cards are those that the sender's own API client submitted. They are counted by month. \
            The share on time covers all territories of a sender, with its zero reports and missing cards.

              esep sender league --period 2026-11 --data centre-1
            """)

    @Option(help: "A period: 2026-03, 2026-Q1, 2026-H1 or 2026.") var period: String
    @Option(help: "Only cards of this territory.") var territory: String?
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let query: [(String, String?)] = [("period", period), ("territory", territory)]
        guard let counts: [PunctualityAnswer] = try await fetchAll(.listPunctuality, query: query) else { return }
        var table = Table(
            .text("sender"), .text("name"), .text("territory"), .number("cards"), .number("late"), .number("refused"),
            .number("zero reports"), .number("of these late"), .number("missing"), .number("on time, %"))
        let shares = Dictionary(uniqueKeysWithValues: SenderRanking(counts).lines.map { ($0.sender, $0.inTime) })
        for one in counts {
            table.add(
                one.sender, one.name, one.territory, String(one.cards), String(one.late), String(one.refused),
                String(one.zeroReports), String(one.lateZeroReports), String(one.missing),
                String(shares[one.sender] ?? 0))
        }
        Console.say(table.text)
    }
}

struct SenderSample: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "sample",
        abstract: "Draw a random sample of a sender's cards, to compare with its source documents.",
        discussion: """
            Each call draws a new sample, so print the list before the check begins.

              esep sender sample POLICE-75 --period 2026-11 --data centre-1
            """)

    @Argument(help: "The sender's code.") var code: String
    @Option(help: "A period: 2026-03, 2026-Q1, 2026-H1 or 2026.") var period: String
    @Option(help: "Number of cards.") var limit = 20
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let query: [(String, String?)] = [("period", period), ("limit", String(limit))]
        guard let drawn: RecordListAnswer = try await fetch(.sampleRecords, of: ["code": code], query: query) else {
            return
        }
        var table = Table(.text("number"), .text("provisional"), .text("card"), .text("document"))
        for card in drawn.records { table.add(card.number ?? "–", card.provisional, card.kind, card.document ?? "") }
        Console.say(drawn.records.isEmpty ? "The sender has no cards in this period." : table.text)
    }
}

struct SenderSign: Command {
    static let configuration = CommandConfiguration(
        commandName: "sign", abstract: "Sign documents with the key of a registered sender.",
        discussion: """
            Reads one JSON document per line, adds cert_id and signature, and writes canonical JSON: members sorted by \
            the bytes of their names, no white space, as few escapes as possible. The signature covers these bytes \
            without the member signature. The command works offline, and the key never leaves this machine.

              esep sender sign --key police.key --cert police.pem < cards.ndjson \\
                > signed.ndjson
            """)

    @Option(help: ArgumentHelp("The private key: P-256, Ed25519 or RSA.", valueName: "file")) var key: String
    @Option(help: ArgumentHelp("The registered certificate of this key.", valueName: "file")) var cert: String
    @Option(help: ArgumentHelp("The documents as NDJSON; - reads stdin.", valueName: "file")) var file = "-"

    func execute() async throws {
        let signing = try SenderSigning(
            keyPEM: try credentialFile(key, .privateKey), certificatePEM: try credentialFile(cert, .certificate))
        if let warning = signing.warning(on: today) { Console.complain(warning) }
        let input = file == "-" ? FileHandle.standardInput : FileHandle(forReadingAtPath: file)
        guard let input else { throw Failure("The file \(file) cannot be read.", remedy: "Name another.") }
        var carry: [UInt8] = []
        var line = 0
        while let piece = try read(input) {
            carry += piece
            guard let last = carry.lastIndex(of: UInt8(ascii: "\n")) else { continue }
            try sign(carry[...last], signing, &line)
            carry.removeSubrange(...last)
        }
        try sign(carry[...], signing, &line)
    }

    /// Waits for the next bytes and returns them; nil at the end.
    private func read(_ input: FileHandle) throws -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        let count = Foundation.read(input.fileDescriptor, &bytes, bytes.count)
        guard count >= 0 else {
            throw Failure(
                "\(file) cannot be read: \(String(cString: strerror(errno))).", remedy: "Name a file of documents.")
        }
        return count == 0 ? nil : Array(bytes.prefix(count))
    }

    private func sign(_ lines: ArraySlice<UInt8>, _ signing: SenderSigning, _ line: inout Int) throws {
        var output: [UInt8] = []
        for document in lines.split(separator: UInt8(ascii: "\n")) {
            line += 1
            do {
                output += try signing.sign(Array(document)) + [UInt8(ascii: "\n")]
            } catch {
                throw Failure("Line \(line): \(error.sentence)", remedy: error.remedy.text)
            }
        }
        if !output.isEmpty { Console.write(output, to: 1) }
    }
}
