import Contract
import Law
import NodeBase
import Portal
import Testing

/// Checks the operations about proceedings: JSON, schemas, rights and routes.
@Suite struct ProceedingContractTests {
    private static let edition = Result { try Catalogue.embedded().newest }
    private static let described = Result { try JSONReader.read(OpenAPI.bytes(for: edition.get())) }
    private static let line =
        #""number":null,"provisional":"KZ-75/2026/RQ-1/000007-P","kind":"RQ-1","proceeding":"REQUEST","name":"N","state":"OPEN","state_name":"S","until":"2026-03-10","term":"soon","forked":false"#

    /// Requests and answers of the operations, as programs of this release write them.
    private static let samples: [(type: any (ContractValue & DescribedValue).Type, text: String)] = [
        (ProceedingListAnswer.self, "{\"proceedings\":[{\(line)}],\"next\":\"17\"}"),
        (
            ProceedingAnswer.self,
            "{\(line),"
                + #""law":"L","closed":false,"steps":[{"number":"2026/00000009","state":"OPEN","state_name":"S","day":"2026-03-03","standing":"forked"}],"grounds":[{"code":"SR-07","name":"G"}],"next_steps":[{"state":"REFUSED","state_name":"R","kind":"RQ-2","field":"outcome","roles":["analyst"],"place":"holder","second_officer":false}]}"#
        ),
        (
            StepRequest.self,
            #"{"fields":{"outcome":"REFUSED","reasons":["SR-07"]},"kind":null,"after":"2026/00000009","rests_on":null}"#
        ),
        (LetterAnswer.self, #"{"text":"T"}"#),
        (
            ProceedingCheckAnswer.self,
            #"{"number":"2026/00000007","name":"N","state_name":"S","since":"2026-03-03","cards":[{"name":"C","day":"2026-03-03","facts":[{"path":"body","label":"L","value":"V"}]}]}"#
        ),
        (ReleaseRequest.self, #"{"basis":"letter 4","purpose":"answer","language":"kk"}"#),
        (ReleaseAnswer.self, #"{"text":"T","position":12,"content":{"figures":[]}}"#),
    ]

    // MARK: JSON and schemas

    @Test func requestsAndAnswersKeepTheirNamesAndOrder() throws {
        for sample in Self.samples {
            let value = try sample.type.init(bytes: Array(sample.text.utf8))
            #expect(String(decoding: value.bytes, as: UTF8.self) == sample.text)
        }
    }

    @Test func requestsAndAnswersHaveExactlyTheMembersOfTheirSchemas() throws {
        let document = try Self.described.get()
        let schemas = try #require(document["components"]?["schemas"])
        for sample in Self.samples {
            let name = sample.type.schema.name
            let schema = try #require(schemas[name], "\(name)")
            let faults = Self.faults(of: try JSONReader.read(Array(sample.text.utf8)), by: schema, name)
            #expect(faults == [])
        }
        let schema = try #require(schemas["Letter"])
        #expect(Self.faults(of: .members(["txt": .string("T")]), by: schema, "Letter").count == 2)
    }

    /// Compares a value with a JSON Schema of objects, lists and plain types.
    private static func faults(of value: JSONValue, by schema: JSONValue, _ place: String) -> [String] {
        var types: [JSONValue] = []
        if case .array(let several)? = schema["type"] { types = several } else { types = [schema["type"] ?? .null] }
        switch value {
        case .object(let members):
            guard let known = schema["properties"], case .object(let properties) = known else { return [] }
            var found: [String] = []
            for name in properties.map(\.name) where value[name] == nil && schema["required"]?.has(name) == true {
                found.append("\(place) lacks \(name)")
            }
            for member in members {
                guard let shape = known[member.name] else {
                    found.append("\(place) has \(member.name), which no schema names")
                    continue
                }
                found += faults(of: member.value, by: shape, member.name)
            }
            return found
        case .array(let elements):
            return elements.flatMap { faults(of: $0, by: schema["items"] ?? .null, place) }
        case .null: return types.contains(.string("null")) ? [] : ["\(place) is null"]
        case .string: return types.contains(.string("string")) ? [] : ["\(place) is a string"]
        case .bool: return types.contains(.string("boolean")) ? [] : ["\(place) is a flag"]
        case .integer, .number: return types.contains(.string("integer")) ? [] : ["\(place) is a number"]
        }
    }

    @Test func theExampleOfAStepComesFromTheCatalogue() throws {
        let document = try Self.described.get()
        let row = Contract.Operation.takeStep.row
        let body = document["paths"]?[row.path]?["post"]?["requestBody"]?["content"]?["application/json"]
        let request = try StepRequest(json: try #require(body?["example"]))
        guard case .object(let fields) = request.fields else { throw ContractError("no fields") }
        let edition = try Self.edition.get()
        let kinds = edition.proceedings.flatMap(\.stepKinds).compactMap { edition.kind($0) }
        #expect(!fields.isEmpty)
        #expect(kinds.contains { kind in fields.allSatisfy { kind.field(path: $0.name) != nil } })
    }

    // MARK: Rights

    @Test func lettersAndReleasedDataNeedAPurposeAndStatesNeedNone() {
        for role in OfficerRole.allCases {
            for operation in [Contract.Operation.showLetter, .answerProceeding] {
                guard let grant = AccessTable.grant(of: operation, for: role) else { continue }
                #expect(grant.needs.contains(.purpose) || grant.needs.contains(.basis), "\(operation.id) \(role)")
            }
            for operation in [Contract.Operation.listProceedings, .showProceeding] {
                #expect(AccessTable.grant(of: operation, for: role)?.needs.isEmpty != false, "\(operation.id) \(role)")
            }
        }
        for operation in Contract.Operation.all where operation.row.path.hasPrefix("/v1/proceedings") {
            #expect(AccessTable.grant(of: operation, for: nil) == nil, "a stranger may not use \(operation.id)")
        }
    }

    // MARK: Routes

    private static let number = "/v1/proceedings/KZ-75/2026/RQ-1/000007-P"

    private func ask(
        _ node: FakeNode, _ method: String, _ target: String, _ body: String = ""
    ) async throws -> (status: Int, json: JSONValue) {
        let reply = await Answering(node: node).answer(try Question(method, target, body))
        return (reply.status, try JSONReader.read(reply.body))
    }

    @Test func theListTakesItsFiltersFromTheQuery() async throws {
        let node = try FakeNode()
        let page = try await ask(node, "GET", "/v1/proceedings?proceeding=REQUEST&after=17")
        let answer = try ProceedingListAnswer(json: page.json)
        #expect(answer.proceedings.count == 1 && answer.next == "17")
        for filter in ["late=true", "proceeding=CASEFILE"] {
            let other = try await ask(node, "GET", "/v1/proceedings?" + filter)
            #expect(try ProceedingListAnswer(json: other.json).proceedings.isEmpty, "\(filter)")
        }
        #expect(try await ask(node, "GET", "/v1/proceedings?limit=0").status == 400)
    }

    @Test func thePartsOfAPathAreNotPartOfTheNumber() async throws {
        let node = try FakeNode()
        let shown = try await ask(node, "GET", Self.number)
        #expect(try ProceedingAnswer(json: shown.json) == FakeNode.proceeding)
        let letter = try await ask(node, "GET", Self.number + "/letter?language=kk&basis=case%201&purpose=check")
        #expect(try LetterAnswer(json: letter.json).text == "KZ-75/2026/RQ-1/000007-P, kk, case 1")
        #expect(try await ask(node, "GET", "/v1/proceedings/2026/00000001").status == 404)
    }

    @Test func aStepIsAcknowledgedLikeADocument() async throws {
        let node = try FakeNode()
        let target = Self.number + "/steps"
        let new = try await ask(node, "POST", target, #"{"fields":{"outcome":"REFUSED"}}"#)
        #expect(new.status == 201)
        #expect(try AcknowledgementAnswer(json: new.json).number == "KZ-75/2026/RQ-2/000004-P")
        #expect(try await ask(node, "POST", target, #"{"fields":{},"after":"2026/00000009"}"#).status == 200)
        for body in ["{}", #"{"fields":[]}"#, #"{"fields":{},"afer":"2026/00000009"}"#] {
            #expect(try await ask(node, "POST", target, body).status == 400, "\(body)")
        }
    }

    /// Only the centre has the release gate, so a territory must not answer by itself.
    @Test func aTerritoryForwardsTheReleaseOfAnAnswer() async throws {
        let answering = Answering(node: try FakeNode())
        let territory = try FakeNode(role: .territory("KZ-75")) { question in
            await Forwarding.answer(question, from: .territory("KZ-75"), by: answering)
        }
        let body = #"{"basis":"letter 4","purpose":"answer to the akimat"}"#
        let released = try await ask(territory, "POST", Self.number + "/answer", body)
        #expect(try ReleaseAnswer(json: released.json).text == "answer to the akimat")
        let offline = try await ask(FakeNode(role: .territory("KZ-75")), "POST", Self.number + "/answer", body)
        #expect(offline.status == 502)
    }
}

extension JSONValue {
    /// True for a list of texts that has this one.
    fileprivate func has(_ text: String) -> Bool {
        if case .array(let elements) = self { elements.contains(.string(text)) } else { false }
    }
}
