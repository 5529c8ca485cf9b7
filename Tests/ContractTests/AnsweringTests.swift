import CentreState
import Admin
import Contract
import Foundation
import NodeBase
import Portal
import Synchronization
import Testing

import struct Portal.Reply

/// Tests of routing and of the mapping to a node's functions, without HTTP.
@Suite struct AnsweringTests {
    private func ask(
        _ node: FakeNode, _ method: String, _ target: String, _ body: String = "", isOperator: Bool = true
    ) async throws -> (reply: Reply, json: JSONValue) {
        let reply: Reply
        do {
            reply = await Answering(node: node).answer(try Question(method, target, body, isOperator: isOperator))
        } catch let problem as ProblemAnswer {
            reply = .problem(problem)
        }
        return (reply, try JSONReader.read(reply.body))
    }

    @Test(arguments: [
        "/v1/records/KZ-75/2026/CR-1/000001-P", "/v1/records/KZ-75%2F2026%2FCR-1%2F000001-P",
        "/v1/records/2026/00000001",
    ])
    func aRecordIsFoundByEitherNumberWithPlainOrEscapedSlashes(target: String) async throws {
        let (reply, json) = try await ask(FakeNode(), "GET", target)
        #expect(reply.status == 200)
        #expect(try RecordAnswer(json: json).provisional == "KZ-75/2026/CR-1/000001-P")
    }

    @Test func theHistoryPathIsNotPartOfTheNumber() async throws {
        let (reply, json) = try await ask(FakeNode(), "GET", "/v1/records/KZ-75/2026/CR-1/000001-P/history")
        #expect(reply.status == 200)
        #expect(try HistoryAnswer.list(json).first?.at == "2026-03-03T08:15:00.250Z")
    }

    @Test func anUnknownNumberIsAProblemThatNamesItsField() async throws {
        let (reply, json) = try await ask(FakeNode(), "GET", "/v1/records/2026/00000009")
        #expect(reply.status == 404)
        #expect(reply.contentType == "application/problem+json")
        let problem = try ProblemAnswer(json: json)
        #expect(problem.code == "not-found")
        #expect(problem.field == "number")
    }

    @Test func aReportIsWrittenInOneOfThreeLanguages() async throws {
        let (_, refused) = try await ask(FakeNode(), "GET", "/v1/reports/1-M?period=2026-03&language=fr")
        #expect(try ProblemAnswer(json: refused).field == "language")
        let (_, taken) = try await ask(FakeNode(), "GET", "/v1/reports/1-M?period=2026-03&language=kk")
        #expect(try ProblemAnswer(json: taken).detail.contains("kk"), "the node is asked in that language")
    }

    @Test func anUnknownPathAndAWrongMethodHaveDifferentAnswers() async throws {
        #expect(try await ask(FakeNode(), "GET", "/v1/nothing").reply.status == 404)
        let (reply, json) = try await ask(FakeNode(), "GET", "/v1/persons/find")
        #expect(reply.status == 405)
        #expect(try ProblemAnswer(json: json).remedy == "Use POST.")
    }

    @Test func aPersonQueryNeedsABasisAndAPurpose() async throws {
        let node = try FakeNode()
        let (reply, _) = try await ask(
            node, "POST", "/v1/persons/find", #"{"iin":"850707100017","basis":"case 1","purpose":"check"}"#)
        #expect(reply.status == 200)
        #expect(node.asked == [.iin("850707100017")])
        #expect(node.callers == [Caller(officer: "system:root", basis: "case 1", purpose: "check")])
        let (refused, json) = try await ask(
            node, "POST", "/v1/persons/find", #"{"iin":"850707100017","basis":" ","purpose":"check"}"#)
        #expect(refused.status == 400)
        #expect(try ProblemAnswer(json: json).field == "basis")
        #expect(node.asked.count == 1)
    }

    @Test(arguments: [
        #"{"basis":"b","purpose":"p"}"#, #"{"iin":"850707100017","bin":"850707100017","basis":"b","purpose":"p"}"#,
        #"{"iin":"85070710001","basis":"b","purpose":"p"}"#, #"{"surname":"A","basis":"b","purpose":"p"}"#,
        #"{"surname":"A","name":"B","birth":"1985-02-30","basis":"b","purpose":"p"}"#,
        #"{"iin":"850707100017","iin":"850707100017","basis":"b","purpose":"p"}"#,
        #"{"iin":"850707100017","basis":"b","purpose":"p","who":"me"}"#, "{", "[]", "",
    ])
    func aWrongPersonQueryDoesNotReachTheNode(body: String) async throws {
        let node = try FakeNode()
        #expect(try await ask(node, "POST", "/v1/persons/find", body).reply.status == 400)
        #expect(node.asked.isEmpty)
    }

    /// The answer "nobody found" to a mistyped number would look like a clean record.
    @Test(arguments: [
        ("iin", "850707100018", "check digit"), ("iin", "85070710001", "twelve digits"),
        ("iin", "600229200570", "check digit"), ("bin", "152341000602", "month"),
    ])
    func aNumberThatNoCardCanHaveIsRefused(member: String, number: String, reason: String) async throws {
        let node = try FakeNode()
        let (reply, json) = try await ask(
            node, "POST", "/v1/persons/find", #"{"\#(member)":"\#(number)","basis":"b","purpose":"p"}"#)
        #expect(reply.status == 400)
        let problem = try ProblemAnswer(json: json)
        #expect(problem.field == member && problem.detail.contains(reason) && problem.detail.contains(number))
        #expect(node.asked.isEmpty)
        #expect(try await ask(node, "GET", "/v1/journal?iin=850707100018").reply.status == 400)
    }

    @Test func anIINMayHaveSpacesAsOnACard() async throws {
        let node = try FakeNode()
        let body = #"{"iin":"850707 100 017","basis":"b","purpose":"p"}"#
        #expect(try await ask(node, "POST", "/v1/persons/find", body).reply.status == 200)
        #expect(node.asked == [.iin("850707100017")])
    }

    @Test func aLookWithoutABasisIsAnsweredUnlessTheCentreForbidsIt() async throws {
        let record = "/v1/records/2026/00000001"
        let looks = [
            record, record + "/history", "/v1/discrepancies", "/v1/discrepancies/2026/00000001?field=a", "/v1/accounts",
            "/v1/accounts/3/7", "/v1/persons/conflicts", "/v1/proceedings/2026/00000001/letter",
        ]
        let strict = try FakeNode(answersLooksWithoutBasis: false)
        for look in looks {
            #expect(try await ask(FakeNode(), "GET", look).reply.status != 403, "\(look)")
            let mark = look.contains("?") ? "&" : "?"
            for (reasons, lacking) in [
                ("", "basis"), ("purpose=trial", "basis"), ("basis=case%201", "purpose"),
                ("basis=%20&purpose=b", "basis"),
            ] {
                let (reply, json) = try await ask(strict, "GET", look + mark + reasons)
                let problem = try ProblemAnswer(json: json)
                #expect(reply.status == 403 && problem.code == "forbidden", "\(look) \(reasons)")
                #expect(problem.field == lacking)
            }
            let reply = try await ask(strict, "GET", look + mark + "basis=case%201&purpose=trial").reply
            #expect(reply.status != 403, "\(look)")
        }
        #expect(try await ask(strict, "GET", "/v1/records").reply.status == 200, "a list of numbers names nobody")
    }

    @Test func theJournalUsesTheSubjectNumbersOfOtherAnswers() async throws {
        let (_, json) = try await ask(FakeNode(), "GET", "/v1/journal?basis=case%201&purpose=trial")
        let line = try #require(try JournalAnswer.list(json).first)
        #expect(line.subjects == ["256"])
        #expect(line.basis == "case 1" && line.purpose == "trial", "the query's basis is the caller's")
    }

    @Test func aCorrectionsDottedPathsBecomeADocumentsGroups() async throws {
        let node = try FakeNode()
        let (reply, _) = try await ask(
            node, "POST", "/v1/records/2026/00000001/corrections",
            #"{"reason":"ERR","fields":{"person.surname":"Б","victims_count":3,"person.name":"В"}}"#)
        #expect(reply.status == 201)
        let changes = try #require(node.corrections.first?.changes)
        #expect(String(decoding: changes, as: UTF8.self) == #"{"person":{"surname":"Б","name":"В"},"victims_count":3}"#)
    }

    @Test func anOfficersAmendmentWithCheckOnlyIsNotStored() async throws {
        let node = try FakeNode()
        let bodies = ["corrections": #"{"reason":"ERR","fields":{"victims_count":3}}"#, "cancel": #"{"reason":"ERR"}"#]
        for (route, body) in bodies {
            let (_, json) = try await ask(node, "POST", "/v1/records/2026/00000001/\(route)?check=only", body)
            #expect(json["field"] == .string("check") && node.corrections.isEmpty)
        }
    }

    @Test func accountCountsKeepTheCataloguesOrder() async throws {
        let (reply, _) = try await ask(FakeNode(), "GET", "/v1/accounts/count")
        #expect(String(decoding: reply.body, as: UTF8.self) == "{\"1\":2,\"16-1\":0,\"3\":5}\n")
    }

    @Test func theOperatorsOperationsAreRefusedFromTheNetwork() async throws {
        let node = try FakeNode()
        for (method, target) in [("POST", "/v1/stop"), ("GET", "/v1/journal"), ("POST", "/v1/tokens")] {
            let (reply, _) = try await ask(node, method, target, "{}", isOperator: false)
            #expect(reply.status == 403, "\(target)")
        }
        #expect(!node.isStopped)
        #expect(try await ask(node, "POST", "/v1/stop").reply.status == 202)
        #expect(node.isStopped)
    }

    /// A search without a match reads the whole journal.
    @Test func documentsDoNotWaitForSearchesInTheJournal() async throws {
        let released = DispatchSemaphore(value: 0)
        let ended = Mutex(0)
        let node = try FakeNode(searchJournal: {
            _ = released.wait(timeout: .now() + 20)
            ended.withLock { $0 += 1 }
        })
        let count = max(4, 2 * ProcessInfo.processInfo.activeProcessorCount)
        try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<count { group.addTask { try await ask(node, "GET", "/v1/journal").reply.status } }
            // The searches must have begun before the document arrives.
            try await Task.sleep(for: .milliseconds(200))
            #expect(try await ask(node, "POST", "/v1/documents", "{}").reply.status == 201)
            #expect(ended.withLock { $0 } == 0, "the document waited for a search")
            for _ in 0..<count { released.signal() }
            for try await status in group { #expect(status == 200) }
        }
    }

    @Test func aTerritoryForwardsANationalQueryToTheCentre() async throws {
        let centre = try FakeNode()
        let answering = Answering(node: centre)
        let territory = try FakeNode(role: .territory("KZ-75")) { question in
            await Forwarding.answer(question, from: .territory("KZ-75"), by: answering)
        }
        let (reply, json) = try await ask(
            territory, "POST", "/v1/persons/find", #"{"bin":"850707100017","basis":"b","purpose":"p"}"#)
        #expect(reply.status == 200)
        #expect(try PersonFindAnswer(json: json).freshness.first?.frontier == 7)
        #expect(territory.asked.isEmpty)
        #expect(centre.callers.first?.territory == "KZ-75")
        #expect(centre.callers.first?.basis == "b")
    }

    @Test func theCentreAddsItsCountsToThoseOfATerritory() async throws {
        let centre = Answering(node: try FakeNode())
        let connected = try FakeNode(role: .territory("KZ-75")) { question in
            await Forwarding.answer(question, from: .territory("KZ-75"), by: centre)
        }
        let cut = try FakeNode(role: .territory("KZ-75"))
        for (node, counts) in [(connected, [1, 2]), (cut, [1])] as [(FakeNode, [UInt64])] {
            let desk = try DeskAnswer(json: await ask(node, "GET", "/v1/desk").json)
            #expect(desk.lines.map(\.count) == counts)
        }
    }

    @Test func aNationalQueryWithoutALineIsRefused() async throws {
        let territory = try FakeNode(role: .territory("KZ-75"))
        let (reply, json) = try await ask(territory, "GET", "/v1/accounts/count")
        #expect(reply.status == 502)
        #expect(try ProblemAnswer(json: json).code == "no-line")
    }

    @Test func aForwardedRequestCannotChangeAnything() async throws {
        let centre = try FakeNode()
        let question = try Question("POST", "/v1/stop", from: "x")
        let answer = await Forwarding.answer(
            Forwarding.bytes(question), from: .territory("KZ-75"), by: Answering(node: centre))
        #expect(Forwarding.reply(answer)?.status == 403)
        #expect(!centre.isStopped)
    }

    @Test func aKindsFieldsRulesAndExampleComeFromTheCatalogue() async throws {
        let (reply, json) = try await ask(FakeNode(), "GET", "/v1/catalogue/CR-1?at=2026-03-03")
        #expect(reply.status == 200)
        guard case .array(let fields)? = json["fields"] else { throw ContractError("no fields") }
        #expect(fields.contains { $0["path"] == .string("victims_count") })
        #expect(try await ask(FakeNode(), "GET", "/v1/catalogue/XX-9").reply.status == 404)
        let (_, example) = try await ask(FakeNode(), "GET", "/v1/catalogue/CR-1/example")
        #expect(example["form_code"] == .string("CR-1"))
    }

    @Test func articlesAreFoundByWordsWithTheirParts() async throws {
        let (_, json) = try await ask(FakeNode(), "GET", "/v1/codes/article?find=livestock%20theft")
        guard case .array(let codes)? = json["codes"], case .array(let parts)? = codes.first?["parts"] else {
            throw ContractError("no parts")
        }
        #expect(codes.map { $0["code"] } == [.string("CC-188-1")])
        #expect(parts.last?["with"]?["severity"] == .texts(["GRAVE"]))
        #expect(try await ask(FakeNode(), "GET", "/v1/codes/articles").reply.status == 404)
    }

    @Test func limitsOutOfRangeAreRefused() async throws {
        for limit in ["0", "-1", "x", "10001"] {
            #expect(try await ask(FakeNode(), "GET", "/v1/accounts?limit=\(limit)").reply.status == 400)
        }
    }
}
