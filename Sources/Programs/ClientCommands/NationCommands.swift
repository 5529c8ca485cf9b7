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
            individual identification number (IIN), a business identification number (BIN), or a passport or identity \
            card number is sufficient alone. Give everything that the identity document shows, because a wanted notice \
            can lack the IIN. Alternative spellings, previous names and passport transliterations also match.

            Wanted persons are listed first, then the closest matches, at most ten. The centre writes every query to \
            the audit log, with its basis and purpose, before it responds. An offline territory lists its own cards \
            instead, and the exit status is 1.

            Other users of the machine can read a command line, so pass numbers on standard input. If you give no \
            other criteria, the input can be a list with one number per line. Each number gets its own result and \
            audit entry, and wanted persons come first. With --json, each result is one line, in input order. The exit \
            status is 1 if any line was not checked.

              esep person find --iin - --basis "case 75-1/2026" \\
                --purpose "before a trial" --data centre
              esep person find --surname Ахметов --name Ержан --birth 1985-07-07 --basis … \\
                --purpose … --data kz-75
              esep person find --file staff.xlsx --basis … --purpose … --data centre
              esep person find --document - --basis … --purpose … --data centre
            """)

    @Option(help: "Twelve digits, or - to read them from standard input.") var iin: String?
    @Option(help: "Twelve digits, or - to read them from standard input.") var bin: String?
    @Option(help: "Check every IIN in this file: text, CSV or a workbook.") var file: String?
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
        let names = [surname, name, patronymic].compactMap(\.self)
        let byFacts = !names.isEmpty || birth != nil || document != nil
        if file != nil {
            if byFacts || iin != nil || bin != nil { throw ValidationError("Give --file without other criteria.") }
            return
        }
        guard (bin != nil) != (iin != nil || byFacts) else {
            throw ValidationError("Give --bin alone, or any of --iin, --surname, --name, --birth and --document.")
        }
        guard byFacts, document == nil, iin == nil else { return }
        if names.isEmpty { throw ValidationError("Give a name, too: --surname or --name.") }
        // An option can have several words of a name.
        if names.count == 1, birth == nil, !names[0].trimmed.contains(" ") {
            throw ValidationError("Add the birth date, the father's name or a paper.")
        }
    }

    func execute() async throws {
        if let file { return try await find(IINList.lines(in: fileBytes(file))) }
        let facts = [iin, bin, document, surname, name, patronymic, birth].compactMap(\.self)
        guard facts == ["-"] else {
            let person = try iin.map { try SecretWord.read($0, "--iin", before: document == "-" ? 1 : 0) }
            let paper = try document.map { try SecretWord.read($0, "--document") }
            return try await find(request(iin: person, bin: bin, document: paper))
        }
        let list = try SecretWord.readList(iin != nil ? "--iin" : bin != nil ? "--bin" : "--document")
        if list.count == 1 { return try await find(request(for: list[0].value)) }
        try await find(list.map { IINList.Line(line: $0.line, text: $0.value) })
    }

    /// Returns the query for one number of a list.
    func request(for number: String) -> PersonFindRequest {
        request(
            iin: (iin ?? file).map { _ in number }, bin: bin.map { _ in number }, document: document.map { _ in number }
        )
    }

    private func request(iin: String?, bin: String?, document: String?) -> PersonFindRequest {
        PersonFindRequest(
            iin: iin, bin: bin, surname: surname, name: name, patronymic: patronymic, birth: birth, document: document,
            basis: basis, purpose: purpose)
    }

    private func find(_ request: PersonFindRequest) async throws {
        try await connection.withClient { client in
            let answer: PersonFindAnswer
            do {
                answer = try await client.ask(.findPersons, request)
            } catch let problem as ProblemAnswer {
                guard let cards = problem.local else { throw problem }
                if json {
                    Console.say(.members(["error": .string(problem.detail.text), "local": cards.json]))
                } else {
                    Console.say(RecordSearchCommand.offlineText(cards, try await Names(words, connection)))
                }
                throw problem
            }
            guard !json else { return Console.say(answer.json) }
            try await say(answer, client)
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
