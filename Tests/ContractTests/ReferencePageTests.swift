import Contract
import Foundation
import TestSupport
import Testing

/// Table of operations, and the reference page `ops/docs/reference/http-api.md` that is written from it.
struct ReferencePageTests {
    private static let path = "ops/docs/reference/http-api.md"
    private static let introduction = """
        # HTTP API

        Each node serves `/v1` on its Unix socket, and on the network if `--http` is set. This page is generated from
        `Sources/Cluster/Contract`. `GET /v1/openapi.json` adds the fields of every request and response, examples, and
        the schema of each card (document form). [Agencies](../using/agencies.md) shows how an API client submits,
        corrects and cancels cards, and `ops/clients/submit.py` is a small example. The
        [glossary](../concepts.md#glossary) defines the other terms.

        ```
        curl --unix-socket DIR/esep.sock http://node/v1/status
        curl --cacert AUTHORITY.pem -H "Authorization: Bearer $SESSION" https://HOST:PORT/v1/records
        ```

        | served by | meaning |
        |---|---|
        | any node | The node responds from its local data. |
        | centre | A territory (regional node) forwards the request to the central Raft group, or fails if offline. |
        | socket | Available only on the node's socket, or to officers (users) who have signed in at that node. |
        | centre's socket | The same, on a centre node. The leader responds. |
        | centre, for officers | Like `centre`, but only for signed-in officers, and no changes by operators. |

        A caller authenticates with a session token (`POST /v1/sign-in`), an agency's API token, or a client
        certificate. Unauthenticated callers can use the operations granted to `anybody` under [Rights](#rights). Until
        the cluster requires officers, clients on the node's machine can also use the other operations marked *public*.
        With `--http-routes all`, they can use every operation that is not limited to a socket.

        The header `Esep-Incomplete: unread-records` marks a response that may lack entries, because the centre
        [cannot read some records](../operating/recovery.md#data-that-cannot-be-read).
        The value `rebuilding` marks a response of a territory's node that has not yet received all its records.
        The header `Esep-Unreadable` names the damaged records that a list omits. After 20 names it ends with `...`.

        A write with an unknown or repeated query parameter, an invalid value of one, or an unknown member in its
        request gets status 400 and changes nothing. Except for documents, any write takes `basis` and `purpose`.
        A read is answered, and the header `Warning: 299 - "Ignored: …"` names the query parameters that had no effect.
        Its response can then contain more than the caller intended.

        The header `Esep-Blocks: N` marks a list of register entries while N orders
        [restrict personal data](../using/data-protection.md#restrictions). For the persons concerned, the list contains
        only active wanted notices.
        """

    private static let rights = """

        ## Rights

        These permissions apply to officers who have signed in. Once officers are required, `anybody` means every other
        caller. An agency's API token belongs to one sender. It can submit documents (`submitDocuments`), and fetch the
        responses to that sender's requests (`answerProceeding`) and the letters addressed to it (`openBox`).

        | letter | scope |
        |---|---|
        | T | records and statistics of the officer's own territory |
        | N | the whole country |
        | F | records and register entries of persons that the officer has searched for |
        | D | proceedings in which officers of the role take steps |
        | S | nodes of the cluster; no personal data |
        | O | the officer's own user account |

        | sign | the request also needs |
        |---|---|
        | p | a purpose |
        | b | a legal basis and a purpose |
        | a | an official order with number, date and basis |
        | 2 | approval by a second officer of the same role |
        | ? | approval by a second officer for some requests |

        """

    private static let problems = """

        ## Problems

        Errors are RFC 9457 problem details with `code`, `detail`, `remedy` and `definite`. If `definite` is false, the
        request may have taken effect. Some errors also have `words`, a message for users in Kazakh, Russian and
        English.

        | status | codes | meaning |
        |---|---|---|
        """

    private static func place(_ operation: Contract.Operation) -> String {
        let row = operation.row
        if row.isNational, operation.isForwardedForSomeRole { return "centre, for officers" }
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
            "`\(row.method.rawValue) \(row.path)`", row.summary, place(operation), query.joined(separator: ", "),
            text(row.request), text(row.answer), "`\(operation.id)`",
        ]
        return "| " + cells.joined(separator: " | ") + " |"
    }

    private static var page: String {
        var lines = [introduction]
        for section in Contract.Operation.sections {
            lines += [
                "", "## \(section.title)", "",
                "| endpoint | description | served by | parameters | request | response | id |",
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
