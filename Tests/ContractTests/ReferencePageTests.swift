import Contract
import Foundation
import TestSupport
import Testing

/// Table of operations, and the reference page `ops/docs/reference/http-api.md` that is written from it.
struct ReferencePageTests {
    private static let path = "ops/docs/reference/http-api.md"
    private static let introduction = """
        # HTTP API

        Each node answers `/v1` on its own socket, and on the network if `--http` is set. A test writes this page from
        the tables in `Sources/Cluster/Contract`. `GET /v1/openapi.json` gives the same tables with the members of every
        request and answer, examples, and the schema of each card. `ops/clients/submit.py` is a small client.
        [Agencies](agencies.md) shows how a program submits, corrects and cancels its cards.

        ```
        curl --unix-socket DIR/esep.sock http://node/v1/status
        curl --cacert AUTHORITY.pem -H "Authorization: Bearer $SESSION" https://HOST:PORT/v1/records
        ```

        | asked at | meaning |
        |---|---|
        | any node | The node answers from its own files. |
        | centre | A territory forwards the question to the centre. Without a line the question is refused. |
        | socket | Only on the socket of the node, or for officers who have signed in there. |
        | centre's socket | The same at a node of the centre. The leader answers. |

        A caller is known by a session (`POST /v1/sign-in`), an agency's token, or a client certificate. Callers without
        credentials can use the operations of `anybody` in the table of [rights](#rights). Until officers are required,
        programs on the node's machine can also use the other operations marked *public*. With `--http-routes all` they
        can use everything that is not asked at a socket.

        The header `Esep-Incomplete: unread-records` marks an answer that can lack entries, because the centre
        [cannot read some records](operators/recover.md#data-that-cannot-be-read).

        The header `Warning: 299 - "Ignored: …"` names query parameters that had no effect: unknown names, unknown
        values of a switch, and repeated parameters. The response can then be wider than the caller intended.

        The header `Esep-Blocks: N` marks a list of account entries while N acts
        [block persons](officers/data-protection.md#blocks). Of these persons, the list has only open searches.
        """

    private static let rights = """

        ## Rights

        These rights hold for officers who have signed in. Once officers are required, `anybody` is every other caller.
        The token of an agency's program is for one sender: it submits documents (`submitDocuments`), and fetches the
        answers to the sender's own requests (`answerProceeding`) and the letters to the sender (`openBox`).

        | letter | reach |
        |---|---|
        | T | records and figures of the officer's own territory |
        | N | the nation |
        | F | records and account entries of persons that the officer has searched for |
        | D | proceedings in which officers of the role take steps |
        | S | nodes of the cluster; shows no person |
        | O | the officer's own account |

        | sign | the request also needs |
        |---|---|
        | p | a purpose |
        | b | a legal basis and a purpose |
        | a | an act with number, date and basis |
        | 2 | a second officer of the same role |
        | ? | a second officer for some requests |

        """

    private static let problems = """

        ## Problems

        Errors are RFC 9457 problems with `code`, `detail`, `remedy` and `definite`. If `definite` is false, the request
        may have had an effect. Some also have `words`: the same for people, in Kazakh, Russian and English.

        | status | codes | meaning |
        |---|---|---|
        """

    private static func place(_ row: OperationRow) -> String {
        let place =
            switch row.scope {
            case .here: "any node"
            case .centre: "centre"
            case .operatorHere: "socket"
            case .operatorCentre: "centre's socket"
            }
        return row.traits.contains(.isPublic) ? place + ", *public*" : place
    }

    private static func text(_ content: OperationRow.Content?) -> String {
        switch content {
        case nil: ""
        case .one(let type): type.schema.name
        case .list(let type): "list of \(type.schema.name)"
        case .anything: "JSON"
        case .bytes: "bytes"
        case .documents: "document or stream"
        }
    }

    private static func line(_ operation: Contract.Operation) -> String {
        let row = operation.row
        let query = row.query.map { $0.isRequired ? "`\($0.name)` (required)" : "`\($0.name)`" }
        let cells = [
            "`\(row.method.rawValue) \(row.path)`", row.summary, place(row), query.joined(separator: ", "),
            text(row.request), text(row.answer), "`\(operation.id)`",
        ]
        return "| " + cells.joined(separator: " | ") + " |"
    }

    private static var page: String {
        var lines = [introduction]
        for section in Contract.Operation.sections {
            lines += [
                "", "## \(section.title)", "", "| call | does | asked at | parameters | request | answer | id |",
                "|---|---|---|---|---|---|---|",
            ]
            lines += section.operations.map(line)
        }
        let roles = OfficerRole.allCases.map(\.rawValue) + ["anybody"]
        lines += [
            rights, "| id | \(roles.joined(separator: " | ")) |", "|---" + roles.map { _ in "|---" }.joined() + "|",
        ]
        lines += Contract.Operation.all.map(rightsLine)
        lines.append(problems)
        lines += DeclaredProblem.all.map { problem in
            "| \(problem.status) | \(problem.codes.map { "`\($0)`" }.joined(separator: ", ")) | \(problem.meaning) |"
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the rights of all roles to use an operation, in the letters of `AccessTable`.
    private static func rightsLine(_ operation: Contract.Operation) -> String {
        let roles: [OfficerRole?] = OfficerRole.allCases + [nil]
        let cells = roles.map { role in
            AccessTable.grant(of: operation, for: role).map { grant in
                String([grant.reach.rawValue] + Grant.Need.allCases.filter(grant.needs.contains).map(\.rawValue))
            } ?? "–"
        }
        return "| `\(operation.id)` | \(cells.joined(separator: " | ")) |"
    }

    @Test func theReferencePageIsWrittenFromTheTable() throws {
        if ProcessInfo.processInfo.environment["ESEP_GOLDEN"] == "write" {
            try Data(Self.page.utf8).write(to: Repository.root.appending(path: Self.path))
        }
        #expect(try Repository.text(of: Self.path) == Self.page, "ESEP_GOLDEN=write writes the page")
    }

    @Test func eachOperationHasARowInTheTableOfRights() {
        #expect(AccessTable.operations == Set(Contract.Operation.all.map(\.id)))
    }

    @Test func operationsHaveDifferentNamesAndCalls() {
        #expect(Set(Contract.Operation.all).count == Contract.Operation.all.count)
        let calls = Contract.Operation.all.map { "\($0.row.method.rawValue) \($0.row.path)" }
        #expect(Set(calls).count == calls.count, "two operations have one method and path")
    }

    @Test func aPathIsFilledInWithEscapedNames() {
        #expect(Contract.Operation.showAccount.path(["type": "3", "number": "2026/7"]) == "/v1/accounts/3/2026/7")
        #expect(Contract.Operation.revokeSender.path(["code": "a b/c"]) == "/v1/senders/a%20b%2Fc/revoke")
        #expect(Contract.Operation.listRecords.path() == "/v1/records")
    }
}
