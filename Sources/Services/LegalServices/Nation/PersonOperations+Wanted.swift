import Admin
import CentreState
import Contract
import Law
import NodeBase
import StoreBase

/// Wanted checks that return only the verdict and the notices.
extension PersonOperations {
    var wantedChecks: WantedChecks { WantedChecks(persons: self) }

    func addWantedChecks(to handlers: inout Handlers) {
        handlers[.checkWanted] = national { call throws(NodeError) in
            let (request, phrase): (PersonFindRequest, _) = (try call.request(), try phrasing(for: call))
            var caller = call.caller
            (caller.basis, caller.purpose) = (request.basis, request.purpose)
            let (results, freshness) = try await wantedChecks.check([try SubjectQuery(request)], for: caller)
            return .value(WantedCheckAnswer(wanted: phrase(try results[0].get().answer), freshness: freshness))
        }
        handlers[.checkWantedList] = national { call throws(NodeError) in .value(try await checkList(call)) }
    }

    private func checkList(_ call: ServiceCall) async throws(NodeError) -> WantedListAnswer {
        let (request, phrase): (WantedListRequest, _) = (try call.request(), try phrasing(for: call))
        guard (1...WantedListRequest.maxRows).contains(request.rows.count) else {
            throw NodeError(
                .invalid, "A list must have 1 to \(WantedListRequest.maxRows) rows. There was no search.",
                remedy: "Send a longer list in several requests.", field: "rows")
        }
        var caller = call.caller
        (caller.basis, caller.purpose) = (request.basis, request.purpose)
        var rows = request.rows.map { _ in WantedListAnswer.Row() }
        var queries: [(row: Int, query: SubjectQuery)] = []
        for (row, request) in request.requests.enumerated() {
            do throws(NodeError) {
                let query = try SubjectQuery(request)
                // A row that the audit log cannot store would withhold the results of all.
                try AuditLogWords.check(query.words, "The row", field: "rows")
                queries.append((row, query))
            } catch {
                if ["basis", "purpose"].contains(error.field) { throw error }
                rows[row].refusal = error.problem
            }
        }
        let (results, freshness) = try await wantedChecks.check(queries.map(\.query), for: caller)
        for (row, result) in zip(queries.map(\.row), results) {
            switch result {
            case .success(let verdict): rows[row].wanted = phrase(verdict.answer)
            case .failure(let error): rows[row].refusal = error.problem
            }
        }
        return WantedListAnswer(rows: rows, freshness: freshness)
    }

    /// Returns a function that adds the texts to a verdict, in the language of the call.
    private func phrasing(for call: ServiceCall) throws(NodeError) -> @Sendable (WantedAnswer) -> WantedAnswer {
        let words = WantedWords(law.catalogue, try call.language(), on: SystemClock.today)
        let isLanguageNamed = call.query["language"] != nil
        return { words.phrased($0, withSearches: isLanguageNamed) }
    }
}
