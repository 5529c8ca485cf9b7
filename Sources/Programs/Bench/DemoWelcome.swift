import Contract
import Foundation
import Law
import Terminal

/// Instructions that the demo prints when its cluster is ready.
struct DemoWelcome {
    let centre: StageNode
    /// Territory node at which the registrars sign in.
    let office: StageNode
    let accounts: [OfficerSecretsAnswer]
    let today: Day

    var text: String {
        var table = Table(.text("login"), .text("password"), .text("TOTP key"))
        for account in accounts {
            let key = account.oneTimeSecret.flatMap(DemoAuthenticator.key)
            table.add(account.officer.login, account.password ?? "", key ?? "not needed")
        }
        let lastMonth = today.adding(days: -today.civil.day).text.prefix(7)
        let program = Self.quoted(CommandLine.arguments.first ?? "esep")
        let data = "--data \(Self.quoted(centre.directory))"
        // A wrapped password cannot be copied.
        return """

            Web UI of the centre:   \(centre.address)/
            Web UI for registrars:  \(office.address)/

            \(Table.$screenWidth.withValue(nil) { table.text })

            To see reports, sign in at the centre as analyst1. For the one-time code, run
            `\(program) demo --code KEY` with the account's TOTP key in another terminal.

            Commands to try:
              \(program) cluster status \(data)
              \(program) report run \(FormsBench.usualForm) --period \(lastMonth) \(data)
              \(program) query CR-1 --by month \(data)

            The demo is ready. Ctrl-C stops it and removes all its data.
            """
    }

    /// Quotes a path for the shell if necessary.
    private static func quoted(_ path: String) -> String {
        let isPlain = path.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
        return isPlain ? path : "'" + path.replacingOccurrences(of: "'", with: #"'\''"#) + "'"
    }
}
