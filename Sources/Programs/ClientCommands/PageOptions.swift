import ArgumentParser
import Client
import Contract
import Law
import Terminal

/// Options of a command that lists rows in pages.
struct PageOptions: ParsableArguments {
    @Option(help: "Maximum number of rows on a page. Default: 100; with --all, 1000.") var limit: Int?
    @Option(help: ArgumentHelp("Continue a list with the cursor printed below it.", valueName: "cursor"))
    var after: String?
    @Flag(help: "Print all pages. With --json, print one object per line.") var all = false

    /// Passes each requested page to `show`, and then says whether the list continues.
    func read(
        _ operation: Contract.Operation, _ request: (any ContractValue)? = nil, query: [(String, String?)] = [],
        at target: NodeOptions, show: (ListPage) throws -> Void
    ) async throws {
        let size = String(limit ?? (all ? ListPage.bulkRows : Limits.listLines))
        var cursor = after
        // After a failure between two pages, the note tells where to resume.
        defer { if let cursor, cursor != after { Self.sayIncomplete("--after \(cursor)", json: target.json) } }
        try await target.connection.withClient { client in
            repeat {
                let page = try await client.page(
                    operation, request, query: query + [("limit", size), ("after", cursor)])
                try show(page)
                if page.uncompared > 0 { Console.complain(GapWords.uncompared(page.uncompared).en) }
                cursor = page.next
            } while all && cursor != nil
        }
    }

    /// Prints each requested page as JSON or as text.
    func print<Row: ContractValue>(
        _ operation: Contract.Operation, query: [(String, String?)] = [], at target: NodeOptions,
        text: ([Row]) -> String
    ) async throws {
        try await read(operation, query: query, at: target) { page in
            // An empty part of a list does not say that there is nothing.
            if !target.json, page.rows.isEmpty, page.uncompared > 0 { return }
            if target.json { sayJSON(page.json) } else { Console.say(text(try Row.list(.array(page.rows)))) }
        }
    }

    func sayJSON(_ body: JSONValue) {
        guard all else { return Console.say(body) }
        Console.write(ListPage(json: body).rows.flatMap { $0.bytes() + [UInt8(ascii: "\n")] }, to: 1)
    }

    /// Says that a list is truncated. With JSON, the note goes to standard error, so that the output stays valid.
    static func sayIncomplete(_ option: String, json: Bool) {
        let note = "The list is incomplete. For the next page, repeat the command with \(option)"
        if json { Console.complain(note) } else { Console.say(note) }
    }
}
