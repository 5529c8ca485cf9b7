package import ArgumentParser
import Client
import Contract
import Terminal

package struct PersonalCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "personal", abstract: "Disclose, restrict and destroy personal data. Needs the centre.",
        discussion: """
            When a person, a court or an officer disputes data, first restrict them with `block`. This opens a \
            restriction case: every node hides the data, but nothing is deleted. Then examine the case, and either \
            unblock or destroy the data. Statistics and registers never change.

              esep personal plan --iin - --basis "claim 12" --purpose check
              esep personal block --iin - --ground 94-V/24/1/4 --act 12-p --basis "claim 12"
              esep personal destroy 1 --act 15-p --basis "court act 2-114"
              esep personal status 1
            """,
        subcommands: [
            PersonalPlan.self, PersonalBlock.self, PersonalUnblock.self, PersonalDestroy.self, PersonalHold.self,
            PersonalRelease.self, PersonalStatus.self, PersonalExpired.self, PersonalDisclose.self,
            PersonalCertify.self,
        ])

    package init() {}
}

/// Options that name a person, or records.
struct PersonalData: ParsableArguments {
    @Option(help: "The person's IIN, or - to read it from standard input.") var iin: String?
    @Option(help: "The organisation's BIN, or - to read it from standard input.") var bin: String?
    @Option(help: "One of several persons with this number, as `esep personal plan` lists them.") var subject: UInt64?
    @Option(
        name: .customLong("record"),
        help: "A record's number; can be repeated. With --iin, only these records. Alone, all persons in them.")
    var records: [String] = []

    /// Throws if the options name no data.
    func requireAny() throws {
        guard iin != nil || bin != nil || subject != nil || !records.isEmpty else {
            throw ValidationError("Give --iin, --bin, --subject or --record.")
        }
    }

    /// Returns IIN and BIN. Call this once, because it may read them from standard input.
    func numbers() throws -> (iin: String?, bin: String?) {
        let person = try iin.map { try SecretWord.read($0, "--iin", before: bin == "-" ? 1 : 0) }
        return (person, try bin.map { try SecretWord.read($0, "--bin") })
    }
}

struct PersonalPlan: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan", abstract: "List the records that hold data of a person. Audited.",
        discussion: """
            Also shows free text that mentions people: [Akhmetov] marks this person, and {Serikova} marks another. \
            Detection can miss names, so read the texts. A text is destroyed with the person's data. If it mentions \
            others, `esep personal block --keep-text NUMBER` keeps it with this person redacted, as shown here.

            Other records can name the person in a text, too. --search-all decrypts the texts of all records, which \
            takes minutes for a million records. It finds the person's numbers, and two adjacent names, such as \
            Akhmetov Y.

            Some stored cards contain unencrypted free text. A restriction or destruction \
            hides it in responses, but it remains in the nodes' files. --clear-texts lists all such records.
            """)

    @OptionGroup var data: PersonalData
    @Option(help: "The number of a restriction case, to see whose data it covers.") var matter: UInt64?
    @Flag(help: "Also search the texts of all other records. Needs --iin or --bin alone.") var searchAll = false
    @Flag(help: "List the records that hold unencrypted free text, instead of the data of a person.")
    var clearTexts = false
    @Option(help: "The legal basis of this query, for the audit log.") var basis: String
    @Option(help: "The purpose of this query, for the audit log.") var purpose: String
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        if matter == nil, !clearTexts { try data.requireAny() }
        guard !searchAll || data.records.isEmpty else {
            throw ValidationError("--search-all reads all records: leave --record out.")
        }
    }

    func execute() async throws {
        let (iin, bin) = try data.numbers()
        var request = PersonalPlanRequest(
            iin: iin, bin: bin, subject: data.subject, matter: matter, records: data.records, searchesAll: searchAll,
            basis: basis, purpose: purpose)
        request.listsClearTexts = clearTexts
        let answer = try await connection.withClient { [request] in try await read(request, $0) }
        guard !json else { return Console.say(answer.json) }
        guard !clearTexts else {
            return Console.say(PlanText.clearTexts(answer) ?? "No record holds unencrypted free text.")
        }
        if !answer.blocks.isEmpty {
            Console.say("Only a dpo sees the records of a blocked person: \(RestrictionText.text(answer.blocks))")
            guard !answer.records.isEmpty else { return }
        }
        if let unread = answer.unreadRecords {
            Console.say(
                """
                INCOMPLETE: the centre cannot read \(unread) records, which can be about the person, too. \
                `esep node status` there names them.

                """)
            guard !answer.records.isEmpty else { return Console.say("The other records hold no such data.") }
        }
        guard !answer.records.isEmpty else { return Console.say("The centre holds no such data.") }
        if !answer.persons.isEmpty {
            let isNumber = data.subject == nil && data.records.isEmpty && matter == nil
            Console.say(PlanText.persons(answer.persons, mustChoose: isNumber && answer.persons.count > 1) + "\n")
        }
        if answer.areMisusedCut {
            Console.say(
                "Older cards about somebody else were not compared. They can state data of these persons, too.\n")
        }
        var table = Table(.text("record"), .text("kind"), .text("territory"), .text("others"), .text("hidden"))
        for one in answer.records {
            table.add(
                one.number, one.kind, one.territory,
                one.isTextOnly ? "only a text names the person" : one.namesOthers ? "names others" : "",
                RestrictionText.text(one.restrictions))
        }
        Console.say(table.text)
        let own = answer.records.filter(\.isClaim).map { "\($0.number) (\($0.kind))" }.joined(separator: ", ")
        if !own.isEmpty {
            Console.say(
                """

                Claims and consents of the person stay readable: \(own). A consent is evidence. A claim must be \
                decided and answered. Then block it by an act of its own: `esep personal block --record NUMBER`.
                """)
        }
        let texts = PlanText.text(answer)
        if !texts.isEmpty { Console.say("\n" + texts) }
        if let clear = PlanText.clearTexts(answer) { Console.say("\n" + clear) }
        if searchAll, answer.records.contains(where: \.isTextOnly) {
            let records = answer.records.filter { !$0.isClaim }.map { one in
                "--record \(one.number)" + (one.texts.contains(where: \.isOfOthers) ? " --keep-text \(one.number)" : "")
            }.joined(separator: " ")
            Console.say("\nRead the texts. To block all of this in one act, add to `esep personal block`:\n\(records)")
        }
    }

    /// Asks until a search of all texts has reached the last record.
    private func read(_ request: PersonalPlanRequest, _ client: Client) async throws -> PersonalPlanAnswer {
        var request = request
        var whole = PersonalPlanAnswer(records: [])
        var bar = ProgressBar(total: nil, unit: "records")
        defer { bar.finish() }
        repeat {
            let part: PersonalPlanAnswer = try await client.ask(.planPersonal, request)
            whole.add(part)
            request.after = part.next
            if searchAll || clearTexts { bar.update(done: whole.searched, count: whole.searched) }
        } while request.after != nil
        return whole
    }
}

/// Options shared by the acts about personal data.
struct PersonalActOptions: ParsableArguments {
    @OptionGroup var act: ActOptions
    @Flag(help: "Show the result without changing anything.") var dryRun = false
    @OptionGroup var connection: Connection
    @Flag(help: "Print JSON.") var json = false

    func send(
        _ verb: String, matter: UInt64? = nil, _ data: PersonalData? = nil, ground: String? = nil, until: String? = nil,
        keptTexts: [String] = [], expired: [String] = []
    ) async throws {
        let isHold = ["hold", "release"].contains(verb)
        let numbers = try data?.numbers()
        let request = PersonalChangeRequest(
            verb: verb, matter: matter, iin: numbers?.iin, bin: numbers?.bin, subject: data?.subject,
            records: data?.records ?? expired, ground: ground, until: until, keptTexts: keptTexts,
            isExpired: !expired.isEmpty, isDryRun: dryRun,
            act: act.fields)
        let answer: PersonalMatterAnswer = try await connection.withClient {
            try await $0.ask(isHold ? .holdPersonal : .changePersonal, request)
        }
        guard !json else { return Console.say(answer.json) }
        Console.say(PersonalText.text(answer))
        if dryRun { Console.say("nothing was changed") }
    }
}

struct PersonalBlock: Command {
    static let configuration = CommandConfiguration(
        commandName: "block", abstract: "Restrict a person's data, so that no node shows them. Can be undone.",
        discussion: """
            Responses then show only that a record exists, and the order that restricts it. Do not name the person in \
            --act or --basis, because both remain readable permanently.
            """)

    @OptionGroup var data: PersonalData
    @Option(help: "The code of the legal ground, such as 94-V/25/2/8.") var ground: String
    @Option(
        name: .customLong("keep-text"),
        help: """
            A record whose free text stays, without the names and numbers that `plan` shows in [ ]. Read it there \
            first. Can be repeated.
            """)
    var keptTexts: [String] = []
    @OptionGroup var options: PersonalActOptions

    mutating func validate() throws { try data.requireAny() }

    func execute() async throws { try await options.send("block", data, ground: ground, keptTexts: keptTexts) }
}

struct PersonalUnblock: Command {
    static let configuration = CommandConfiguration(
        commandName: "unblock", abstract: "Lift a restriction, so that the data are shown again.")

    @Argument(help: "The number of the restriction case, as `esep personal status` prints it.") var matter: UInt64
    @OptionGroup var options: PersonalActOptions
    func execute() async throws { try await options.send("unblock", matter: matter) }
}

struct PersonalDestroy: Command {
    static let configuration = CommandConfiguration(
        commandName: "destroy", abstract: "Destroy restricted data permanently. Needs two-person approval.",
        discussion: """
            Every node deletes the encryption keys of the data, so they can no longer be decrypted from any log, \
            snapshot or data backup. `esep personal status` shows which nodes have deleted the keys, and which have an \
            older key backup. Delete such backups, because they can still decrypt the data.

            Instead of a restriction case, --expired selects up to \(Limits.expiredRecords) records whose retention \
            period has expired. The second officer approves exactly these records. Repeat the command for more.
            """)

    @Argument(help: "The number of the restriction case, as `esep personal status` prints it.") var matter: UInt64?
    @Flag(help: "Destroy the data of records that `esep personal expired` shows as ready.") var expired = false
    @OptionGroup var options: PersonalActOptions

    mutating func validate() throws {
        guard (matter != nil) != expired else {
            throw ValidationError("Give the number of a restriction case, or --expired.")
        }
    }

    func execute() async throws {
        guard expired else { return try await options.send("destroy", matter: matter) }
        let batch = try await ExpiredBatch.read(options.act, options.connection)
        guard !batch.records.isEmpty else {
            return Console.say("No expired data can be destroyed. `esep personal expired` shows the reasons.")
        }
        try await options.send("destroy", expired: batch.records)
    }
}

struct PersonalHold: Command {
    static let configuration = CommandConfiguration(
        commandName: "hold", abstract: "Place a legal hold that prevents the destruction of records until a given date."
    )

    @OptionGroup var data: PersonalData
    @Option(help: "The code of the legal ground.") var ground: String
    @Option(help: "The last day, such as 2027-03-31.") var until: String
    @OptionGroup var options: PersonalActOptions

    mutating func validate() throws { try data.requireAny() }

    func execute() async throws { try await options.send("hold", data, ground: ground, until: until) }
}

struct PersonalRelease: Command {
    static let configuration = CommandConfiguration(
        commandName: "release", abstract: "Release a legal hold early.")

    @Argument(help: "The number of the restriction case, as `esep personal status` prints it.") var matter: UInt64
    @OptionGroup var options: PersonalActOptions
    func execute() async throws { try await options.send("release", matter: matter) }
}

struct PersonalStatus: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract:
            "List recent restriction cases, or show one with the nodes that hold its data. Shows no personal data.")

    @Argument(help: "The number of a restriction case. Default: list the latest ones.") var matter: UInt64?
    @OptionGroup var paging: PageOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        if let matter {
            let answer: PersonalMatterAnswer = try await connection.withClient {
                try await $0.ask(.showPersonal, of: ["matter": String(matter)])
            }
            return json ? Console.say(answer.json) : Console.say(PersonalText.text(answer))
        }
        try await paging.print(.listPersonal, at: target, text: Self.text)
    }

    private static func text(_ matters: [PersonalMatterAnswer]) -> String {
        guard !matters.isEmpty else { return "No personal data were blocked, destroyed or held." }
        var table = Table(
            .number("restriction case"), .text("state"), .text("since"), .text("decide until"), .text("order"),
            .text("ground"), .number("records"))
        for one in matters {
            table.add(
                String(one.matter), PersonalText.state(one), one.date, one.due ?? "", one.act, one.ground,
                String(one.records.count + Int(one.recordsLeftOut + one.destroyedRecords)))
        }
        return table.text
    }
}

enum PersonalText {
    static func state(_ answer: PersonalMatterAnswer) -> String {
        guard answer.state == "destroyed" else {
            let later = answer.follows.map { ", later cards of restriction case \($0)" } ?? ""
            let until = answer.state == "released" ? nil : answer.until
            return answer.state + (until.map { " until \($0)" } ?? "") + later
        }
        let unknown = answer.areNewCardsUnknown ? ", new cards not recognised" : ""
        let remarks = unknown + (answer.areLooksLeft ? ", earlier audited reads can still name the person" : "")
        if answer.isDestroyedEverywhere {
            let nodes = answer.oldKeyBackups.map(\.node).joined(separator: ", ")
            return "destroyed everywhere" + (nodes.isEmpty ? "" : " but in backups of the keys of \(nodes)") + remarks
        }
        return (answer.isDestroyedAtCentre ? "destroyed at the centre" : "being destroyed") + remarks
    }

    private static func fingerprints(_ answer: PersonalMatterAnswer) -> String {
        guard answer.areFingerprintsKept else { return "deleted" }
        let nodes = answer.awaitedNodes.joined(separator: ", ")
        return nodes.isEmpty ? "not deleted yet" : "kept for earlier cards of \(nodes)"
    }

    static func text(_ answer: PersonalMatterAnswer) -> String {
        var head = Table(.text("restriction case"), .text(String(answer.matter)))
        head.add("state", state(answer))
        if let due = answer.due { head.add("decide until", due) }
        head.add("order", "\(answer.act), \(answer.date)")
        head.add("ground", answer.ground)
        let leftOut = "\(answer.recordsLeftOut); only a dpo sees the numbers of blocked records"
        let records = answer.recordsLeftOut > 0 ? leftOut : answer.records.joined(separator: " ")
        if !records.isEmpty { head.add("records", records) }
        if answer.destroyedRecords > 0 { head.add("destroyed records", String(answer.destroyedRecords)) }
        if answer.state == "destroyed" { head.add("fingerprints", fingerprints(answer)) }
        for backup in answer.oldKeyBackups {
            head.add("backup of keys", "\(backup.node), \(backup.madeAt ?? "time unknown"): it opens the data")
        }
        if let persons = answer.persons, persons > 0 { head.add("persons", String(persons)) }
        for (name, lines) in [("kinds", answer.kinds ?? []), ("registers", answer.accounts ?? [])]
        where !lines.isEmpty {
            head.add(name, lines.joined(separator: ", "))
        }
        if !answer.later.isEmpty {
            head.add("later cards", "restriction case " + answer.later.map(String.init).joined(separator: ", "))
        }
        let isBlock = answer.state == "blocked"
        let stays = """

            After a destruction these register entries still count, without a name. If one is unlawful, cancel its \
            record first: `esep record cancel`.
            """
        let facts = head.text + (isBlock && answer.accounts?.isEmpty == false ? stays : "")
        guard !answer.holders.isEmpty else { return facts }
        let (done, open) = isBlock ? ("hidden", "still shown") : ("deleted", "not deleted yet")
        var holders = Table(.text("holder"), .text(isBlock ? "data" : "keys"))
        for holder in answer.holders {
            holders.add(holder.name, holder.state == "done" ? done : "\(open), \(holder.state)")
        }
        return [facts, holders.text].joined(separator: "\n")
    }
}

/// Persons, and free texts that name them, as `esep personal plan` shows them.
enum PlanText {
    /// - Parameter mustChoose: true if these are several persons with one number.
    static func persons(_ persons: [PersonalPlanAnswer.Person], mustChoose: Bool) -> String {
        var table = Table(
            .number("subject"), .text("name"), .text("number"), .text("born"), .number("records"),
            .text("open registers"))
        for one in persons {
            table.add(
                one.subject, one.names.joined(separator: "; "), one.number ?? "", one.birth ?? "",
                String(one.records.count), one.accounts.map { "\($0.type) \($0.state)" }.joined(separator: ", "))
        }
        var lines = [table.text]
        if mustChoose { lines.append("These are several persons. An act concerns one of them: add --subject.") }
        for one in persons where !one.perhaps.isEmpty {
            lines.append(
                "Perhaps the same person as subject \(one.subject): \(one.perhaps.joined(separator: ", ")). An act "
                    + "does not reach them. Decide first, with `esep person link` or `unlink`.")
        }
        for one in persons where !one.misused.isEmpty {
            lines.append(
                "Cards about somebody else state data of subject \(one.subject): "
                    + "\(one.misused.joined(separator: ", ")). An act does not reach them. Correct the person there, "
                    + "with `esep record correct --erase-old`.")
        }
        let searches = persons.flatMap(\.searches)
        if !searches.isEmpty {
            lines.append(
                "An active wanted notice: \(searches.joined(separator: ", ")). It stays visible under a block, and "
                    + "prevents destruction. The searching office gets the finding P010.")
        }
        return lines.joined(separator: "\n")
    }

    static func text(_ plan: PersonalPlanAnswer) -> String {
        var lines: [String] = []
        for record in plan.records where !record.texts.isEmpty {
            for text in record.texts {
                lines.append("\(record.number) \(text.field): \(marked(text))")
                if text.names(PersonalTextAnswer.person), record.hasOthersInText {
                    lines.append("  without the person: \(text.cleaned)")
                }
            }
            lines.append(
                record.hasOthersInText
                    ? "  Others may need the text. Keep it without the person: --keep-text \(record.number)"
                    : "  No others were found in the text. It goes with the data of the person.")
        }
        if plan.areTextsCut {
            lines.append("Only the texts of the first records are shown. Name others with --record to see theirs.")
        }
        return lines.joined(separator: "\n")
    }

    /// Returns the records with free text in clear; nil if there are none.
    static func clearTexts(_ plan: PersonalPlanAnswer) -> String? {
        let records = plan.records.filter { !$0.clearTexts.isEmpty }
        guard !records.isEmpty else { return nil }
        var table = Table(.text("record"), .text("kind"), .text("territory"), .text("unencrypted text"))
        for one in records { table.add(one.number, one.kind, one.territory, one.clearTexts.joined(separator: ", ")) }
        return table.text
            + "\nThese texts are stored unencrypted. An act hides them in answers, but they stay in files and backups."
    }

    private static func marked(_ text: PersonalTextAnswer) -> String {
        text.pieces.map { piece in
            switch piece.owner {
            case PersonalTextAnswer.person: "[\(piece.text)]"
            case PersonalTextAnswer.other: "{\(piece.text)}"
            default: piece.text
            }
        }.joined()
    }
}

/// Acts that hide data of a record, as lists show them.
enum RestrictionText {
    static func text(_ restrictions: [RestrictionAnswer]) -> String {
        let blocks = restrictions.filter { $0.matter > 0 }
        let named = blocks.map { "\($0.state) by order \($0.act) of \($0.date), restriction case \($0.matter)" }
        return (named + (blocks.count < restrictions.count ? ["destroyed"] : [])).joined(separator: "; ")
    }
}
