package import ArgumentParser
import Contract
import Law
import Terminal

package struct ResourceCommands: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "resource", abstract: "Connect the systems of other bodies to the information exchange.",
        discussion: """
            A request (IX-1) names resources in asked_resources. The centre calls them at each `esep desk answer`.

              esep resource list --data centre
            """,
        subcommands: [ResourceList.self, ResourceConnect.self, ResourceDisconnect.self, ResourceAuthority.self])

    package init() {}
}

struct ResourceList: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the connected resources.", discussion: "esep resource list --data centre")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        if let answer: ResourcesAnswer = try await fetch(.listResources) { Console.say(Self.text(answer)) }
    }

    static func text(_ answer: ResourcesAnswer) -> String {
        guard !answer.resources.isEmpty else { return "No resource is connected." }
        var table = Table(.text("resource"), .text("RS-1"), .text("in force"), .text("URL"), .text("name"))
        for one in answer.resources {
            table.add(one.resource, one.record, one.isInForce ? "yes" : "NO", one.url, one.name)
        }
        return table.text
    }
}

struct ResourceConnect: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "connect", abstract: "Set the HTTPS address and the CA of a listed resource. Needs the centre.",
        discussion: """
            A second supervisor must approve. Repeat the command to change the address or the CA.

              esep resource connect VEHICLES --record 2026/00000017 --ca vehicles-ca.pem \\
                --url https://vehicles.example.kz/esep --act 12-q --basis "Law 510"
            """)

    @Argument(help: "The code by which requests name the resource.") var code: String
    @Option(help: ArgumentHelp("The number of its card RS-1.", valueName: "number")) var record: String
    @Option(help: "The https:// URL of its adapter.") var url: String
    @Option(help: ArgumentHelp("That server's root CA, without the chain.", valueName: "file")) var ca: String
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = ResourceConnectRequest(
            resource: code, record: record, url: url, authority: try credentialFile(ca, .certificate), act: act.fields)
        guard let answer: ResourcesAnswer = try await fetch(.connectResource, request) else { return }
        Console.say(ResourceList.text(answer))
    }
}

struct ResourceDisconnect: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "disconnect", abstract: "Stop calling a resource. Needs the centre.",
        discussion: "esep resource disconnect VEHICLES --act 13-q --basis incident --data centre")

    @Argument(help: "The code of the resource.") var code: String
    @OptionGroup var act: ActOptions
    @OptionGroup var target: NodeOptions

    func execute() async throws {
        let request = ResourceDisconnectRequest(act: act.fields)
        guard let answer: ResourcesAnswer = try await fetch(.disconnectResource, of: ["code": code], request) else {
            return
        }
        Console.say(ResourceList.text(answer))
    }
}

struct ResourceAuthority: NodeCommand {
    static let configuration = CommandConfiguration(
        commandName: "authority", abstract: "Print the CA by which resources verify the centre.",
        discussion: "esep resource authority --data centre")

    @OptionGroup var target: NodeOptions

    func execute() async throws {
        if let answer: ResourcesAnswer = try await fetch(.listResources) { Console.say(answer.clientAuthority) }
    }
}
