import ArgumentParser
import Client
import Contract
import Law
import Terminal

/// Options shared by the commands for a list of officers.
struct OfficerListOptions: ParsableArguments {
    @Option(help: ArgumentHelp("A new folder for the passwords, one file for each territory.", valueName: "dir"))
    var out: String?
    @OptionGroup var shared: OfficerOptions

    mutating func validate() throws {
        guard out != nil || shared.json else {
            throw ValidationError("Give --out FOLDER for the passwords, or --json.")
        }
    }

    func send(_ verb: String, _ officers: [OfficerListRequest.Row]) async throws {
        let folder = try out.map { try SecretFolder($0, mustBeEmpty: true) }
        func deliver(_ list: OfficerListAnswer, areFirstHalves: Bool) throws {
            try folder?.write(PasswordSlips(list, areFirstHalves: areFirstHalves).files, isQuiet: shared.json)
            guard shared.json else { return }
            Console.say(list.json)
        }
        do {
            let answer: OfficerListAnswer = try await shared.own.proving { password, code in
                var request = OfficerListRequest(verb: verb, officers: officers, act: shared.act.fields)
                (request.password, request.code) = (password, code)
                return try await shared.connection.withClient {
                    try await $0.waiting(atMost: Limits.longAnswerSeconds).ask(.changeOfficers, request)
                }
            }
            guard !answer.isRepeat else {
                if shared.json { Console.say(answer.json) }
                return Console.complain("If you did not get the passwords, run `esep officer reset-list`.")
            }
            try deliver(answer, areFirstHalves: false)
            SetupText.announceEnd(if: answer.endsSetup)
            if !shared.json { Console.say("Officers with a new password: \(answer.officers.count).") }
        } catch var problem as ProblemAnswer where !problem.firstHalves.isEmpty {
            try deliver(OfficerListAnswer(officers: problem.firstHalves), areFirstHalves: true)
            let count = problem.firstHalves.count
            let next = " With --out FOLDER, it writes the second halves. You have the first halves: \(count)."
            problem.remedy += Sentence(next)
            throw problem
        }
    }
}

struct OfficerAddList: Command {
    static let configuration = CommandConfiguration(
        commandName: "add-list", abstract: "Add officers in bulk from a table. Centre only.",
        discussion: """
            The table is a workbook (.xlsx, .ods) or CSV, with up to 1,000 officers. Its columns are the options of \
            `esep officer add`: login, name, post, body, role, and if needed territory, iin, deputy-for, from, to. If \
            one row is invalid, the whole list is rejected.

              esep officer add-list officers.xlsx --out passwords --act 21-k \\
                --basis "order on appointment" --data centre

            If a second operator must approve, the folder gets the first halves of the passwords, and `esep approve N \
            --out FOLDER` writes the second halves.
            """)

    @Argument(help: "The table of officers.") var file: String
    @OptionGroup var options: OfficerListOptions

    func execute() async throws {
        try await options.send("add", try OfficerFile.rows(in: fileBytes(file), areNew: true))
    }
}

struct OfficerResetList: Command {
    static let configuration = CommandConfiguration(
        commandName: "reset-list", abstract: "Issue new passwords to many officers, with one request. Centre only.",
        discussion: """
            Each officer gets a new password and a new TOTP secret. Certificates and tokens remain valid. The list \
            cannot include disabled officers, or the two operators who request and approve it: use `esep officer \
            reset` for them.

              esep officer reset-list --territory KZ-75 --out passwords --act 22-k \\
                --basis "stolen node" --data centre

            If a second operator must approve, the folder gets the first halves of the passwords, and `esep approve N \
            --out FOLDER` writes the second halves.
            """)

    @Option(help: ArgumentHelp("A table with the column login, and if needed iin, from, to.", valueName: "file"))
    var file: String?
    @Option(help: "All officers of this territory, or of `centre`. Can be repeated.") var territory: [String] = []
    @Flag(help: "Only officers who were not reset since `esep centre member rekey`.") var exposed = false
    @OptionGroup var options: OfficerListOptions

    mutating func validate() throws {
        guard (file != nil) != (exposed || !territory.isEmpty) else {
            throw ValidationError("Give either --file, or choose officers with --territory and --exposed.")
        }
    }

    func execute() async throws {
        if let file { return try await options.send("reset", try OfficerFile.rows(in: fileBytes(file), areNew: false)) }
        let connection = options.shared.connection
        let all: [OfficerAnswer] = try await connection.withClient { try await $0.list(.listOfficers) }
        var codes: [String] = []
        for code in territory { codes.append(try await spelling(of: code, among: all)) }
        var logins = try Self.chosen(from: all, territories: codes, onlyExposed: exposed, on: today)
        if case .session(let own)? = try connection.credential(), logins.contains(own.login) {
            logins.removeAll { $0 == own.login }
            Console.complain("Your own login is left out. For it, run `esep officer reset \(own.login)`.")
        }
        guard !logins.isEmpty else {
            guard !options.shared.json else { return Console.say(OfficerListAnswer(officers: []).json) }
            return Console.say("No officer is left to reset. Nothing was changed.")
        }
        try await options.send("reset", logins.map { .init(login: $0) })
    }

    /// Returns a code as the centre spells it. The centre refuses an unknown code.
    private func spelling(of code: String, among officers: [OfficerAnswer]) async throws -> String {
        let places = ["", "centre"] + officers.map { $0.territory.lowercased() }
        if places.contains(code.lowercased()) { return code }
        let nodes: [TerritoryAnswer] = try await options.shared.connection.withClient {
            try await $0.list(.listTerritories, query: [("territory", code)])
        }
        return nodes.first?.territory ?? code
    }

    /// Returns the chosen officers who can sign in, today or later. The request names each of them, so that the second
    /// operator agrees to a fixed list.
    static func chosen(
        from all: [OfficerAnswer], territories: [String], onlyExposed: Bool, on day: Day
    ) throws -> [String] {
        func place(_ officer: OfficerAnswer) -> String {
            officer.territory.isEmpty ? "centre" : officer.territory.lowercased()
        }
        if let unknown = territories.first(where: { code in !all.contains { place($0) == code.lowercased() } }) {
            throw Failure("\(unknown) has no officers. Nothing was changed.", remedy: "See `esep officer list`.")
        }
        let places = Set(territories.map { $0.lowercased() })
        return all.filter { officer in
            !officer.isDisabled && (officer.to.isEmpty || day.text <= officer.to)
                && (places.isEmpty || places.contains(place(officer))) && (officer.isExposed || !onlyExposed)
        }.map(\.login)
    }
}
