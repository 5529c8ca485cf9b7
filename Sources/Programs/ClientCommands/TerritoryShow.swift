import ArgumentParser
import Client
import Contract
import Terminal

struct TerritoryShow: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show your own territory, or at the centre any other one.",
        discussion: """
            Your own territory is shown with its connection state, unsent documents and outstanding cards. With a \
            code, the centre shows the last known state of each of the territory's nodes.

              esep territory show --data kz-75
              esep territory show KZ-75 --data centre-1
            """)

    @Argument(help: "The territory's code: KZ-75.") var territory: String?
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        if let territory { return try await showOther(territory) }
        guard let answer: OwnTerritoryAnswer = try await fetch(.showTerritory) else { return }
        Console.say(Self.text(answer))
    }

    private func showOther(_ code: String) async throws {
        let nodes: [TerritoryAnswer] = try await connection.withClient {
            try await $0.list(.listTerritories, query: [("territory", code)])
        }
        guard !code.isEmpty, let first = nodes.max(by: { $0.flow < $1.flow }) else {
            throw Failure(
                "\(code) has no node.", remedy: "`esep territory list` shows the territories that have a node.")
        }
        // Programs expect one object. They get the node that needs an operator first.
        if json { Console.say(first.json) } else { Console.say(nodes.map(Self.text).joined(separator: "\n\n")) }
    }

    static func text(_ territory: TerritoryAnswer) -> String {
        var table = Table(.text("territory"), .text(territory.territory))
        table.add("node", territory.node)
        table.add("state", territory.shownState)
        if let refusal = territory.refusal { table.add("log refused because", refusal) }
        table.add("last contact", DisplayText.age(territory.lastContactSeconds))
        table.add("entries at the centre", DisplayText.grouped(territory.frontier))
        table.add("entries waiting to be sent", territory.backlog.map(DisplayText.grouped) ?? "?")
        if let cap = territory.cap { table.add("cap", FreshnessText.text(cap)) }
        for row in territory.report.map(NodeReportText.all) ?? [] { table.add(row.name, row.value) }
        if let error = territory.report?.lastError { table.add("last error", NodeReportText.text(error)) }
        return table.text + (territory.seating.map { "\n\n" + SeatingText.text($0, of: territory.territory) } ?? "")
    }

    static func text(_ territory: OwnTerritoryAnswer) -> String {
        let since = territory.since.isEmpty ? "" : " since \(LocalTime.text(territory.since)) (UTC+5)"
        var head = Table(.text("territory"), .text(territory.territory))
        head.add("connection to the centre", (territory.isConnected ? "connected" : "offline") + since)
        for fault in territory.lineFaults { head.add(LinkFaultText.title, LinkFaultText.text(fault)) }
        if let cap = territory.cap { head.add("cap", FreshnessText.text(cap)) }
        if let count = territory.waitingDocuments {
            let hint = count > 0 ? " (`esep record unsent` lists them)" : ""
            head.add("documents waiting to be sent", DisplayText.grouped(count) + hint)
        }
        head.add("entries waiting to be sent", DisplayText.grouped(territory.waiting))
        for row in territory.report.map(NodeReportText.all) ?? [] { head.add(row.name, row.value) }
        guard let owed = territory.owed else {
            return head.text + "\n\nThe centre knows the owed cards. Repeat the command when there is a connection."
        }
        guard !owed.isEmpty else { return head.text + "\n\nNo cards are owed." }
        var table = Table(.text("owed by"), .text("name"), .text("card"), .text("period"))
        for one in owed { table.add(one.sender, one.name, one.kind, one.period) }
        return head.text + "\n\n" + table.text
    }
}
