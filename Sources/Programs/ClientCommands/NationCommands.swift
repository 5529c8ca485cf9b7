package import ArgumentParser
import Client
import Contract
import Law
import Pages
import Sheets
import Terminal

package struct PersonCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "person", abstract: "Find persons and organisations, and resolve their identities.",
        subcommands: [
            PersonFind.self, PersonConflicts.self, PersonLink.self, PersonUnlink.self, PersonPart.self,
            PersonCandidates.self, PersonReview.self,
        ])

    package init() {}
}

struct PersonFind: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "find",
        abstract: "Find a person or organisation by number, name, birth date or identity document.",
        discussion: """
            Search by any two of these: surname, first name or initial, patronymic, and date or year of birth. An \
            individual identification number (IIN), a business identification number (BIN), the name of an \
            organisation, or a passport or identity card number is sufficient alone. Give everything that the identity \
            document shows, because a wanted notice can lack the IIN. Other spellings and previous names also match.

            Wanted persons are listed first, then the closest matches, at most ten. With --wanted, the result has only \
            the wanted status and the open notices. The centre writes every query to the audit log, with its basis and \
            purpose, before it responds. An offline territory lists its own cards instead, and the exit status is 1.

            With --file, each row gets a wanted check with all its columns: IIN, BIN, Full name, Surname, First name, \
            Patronymic, Former surname, Date of birth, Document and Organisation. Headings can be in Kazakh, Russian \
            or English.

            Other users of the machine can read a command line, so pass numbers on standard input. If you give no \
            other criteria, the input can be a list with one number per line.

            Each row of a file or list gets its own result and audit entry, and wanted persons come first. With \
            --json, each result is one line, in input order. The exit status is 1 if any row was not checked.

              esep person find --wanted --iin - --basis "case 75-1/2026" \\
                --purpose "before a trial" --data centre
              esep person find --surname Ахметов --name Ержан --birth 1985-07-07 --basis … \\
                --purpose … --data kz-75
              esep person find --organisation "ТОО Ак Бидай" --basis … --purpose … \\
                --data centre
              esep person find --file staff.xlsx --basis … --purpose … --data centre
              esep person find --document - --basis … --purpose … --data centre
            """)

    @Flag(help: "Show only whether the person is wanted, and the open notices.") var wanted = false
    @Option(help: "Twelve digits, or - to read them from standard input.") var iin: String?
    @Option(help: "Twelve digits, or - to read them from standard input.") var bin: String?
    @Option(help: "The name of an organisation, with or without its legal form.") var organisation: String?
    @Option(help: "Check whether the persons in this file are wanted: text, CSV or a workbook.") var file: String?
    @Option(help: "A current or previous surname, in Kazakh, Russian or Latin spelling.") var surname: String?
    @Option(help: "The first name or its initial, or - if the person has none.") var name: String?
    @Option(help: "The patronymic, in any form.") var patronymic: String?
    @Option(help: "The birth date or year: 1985-07-07 or 1985.") var birth: String?
    @Option(help: "The number of a passport or identity card, or - to read it from standard input.")
    var document: String?
    @Option(help: "The legal basis: a case, a request.") var basis: String
    @Option(help: "The purpose of this query.") var purpose: String
    @OptionGroup var words: WordsOption
    @OptionGroup var target: NodeOptions

    mutating func validate() throws {
        let isPerson = [iin, surname, name, patronymic, birth, document].contains { $0 != nil }
        let isEntity = bin != nil || organisation != nil
        if file != nil {
            if isPerson || isEntity { throw ValidationError("Give --file without other criteria.") }
        } else if isPerson == isEntity {
            throw ValidationError(
                "Give --bin or --organisation for an organisation, or else any of --iin, --surname, --name, --birth "
                    + "and --document.")
        }
        guard isPerson, document == nil, iin == nil else { return }
        let names = [surname, name, patronymic].compactMap(\.self)
        if names.isEmpty { throw ValidationError("Give a name, too: --surname or --name.") }
        // An option can have several words of a name.
        if names.count == 1, birth == nil, !names[0].trimmed.contains(" ") {
            throw ValidationError("Add the birth date, the father's name or a paper, or use --organisation.")
        }
    }

    func execute() async throws {
        if let file { return try await check(PersonList.rows(in: fileBytes(file))) }
        let given = [iin, bin, document, organisation, surname, name, patronymic, birth].compactMap(\.self)
        var request = PersonFindRequest(
            organisation: organisation, surname: surname, name: name, patronymic: patronymic, birth: birth,
            basis: basis, purpose: purpose)
        guard given == ["-"],
            let fact: PersonRow.Fact = iin != nil ? .iin : bin != nil ? .bin : document.map({ _ in .document })
        else {
            request.iin = try iin.map { try SecretWord.read($0, "--iin", before: document == "-" ? 1 : 0) }
            request.bin = try bin.map { try SecretWord.read($0, "--bin") }
            request.document = try document.map { try SecretWord.read($0, "--document") }
            return try await find(request)
        }
        let rows = try SecretWord.readList("--" + fact.rawValue).map {
            PersonRow(line: $0.line, label: $0.value, facts: [fact: $0.value])
        }
        guard rows.count == 1 else { return try await check(rows) }
        try await find(PersonFindRequest(rows[0].facts, basis: basis, purpose: purpose))
    }

    /// Makes the centre word each search of a wanted check.
    var wording: [(String, String?)] { [("language", words.language.rawValue)] }

    private func find(_ request: PersonFindRequest) async throws {
        try await connection.withClient { client in
            do {
                if wanted {
                    let answer: WantedCheckAnswer = try await client.ask(.checkWanted, request, query: wording)
                    guard !json else { return Console.say(answer.json) }
                    let notes = FreshnessText.heard(answer.freshness) + (await client.heldBackNote())
                    Console.say(Self.text(answer.wanted) + "\n\n" + Self.wrapped(notes))
                } else {
                    let answer: PersonFindAnswer = try await client.ask(.findPersons, request)
                    guard !json else { return Console.say(answer.json) }
                    try await say(answer, client)
                }
            } catch let problem as ProblemAnswer {
                guard let cards = problem.local else { throw problem }
                if json {
                    Console.say(.members(["error": .string(problem.detail.text), "local": cards.json]))
                } else {
                    Console.say(RecordSearchCommand.offlineText(cards, try await Names(words, connection)))
                }
                throw problem
            }
        }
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
        commandName: "list",
        abstract: "List the nodes of all territories: connection, backlog, version, disk and backup.")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        guard let territories: [TerritoryAnswer] = try await fetchAll(.listTerritories) else { return }
        Console.say(Self.text(territories))
    }

    /// Returns the lines of all territories, and the last known condition of their nodes.
    static func text(_ territories: [TerritoryAnswer]) -> String {
        let head = [Arrivals(territories).heading, table(territories)].compactMap(\.self)
        let lines = (head + FreshnessText.heldBack(territories)).joined(separator: "\n")
        let reports = NodeReportText.table(territories)
        return reports.isEmpty ? lines : "\(lines)\n\n\(reports)"
    }

    static func table(_ territories: [TerritoryAnswer]) -> String {
        var table = Table(
            .text("territory"), .text("node"), .text("state"), .number("frontier"), .number("backlog"),
            .text("last contact"))
        for one in territories {
            let node = one.node + (territories.hasSibling(of: one) ? ", seat \(one.seat ?? 0)" : "")
            table.add(
                one.territory, node, one.shownState, DisplayText.grouped(one.frontier),
                one.backlog.map(DisplayText.grouped) ?? "?", DisplayText.age(one.lastContactSeconds))
        }
        return table.text
    }
}
