import Contract
import Law
@testable import NodeBase

/// Answers about one proceeding with fixed values, after reading the call as a node does.
extension FakeNode {
    static let proceeding = ProceedingAnswer(
        line: ProceedingListAnswer.Line(
            number: nil, provisional: "KZ-75/2026/RQ-1/000007-P", kind: "RQ-1", proceeding: "REQUEST",
            name: "Request for figures", state: "EXTENDED", stateName: "term extended", until: "2026-03-24",
            term: "open", isForked: false),
        law: "Order 25 paras 4-8", isClosed: false,
        steps: [
            .init(
                number: "KZ-75/2026/RQ-2/000003-P", state: "EXTENDED", stateName: "term extended", day: "2026-03-03",
                standing: "counted")
        ],
        grounds: [.init(code: "SR-07", name: "no period (Order 25, 8)")],
        next: [
            .init(
                state: "REFUSED", stateName: "refused", kind: "RQ-2", field: "outcome", roles: ["analyst"],
                place: "holder", needsSecondOfficer: false)
        ])

    static let check = ProceedingCheckAnswer(
        number: "2026/00000007", name: "Inspection", stateName: "registered", since: "2026-03-03",
        cards: [.init(name: "Act", day: "2026-03-02", facts: [.init(path: "body", label: "Body", value: "<City>")])])

    /// Returns the proceeding on each page that asks neither for late ones nor for another kind.
    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        let line = Self.proceeding.line
        let isAsked = !filter.isLate && (filter.codes ?? [line.proceeding]).contains(line.proceeding)
        return ProceedingListAnswer(proceedings: isAsked ? [line] : [], next: filter.after)
    }

    func proceeding(
        _ number: String, language: Language, caller: Caller
    ) async throws(NodeError) -> ProceedingAnswer {
        guard number == Self.proceeding.line.provisional else {
            throw NodeError(.notFound, "\(number) takes part in no proceeding.", field: "number")
        }
        return Self.proceeding
    }

    func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) {}

    func clearValues(of numbers: [String], for caller: Caller) -> [JSONValue] {
        numbers.map { .members(["letter_no": .string($0)]) }
    }

    func descriptions(of numbers: [String], caller: Caller) -> [RecordDescriptionAnswer] {
        numbers.map { RecordDescriptionAnswer(number: $0, about: .members(["name": .string(caller.purpose)])) }
    }

    func openProceeding(_ call: ServiceCall) -> SubmissionOutcome {
        .registered(number: Self.proceeding.line.provisional)
    }

    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        let request: StepRequest = try call.request()
        let number = "KZ-75/2026/RQ-2/000004-P"
        return request.after == nil ? .registered(number: number) : .repeated(number: number)
    }

    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        LetterAnswer(text: "\(number), \(language.rawValue), \(caller.basis)")
    }

    func release(_ call: ServiceCall) throws(NodeError) -> ReleaseAnswer {
        let request: ReleaseRequest = try call.request()
        return ReleaseAnswer(text: request.purpose, position: 12, content: .null)
    }
}
