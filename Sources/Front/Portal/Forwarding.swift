import Contract
package import NodeBase

/// Encoding of requests and answers that one node forwards to another: a line of JSON, then the unchanged body.
///
///     {"method":"POST","segments":["v1","persons","find"],"query":[],"officer":"root"}\n{"iin":…}
///     {"status":200,"type":"application/json"}\n{"freshness":…}
package enum Forwarding {
    /// - Parameter ticket: name under which the request can be cancelled, and its response fetched in parts.
    package static func bytes(_ question: Question, ticket: String? = nil) -> [UInt8] {
        let call = question.call
        var head: [JSONValue.Member] = [
            .init("method", .string(question.row.method.rawValue)),
            .init("segments", .texts(call.operation.segments(call.names))),
            .init("query", .array(call.query.sorted { $0.key < $1.key }.map { .texts([$0.key, $0.value]) })),
            .init("officer", .string(call.caller.officer)),
            // An officer has the rights of the role, also on the socket.
            .init("operator", .bool(question.isOperator && question.officer == nil)),
        ]
        if let ticket { head.append(.init("ticket", .string(ticket))) }
        if let officer = question.officer {
            let claim = [("login", officer.login), ("pass", officer.pass), ("sender", officer.sender)]
            head += claim.compactMap { name, text in text.map { .init(name, .string($0)) } }
        }
        return JSONValue.object(head).bytes() + [UInt8(ascii: "\n")] + call.body
    }

    /// Officer whom another node names in a forwarded request.
    private struct Claim {
        var login: String
        var pass: String?
        var sender: String?

        /// Returns nil if the request names no officer.
        init?(_ head: JSONFields) {
            func text(_ name: String) -> String? { (try? head.optionalText(name)) ?? nil }
            guard let login = text("login") else { return nil }
            self.login = login
            pass = text("pass")
            sender = text("sender")
        }
    }

    /// Decodes a forwarded request and finds its operation.
    ///
    /// - Parameter asker: the other node, by the certificate of the session. Only a node of the centre can forward the
    ///   rights of an operator, because it has checked the operator's system account itself.
    private static func question(
        _ bytes: [UInt8], from asker: ForwardingPeer
    ) throws(ProblemAnswer) -> (question: Question, claim: Claim?, ticket: String?) {
        guard let (head, body) = parts(bytes), let fields = try? JSONFields(head),
            let method = try? fields.text("method"), let segments = try? fields.texts("segments"),
            let officer = try? fields.text("officer"), let pairs = try? fields.list("query"),
            let query = Self.query(pairs)
        else { throw .invalid("The forwarded request could not be read.") }
        let match: OperationMatch
        switch OperationMatch.find(method: method, segments: segments) {
        case .success(let found): match = found
        case .failure(let mismatch): throw ProblemAnswer(mismatch, method: method, segments: segments)
        }
        var caller = Caller(officer: officer)
        if case .territory(let territory) = asker { caller.territory = territory }
        var question = Question(
            ServiceCall(match.operation, names: match.names, query: query, body: body, caller: caller))
        let isOperator = (try? fields.flag("operator")) ?? false
        if caller.territory == nil {
            question.isOperator = isOperator
        } else {
            question.isOperatorOfTerritory = isOperator
        }
        return (question, Claim(fields), try? fields.optionalText("ticket"))
    }

    private static func query(_ pairs: [JSONValue]) -> [String: String]? {
        var query: [String: String] = [:]
        for pair in pairs {
            guard case .array(let sides) = pair, sides.count == 2, case .string(let name) = sides[0],
                case .string(let value) = sides[1]
            else { return nil }
            if query[name] == nil { query[name] = value }
        }
        return query
    }

    /// Identifies the officer of a forwarded request again, by what the certificate of the other node proves.
    private static func identify(
        _ question: inout Question, _ claim: Claim?, by officers: any OfficerService
    ) async throws(NodeError) {
        guard let claim else {
            // Only an identified officer may have such a name in the journal.
            guard !question.call.caller.officer.hasPrefix("officer:") else { throw .unproved }
            return
        }
        let territory = question.call.caller.territory
        var officer = try await officers.officer(claim.login, forwardedBy: territory, pass: claim.pass)
        // A node of the centre has checked the token itself.
        if let sender = claim.sender, territory != nil {
            try await officers.requireToken(of: claim.login, for: sender)
        }
        officer.sender = claim.sender
        question.officer = officer
    }

    package static func bytes(_ reply: Reply) -> [UInt8] {
        var head: [JSONValue.Member] = [
            .init("status", .integer(Int64(reply.status))), .init("type", .string(reply.contentType)),
        ]
        // A list that omits damaged records is incomplete, too.
        if reply.isIncomplete || reply.unreadable != nil { head.append(.init("incomplete", .bool(true))) }
        if let names = reply.unreadable { head.append(.init("unreadable", .string(names))) }
        if reply.blockCount > 0 { head.append(.init("blocks", .count(reply.blockCount))) }
        if reply.uncompared > 0 { head.append(.init("uncompared", .count(reply.uncompared))) }
        if let cursor = reply.cursor { head.append(.init("next", .string(cursor))) }
        if let total = reply.total { head.append(.init("total", .count(total))) }
        return JSONValue.object(head).bytes() + [UInt8(ascii: "\n")] + reply.body
    }

    package static func reply(_ bytes: [UInt8]) -> Reply? {
        guard let (head, body) = parts(bytes), let fields = try? JSONFields(head),
            let status = try? fields.count("status"), (100..<600).contains(status),
            let type = try? fields.text("type")
        else { return nil }
        var reply = Reply(status: Int(status), contentType: type, body: body)
        reply.isIncomplete = fields.value("incomplete") == .bool(true)
        reply.unreadable = try? fields.text("unreadable")
        reply.blockCount = (try? fields.count("blocks")) ?? 0
        reply.uncompared = (try? fields.count("uncompared")) ?? 0
        (reply.cursor, reply.total) = (try? fields.text("next"), try? fields.count("total"))
        return reply
    }

    private static func parts(_ bytes: [UInt8]) -> (head: JSONValue, body: [UInt8])? {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")), let head = try? JSONReader.read(Array(bytes[..<end]))
        else { return nil }
        return (head, Array(bytes[(end + 1)...]))
    }

    /// Answers a request that another node has forwarded. A node of the centre can forward all requests.
    package static func answer(_ bytes: [UInt8], from asker: ForwardingPeer, by answering: Answering) async -> [UInt8] {
        if case .stranger(let name) = asker {
            let refusal = NodeError(
                .forbidden, "\(name) is not a member of the centre's group. Its request was refused.",
                remedy: "Send the request to a member, or add the node: `esep centre member add`.")
            return Self.bytes(.problem(refusal.problem))
        }
        if answering.forwardedClients.cancel(bytes, from: asker) { return Self.bytes(.json(JSONValue.null)) }
        let parts = answering.forwardedClients.parts
        if let part = parts.part(for: bytes, from: asker) { return part }
        var question: Question
        let key: ForwardedClients.Key?
        do throws(ProblemAnswer) {
            let (asked, claim, ticket) = try Self.question(bytes, from: asker)
            question = asked
            key = ticket.map { ForwardedClients.Key(asker: asker, ticket: $0) }
            try await answering.asked { () async throws(NodeError) in
                try await identify(&question, claim, by: answering.node.officers)
            }
            // The documents of a territory arrive with its log, and only the centre's own nodes speak for operators.
            // `AccessGate` demands the pass of an officer for whom a territory forwards more.
            if case .territory = asker, asked.row.method != .get, asked.row.scope != .centre,
                !question.isForwardedForOfficer
            {
                throw .operatorOnly
            }
        } catch {
            return Self.bytes(.problem(error))
        }
        let reply = await answering.forwardedClients.track(key) { [question] in
            await answering.answer(question, isForwarded: true)
        }
        let answer = await QuestionThreads.encode(reply, of: question.call.operation) { Self.bytes($0) }
        guard answer.count <= Limits.forwardedBytes else {
            return Self.bytes(
                .problem(
                    NodeError(
                        .refused, "The answer is too large for the connection.",
                        remedy: "Give a smaller limit or period, or send the request to the centre's leader."
                    ).problem))
        }
        return key.map { parts.offer(answer, as: $0) } ?? answer
    }
}

extension NodeError {
    fileprivate static let unproved = NodeError(
        .notSignedIn, "The request names an officer who has not signed in. Nothing was done.",
        remedy: "Sign in with `esep sign-in LOGIN`, then repeat the request.")
}
