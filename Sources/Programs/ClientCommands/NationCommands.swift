package import ArgumentParser
import Client
import Contract
import Law
import Pages
import Terminal

package struct PersonCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "person", abstract: "Find persons and organisations, and decide which subjects are one.",
        subcommands: [
            PersonFind.self, PersonConflicts.self, PersonLink.self, PersonUnlink.self, PersonPart.self,
            PersonCandidates.self, PersonReview.self,
        ])

    package init() {}
}

struct PersonFind: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "find", abstract: "Find a person or organisation by number, name, birth date or paper.",
        discussion: """
            Any two facts find a person: a surname, a first name, a father's name, the birth date. An IIN, a BIN and \
            the number of a passport or identity card find alone. Other spellings and previous names match, too. The \
            likeliest persons come first, at most ten. The centre journals every query with its basis and purpose \
            before it answers. Other users of the machine can read a command line, so give numbers on standard input.

              esep person find --iin - --basis "case 75-1/2026" \\
                --purpose "before a trial" --data centre
              esep person find --surname Ахметов --name Ержан --birth 1985-07-07 --basis … \\
                --purpose … --data kz-75
              esep person find --document - --basis … --purpose … --data centre
            """)

    @Option(help: "Twelve digits, or - to read them from standard input.") var iin: String?
    @Option(help: "Twelve digits, or - to read them from standard input.") var bin: String?
    @Option(help: "A present or previous surname, in Kazakh, Russian or Latin spelling.") var surname: String?
    @Option(help: "The first name, or - if the person has none.") var name: String?
    @Option(help: "The father's name, in any form.") var patronymic: String?
    @Option(help: "The birth date: 1985-07-07.") var birth: String?
    @Option(help: "The number of a passport or identity card, or - to read it from standard input.")
    var document: String?
    @Option(help: "The legal basis: a case, a request.") var basis: String
    @Option(help: "The purpose of this query.") var purpose: String
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        let names = [surname, name, patronymic].compactMap(\.self)
        let byFacts = !names.isEmpty || birth != nil || document != nil
        guard [iin != nil, bin != nil, byFacts].count(where: { $0 }) == 1 else {
            throw ValidationError("Give --iin, or --bin, or --surname and --name (and --birth).")
        }
        guard byFacts, document == nil else { return }
        if names.isEmpty { throw ValidationError("Give a name, too: --surname or --name.") }
        // An option can have several words of a name.
        if names.count == 1, birth == nil, !names[0].trimmed.contains(" ") {
            throw ValidationError("Add the birth date, the father's name or a paper.")
        }
    }

    func execute() async throws {
        let request = PersonFindRequest(
            iin: try iin.map { try SecretWord.read($0, "--iin") },
            bin: try bin.map { try SecretWord.read($0, "--bin") },
            surname: surname, name: name, patronymic: patronymic, birth: birth,
            document: try document.map { try SecretWord.read($0, "--document") }, basis: basis, purpose: purpose)
        try await connection.withClient { client in
            let answer: PersonFindAnswer = try await client.ask(.findPersons, request)
            guard !json else { return Console.say(answer.json) }
            let names = try await Names(words, connection)
            Console.say(Self.text(answer, names) + (await client.heldBackNote()))
        }
    }

    static func text(_ answer: PersonFindAnswer, _ names: Names) -> String {
        var parts: [String] = []
        for subject in answer.subjects {
            guard subject.blocks.isEmpty else {
                parts.append("subject \(subject.subject) · \(RestrictionText.text(subject.blocks))")
                if let facts = subject.foundBy { parts.append(FactWords.foundBy(facts, in: names.language)) }
                continue
            }
            let number = subject.iin.map { "IIN \($0)" } ?? subject.bin.map { "BIN \($0)" } ?? "no number"
            let shown = subject.names.isEmpty ? ["no name shown"] : subject.names
            let called = shown.map(DisplayText.printable).joined(separator: "; also ")
            let linked = subject.linked.isEmpty ? "" : ", linked with \(subject.linked.joined(separator: ", "))"
            let born = subject.birth.map { " · born \($0)" } ?? ""
            parts.append("\(called) · \(number)\(born) · subject \(subject.subject)\(linked)")
            if let facts = subject.foundBy { parts.append(FactWords.foundBy(facts, in: names.language)) }
            if subject.isOtherSpelling {
                parts.append(
                    names.language.word(
                        "found by another spelling of the name, or without a birth date: compare the papers"))
            }
            var records = names.language.table(.text("record"), .text("kind"), .text("territory"))
            for record in subject.records { records.add(record.number, names.kind(record.kind), record.territory) }
            parts.append(records.text)
            for record in subject.records where !record.restrictions.isEmpty {
                parts.append("data in \(record.number) are hidden: \(RestrictionText.text(record.restrictions))")
            }
            if !subject.accounts.isEmpty {
                var accounts = names.language.table(
                    .text("account"), .text("number"), .text("state"), .text("name of the account"), .text("about"))
                for account in subject.accounts {
                    accounts.add(
                        account.type, account.number, names.state(of: account), names.shortAccount(account.type),
                        names.about(account.substance))
                }
                parts.append(accounts.text)
            }
            if !subject.perhaps.isEmpty { parts.append(perhaps(subject, names)) }
            if subject.hasTooManyNamesakes { parts.append(FactWords.tooMany[names.language]) }
        }
        if parts.isEmpty { parts.append("No person or organisation was found.") }
        if answer.leftOut > 0 {
            parts.append(FactWords.leftOut(answer.leftOut, in: names.language))
        } else if answer.isCut {
            parts.append(
                names.language.word(
                    "More persons have this name than are shown. Search again with the date of birth or the IIN."))
        }
        return (parts + [FreshnessText.heard(answer.freshness) + DerivationText.note(answer.derivedPercent)])
            .joined(separator: "\n\n")
    }
}

extension PersonFind {
    /// Returns a line for each other person who is perhaps the same, and how an official decides it.
    private static func perhaps(_ subject: SubjectAnswer, _ names: Names) -> String {
        let lines = subject.perhaps.map { other in
            let states = other.accounts.map { account in
                "\(names.shortAccount(account.type)): \(names.state(of: account))"
            }
            let facts = FactWords.comparison(other.facts, in: names.language)
            let title = "\(FactWords.perhaps[names.language]): \(names.language.word("subject")) \(other.subject)"
            return ([title] + states + [facts]).joined(separator: " · ")
        }
        return (lines + [names.language.word("An officer decides with `esep person link` or `unlink`.")])
            .joined(separator: "\n")
    }
}

package struct TerritoryCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "territory", abstract: "List, show, add, close and reseat territories.",
        subcommands: [
            TerritoryList.self, TerritoryShow.self, TerritoryAdd.self, TerritoryRetire.self, TerritoryReseat.self,
        ])

    package init() {}
}

struct TerritoryList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the nodes of all territories: line, backlog, release, disk and backup.")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let territories: [TerritoryAnswer] = try await fetchAll(.listTerritories) else { return }
        Console.say(Self.text(territories))
    }

    /// Returns the lines of all territories, and the last known condition of their nodes.
    static func text(_ territories: [TerritoryAnswer]) -> String {
        let lines = ([table(territories)] + FreshnessText.heldBack(territories)).joined(separator: "\n")
        let reports = NodeReportText.table(territories)
        return reports.isEmpty ? lines : "\(lines)\n\n\(reports)"
    }

    static func table(_ territories: [TerritoryAnswer]) -> String {
        var table = Table(
            .text("territory"), .text("node"), .text("state"), .number("frontier"), .number("backlog"),
            .text("last contact"))
        for one in territories {
            table.add(
                one.territory, one.node, one.state, DisplayText.grouped(one.frontier),
                one.backlog.map(DisplayText.grouped) ?? "?", DisplayText.age(one.lastContactSeconds))
        }
        return table.text
    }
}
