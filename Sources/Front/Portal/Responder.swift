import Contract
import HTTPTypes
import HummingbirdCore
import NIOCore
import NodeBase

/// Connection of a request, for the identity of its caller.
struct PortalContext {
    let channel: any Channel
}

/// Handler of all HTTP requests. It passes streams of documents to `Upload` and everything else to `Answering`.
struct Responder: Sendable {
    let node: any NodeService
    let answering: Answering
    /// True if the server listens on the node's own socket.
    let isOperator: Bool
    let doorkeeper: EarlyRequestCheck
    /// Web pages; nil on the node's own socket, which no browser opens.
    let pages: PageServer?

    func respond(to request: Request, context: PortalContext) async throws -> Response {
        let begun = ContinuousClock.now
        var name = "none"
        let response = try await route(request, context, name: &name).counted(as: name, since: begun)
        // An answer to HEAD must have no body: the client would read the body as the next answer on this connection.
        return request.method == .head ? response.createHeadResponse() : response
    }

    /// - Parameter name: receives the id of the operation, for the metrics.
    private func route(_ request: Request, _ context: PortalContext, name: inout String) async throws -> Response {
        let refusal = isOperator ? nil : doorkeeper.refusal(of: request)
        if let page = await pages?.answer(request, context) {
            name = "page"
            return page
        }
        if let refusal { return Response(.problem(refusal)) }
        var response = try await answer(request, context, name: &name)
        if let warning = Self.warning(about: request), let field = HTTPField.Name("Warning") {
            response.headers[field] = warning
        }
        return response
    }

    /// Returns the warning about ignored query parameters; nil if the request has none, or names no operation.
    private static func warning(about request: Request) -> String? {
        guard let target = request.head.path, target.utf8.count <= Limits.targetBytes,
            target.utf8.contains(UInt8(ascii: "?")), let address = RequestTarget(target)
        else { return nil }
        let method = request.method == .head ? "GET" : request.method.rawValue
        let match = try? OperationMatch.find(method: method, segments: address.segments).get()
        return match.flatMap { address.warning(for: $0.operation.row) }
    }

    private func answer(_ request: Request, _ context: PortalContext, name: inout String) async throws -> Response {
        let target = request.head.path ?? "/"
        guard target.utf8.count <= Limits.targetBytes else {
            return Response(.problem(.tooLarge("The path", limit: Limits.targetBytes)))
        }
        if request.head.submitsDocuments {
            name = Contract.Operation.submitDocuments.id
            return try await documents(request, target: target, context)
        }
        do throws(ProblemAnswer) {
            let method = request.method == .head ? "GET" : request.method.rawValue
            if let point = WatchPoint(target: target) {
                name = point.name
                guard method == "GET" else {
                    return Response(.problem(.otherMethod(method, ["GET"])), allowed: ["GET"])
                }
                var response = Response(try await answer(point, request, context))
                if point == .ready, let field = HTTPField.Name(Contract.Operation.clusterField) {
                    let suffix = if case .territory(let code) = node.identity.role { "/\(code)" } else { "" }
                    response.headers[field] = node.identity.cluster + suffix
                }
                return response
            }
            guard let address = RequestTarget(target) else { throw .invalid("The path has an invalid escape.") }
            let found = OperationMatch.find(method: method, segments: address.segments)
            let operation = (try? found.get())?.operation
            name = operation?.id ?? name
            let (caller, officer) = try await identify(operation, request, context)
            let body = try await body(of: request, context, operation, officer)
            if let operation {
                try StrayInput.refuse(in: address, of: operation)
                try StrayInput.refuse(in: body, of: operation)
            }
            switch found {
            case .success(let match) where match.operation == .signIn:
                return Response(
                    try await authentication.signIn(body, from: doorkeeper.address(of: request, context)))
            case .success(let match) where match.operation == .signOut:
                return Response(await authentication.signOut(request))
            case .success(let match):
                let call = ServiceCall(
                    match.operation, names: match.names, query: address.query, body: body, caller: caller)
                return await response(to: Question(call, isOperator: isOperator, officer: officer), context)
            case .failure(let mismatch):
                let problem = ProblemAnswer(mismatch, method: method, segments: address.segments)
                return Response(.problem(problem), allowed: mismatch.methods)
            }
        } catch {
            return Response(.problem(error))
        }
    }

    /// Reads a body. Only a caller who may use the operation gets its size limit.
    private func body(
        of request: Request, _ context: PortalContext, _ operation: Contract.Operation?, _ officer: KnownOfficer?
    ) async throws(ProblemAnswer) -> [UInt8] {
        let limit = operation?.row.requestBytes ?? Limits.requestBytes
        let isLarge = limit > Limits.requestBytes && !isOperator
        let refusal = isLarge ? operation.flatMap { answering.refusal(of: $0, to: officer) } : nil
        do throws(ProblemAnswer) {
            return try await Self.collect(
                request.plainBody(on: context.channel), limit: refusal == nil ? limit : Limits.requestBytes,
                what: "The request")
        } catch {
            guard error.status == 413 else { throw error }
            var problem = error
            problem.remedy = "Nothing was done. Send less in one request."
            if let refusal { problem.remedy = refusal.detail + " " + refusal.remedy }
            throw problem
        }
    }

    private func response(to question: Question, _ context: PortalContext) async -> Response {
        let operation = question.call.operation
        guard operation.isHeavy else { return Response(await answering.answer(question)) }
        let client = operation.isInterruptible ? await DisconnectWatch.client(of: context.channel) : nil
        let reply = await ClientPresence.$current.withValue(client) { await answering.answer(question) }
        return await QuestionThreads.encode(reply, of: operation) { Response($0) }
    }

    private var authentication: Authentication { Authentication(officers: node.officers, isOperator: isOperator) }

    /// Identifies the caller of a request. Throws if the credentials are not accepted, or if this address is closed to
    /// callers who have not signed in.
    ///
    /// - Parameter operation: nil if the request has none.
    private func identify(
        _ operation: Contract.Operation?, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> (Caller, KnownOfficer?) {
        // A client can still send an ended session when it signs in again.
        let isOfSession = operation == .signIn || operation == .signOut
        if !isOfSession, let officer = try await authentication.officer(of: request, context) {
            return (Caller(officer: officer.journalName), officer)
        }
        if isOperator {
            // A document names its sender. So this busy route does not look up the caller's system account.
            let isBusy = operation == .submitDocuments
            return (isBusy ? Caller(officer: "system") : await Peer.operatorAccount(of: context.channel), nil)
        }
        if let operation, let refusal = doorkeeper.refusal(of: operation) { throw refusal }
        return (Caller(officer: "network:\(doorkeeper.address(of: request, context))"), nil)
    }

    /// Returns the call with its caller.
    func identified(
        _ call: ServiceCall, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> Question {
        let (caller, officer) = try await identify(call.operation, request, context)
        var call = call
        call.caller = caller
        return Question(call, isOperator: isOperator, officer: officer)
    }

    private func documents(_ request: Request, target: String, _ context: PortalContext) async throws -> Response {
        // Most programs send no query.
        let hasQuery = target.utf8.contains(UInt8(ascii: "?"))
        let address = hasQuery ? RequestTarget(target) : nil
        guard address != nil || !hasQuery else {
            return Response(.problem(.invalid("The path has an invalid escape.")))
        }
        let asked = ServiceCall(.submitDocuments, query: address?.query ?? [:], caller: Caller(officer: ""))
        do throws(ProblemAnswer) {
            var question = try await admitted(asked, request, context)
            if let address { try StrayInput.refuse(in: address, of: .submitDocuments) }
            // `headers[.contentType]` joins all fields of this name, which takes longer.
            let type = request.headers[values: .contentType].first ?? ""
            guard type.lowercased().hasPrefix("application/json") else {
                guard request.head.isStreamOfDocuments else { throw .unsupportedType }
                let upload = try Upload(question.call, to: node, on: context.channel) {
                    () async throws(ProblemAnswer) in _ = try await admitted(asked, request, context)
                }
                let body = try await request.plainBody(on: context.channel)
                return await upload.respond(to: body, headers: request.headers).naming(lastDayOf: question.officer)
            }
            question.call.body = try await Self.collect(
                request.plainBody(on: context.channel), limit: Limits.documentBytes, what: "The document")
            return Response(try await answering.answerHere(question)).naming(lastDayOf: question.officer)
        } catch {
            return Response(.problem(error))
        }
    }

    /// Returns the call with its caller. Throws if the caller has no right to it.
    private func admitted(
        _ call: ServiceCall, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> Question {
        try await answering.judge(identified(call, request, context)).question
    }

    /// Returns the whole body, or throws if it is too large. On the network, `BodyDeadline` limits its time.
    static func collect(_ body: RequestBody, limit: Int, what: String) async throws(ProblemAnswer) -> [UInt8] {
        var bytes: [UInt8] = []
        do {
            for try await piece in body {
                guard bytes.count + piece.readableBytes <= limit else {
                    throw ProblemAnswer.tooLarge(what, limit: limit)
                }
                bytes.append(contentsOf: piece.readableBytesView)
            }
        } catch let problem as ProblemAnswer {
            throw problem
        } catch {
            throw .endedEarly
        }
        return bytes
    }
}

extension Response {
    /// Returns the response to a program, with the last day of its token or client certificate if that is near.
    fileprivate func naming(lastDayOf officer: KnownOfficer?) -> Response {
        guard let day = officer?.lastDay, let field = HTTPField.Name(OfficerAnswer.Token.lastDayField) else {
            return self
        }
        var response = self
        response.headers[field] = day
        return response
    }

    /// - Parameter allowed: methods of the path if the request had another one; otherwise empty.
    init(_ reply: Reply, allowed: [String] = []) {
        // Answers can contain personal data, so no cache may store them.
        var headers: HTTPFields = [.contentType: reply.contentType, .cacheControl: "no-store"]
        if !allowed.isEmpty {
            headers[.allow] = (allowed + (allowed.contains("GET") ? ["HEAD"] : [])).joined(separator: ", ")
        }
        if let names = reply.unreadable, let field = HTTPField.Name(Contract.Operation.unreadableField) {
            headers[field] = names
        }
        let isPartial = reply.isIncomplete || reply.isRebuilding || reply.unreadable != nil
        if isPartial, let field = HTTPField.Name(Contract.Operation.incompleteField) {
            headers[field] = reply.isRebuilding ? Contract.Operation.rebuildingMark : "unread-records"
        }
        if reply.blockCount > 0, let field = HTTPField.Name(Contract.Operation.blocksField) {
            headers[field] = String(reply.blockCount)
        }
        if let cursor = reply.cursor, let field = HTTPField.Name(ListPage.nextField) { headers[field] = cursor }
        if reply.uncompared > 0, let field = HTTPField.Name(ListPage.uncomparedField) {
            headers[field] = String(reply.uncompared)
        }
        if let total = reply.total, let field = HTTPField.Name(ListPage.totalField) { headers[field] = String(total) }
        if reply.status == 401 { headers[.wwwAuthenticate] = "Bearer" }
        // Every cause of status 503 ends by itself, so the client can repeat the request.
        if reply.status == 503 { headers[.retryAfter] = "1" }
        self.init(
            status: .init(code: reply.status), headers: headers,
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: reply.body)))
    }
}
