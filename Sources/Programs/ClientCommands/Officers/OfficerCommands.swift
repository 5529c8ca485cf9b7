package import ArgumentParser
import Client
import Contract
import Law
import Terminal

package struct OfficerCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "officer", abstract: "Manage officers (user accounts), their passwords and API tokens.",
        discussion: """
            An officer signs in with `esep sign-in`. The role decides what the officer may do. Changes are made at the \
            centre and reach every node, including those that exchange bundles. If you have signed in, each change \
            asks for your password and an unused TOTP code.
            """,
        subcommands: [
            OfficerAdd.self, OfficerList.self, OfficerDisable.self, OfficerReset.self, OfficerToken.self,
            OfficerPassword.self, OfficerAddList.self, OfficerResetList.self, OfficerSuspend.self, OfficerResume.self,
        ])

    package init() {}
}

/// Options shared by the commands that change an officer.
struct OfficerOptions: ParsableArguments {
    @OptionGroup var act: ActOptions
    @OptionGroup var own: OwnPassword
    @OptionGroup var connection: Connection
    @Flag(help: "Print JSON.") var json = false

    func send(_ request: OfficerChangeRequest) async throws {
        let answer: OfficerSecretsAnswer = try await own.proving { password, code in
            var request = request
            (request.password, request.code) = (password, code)
            return try await connection.withClient { try await $0.ask(.changeOfficer, request) }
        }
        if json { Console.say(answer.json) } else { OfficerText.say(answer) }
        if answer.isRepeat, !answer.officer.isDisabled {
            Console.complain("If you did not get the password, run `esep officer reset \(answer.officer.login)`.")
        }
        SetupText.announceEnd(if: answer.endsSetup)
    }
}

extension OwnPassword {
    /// Sends a request, and again with password and code if the node asks for them. Only the node knows whether it
    /// needs them.
    func proving<Answer>(_ send: (_ password: String?, _ code: String?) async throws -> Answer) async throws -> Answer {
        do {
            return try await send(nil, nil)
        } catch let problem as ProblemAnswer where problem.code == "invalid" && problem.field == "password" {
            let (password, code) = try given()
            return try await send(password, code)
        }
    }
}

/// First and last day on which an officer may sign in.
struct OfficerDays: ParsableArguments {
    @Option(help: "The first day on which the officer may sign in, such as 2026-03-31. Default: today.")
    var from: String?
    @Option(help: "The last day, for example of a leave or a contract. Default: none.") var to: String?

    mutating func validate() throws { try DayOption.check([("--from", from), ("--to", to)]) }
}

/// Person to whom a login belongs.
struct OfficerPerson: ParsableArguments {
    @Option(help: "The officer's IIN, or - to read it from standard input. Nodes keep only a keyed hash.")
    var iin: String?

    /// Call this once, because it may read standard input.
    func number(before own: OwnPassword) throws -> String? {
        try iin.map { try SecretWord.read($0, "--iin", before: own.password == nil ? 0 : 2) }
    }
}

struct OfficerAdd: Command {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Add an officer. Centre only; audited.",
        discussion: """
            Prints the officer's password once. All roles except registrar also get a TOTP secret. With --cert, the \
            officer can sign in with this client certificate instead.

            Roles: registrar (documents of a territory), supervisor (national records and decisions), analyst \
            (statistics), requester (searches for persons), dpo (protection of personal data), auditor (audit log), \
            operator (nodes and officers).

              esep officer add a.serikova --name "Serikova Aigerim" --post registrar \\
                --body "Department of KZ-75" --role registrar --territory KZ-75 \\
                --act 21-k --basis "order on appointment" --data centre
            """)

    @Argument(help: "The login: Latin letters, digits, dots and hyphens.") var login: String
    @Option(help: "The full name.") var name: String
    @Option(help: "The job title.") var post: String
    @Option(help: "The office or agency.") var body: String
    @Option(help: "The role.") var role: String
    @Option(help: "The officer's territory, such as KZ-75. Default: an officer of the centre.") var territory: String?
    @Option(help: "The login of the officer whom this one replaces during a leave.") var deputyFor: String?
    @OptionGroup var person: OfficerPerson
    @Option(help: ArgumentHelp("The officer's client certificate, X.509.", valueName: "file")) var cert: String?
    @OptionGroup var days: OfficerDays
    @OptionGroup var options: OfficerOptions

    mutating func validate() throws {
        guard OfficerRole(rawValue: role) != nil else {
            throw ValidationError("--role is one of \(OfficerRole.allCases.map(\.rawValue).joined(separator: ", ")).")
        }
        guard role != OfficerRole.registrar.rawValue || territory != nil else {
            throw ValidationError("A registrar needs a territory: --territory KZ-75.")
        }
    }

    func execute() async throws {
        try await options.send(
            OfficerChangeRequest(
                verb: "add", login: login, name: name, post: post, body: body, role: role, territory: territory,
                deputyFor: deputyFor, from: days.from, to: days.to,
                certificate: try cert.map { try credentialFile($0, .certificate) },
                iin: try person.number(before: options.own), act: options.act.fields))
    }
}

struct OfficerDisable: Command {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Revoke an officer's access. Centre only; audited.",
        discussion: """
            Each node invalidates the officer's sessions, password, certificate and tokens when it receives the \
            change. `esep officer reset` enables the officer again. Disabling an operator, a supervisor or a dpo needs \
            another operator's approval. To disable an operator, three days without an objection are enough. On an \
            offline territory node, use `esep officer suspend`.

              esep officer disable a.serikova --act 30-k --basis "dismissal" \\
                --data centre
            """)

    @Argument(help: "The officer's login.") var login: String
    @OptionGroup var options: OfficerOptions

    func execute() async throws {
        try await options.send(OfficerChangeRequest(verb: "disable", login: login, act: options.act.fields))
    }
}

struct OfficerReset: Command {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Issue a new password and a new TOTP secret. Centre only.",
        discussion: """
            Use this after a lost password, a lost phone, or the return of a disabled officer. The old password, \
            certificate and tokens are revoked. Officers replace their own password with `esep officer password`.

              esep officer reset a.serikova --act 22-k --basis "lost phone" --data centre
            """)

    @Argument(help: "The officer's login.") var login: String
    @Option(help: ArgumentHelp("The officer's new client certificate, X.509.", valueName: "file")) var cert: String?
    @OptionGroup var person: OfficerPerson
    @OptionGroup var days: OfficerDays
    @OptionGroup var options: OfficerOptions

    func execute() async throws {
        try await options.send(
            OfficerChangeRequest(
                verb: "reset", login: login, from: days.from, to: days.to,
                certificate: try cert.map { try credentialFile($0, .certificate) },
                iin: try person.number(before: options.own), act: options.act.fields))
    }
}

struct OfficerToken: Command {
    static let configuration = CommandConfiguration(
        commandName: "token",
        abstract: "Issue an API token for an agency's client or a scheduled feed. Centre only; audited.",
        discussion: """
            The token allows an API client to submit documents for one sender only. The officer must be a registrar \
            and is responsible for the client. An earlier token for the same sender expires a week later.

              esep officer token police-75 --sender POLICE-75 --to 2027-12-31 \\
                --act 23-k --basis "agreement 7" --data centre

            Without --sender, the officer must be an analyst without a territory. That token reads only feeds and \
            figures, for jobs that cannot type a TOTP code.

              esep officer token nightly-feed --to 2027-12-31 \\
                --act 24-k --basis "order 12" --data centre
            """)

    @Argument(help: "The login of the registrar or analyst who is responsible for the client.") var login: String
    @Option(help: "For a registrar: the code of the only sender whose documents are accepted.") var sender: String?
    @Option(help: "The last day on which the token is valid, such as 2027-12-31.") var to: String
    @OptionGroup var options: OfficerOptions

    mutating func validate() throws { try DayOption.check([("--to", to)]) }

    func execute() async throws {
        try await options.send(
            OfficerChangeRequest(verb: "token", login: login, to: to, sender: sender, act: options.act.fields))
    }
}

struct OfficerPassword: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "password", abstract: "Get a new password for yourself, after you have signed in.",
        discussion: """
            The command asks for your current password and, if your role uses TOTP, an unused code. The new password \
            is generated at random. The old password and your sessions are invalidated. Your TOTP secret does not \
            change.

              esep officer password --data kz-75

            With --password -, the current password is the first line of standard input, and the code is the second.
            """)

    @OptionGroup var own: OwnPassword
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let (password, code) = try own.given()
        let request = OwnPasswordRequest(password: password, code: code)
        guard let answer: OfficerSecretsAnswer = try await fetch(.resetOwnPassword, request) else { return }
        OfficerText.say(answer)
    }
}

struct OfficerList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the officers that the node knows.",
        discussion: "esep officer list --data centre")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let officers: [OfficerAnswer] = try await connection.withClient { try await $0.list(.listOfficers) }
        if json { Console.say(.values(officers)) } else { Console.say(OfficerText.table(officers, on: today)) }
    }
}
