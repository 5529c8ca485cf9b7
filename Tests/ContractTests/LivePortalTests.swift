import ArgumentParser
import AsyncHTTPClient
import Client
import Contract
import Foundation
import NIOCore
import NIOHTTP1
import Node
import NodeBase
import Portal
import Terminal
import TestSupport
import Testing
import esep

/// Tests of the portal on a real socket, with a plain client and with the program.
@Suite(.serialized) struct LivePortalTests {
    private func post(
        _ socket: String, _ target: String, type: String, coding: String? = nil, _ body: HTTPClientRequest.Body
    ) async throws -> (status: UInt, lines: [String]) {
        let url = try #require(URL(httpURLWithSocketPath: socket, uri: target))
        var request = HTTPClientRequest(url: url.absoluteString)
        request.method = .POST
        request.headers.add(name: "content-type", value: type)
        if let coding { request.headers.add(name: "content-encoding", value: coding) }
        request.body = body
        let response = try await HTTPClient.shared.execute(request, timeout: .seconds(20))
        let answer = Array(buffer: try await response.body.collect(upTo: 1 << 24))
        let lines = String(decoding: answer, as: UTF8.self).split(separator: "\n").map(String.init)
        return (response.status.code, lines)
    }

    private func get(_ socket: String, _ target: String, session: String?) async throws -> HTTPClientResponse {
        let url = try #require(URL(httpURLWithSocketPath: socket, uri: target))
        var request = HTTPClientRequest(url: url.absoluteString)
        if let session { request.headers.add(name: "authorization", value: "bearer \(session)") }
        return try await HTTPClient.shared.execute(request, timeout: .seconds(20))
    }

    @Test func aSessionIsUsedFromSignInToSignOut() async throws {
        let folder = try TemporaryFolder()
        let node = try FakeNode(directory: folder.url.path, officers: FakeOfficers(areRequired: true))
        try await node.serve { addresses in
            let socket = addresses.socket
            func signIn(_ password: String) async throws -> (status: UInt, lines: [String]) {
                try await post(
                    socket, "/v1/sign-in", type: "application/json",
                    .bytes(Array(#"{"login":"auditor","password":"\#(password)"}"#.utf8)))
            }
            #expect(try await signIn("wrong").status == 401)
            let (status, lines) = try await signIn("right")
            let session = try SessionAnswer(bytes: Array(lines.joined().utf8)).session
            #expect(status == 201)
            let stranger = try await get(socket, "/v1/records", session: nil)
            #expect(stranger.status.code == 401 && stranger.headers.first(name: "www-authenticate") == "Bearer")
            #expect(try await get(socket, "/v1/records", session: session).status.code == 200)
            #expect(try await get(socket, "/v1/records", session: "invented").status.code == 401)

            let url = try #require(URL(httpURLWithSocketPath: socket, uri: "/v1/sign-out"))
            var end = HTTPClientRequest(url: url.absoluteString)
            end.method = .POST
            end.headers.add(name: "authorization", value: "Bearer \(session)")
            for _ in 0..<2 {
                #expect(try await HTTPClient.shared.execute(end, timeout: .seconds(20)).status.code == 200)
            }
            #expect(try await get(socket, "/v1/records", session: session).status.code == 401)
        }
    }

    @Test func documentsPassTheSameRulesAsOtherRequests() async throws {
        let folder = try TemporaryFolder()
        let node = try FakeNode(
            role: .territory("KZ-75"), directory: folder.url.path, officers: FakeOfficers(areRequired: true))
        try await node.serve { addresses in
            for type in ["application/json", "application/x-ndjson"] {
                let url = try #require(URL(httpURLWithSocketPath: addresses.socket, uri: "/v1/documents"))
                let callers = [
                    (nil, 401), ("invented", 401), ("session-supervisor", 403), ("session-registrar", 200),
                    ("program", 200),
                ]
                for (session, expected) in callers {
                    var request = HTTPClientRequest(url: url.absoluteString)
                    request.method = .POST
                    request.headers.add(name: "content-type", value: type)
                    if let session { request.headers.add(name: "authorization", value: "Bearer \(session)") }
                    request.body = .bytes(Array(#"{"doc_id":"\#(session ?? "") \#(type)"}"#.utf8))
                    let response = try await HTTPClient.shared.execute(request, timeout: .seconds(20))
                    let code = Int(response.status.code)
                    let lastDay = response.headers.first(name: OfficerAnswer.Token.lastDayField)
                    #expect(lastDay == (session == "program" ? "2026-03-03" : nil))
                    #expect(code == 201 ? expected == 200 : code == expected, "\(type) \(session ?? "nobody"): \(code)")
                }
            }
        }
        #expect(node.callers.map(\.sender) == [nil, "S-1"])
        #expect(node.refused == ["submitDocuments officer:supervisor", "submitDocuments officer:supervisor"])
    }

    @Test func theSocketIsForTheOperatorAndEndsWithTheNode() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            #expect(addresses.socket == folder.path("esep.sock"))
            let mode = try FileManager.default.attributesOfItem(atPath: addresses.socket)[.posixPermissions] as? Int
            #expect(mode == 0o600)
            let (status, _) = try await post(addresses.socket, "/v1/stop", type: "application/json", .bytes([]))
            #expect(status == 202)
        }
        #expect(!FileManager.default.fileExists(atPath: folder.path("esep.sock")))
    }

    @Test func aDirectoryTooDeepForASocketGetsOneElsewhere() async throws {
        let folder = try TemporaryFolder()
        let deep = folder.path(String(repeating: "d", count: 120))
        try FileManager.default.createDirectory(atPath: deep, withIntermediateDirectories: true)
        try await FakeNode(directory: deep).serve { addresses in
            #expect(addresses.socket.utf8.count <= SocketPath.bytesMost)
            #expect(SocketPath.find(directory: deep) == addresses.socket)
            let (status, _) = try await post(addresses.socket, "/v1/stop", type: "application/json", .bytes([]))
            #expect(status == 202)
        }
        #expect(!FileManager.default.fileExists(atPath: deep + "/esep.sock.path"))
    }

    /// Regression: if a name had several addresses, the user saw an error of the network library.
    @Test(arguments: ["localhost", "127.0.0.1"])
    func aNodeThatDoesNotListenIsNamed(host: String) async {
        let address = "http://\(host):1"
        let failure = await #expect(throws: Failure.self) {
            try await Client.connected(to: .network(address, authority: nil), name: address) {
                try await $0.bytes(.showStatus)
            }
        }
        #expect(failure?.sentence == "The node at \(address) cannot be reached: no program listens there.")
    }

    @Test func onlyAnAuthorisedOfficerMaySendALargeRequest() async throws {
        let folder = try TemporaryFolder()
        let node = try FakeNode(directory: folder.url.path, http: "127.0.0.1:\(try Ports.free())")
        let large = Contract.Operation.all.filter { $0.row.requestBytes > Limits.requestBytes }
        #expect(large.count >= 3)
        try await node.serve { addresses in
            let url = try #require(addresses.network)
            func isTooLarge(_ operation: Contract.Operation, _ role: OfficerRole?, _ size: Int) async -> Bool {
                let (place, session) = (NodePlace.network(url, authority: nil), role.map(FakeOfficers.session))
                do {
                    _ = try await Client.connected(to: place, name: url, bearer: session) {
                        try await $0.bytes(operation, body: [UInt8](repeating: 32, count: size))
                    }
                    return false
                } catch {
                    #expect(error is ProblemAnswer, "\(error)")
                    return (error as? ProblemAnswer)?.status == 413
                }
            }
            for operation in large {
                for role in [nil] + OfficerRole.allCases.map(Optional.some) {
                    let hasRight = AccessTable.grant(of: operation, for: role) != nil
                    let limit = hasRight ? operation.row.requestBytes : Limits.requestBytes
                    #expect(await !isTooLarge(operation, role, limit), "\(operation.id)")
                    #expect(await isTooLarge(operation, role, limit + 1), "\(operation.id)")
                }
            }
        }
    }

    @Test func aStoppedNodeOfThisMachineIsNamedWithoutAWait() async throws {
        let folder = try TemporaryFolder()
        let begun = ContinuousClock.now
        let failure = await #expect(throws: Failure.self) {
            try await Client.connected(to: .directory(folder.url.path), name: "kz-75-1", connectSeconds: 60) {
                try await $0.bytes(.showStatus)
            }
        }
        #expect(failure?.sentence == "The node at kz-75-1 cannot be reached: it is not running.")
        #expect(ContinuousClock.now - begun < .seconds(30))
    }

    @Test func aDocumentThatIsOnlyCheckedIsNotStored() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let document = HTTPClientRequest.Body.bytes(Array(#"{"doc_id":"1"}"#.utf8))
            for type in ["application/json", "application/x-ndjson", "text/plain"] {
                for target in ["/v1/documents?check=only", "/v1/documents/?check=only", "/v1/documents?check=yes"] {
                    let answer = try await post(addresses.socket, target, type: type, document)
                    #expect(!answer.lines.joined().contains("KZ-75/2026"), "\(type) \(target)")
                }
            }
            let stray = ["dry_run=true", "kind=WN-1&kind=WN-1", "numbers=some", "language=de", "control=x", "basis=1"]
            for query in stray {
                for type in ["application/json", "application/x-ndjson"] {
                    let answer = try await post(addresses.socket, "/v1/documents?" + query, type: type, document)
                    #expect(answer.status == 400, "\(type) \(query)")
                }
            }
            for operation in Contract.Operation.all where !operation.isRead {
                let names = Dictionary(uniqueKeysWithValues: operation.row.namesInPath.map { ($0, "1") })
                let hasBody = operation.row.request != nil
                for (query, body) in [("?dry_run=true", "{}")] + (hasBody ? [] : [("", #"{"dry_run":true}"#)]) {
                    let answer = try await post(
                        addresses.socket, operation.path(names) + query, type: "application/json",
                        .bytes(Array(body.utf8)))
                    #expect(answer.status == 400 && answer.lines.joined().contains("dry_run"), "\(operation.id)")
                }
            }
            let checked = try await post(
                addresses.socket, "/v1/documents?check=only", type: "application/json", document)
            #expect(checked.status == 200 && checked.lines == [#"{"sound":true}"#])
            let stored = try await post(addresses.socket, "/v1/documents", type: "application/json", document)
            #expect(stored.status == 201, "nothing was stored before")
        }
    }

    @Test func anAcceptedDocumentIsAnsweredWithItsWarnings() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let odd = HTTPClientRequest.Body.bytes(Array(#"{"doc_id":"odd"}"#.utf8))
            let one = try await post(addresses.socket, "/v1/documents", type: "application/json", odd)
            let warning = #""warnings":[{"code":"V107","field":"name","message":"It is odd.","remedy":"Compare it."}]}"#
            #expect(one.status == 201)
            #expect(one.lines == [#"{"number":"KZ-75/2026/CR-1/100000-P","repeat":false,"# + warning])
            let other = HTTPClientRequest.Body.bytes(Array(#"{"doc_id":"odd 2"}"#.utf8))
            let stream = try await post(addresses.socket, "/v1/documents", type: "application/x-ndjson", other)
            #expect(stream.lines == [#"{"line":1,"number":"KZ-75/2026/CR-1/100001-P","# + warning])
            let checked = try await post(
                addresses.socket, "/v1/documents?check=only", type: "application/x-ndjson",
                .bytes(Array("{\"doc_id\":\"plain\"}\n{\"doc_id\":\"odd 3\"}".utf8)))
            #expect(checked.lines == [#"{"line":2,"sound":true,"# + warning])
            let read = try DocumentAnswer(line: Array(stream.lines[0].utf8))
            guard case .registered(1, _, let warnings, _) = read else {
                Issue.record("the program reads \(read)")
                return
            }
            #expect(warnings.map(\.code) == ["V107"])
        }
    }

    @Test func aSecondSubmissionIsARepeat() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let document = HTTPClientRequest.Body.bytes(Array(#"{"doc_id":"1"}"#.utf8))
            let first = try await post(addresses.socket, "/v1/documents", type: "application/json", document)
            #expect(first.status == 201)
            #expect(first.lines == [#"{"number":"KZ-75/2026/CR-1/100000-P","repeat":false}"#])
            let again = try await post(addresses.socket, "/v1/documents", type: "application/json", document)
            #expect(again.status == 200)
            #expect(again.lines == [#"{"number":"KZ-75/2026/CR-1/100000-P","repeat":true}"#])
            for answer in [first, again] {
                let bytes = Array(answer.lines[0].utf8)
                #expect(try AcknowledgementAnswer(bytes: bytes).bytes == bytes)
            }
            let large = HTTPClientRequest.Body.bytes([UInt8](repeating: 0x20, count: Limits.documentBytes + 1))
            #expect(try await post(addresses.socket, "/v1/documents", type: "application/json", large).status == 413)
            #expect(try await post(addresses.socket, "/v1/documents", type: "text/plain", document).status == 415)
            let bad = HTTPClientRequest.Body.bytes(Array(#"{"bad":1}"#.utf8))
            #expect(try await post(addresses.socket, "/v1/documents", type: "application/json", bad).status == 422)
        }
    }

    @Test func mediaTypesAreReadInAnyLetterCase() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            for (type, expected) in [("Application/JSON; Charset=UTF-8", 201 as UInt), ("APPLICATION/X-NDJSON", 200)] {
                let document = HTTPClientRequest.Body.bytes(Array(#"{"doc_id":"\#(type)"}"#.utf8))
                let answer = try await post(addresses.socket, "/v1/documents", type: type, document)
                #expect(answer.status == expected && answer.lines.joined().contains("KZ-75/2026"), "\(type)")
            }
        }
    }

    @Test func aCompressedBodyIsRefusedForItsEncodingAndAPlainOneIsReadUnderAnyName() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let beginnings: [(String, [UInt8])] = [
                ("gzip", [0x1F, 0x8B, 8, 0]), ("deflate", [0x78, 0x9C]), ("br", [0x5B, 0xFF, 1, 0]),
            ]
            let doors = [
                ("/v1/documents", "application/json"), ("/v1/documents", "application/x-ndjson"),
                ("/v1/sign-in", "application/json"),
            ]
            for (path, type) in doors {
                for (coding, bytes) in beginnings {
                    let answer = try await post(addresses.socket, path, type: type, coding: coding, .bytes(bytes))
                    #expect(answer.status == 415 && answer.lines.joined().contains("Content-Encoding: \(coding)"))
                }
            }
            // The stream arrives in several pieces.
            let lines = (1...3).map { #"{"a":"\#($0)\#(String(repeating: "x", count: 100_000))"}"# }
            let stream = try await post(
                addresses.socket, "/v1/documents", type: "application/x-ndjson", coding: "UTF-8",
                .bytes(Array(lines.joined(separator: "\n").utf8)))
            #expect(stream.lines.count { $0.contains("\"number\"") } == 3, "\(stream)")
            let one = try await post(
                addresses.socket, "/v1/documents", type: "application/json", coding: "gzip",
                .bytes(Array(#"{"doc_id":"1"}"#.utf8)))
            #expect(one.status == 201)
        }
    }

    @Test func aStreamIsAnsweredLineByLineInOrder() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let long = String(repeating: "x", count: Limits.documentBytes + 1)
            let text = "{\"a\":1}\n\n{\"bad\":2}\n\(long)\n{\"a\":1}\n{\"c\":3}"
            let (status, lines) = try await post(
                addresses.socket, "/v1/documents", type: "application/x-ndjson", .bytes(Array(text.utf8)))
            #expect(status == 200)
            let answers = try lines.map { try DocumentAnswer(line: Array($0.utf8)) }
            let tooLong = DocumentProblemAnswer(
                code: "J002", field: "", message: "The document has more than \(Limits.documentBytes) bytes.",
                remedy: "Submit files and images separately, and refer to them.")
            let missing = DocumentProblemAnswer(
                code: "V009", field: "region", message: "It is missing.", remedy: "Give one.")
            #expect(
                answers == [
                    .registered(line: 1, number: "KZ-75/2026/CR-1/100000-P"), .refused(line: 3, problems: [missing]),
                    .refused(line: 4, problems: [tooLong]), .repeated(line: 5, number: "KZ-75/2026/CR-1/100000-P"),
                    .registered(line: 6, number: "KZ-75/2026/CR-1/100001-P"),
                ])
        }
    }

    /// Released programs count each line with a number as a new document.
    @Test(arguments: [("", ""), ("?numbers=all", #","number":"KZ-75/2026/CR-1/100000-P""#)])
    func aRepeatInAStreamHasANumberOnlyOnRequest(query: String, number: String) async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let twice = Array("{\"a\":1}\n{\"a\":1}".utf8)
            let (_, lines) = try await post(
                addresses.socket, "/v1/documents" + query, type: "application/x-ndjson", .bytes(twice))
            let repeated = #"{"line":2,"repeat":"KZ-75/2026/CR-1/100000-P""# + number + "}"
            #expect(lines == [#"{"line":1,"number":"KZ-75/2026/CR-1/100000-P"}"#, repeated])
            #expect(
                try DocumentAnswer(line: Array(repeated.utf8)) == .repeated(line: 2, number: "KZ-75/2026/CR-1/100000-P")
            )
        }
    }

    @Test func answersArriveDuringTheUpload() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { addresses in
            let (body, pieces) = AsyncStream<ByteBuffer>.makeStream()
            let url = try #require(URL(httpURLWithSocketPath: addresses.socket, uri: "/v1/documents"))
            var request = HTTPClientRequest(url: url.absoluteString)
            request.method = .POST
            request.headers.add(name: "content-type", value: "application/x-ndjson")
            request.body = .stream(body, length: .unknown)
            pieces.yield(ByteBuffer(string: "{\"n\":0}\n"))
            let response = try await HTTPClient.shared.execute(request, timeout: .seconds(20))
            var answers = response.body.makeAsyncIterator()
            for round in 1...5 {
                let answer = try #require(try await answers.next())
                #expect(String(buffer: answer).hasPrefix("{\"line\":\(round),\"number\":"))
                if round < 5 { pieces.yield(ByteBuffer(string: "{\"n\":\(round)}\n")) }
            }
            pieces.finish()
            #expect(try await answers.next() == nil)
        }
    }

    @Test func anUploadEndsWithTheSessionOfItsOfficer() async throws {
        let folder = try TemporaryFolder()
        let officers = FakeOfficers(areRequired: true)
        let node = try FakeNode(role: .territory("KZ-75"), directory: folder.url.path, officers: officers)
        try await node.serve { addresses in
            let (body, pieces) = AsyncStream<ByteBuffer>.makeStream()
            let url = try #require(URL(httpURLWithSocketPath: addresses.socket, uri: "/v1/documents"))
            var request = HTTPClientRequest(url: url.absoluteString)
            request.method = .POST
            request.headers.add(name: "content-type", value: "application/x-ndjson")
            request.headers.add(name: "authorization", value: "Bearer \(FakeOfficers.session(.registrar))")
            request.body = .stream(body, length: .unknown)
            pieces.yield(ByteBuffer(string: "{\"n\":0}\n"))
            let response = try await HTTPClient.shared.execute(request, timeout: .seconds(20))
            var answers = response.body.makeAsyncIterator()
            #expect(String(buffer: try #require(try await answers.next())).contains("\"number\""))
            await officers.signOut(FakeOfficers.session(.registrar))
            try await Task.sleep(for: .seconds(Limits.streamRightSeconds))
            pieces.yield(ByteBuffer(string: "{\"n\":1}\n"))
            pieces.finish()
            let end = String(buffer: try #require(try await answers.next()))
            #expect(end.contains("not-signed-in") && !end.contains("\"number\""), "\(end)")
        }
    }

    /// A proxy before the node can send its own credentials along.
    @Test func foreignCredentialsAreIgnoredUntilOfficersAreRequired() async throws {
        for (areRequired, exist, field, expected) in [
            (false, false, "Basic YTpi", 200), (false, false, "Bearer other", 200), (false, true, "Basic YTpi", 200),
            (false, true, "Bearer other", 401), (true, true, "Basic YTpi", 401),
        ] as [(Bool, Bool, String, UInt)] {
            let folder = try TemporaryFolder()
            let officers = FakeOfficers(areRequired: areRequired, exist: exist)
            try await FakeNode(directory: folder.url.path, officers: officers).serve { addresses in
                let url = try #require(URL(httpURLWithSocketPath: addresses.socket, uri: "/v1/records"))
                var request = HTTPClientRequest(url: url.absoluteString)
                request.headers.add(name: "authorization", value: field)
                let status = try await HTTPClient.shared.execute(request, timeout: .seconds(20)).status.code
                #expect(status == expected, "\(areRequired) \(exist) \(field)")
            }
        }
    }

    @Test func registerWritesReceiptsAndRejects() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path).serve { _ in
            let file = folder.path("cards.ndjson")
            let lines = (1...5000).map { $0 % 1000 == 0 ? "{\"bad\":\($0)}" : "{\"doc_id\":\"\($0)\"}" }
            try Data((lines.joined(separator: "\n") + "\n{\"doc_id\":\"1\"}\n").utf8).write(
                to: URL(fileURLWithPath: file))
            var command = try #require(
                try Esep.parseAsRoot([
                    "register", "--kind", "auto", "--file", file, "--data", folder.url.path, "--receipts",
                    folder.path("receipts"), "--json",
                ]) as? any AsyncParsableCommand)
            await #expect(throws: (any Error).self) { try await command.run() }
            let receipts = try String(contentsOfFile: folder.path("receipts"), encoding: .utf8)
            #expect(receipts.split(separator: "\n").count == 4996)
            let rejected = try String(contentsOfFile: file + ".rejected.ndjson", encoding: .utf8).split(separator: "\n")
            #expect(rejected.count == 5)
            let first = try JSONReader.read(Array(rejected[0].utf8))
            #expect(first["line"] == .integer(1000))
            #expect(first["code"] == .string("V009"))
            #expect(first["remedy"] == .string("Give one."))
            #expect(first["document"]?["bad"] == .integer(1000))
        }
    }
}
