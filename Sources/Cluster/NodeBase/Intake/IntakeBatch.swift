package import Law
package import Records
package import Roles

/// Contradiction between a document and a record that it refers to.
package struct ReferenceContradiction: Sendable {
    var problem: Problem
    /// True if the document names the record by a number. Programs and files then only get a warning.
    var isByNumber: Bool
    /// True if the problem never refuses a document.
    var isAdvice: Bool

    package init(_ problem: Problem, isByNumber: Bool = false, isAdvice: Bool = false) {
        self.isAdvice = isAdvice
        self.problem = problem
        self.isByNumber = isByNumber
    }

    func refuses(isTyped: Bool) -> Bool { !isAdvice && (isTyped || !isByNumber) }
}

extension ReferenceCheck {
    /// Returns the contradictions of an accepted document as warnings, each with what the centre will hold for it.
    func warnings(of contradictions: [ReferenceContradiction]) -> [Problem] {
        let card = versions[0]
        return contradictions.map { contradiction in
            var warning = contradiction.problem
            warning.severity = .warning
            warning.holds =
                card.edition.hold(
                    code: warning.code, path: warning.path, in: card.valuesByField, of: card.kind,
                    received: card.received)?.kind
            return warning
        }
    }
}

/// Consecutive documents on their way to the next turn of the node. A single card is a batch of one.
package struct IntakeBatch {
    enum Line {
        /// The outcome is known without a turn of the node.
        case decided(SubmissionOutcome)
        /// The turn of the node decides about the draft.
        case submitted(kind: String, warnings: [Problem])
    }

    /// Document that refers to other records.
    private struct Referring {
        /// Index of its line.
        var line: Int
        /// Index of its draft.
        var draft: Int
        var check: ReferenceCheck
    }

    private(set) var lines: [Line] = []
    private var drafts: [Draft] = []
    private var referring: [Referring] = []
    /// Identities of the drafts, and the records that they correct.
    private var changed: [RecordID] = []
    /// True if a draft cancels a record, whose id the batch does not know.
    private var cancels = false
    /// True if a draft corrects or cancels a record.
    private(set) var corrects = false

    private let isTyped: Bool

    /// - Parameter isTyped: true for a card from a form of the pages, whose officer can correct a number at once.
    package init(isTyped: Bool = false) { self.isTyped = isTyped }

    /// Documents that refer to other records. The caller compares them with the records before it takes the drafts.
    var references: [CheckedDocument] { referring.flatMap(\.check.versions) }

    mutating func add(_ outcome: SubmissionOutcome) { lines.append(.decided(outcome)) }

    /// Returns true if a draft can change this record, or is this document.
    func mayChange(_ record: RecordID) -> Bool { cancels || changed.contains(record) }

    /// - Parameters:
    ///   - document: amendment that `drafted` was made from; nil for any other document.
    ///   - record: the amended record.
    package mutating func add(
        _ drafted: Drafter.Drafted, correcting document: CheckedDocument? = nil, changing record: RecordID? = nil,
        at store: any DraftStore
    ) throws(NodeError) {
        switch drafted {
        case .draft(let draft, let reference, let warnings):
            changed.append(draft.identity)
            if let record { changed.append(record) }
            corrects = corrects || !draft.act.opens
            cancels = cancels || draft.act == .cancel && record == nil
            if let reference {
                referring.append(Referring(line: lines.count, draft: drafts.count, check: reference))
            }
            lines.append(.submitted(kind: draft.kind, warnings: warnings))
            drafts.append(draft)
        case .refused(let problems):
            if let document { add(try store.outcome(ofRefused: document, problems)) } else { add(.refused(problems)) }
        case .refusedUnlessRepeated(let card, let problem): add(try store.outcome(ofRefused: card, [problem]))
        case .failed(let error): throw NodeError(error)
        }
    }

    /// Refuses documents that contradict records on this node and removes their drafts, or adds warnings.
    ///
    /// - Parameter refutations: those of each document in `references`.
    mutating func refute(_ refutations: [[ReferenceContradiction]], at store: any DraftStore) throws(NodeError) {
        var remaining = refutations[...]
        for refuted in referring.reversed() {
            let found = ReferenceCheck.added(remaining.suffix(refuted.check.versions.count))
            remaining = remaining.dropLast(refuted.check.versions.count)
            if found.isEmpty { continue }
            let errors = found.filter { $0.refuses(isTyped: isTyped) }.map(\.problem)
            if errors.isEmpty, case .submitted(let kind, let warnings) = lines[refuted.line] {
                let added = refuted.check.warnings(of: found)
                lines[refuted.line] = .submitted(kind: kind, warnings: warnings + added)
            } else {
                lines[refuted.line] = .decided(try store.outcome(ofRefused: refuted.check.document, errors))
                drafts.remove(at: refuted.draft)
            }
        }
        referring = []
    }

    /// Returns the drafts for the next turn. The batch does not keep them, because they contain whole documents.
    mutating func takeDrafts() -> [Draft] {
        defer { drafts = [] }
        return drafts
    }

    /// Returns the outcomes of all lines in their order.
    ///
    /// - Parameters:
    ///   - submitted: outcomes of the drafts.
    ///   - numberIfRepeated: returns the number of an earlier document with the same id as this line if both have the
    ///     same content, otherwise nil.
    package func outcomes(
        of submitted: [SubmitOutcome], at store: any DraftStore,
        numberIfRepeated: (Int) throws(NodeError) -> String?
    ) throws(NodeError) -> [SubmissionOutcome] {
        var stored = submitted.makeIterator()
        let unchecked: [Problem] = store.lacksRecords ? [.uncheckedRepeat] : []
        var outcomes: [SubmissionOutcome] = []
        outcomes.reserveCapacity(lines.count)
        for (place, line) in lines.enumerated() {
            switch line {
            case .decided(let outcome): outcomes.append(outcome)
            case .submitted(let kind, let warnings):
                guard let outcome = stored.next() else { throw .stoppedWithDocument }
                switch outcome {
                case .registered(let at, let number):
                    let number = store.provisional(kind: kind, number: number, by: at.author)
                    outcomes.append(.registered(number: number, warnings: warnings + unchecked))
                case .repeated(let at, let number):
                    outcomes.append(.repeated(number: store.provisional(kind: kind, number: number, by: at.author)))
                case .otherContent:
                    let number = try numberIfRepeated(place)
                    outcomes.append(number.map { .repeated(number: $0) } ?? .refused([.otherContent]))
                case .refused(let code, let field):
                    outcomes.append(.refused([Problem(refusal: code, field: field)]))
                case .unreadable(let cause): outcomes.append(.refused([.exceedsEntry(cause)]))
                case .unavailable(let why): throw NodeError(why)
                }
            }
        }
        return outcomes
    }
}
