import ArgumentParser
import Client
import Contract
import Law
import Terminal

struct ClusterConfig: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Show the cluster's settings, or change them with --act. Changes are audited.",
        discussion: """
            Without --act, the command shows the settings:

              esep cluster config --data centre-1

            A new cluster is in setup, and permissive. Setup ends for good when two operators and two supervisors of \
            the centre have accounts with IINs (`esep officer add`). Personal data then need a sign-in, --basis and \
            --purpose, and cards of unregistered senders are held. With two operators, you can end setup earlier:

              esep cluster config --officers required --act 7-o \\
                --basis "Law 94-V Art. 22" --data centre-1

            To refuse the cards of unregistered senders, instead of holding them:

              esep cluster config --unregistered-senders refuse --act 5-o \\
                --basis "Law 510 Art. 1(13)" --data centre-1

            After setup, loosening a setting needs two operators who have signed in:

              esep cluster config --officers optional --act 8-o --basis "order" \\
                --data centre-1

            With --territory, the command limits the bandwidth of that territory's connection. The limit applies to \
            replicated data in each direction, before compression. Acknowledgements, keep-alives and queries are never \
            delayed. A new limit replaces the old one; omit --bandwidth and --hours to remove it. The territory \
            reconnects to apply the change.

              esep cluster config --territory KZ-75 --bandwidth 16K --hours 20:00-06:00 \\
                --act 4-o --basis "tariff" --data centre-1
            """)

    enum Intake: String, ExpressibleByArgument, CaseIterable { case take, refuse }
    enum Officers: String, ExpressibleByArgument, CaseIterable { case required, optional }
    enum Looks: String, ExpressibleByArgument, CaseIterable { case answer, refuse }

    @Option(help: "Policy for documents from unregistered senders: take or refuse.") var unregisteredSenders: Intake?
    @Option(help: "Policy for personal-data queries without a basis and a purpose: answer or refuse.")
    var looksWithoutBasis: Looks?
    @Option(help: "required: only officers may use the nodes. optional: OS users may also use the socket.")
    var officers: Officers?
    @Option(help: "Whether opening and closing a legacy register needs a second supervisor: required or optional.")
    var loadApproval: Officers?
    @Option(help: "Whether an article that can belong to two Codes needs its prefix: required or optional.")
    var articlePrefix: Officers?
    @Option(help: "The territory's code.") var territory: String?
    @Option(help: "Limit in bytes per second, such as 16K. The minimum is 1K.") var bandwidth: ByteSize?
    @Option(help: "Hours of the day (UTC+5) in which data is sent: 20:00-06:00.") var hours: DayHours?
    @Option(help: "The number of the official order that authorises this action.") var act: String?
    @Option(help: "The date of the order, such as 2026-03-31. Default: today.") var date: String?
    @Option(help: "The legal basis of the change: an article, an order or a request.") var basis: String?
    @Flag(help: "Show the result without changing anything.") var dryRun = false
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        if let bandwidth, bandwidth.bytes < 1024 || bandwidth.bytes > Int(UInt32.max) {
            throw ValidationError("--bandwidth is from 1K to 4G.")
        }
        try DayOption.check([("--date", date)])
        let changesRules =
            unregisteredSenders != nil || looksWithoutBasis != nil || officers != nil || loadApproval != nil
            || articlePrefix != nil
        guard territory == nil || !changesRules else {
            throw ValidationError("Change a territory's bandwidth limit in a separate command, without other settings.")
        }
        guard territory != nil || bandwidth == nil && hours == nil else {
            throw ValidationError("Name the territory whose bandwidth is limited: --territory KZ-75.")
        }
        let changes = territory != nil || changesRules
        guard !changes || act != nil && basis != nil else {
            throw ValidationError("A change needs an act: add --act NUMBER --basis ARTICLE.")
        }
        guard changes || act == nil && basis == nil && !dryRun else {
            throw ValidationError(
                """
                Name the setting to change: --unregistered-senders, --looks-without-basis, --officers, \
                --load-approval, --article-prefix or --territory.
                """)
        }
    }

    func execute() async throws {
        let fields = ActFields(number: act ?? "", date: date ?? today.text, basis: basis ?? "")
        if let territory {
            let request = BodyChangeRequest(
                verb: .cap, territory: territory, rate: bandwidth.map { UInt64($0.bytes) }, from: hours?.from,
                to: hours?.to, isDryRun: dryRun, act: fields)
            return try await OfficeOptions.send(request, connection, json: json)
        }
        try await connection.withClient { client in
            let config: ConfigAnswer
            if act != nil {
                var request = ConfigRequest(
                    takesUnregisteredSenders: unregisteredSenders.map { $0 == .take },
                    answersLooksWithoutBasis: looksWithoutBasis.map { $0 == .answer },
                    requiresOfficers: officers.map { $0 == .required },
                    requiresLoadApproval: loadApproval.map { $0 == .required },
                    requiresArticlePrefix: articlePrefix.map { $0 == .required }, act: fields)
                request.isDryRun = dryRun
                config = try await client.ask(.changeConfig, request)
            } else {
                config = try await client.ask(.showConfig)
            }
            SetupText.announceEnd(if: config.endsSetup)
            guard !json else { return Console.say(config.json) }
            Console.say(ConfigText.text(config))
            // A territory's node without a line cannot list territories, but knows the settings above.
            do {
                for one in try await client.territoriesForNote() ?? [] {
                    if let cap = one.cap { Console.say("connection of \(one.territory): \(FreshnessText.text(cap))") }
                }
            } catch {
                Console.complain("The bandwidth limits are not shown: the centre does not answer.")
            }
            if dryRun { Console.say("nothing was changed") }
        }
    }
}

/// Text of the cluster's settings.
enum ConfigText {
    static func text(_ config: ConfigAnswer) -> String {
        let accepted = config.isInSetup ? "taken and marked" : "stored and held"
        return """
            unregistered senders: \(config.takesUnregisteredSenders ? accepted : "refused")
            audited reads without a basis: \(config.answersLooksWithoutBasis ? "answered" : "refused")
            officers: \(config.requiresOfficers ? "required" : "optional")
            approval of loads: \(config.requiresLoadApproval ? "required" : "optional")
            prefix of ambiguous articles: \(config.requiresArticlePrefix ? "required" : "optional")
            \(config.isInSetup ? SetupText.running : "setup: ended")
            """
    }
}
