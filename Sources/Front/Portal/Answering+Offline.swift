import Contract
import NodeBase

extension Answering {
    /// Returns the centre's reply, and the problem if the centre is unavailable.
    func forwardRead(_ question: Question) async -> (reply: Reply, outage: ProblemAnswer?) {
        let reply: Reply
        do throws(ProblemAnswer) { reply = try await forward(question) } catch { reply = .problem(error) }
        var problem = (502...504).contains(reply.status) ? try? ProblemAnswer(json: reply.json()) : nil
        problem?.isDefinite = true
        return (reply, problem)
    }

    /// Answers a local query, or forwards a national one. A national query never gets a local result.
    func query(_ question: Question) async throws(ProblemAnswer) -> Reply {
        if (try? JSONReader.read(question.call.body))?["local"] == .bool(true) { return try await answerHere(question) }
        let (reply, outage) = await forwardRead(question)
        guard var problem = outage else { return reply }
        if let request: QueryRequest = try? question.call.request(), request.nationalMember == nil {
            problem.remedy = NodeError.offersLocalQuery.problem.remedy
        }
        return .problem(problem)
    }

    /// Forwards a person query. If the centre is unavailable, the query fails with the territory's own cards attached.
    func findPersons(_ question: Question) async -> Reply {
        let (reply, outage) = await forwardRead(question)
        guard var problem = outage else { return reply }
        do throws(NodeError) {
            problem = await withOwnCards(problem, for: try question.call.request(), question.call.caller)
        } catch {
            problem.remedy = error.sentence
        }
        return marked(.problem(problem), for: [problem])
    }

    /// Forwards a list of wanted checks. If the centre is unavailable, each row fails like a single query.
    func checkList(_ question: Question) async -> Reply {
        let (reply, outage) = await forwardRead(question)
        guard let outage else { return reply }
        guard let list: WantedListRequest = try? question.call.request(), list.basis.isReason, list.purpose.isReason,
            (1...WantedListRequest.maxRows).contains(list.rows.count)
        else { return .problem(outage) }
        var problems: [ProblemAnswer] = []
        for query in list.requests { problems.append(await withOwnCards(outage, for: query, question.call.caller)) }
        let rows = problems.map { problem in
            var row = WantedListAnswer.Row(refusal: problem)
            row.local = problem.local
            row.refusal?.local = nil
            return row
        }
        return marked(.json(WantedListAnswer(rows: rows, freshness: [])), for: problems)
    }

    private func withOwnCards(
        _ outage: ProblemAnswer, for query: PersonFindRequest, _ caller: Caller
    ) async -> ProblemAnswer {
        var problem = outage
        do throws(NodeError) {
            var call = ServiceCall(.searchRecords, body: RecordSearchRequest(query).bytes, caller: caller)
            (call.caller.basis, call.caller.purpose) = (query.basis, query.purpose)
            guard query.basis.isReason, query.purpose.isReason else {
                throw NodeError(.forbidden, "A query for personal data needs a basis and a purpose. Nothing was shown.")
            }
            let local = try await handlers.answerSkippingDamage(call).answer
            if case .value(let cards) = local { problem.local = cards as? RecordListAnswer }
            // A centre that answers with its own reason, such as a drain, is connected.
            if problem.code != NodeError.Code.starting.rawValue {
                problem.detail = NodeError.registersNotAsked.sentence
            }
        } catch {
            problem.remedy = error.sentence
        }
        return problem
    }

    /// Adds to a reply what the territory's own cards can lack.
    private func marked(_ reply: Reply, for problems: [ProblemAnswer]) -> Reply {
        var reply = reply
        let names = Set(problems.flatMap { $0.local?.unreadable ?? [] }).sorted()
        if !names.isEmpty { reply.unreadable = names.prefix(100).joined(separator: ", ") }
        reply.isRebuilding = node.condition.lacksRecords
        return reply
    }
}

extension NodeError {
    fileprivate static let offersLocalQuery = NodeError(
        .noLine, "Nothing was counted.",
        remedy: "Repeat the query later, or count this office's own cards now with a local query (--local).")
    fileprivate static let registersNotAsked = NodeError(
        .noLine, "There is no connection to the centre, so the national registers were not asked.")
}
