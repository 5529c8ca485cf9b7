import ArgumentParser
import Client
package import Contract
import Terminal

/// Options that select the node, and the form of its answer.
package struct NodeOptions: ParsableArguments {
    @OptionGroup var connection: Connection
    @Flag(help: "Print JSON.") var json = false

    package init() {}
}

/// Command that asks a node, and prints the answer as JSON or as text.
package protocol NodeCommand: Command {
    var target: NodeOptions { get }
}

extension NodeCommand {
    package var connection: Connection { target.connection }
    package var json: Bool { target.json }

    /// Asks the node. With `--json`, the function prints the answer and returns nil.
    ///
    /// - Parameter basis: basis and purpose of a look at personal data; nil if the operation needs none.
    package func fetch<Answer: ContractValue>(
        _ operation: Contract.Operation, of names: [String: String] = [:], _ request: (any ContractValue)? = nil,
        query: [(String, String?)] = [], basis: BasisOptions? = nil
    ) async throws -> Answer? {
        let answer: Answer = try await connection.withClient {
            try await $0.ask(operation, of: names, request, query: query + (basis?.given ?? []))
        }
        basis?.warnIfMissing()
        if json { Console.say(answer.json) }
        return json ? nil : answer
    }

    /// Asks the node for a list, as `fetch` does for one value.
    package func fetchAll<Answer: ContractValue>(
        _ operation: Contract.Operation, of names: [String: String] = [:], query: [(String, String?)] = [],
        basis: BasisOptions? = nil
    ) async throws -> [Answer]? {
        let answers: [Answer] = try await connection.withClient {
            try await $0.list(operation, of: names, query: query + (basis?.given ?? []))
        }
        basis?.warnIfMissing()
        if json { Console.say(.values(answers)) }
        return json ? nil : answers
    }
}
