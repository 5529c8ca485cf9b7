package import ArgumentParser
import Client
import Contract
import Foundation
import Law
import Pages
import Terminal

package struct AccountCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Show the national registers (the law's special accounts). Only the centre holds them.",
        subcommands: [AccountList.self, AccountShow.self, AccountCount.self, AccountUndecided.self, AccountDecide.self])

    package init() {}
}

struct AccountList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List entries of the national registers.",
        discussion: "esep account list --type 3 --data centre")

    @Option(help: "A register type of Art. 12(3), such as 3. `esep account count` lists the types.") var type: String?
    @Option(help: "Only entries in this state, such as ACCU.") var state: String?
    @Flag(help: "Only the entries and persons that the last upgrade or rule change has changed.")
    var changed = false
    @Flag(help: "With --changed and --json, also print the persons, as elements without a number.")
    var persons = false
    @Option(help: "Only entries that a card of this territory opened.") var territory: String?
    @Flag(help: "Only entries that have not ended.") var open = false
    @Option(help: "Only entries opened on or after this day, such as 2026-03-01.") var from: DayWord?
    @Option(help: "Only entries opened on or before this day.") var to: DayWord?
    @Option(help: ArgumentHelp("Write up to 50,000 entries to this new workbook (.xlsx).", valueName: "file"))
    var workbook: String?
    @OptionGroup var paging: PageOptions
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        if persons, !changed { throw ValidationError("--persons needs --changed.") }
        if workbook != nil, json || paging.limit != nil {
            throw ValidationError("--workbook cannot be combined with --json or --limit.")
        }
    }

    private var query: [(String, String?)] {
        let flags = [("changed", changed), ("open", open), ("blocks", true), ("details", !json)]
        let values = [
            ("type", type), ("state", state), ("territory", territory), ("from", from?.day.text), ("to", to?.day.text),
        ]
        return values + flags.map { name, isSet in (name, isSet ? "true" : nil) } + basis.given
    }

    func execute() async throws {
        let names = json ? nil : try await Names(words, connection)
        if let names { try Self.prove(type, state, names) }
        if let workbook, let names { return try await write(to: workbook, names) }
        var list = AccountListAnswer([], blocks: [])
        var total: UInt64?
        try await paging.read(.listAccounts, query: query + [("persons", changed ? "true" : nil)], at: target) { page in
            (list, total) = (try AccountListAnswer(json: page.json), total ?? page.total)
            guard let names else { return paging.sayJSON(.values(list.entries + (persons ? list.persons : []))) }
            Console.say(changed ? Self.changes(list, names) : Self.text(list.entries, names))
        }
        if json, let percent = list.derivedPercent {
            Console.complain(AccountListWords.deriving(percent)[words.language])
        }
        basis.warnIfMissing()
        if let total, total > 0 {
            Console.say("\(RegisterWorkbook.total[words.language]): \(DisplayText.grouped(total))")
        }
        if !list.blocks.isEmpty {
            let leftOut = "Entries of blocked persons are left out: \(RestrictionText.text(list.blocks))"
            if json { Console.complain(leftOut) } else { Console.say("\n" + leftOut) }
        }
        guard !json, !changed || !list.entries.isEmpty else { return }
        let freshness = try await connection.withClient { await $0.freshness() }
        Console.say(freshness + DerivationText.note(list.entries.first?.derivedPercent))
    }

    private func write(to path: String, _ names: Names) async throws {
        let unwritten = Failure(
            "The workbook \(path) was not written.", remedy: "Name a new file in a folder that you may write to.")
        guard !FileManager.default.fileExists(atPath: path) else { throw unwritten }
        let filter = Dictionary(query) { $1 }.compactMapValues(\.self)
        var book = RegisterWorkbook(names.catalogue, names.language, filter: filter, after: paging.after, on: today)
        let freshness = try await connection.withClient { client in
            while let query = book.nextQuery {
                try book.add(try await client.page(.listAccounts, query: query.map { ($0.key, $0.value) }))
            }
            return await client.freshness()
        }
        basis.warnIfMissing()
        guard
            FileManager.default.createFile(
                atPath: path, contents: Data(book.bytes), attributes: [.posixPermissions: 0o600])
        else { throw unwritten }
        Console.say((["Wrote \(path)."] + book.notes + [freshness]).joined(separator: "\n"))
        if let next = book.cursor { PageOptions.sayIncomplete("another file and --after \(next)", json: false) }
    }

    /// Returns the tables of changed entries and persons, or why there are none.
    static func changes(_ list: AccountListAnswer, _ names: Names) -> String {
        let language = names.language
        if let percent = list.derivedPercent { return AccountListWords.deriving(percent)[language] }
        var parts = list.entries.isEmpty ? [] : [text(list.entries, names)]
        if !list.persons.isEmpty {
            let heads = AccountListWords.personColumns.map { $0[language] }
            var table = language.table(.text(heads[0]), .text(heads[1]), .text(heads[2]))
            for one in list.persons { table.add(one.formerPerson ?? "", one.person ?? "", one.subject) }
            parts.append("\(AccountListWords.persons[language])\n\(table.text)")
        }
        return parts.isEmpty ? AccountListWords.nothingChanged[language] : parts.joined(separator: "\n\n")
    }

    /// Throws for an unknown account type or state, so that a typing error does not look like an empty account.
    static func prove(_ type: String?, _ state: String?, _ names: Names) throws {
        let types = names.catalogue.allAccountTypes
        if let type, names.accountType(type) == nil {
            throw Failure(
                "Register \(type) does not exist.", remedy: "Use one of \(list(types.map(\.code))).", exit: 64)
        }
        let states = names.states(of: type)
        if let state, !states.contains(state) {
            let place = type.map { " of register \($0)" } ?? ""
            throw Failure("There is no state \(state)\(place).", remedy: "Use one of \(list(states)).", exit: 64)
        }
    }

    private static func list(_ codes: [String]) -> String {
        var known: Set<String> = []
        return codes.filter { known.insert($0).inserted }.joined(separator: ", ")
    }

    /// Returns one table for each account type, with the name of the type as its heading.
    static func text(_ accounts: [AccountAnswer], _ names: Names) -> String {
        guard !accounts.isEmpty else { return "No entries." }
        var parts: [String] = []
        var rest = accounts[...]
        while let type = rest.first?.type {
            let isChanged = rest.first?.formerState != nil
            var table =
                isChanged
                ? names.language.table(.text("number"), .text("state before"), .text("state now"), .text("subject"))
                : names.language.table(
                    .text("number"), .text("state"), .text("subject"), .text("basis"), .text("about"))
            for account in rest.prefix(while: { $0.type == type }) {
                let subject = WantedWords.subject(of: account, in: names.language)
                guard let former = account.formerState else {
                    let acts = account.search?.disputedBy ?? []
                    table.add(
                        account.number, names.state(of: account),
                        acts.isEmpty ? subject : RestrictionText.text(acts),
                        account.basis.joined(separator: ", "), names.about(account.substance))
                    continue
                }
                table.add(
                    account.number, former.isEmpty ? "–" : names.state(former, of: type),
                    account.state.isEmpty ? "–" : names.state(of: account), subject)
            }
            rest = rest.drop { $0.type == type }
            parts.append("Register \(type): \(names.account(type))\n\(table.text)")
        }
        return parts.joined(separator: "\n\n")
    }
}

struct AccountShow: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show one entry of a national register with its history.")

    @Option(help: "The register type. Without it, the type is the first part of the number.") var type: String?
    @Argument(help: "The entry's number, such as 3/2026/00000052.") var number: String
    @OptionGroup var basis: BasisOptions
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        guard
            type != nil
                || number.split(separator: "/", omittingEmptySubsequences: false).count == 3 && !number.hasPrefix("/")
        else {
            throw ValidationError("The number begins with the register type, such as 3/2026/00000052.")
        }
    }

    func execute() async throws {
        try await connection.withClient { client in
            let account: AccountAnswer = try await client.ask(
                .showAccount, of: ["type": type ?? String(number.prefix { $0 != "/" }), "number": number],
                query: basis.given)
            basis.warnIfMissing()
            guard !json else { return Console.say(account.json) }
            Console.say(Self.text(account, try await Names(words, connection)))
            let freshness = await client.freshness()
            if !freshness.isEmpty { Console.say(freshness) }
        }
    }

    /// Returns the entry with its history. An open search begins with the line that `esep person find` begins with.
    static func text(_ account: AccountAnswer, _ names: Names) -> String {
        let words = names.wanted
        let first = WantedAnswer(account).map { wanted in
            Table.wrapped(DisplayText.printable(words.line(wanted).text), width: Table.screenWidth ?? .max) + "\n"
        }
        let facts = (account.search.map(words.facts) ?? []).map { "\($0.name): \($0.text)" }
        let ties = [
            account.isOpenSearch ? nil : account.tie.map { WantedWords.tie($0, in: names.language) },
            account.tiedTo.map { WantedWords.tied(to: $0, in: names.language) },
        ]
        let heads = [
            "register \(account.type): \(names.shortAccount(account.type))",
            "entry \(account.number): \(names.state(of: account))",
            WantedWords.subject(of: account, in: names.language),
        ]
        let details = names.gaps(account.standing) + facts + [names.about(account.substance)]
        let lines = (heads + details + ties.compactMap(\.self)).filter { !$0.isEmpty }
            .map { Table.wrapped(DisplayText.printable($0), width: Table.screenWidth ?? 120) }
        var table = names.language.table(.text("day"), .text("state"), .text("basis"))
        for change in account.history {
            table.add(change.day, names.state(change.state, of: account.type), change.basis)
        }
        return ([first].compactMap(\.self) + lines + [table.text]).joined(separator: "\n")
            + DerivationText.note(account.derivedPercent)
    }
}

struct AccountCount: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "count", abstract: "Count the open entries of each national register.",
        discussion: "The table has short names. `esep catalogue codes account_type` shows the law's full names.")

    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        try await connection.withClient { client in
            let answer: AccountCountAnswer = try await client.ask(
                .countAccounts, query: [("derivation", json ? nil : "true")])
            guard !json else { return Console.say(answer.json) }
            let names = try await Names(words, connection)
            var table = names.language.table(.text("register type"), .number("open"), .text("name"))
            for count in answer.counts {
                table.add(count.type, DisplayText.grouped(count.count), names.shortAccount(count.type))
            }
            Console.say(table.text)
            Console.say(await client.freshness() + DerivationText.note(answer.derivedPercent))
        }
    }
}
