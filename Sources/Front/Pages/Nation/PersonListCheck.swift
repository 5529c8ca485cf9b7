package import Contract
package import Law
package import Sheets

/// Wanted check of all rows of a list, for the command and the page. The caller sends the requests.
package struct PersonListCheck: Sendable {
    package struct Result: Sendable {
        package let row: PersonRow
        /// Facts of the row. A fact that the centre has refused is missing.
        package fileprivate(set) var facts: [PersonRow.Fact: String]
        fileprivate var verdict: WantedAnswer?
        /// First reason for which the centre has not checked the whole row.
        package fileprivate(set) var refusal: ProblemAnswer?
        /// Matching cards of an offline territory.
        package fileprivate(set) var local: RecordListAnswer?
        /// Questions of this row that have no response yet.
        fileprivate var pending = 0

        /// True if every fact of the row was compared.
        package var isChecked: Bool { verdict != nil && pending == 0 && refusal == nil && row.faults.isEmpty }

        /// The verdict. Of a row that was checked in part, only a hit counts.
        package var wanted: WantedAnswer? {
            verdict.flatMap { isChecked || ![.noOpenSearch, .unknown].contains($0.state) ? $0 : nil }
        }

        package var factsJSON: JSONValue {
            .object(
                PersonRow.Fact.allCases.compactMap { fact in facts[fact].map { .init(fact.rawValue, .string($0)) } })
        }
    }

    private struct Question: Sendable {
        /// Place of the row in `results`.
        let place: Int
        var facts: [PersonRow.Fact: String]
        var isAlternative = false
    }

    /// Results of all rows, in the order of the list.
    package private(set) var results: [Result]
    package private(set) var freshness: [FreshnessAnswer] = []
    /// Failure that concerns the whole list, such as a lost connection to the centre.
    package private(set) var failure: ProblemAnswer?
    package private(set) var hasResponse = false
    /// Questions that wait for a response. The next request has the first ones.
    private var waiting: ArraySlice<Question> = []
    private let batch: Int
    private let basis: String
    private let purpose: String

    /// - Parameter batch: largest number of questions in one request.
    package init(_ rows: [PersonRow], basis: String, purpose: String, batch: Int = WantedListRequest.maxRows) {
        self.batch = batch
        results = rows.map { Result(row: $0, facts: $0.facts) }
        (self.basis, self.purpose) = (basis, purpose)
        for (place, row) in rows.enumerated() where row.canBeAsked {
            ask(Question(place: place, facts: row.facts))
            for facts in row.alternatives { ask(Question(place: place, facts: facts, isAlternative: true)) }
        }
    }

    /// Place in `results` of the first row of the next request.
    package var nextPlace: Int? { waiting.first?.place }

    /// Returns nil when the check has ended. Otherwise `add` or `stop` must follow.
    package func nextRequest() -> WantedListRequest? {
        let rows = nextQuestions.map {
            WantedListRequest.Row(PersonFindRequest($0.facts, basis: basis, purpose: purpose))
        }
        return rows.isEmpty ? nil : WantedListRequest(rows: rows, basis: basis, purpose: purpose)
    }

    /// Takes the response to the last request.
    package mutating func add(_ answer: WantedListAnswer) {
        let asked = Array(nextQuestions)
        guard answer.rows.count == asked.count, answer.rows.allSatisfy({ $0.wanted != nil || $0.refusal != nil }) else {
            return stop(for: .unreadable(.checkWantedList, ContractError("A row has no result.")))
        }
        waiting.removeFirst(asked.count)
        if !hasResponse { (freshness, hasResponse) = (answer.freshness, true) }
        for (question, row) in zip(asked, answer.rows) {
            let place = question.place
            results[place].pending -= 1
            if let wanted = row.wanted { results[place].verdict = results[place].verdict?.adding(wanted) ?? wanted }
            if let cards = row.local { results[place].local = results[place].local?.adding(cards) ?? cards }
            guard let refusal = row.refusal else { continue }
            results[place].refusal = results[place].refusal ?? refusal
            if refusal.code == "invalid" {
                askAgain(question, without: refusal.field)
            } else if refusal.code != "damaged" {
                failure = refusal
            }
        }
        // An offline territory responds at once. After a timeout, each further request would wait as long.
        if let failure, failure.code != "no-line" { stop(for: failure) }
    }

    /// Ends the check. The rows without a response are not checked.
    package mutating func stop(for problem: ProblemAnswer) {
        for place in waiting.map(\.place) { results[place].refusal = results[place].refusal ?? problem }
        (waiting, failure) = ([], problem)
    }

    /// The first waiting questions that fit into one request. JSON can write six bytes for one.
    private var nextQuestions: ArraySlice<Question> {
        var room = Limits.wantedListBytes - Limits.requestBytes
        let count = waiting.prefix(batch).prefix { question in
            room -= question.facts.values.reduce(0) { $0 + 20 + 6 * $1.utf8.count }
            return room >= 0
        }.count
        return waiting.prefix(max(count, 1))
    }

    private mutating func ask(_ question: Question) {
        var question = question
        // The centre refuses such a long text for this row, but an oversized request would end the whole check.
        question.facts = question.facts.mapValues {
            $0.utf8.count > 16_384 ? String($0.unicodeScalars.prefix(4_096)) : $0
        }
        results[question.place].pending += 1
        waiting.append(question)
    }

    /// The other facts of a refused row can still find a notice. Each round has fewer facts, so the rounds end.
    private mutating func askAgain(_ question: Question, without field: String) {
        var facts = question.facts
        if PersonRow.Fact(rawValue: field).flatMap({ facts.removeValue(forKey: $0) }) == nil {
            facts = facts.filter { [.iin, .bin, .document].contains($0.key) }
        }
        let isEnough =
            facts.count > 1 || [.iin, .bin, .document, .organisation].contains { facts[$0] != nil }
            || facts[.surname]?.contains(" ") == true
        guard facts.count < question.facts.count, isEnough else { return }
        if !question.isAlternative { results[question.place].facts = facts }
        ask(Question(place: question.place, facts: facts, isAlternative: question.isAlternative))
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

extension WantedAnswer {
    /// Returns the more urgent of two verdicts on one person, with the searches of both.
    fileprivate func adding(_ other: WantedAnswer) -> WantedAnswer {
        func rank(_ state: State) -> Int { State.allCases.firstIndex(of: state) ?? 0 }
        var (first, second) = rank(other.state) < rank(state) ? (other, self) : (self, other)
        // The text of a verdict describes its first search, so a verdict with searches leads.
        if first.searches.isEmpty, !second.searches.isEmpty { swap(&first, &second) }
        let shown = Set(first.searches.map(\.entry.number))
        first.searches += second.searches.filter { !shown.contains($0.entry.number) }
        first.gaps += second.gaps.filter { !first.gaps.contains($0) }
        first.conflicts += second.conflicts.filter { !first.conflicts.contains($0) }
        (first.isArmed, first.leftOut) = (first.isArmed || second.isArmed, max(first.leftOut, second.leftOut))
        return first
    }
}

extension RecordListAnswer {
    fileprivate func adding(_ other: RecordListAnswer) -> RecordListAnswer {
        var all = self
        let shown = Set(records.map(\.provisional))
        all.records += other.records.filter { !shown.contains($0.provisional) }
        all.unreadable += other.unreadable.filter { !unreadable.contains($0) }
        all.isPartial = isPartial || other.isPartial
        return all
    }
}

extension PersonFindRequest {
    package init(_ facts: [PersonRow.Fact: String], basis: String, purpose: String) {
        self.init(
            iin: facts[.iin], bin: facts[.bin], organisation: facts[.organisation], surname: facts[.surname],
            name: facts[.name], patronymic: facts[.patronymic], birth: facts[.birth], document: facts[.document],
            basis: basis, purpose: purpose)
    }
}
