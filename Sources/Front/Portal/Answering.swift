import Contract
package import NodeBase

/// Answers requests from HTTP, from web pages or from another node. `Upload` answers streams of documents.
package struct Answering: Sendable {
    let node: any NodeService
    /// Code of this node's territory; nil at the centre. It stays while the node runs, so no request asks for it again.
    let territory: String?
    let handlers: Handlers
    let certificate = GivenCertificate()
    let forwardedClients = ForwardedClients()

    package init(node: any NodeService) {
        self.node = node
        territory = if case .territory(let code) = node.identity.role { code } else { nil }
        handlers = node.handlers
    }

    /// Answers a request here, or forwards it to the centre or its leader.
    ///
    /// - Parameter isForwarded: true if another node has forwarded the request. It is then not forwarded again.
    package func answer(_ question: Question, isForwarded: Bool = false) async -> Reply {
        let question = question.withBasisOfQuery
        do throws(ProblemAnswer) {
            try await asked { () async throws(NodeError) in try question.call.caller.requireJournalable() }
            let admitted = try await judge(question)
            return await QuestionThreads.answer(question.call.operation) {
                await answer(admitted, isForwarded: isForwarded)
            }
        } catch {
            return .problem(error)
        }
    }

    private func answer(_ admitted: Admitted, isForwarded: Bool) async -> Reply {
        let question = admitted.question
        let row = question.row
        do throws(ProblemAnswer) {
            try requireCurrentOfficer(of: question, isForwarded: isForwarded)
            if question.call.operation == .listApprovals, let number = question.call.query["describe"] {
                return try await describeRequest(number, for: question)
            }
            if question.call.operation == .exportRecords {
                // A follower has checked its own socket before it forwards the request.
                let isLocal = isForwarded ? question.call.caller.territory == nil : question.isOperator
                guard isLocal else { throw NodeError.exportOverNetwork.problem }
            }
            if row.takesBasisInQuery { try await requireBasis(question.call) }
            if row.traits.contains(.prefersLeader), !isForwarded, await node.asksLeader() {
                do throws(ProblemAnswer) { return try await forward(question) } catch {}
            }
            if !row.traits.contains(.needsNoLeader), await node.asksLeader() {
                guard !isForwarded else { throw NodeError.movedLead.problem }
                if let reply = await answerAtFollower(question) { return reply }
                return try await forwardToLeader(admitted)
            }
            if !isTerritory, !isForwarded, question.call.operation == .feedFacts {
                return try await answerFeed(question)
            }
            if isTerritory, question.call.operation == .checkWantedList { return await checkList(question) }
            if isTerritory, row.traits.contains(.fallsBackToOwnCards) { return await findPersons(question) }
            // The local mode of a posted query is in its body. That of the findings is a parameter, and is read below.
            if isTerritory, row.traits.contains(.hasLocalMode), row.method == .post { return try await query(question) }
            if isTerritory, question.call.operation == .listLimitations {
                // Only the centre knows whether another office has ended a search.
                let (reply, outage) = await forwardRead(question)
                let isSignedInOffline = reply.status == 401 && question.officer.map { $0.pass == nil } == true
                if outage == nil, !isSignedInOffline { return reply }
            }
            let isHeld = question.call.operation == .listFindings && question.call.query["held"] == "true"
            if row.scope == .centre, isTerritory, !isHeld { return try await forward(question) }
            if let reply = try await answerForOfficer(question) { return reply }
            // A starting node can have applied its recovery during the wait for a leader.
            try requireCurrentOfficer(of: question, isForwarded: isForwarded)
            if let reply = try await answerIfRepeated(question) { return reply }
            try await requireSecondOfficer(for: admitted)
            return try await answerWhilePermitted(admitted)
        } catch {
            var problem = error
            if question.call.operation.isRead { problem.isDefinite = true }
            var reply = Reply.problem(problem)
            reply.isRebuilding = problem.status == 404 && isRebuilding(for: question)
            return reply
        }
    }

    var isTerritory: Bool { territory != nil }

    private func isRebuilding(for question: Question) -> Bool {
        isTerritory && !question.call.operation.has(.needsNoRecords) && node.condition.lacksRecords
    }

    /// Throws if a query for personal data has no basis or purpose, and a decision of the centre requires them.
    func requireBasis(_ call: ServiceCall) async throws(ProblemAnswer) {
        let given = [("basis", call.caller.basis), ("purpose", call.caller.purpose)]
        guard let missing = given.first(where: { !$0.1.isReason })?.0,
            !node.answersLooksWithoutBasis
        else { return }
        throw NodeError(
            .forbidden, "A query for personal data needs a basis and a purpose. Nothing was shown.",
            remedy: "Add --basis and --purpose. The audit log stores them.", field: missing
        ).problem
    }

    func asked<Value>(
        _ ask: () async throws(NodeError) -> Value
    ) async throws(ProblemAnswer) -> Value {
        do throws(NodeError) { return try await ask() } catch { throw error.problem }
    }

    // MARK: This node

    /// Answers an admitted request from this node. If a territory does not have the record, the centre is asked.
    func answerHere(_ question: Question) async throws(ProblemAnswer) -> Reply {
        do throws(NodeError) {
            let (answer, unreadable) = try await handlers.answerSkippingDamage(question.call)
            var reply = Reply(
                await completed(answer, question), status: question.row.status, copies: node.condition.copies)
            reply.isIncomplete = !question.call.operation.has(.needsNoRecords) && node.hasUnreadRecords
            reply.isRebuilding = isRebuilding(for: question)
            if !unreadable.isEmpty { reply.unreadable = unreadable.joined(separator: ", ") }
            return reply
        } catch {
            guard error.code == .notFound, question.row.traits.contains(.isAlsoAtCentre), isTerritory else {
                throw error.problem
            }
            return try await forward(question, notFoundHere: error)
        }
    }

    /// Answers a change that is in effect already, so that it is not stored for a second officer.
    private func answerIfRepeated(_ question: Question) async throws(ProblemAnswer) -> Reply? {
        guard question.row.effect != .reads else { return nil }
        let answer = try await asked { () async throws(NodeError) in try await handlers.repeats.answer(question.call) }
        return answer.map { Reply($0, status: question.row.status, copies: nil) }
    }

    /// Adds to an answer what only the HTTP server or the centre knows.
    private func completed(_ answer: Answer, _ question: Question) async -> Answer {
        guard case .value(let value) = answer else { return answer }
        if let status = value as? NodeStatusAnswer { return .value(certificate.completing(status)) }
        if let check = value as? ClusterCheckAnswer { return .value(certificate.completing(check)) }
        if !isTerritory, let desk = value as? DeskAnswer { return .value(certificate.completing(desk)) }
        guard isTerritory else { return answer }
        if var desk = value as? DeskAnswer {
            let counted = Set(desk.lines.map(\.work))
            let others = await centreAnswer(to: question, as: DeskAnswer.self)?.lines ?? []
            desk.lines += others.filter { !counted.contains($0.work) }
            return .value(desk)
        }
        guard var own = value as? OwnTerritoryAnswer else { return answer }
        own.owed = await centreAnswer(to: question, as: OwnTerritoryAnswer.self)?.owed
        return .value(own)
    }

    /// Returns the state of the line of this node's territory; nil at the centre.
    func ownTerritory() async -> OwnTerritoryAnswer? {
        let call = ServiceCall(.showTerritory, caller: Caller(officer: ""))
        guard isTerritory, case .value(let value)? = try? await handlers.answer(call) else { return nil }
        return value as? OwnTerritoryAnswer
    }

    // MARK: Other nodes

    func forward(_ question: Question) async throws(ProblemAnswer) -> Reply {
        let answer = try await asked { () async throws(NodeError) in
            try await send(question)
        }
        guard let reply = Forwarding.reply(answer) else {
            throw NodeError(.inner, "The centre's answer could not be read.", remedy: "Compare the versions.").problem
        }
        return reply
    }

    /// Asks the centre for a record that this territory does not have. Without a line, the record is not found.
    private func forward(
        _ question: Question, notFoundHere error: NodeError
    ) async throws(ProblemAnswer) -> Reply {
        do throws(ProblemAnswer) {
            return try await forward(question)
        } catch let line {
            guard line.code == NodeError.Code.noLine.rawValue else { throw line }
            var problem = error.problem
            problem.remedy =
                "There is no connection to the centre, which may have it. Try again when the connection is back."
            throw problem
        }
    }

    /// Asks the centre for what a territory cannot know. Returns nil if there is no line, or if the centre cannot
    /// answer.
    private func centreAnswer<Value: ContractValue>(to question: Question, as type: Value.Type) async -> Value? {
        guard let reply = try? await forward(question), reply.status == 200, let json = try? reply.json() else {
            return nil
        }
        return try? Value(json: json)
    }
}

extension NodeError {
    fileprivate static let exportOverNetwork = NodeError(
        .refused, "Records are not exported over the network.",
        remedy: "Run the command with --data on the machine of a centre node.")

    static let movedLead = NodeError(
        .noLeader, "The centre's leader changed during the query, so there is no answer.",
        remedy: "Repeat the query.")
}
