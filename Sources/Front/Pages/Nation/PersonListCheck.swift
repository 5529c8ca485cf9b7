package import Contract
package import Law
package import Sheets

/// Wanted check of all rows of a list, for the command and the page. The caller sends the requests.
package struct PersonListCheck: Sendable {
    package struct Result: Sendable {
        package let row: PersonRow
        /// Facts of the last question. A fact that the centre has refused is missing.
        package fileprivate(set) var facts: [PersonRow.Fact: String]
        fileprivate var verdict: WantedAnswer?
        /// First reason for which the centre has not checked the whole row.
        package fileprivate(set) var refusal: ProblemAnswer?
        /// Matching cards of an offline territory.
        package fileprivate(set) var local: RecordListAnswer?

        /// True if every fact of the row was compared.
        package var isChecked: Bool { verdict != nil && refusal == nil && row.faults.isEmpty }

        /// The verdict. Of a row that was checked in part, only a hit counts.
        package var wanted: WantedAnswer? {
            verdict.flatMap { isChecked || ![.noOpenSearch, .unknown].contains($0.state) ? $0 : nil }
        }

        package var factsJSON: JSONValue {
            .object(
                PersonRow.Fact.allCases.compactMap { fact in facts[fact].map { .init(fact.rawValue, .string($0)) } })
        }
    }

    /// One result for each row, in the order of the list.
    package private(set) var results: [Result]
    package private(set) var freshness: [FreshnessAnswer] = []
    /// Failure that concerns the whole list, such as a lost connection to the centre.
    package private(set) var failure: ProblemAnswer?
    package private(set) var hasResponse = false
    /// Places in `results` that wait for a response. The next request has the first ones.
    private var waiting: [Int]
    private let batch: Int
    private let basis: String
    private let purpose: String

    /// - Parameter batch: largest number of rows in one request.
    package init(_ rows: [PersonRow], basis: String, purpose: String, batch: Int = WantedListRequest.maxRows) {
        self.batch = batch
        results = rows.map { Result(row: $0, facts: $0.facts) }
        waiting = rows.indices.filter { rows[$0].canBeAsked }
        (self.basis, self.purpose) = (basis, purpose)
    }

    /// Place in `results` of the first row of the next request.
    package var nextPlace: Int? { waiting.first }

    /// Returns nil when the check has ended. Otherwise `add` or `stop` must follow.
    package func nextRequest() -> WantedListRequest? {
        let rows = waiting.prefix(batch).map {
            WantedListRequest.Row(PersonFindRequest(results[$0].facts, basis: basis, purpose: purpose))
        }
        return rows.isEmpty ? nil : WantedListRequest(rows: rows, basis: basis, purpose: purpose)
    }

    /// Takes the response to the last request.
    package mutating func add(_ answer: WantedListAnswer) {
        let asked = Array(waiting.prefix(batch))
        guard answer.rows.count == asked.count, answer.rows.allSatisfy({ $0.wanted != nil || $0.refusal != nil }) else {
            return stop(for: .unreadable(.checkWantedList, ContractError("A row has no result.")))
        }
        waiting.removeFirst(asked.count)
        if !hasResponse { (freshness, hasResponse) = (answer.freshness, true) }
        for (place, row) in zip(asked, answer.rows) {
            (results[place].verdict, results[place].local) = (row.wanted, row.local)
            guard let refusal = row.refusal else { continue }
            results[place].refusal = results[place].refusal ?? refusal
            if refusal.code == "invalid" {
                askAgain(place, without: refusal.field)
            } else if refusal.code != "damaged" {
                failure = refusal
            }
        }
        // An offline territory responds at once. After a timeout, each further request would wait as long.
        if let failure, failure.code != "no-line" { stop(for: failure) }
    }

    /// Ends the check. The rows without a response are not checked.
    package mutating func stop(for problem: ProblemAnswer) {
        for place in waiting { results[place].refusal = results[place].refusal ?? problem }
        (waiting, failure) = ([], problem)
    }

    /// The other facts of a refused row can still find a notice. Each round has fewer facts, so the rounds end.
    private mutating func askAgain(_ place: Int, without field: String) {
        var facts = results[place].facts
        if PersonRow.Fact(rawValue: field).flatMap({ facts.removeValue(forKey: $0) }) == nil {
            facts = facts.filter { [.iin, .bin, .document].contains($0.key) }
        }
        let isEnough =
            facts.count > 1 || [.iin, .bin, .document, .organisation].contains { facts[$0] != nil }
            || facts[.surname]?.contains(" ") == true
        guard facts.count < results[place].facts.count, isEnough else { return }
        results[place].facts = facts
        waiting.append(place)
    }

    /// Returns the facts that the label of a row does not show.
    package static func details(_ facts: [PersonRow.Fact: String], besides label: String) -> String {
        let name = [.surname, .name, .patronymic, .organisation].compactMap { facts[$0] }.joined(separator: " ")
        let birth = facts[.birth]?.split(separator: "-").reversed().joined(separator: ".")
        return [name, birth, facts[.document]].compactMap(\.self).filter { !$0.isEmpty && $0 != label }
            .joined(separator: ", ")
    }

    package static let partlyChecked = Labels(
        en: "NOT CHECKED IN FULL", kk: "ТОЛЫҚ ТЕКСЕРІЛМЕДІ", ru: "ПРОВЕРЕНО НЕ ПОЛНОСТЬЮ")
}

extension PersonFindRequest {
    package init(_ facts: [PersonRow.Fact: String], basis: String, purpose: String) {
        self.init(
            iin: facts[.iin], bin: facts[.bin], organisation: facts[.organisation], surname: facts[.surname],
            name: facts[.name], patronymic: facts[.patronymic], birth: facts[.birth], document: facts[.document],
            basis: basis, purpose: purpose)
    }
}
