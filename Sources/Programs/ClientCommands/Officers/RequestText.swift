import Client
package import Contract
import Terminal

/// Text of the node's description of a request that awaits approval.
enum RequestText {
    static func text(_ approval: ApprovalAnswer) -> String {
        let title = "Request \(approval.number), \(approval.operation):\n"
        guard !approval.description.isEmpty else {
            let reason = approval.descriptionProblem ?? "The node sent no description. Open the request in the web UI."
            return title + "  WARNING: the effect of this request cannot be shown. " + DisplayText.printable(reason)
        }
        let blocks = approval.description.map {
            $0.rows.isEmpty ? "  " + DisplayText.printable($0.text) : table($0.rows)
        }
        return title + blocks.joined(separator: "\n")
    }

    private static func table(_ rows: [[String]]) -> String {
        let columns = 0..<rows.reduce(1) { max($0, $1.count) }
        let lines = rows.flatMap { row -> [[String]] in
            let cells = columns.map { $0 < row.count ? row[$0].split(separator: "\n") : [] }
            let height = cells.reduce(1) { max($0, $1.count) }
            return (0..<height).map { line in cells.map { line < $0.count ? String($0[line]) : "" } }
        }
        var table = Table(lines[0].map { .text(DisplayText.printable($0)) })
        for line in lines.dropFirst() { table.add(line) }
        return "\n" + table.text + "\n"
    }
}

extension Client {
    func describedRequest(_ number: UInt64, query: [(String, String?)] = []) async throws -> ApprovalAnswer {
        let found: [ApprovalAnswer] = try await list(.listApprovals, query: [("describe", String(number))] + query)
        guard let approval = found.first else {
            throw Failure("There is no request \(number).", remedy: "See `esep approve list`.")
        }
        return approval
    }
}

extension Connection {
    /// Prints the description on standard error. A failure is only a warning, because it must not change the exit
    /// status of the command.
    func printDescription(ofRequest number: UInt64) async {
        do {
            Console.complain(RequestText.text(try await withClient { try await $0.describedRequest(number) }))
        } catch {
            Console.complain(
                "Request \(number) cannot be described now. See `esep approve list \(number)` at the centre.")
        }
    }
}

extension ProblemAnswer {
    /// True if a membership change waits for its new voters. Repeating the request or its approval is safe.
    package var awaitsNewVoters: Bool { code == "conflict" && field == "nodes" }
}
