import Contract
import Law
import Records
import Storage

/// Proceedings of the nation. The centre holds every card.
extension CentreService {
    var judgingNode: StepJudgement.Node { .centre }

    func record(of document: RecordID) throws(NodeError) -> ReadRecord? {
        try NodeError.translated(store.records.find(document))
            .flatMap(recordQueries.read)
    }

    func record(numbered number: String) throws(NodeError) -> ReadRecord? {
        try NodeError.translated(store.records.find(number)).flatMap(recordQueries.read)
    }

    func named(_ record: ReadRecord) -> ReadRecord {
        guard store.records.hasSharedNames, let author = record.documents.first?.at.author else { return record }
        func name(_ document: String, _ sender: String) -> String {
            store.records.document(document, of: sender, in: author)
        }
        func named(_ write: Write) -> Write {
            guard record.kind.field(write.field)?.namesRecord == true, case .text(let text)? = write.value,
                let slash = text.lastIndex(of: "/")
            else { return write }
            var write = write
            let sender = String(text[..<slash])
            write.value = .text(sender + "/" + name(String(text[slash...].dropFirst()), sender))
            return write
        }
        var record = record
        record.documents = record.documents.map { document in
            var document = document
            document.entry.document = name(document.entry.document, document.entry.sender)
            document.entry.writes = document.entry.writes.map(named)
            for place in document.opened.indices {
                document.opened[place].writes = document.opened[place].writes.map(named)
            }
            return document
        }
        return record
    }

    func records(kind: String, path: String, text: String) throws(NodeError) -> [ReadRecord] {
        try NodeError.translated(store.records.records(kind: kind, path: path, text: text, limit: 1_024)).compactMap(
            recordQueries.read)
    }

    func numberIfRepeated(_ document: CheckedDocument) throws(NodeError) -> String? {
        let identity = Drafter.identity(sender: document.sender, document: document.document)
        // Hidden data were sent, too.
        guard let record = try record(of: identity)?.unrestricted,
            let before = record.documents.first(where: {
                $0.entry.sender == document.sender && $0.entry.document == document.document
            })
        else { return nil }
        return try isRepeat(document, of: before) ? record.provisional(of: before) : nil
    }

    // MARK: Answers

    private var today: Day { SystemClock.today }

    func proceedings(_ filter: ProceedingFilter) async throws(NodeError) -> ProceedingListAnswer {
        guard filter.reach == .nation else { return ProceedingListAnswer(proceedings: [], next: nil) }
        let place = try filter.after.map { text throws(NodeError) in
            let parts = text.split(separator: "-").compactMap { Int64($0) }
            guard parts.count == 2 else { throw .wrongPlace(text) }
            return CentreProceedings.Place(until: parts[0], anchor: parts[1])
        }
        let lines = try NodeError.translated(
            store.proceedings.open(
                codes: filter.codes, lateOn: filter.isLate ? today : nil, after: place, limit: filter.limit))
        let rendering = ProceedingRendering(language: filter.language, today: today)
        var found: [ProceedingListAnswer.Line] = []
        for line in lines {
            let stored = try NodeError.translated(store.records.record(at: line.anchor))
            guard let record = stored.flatMap(recordQueries.read), let one = try proceeding(openedBy: record) else {
                continue
            }
            found.append(rendering.line(one))
        }
        let last = lines.count < filter.limit ? nil : lines.last
        return ProceedingListAnswer(
            proceedings: found,
            next: last.map { "\($0.until.map { Int64($0.number) } ?? CentreProceedings.endless)-\($0.anchor)" })
    }

    func proceeding(
        _ number: String, language: Language, caller: Caller
    ) async throws(NodeError) -> ProceedingAnswer {
        let found = try await openProceeding(number, caller)
        var answer = ProceedingRendering(language: language, today: today).proceeding(found)
        answer.facts = found.facts(for: caller, rendering)
        return answer
    }

    func openProceeding(_ number: String, _ caller: Caller) async throws(NodeError) -> FoundProceeding {
        let record = try await recordQueries.found(number, caller).record
        guard let found = try proceeding(of: record) else { throw .noProceeding(number) }
        return found
    }

    func letter(_ number: String, language: Language, caller: Caller) async throws(NodeError) -> LetterAnswer {
        let found = try await openProceeding(number, caller)
        try found.requireDecided(by: caller)
        let opening = try await recordQueries.shown(found.number(of: found.state.opening), as: "letter.show", caller)
        let step = found.record(of: found.state.last)
        return LetterAnswer(
            text: try ProceedingRendering(language: language, today: today)
                .letter(found, step: step, opening: opening, from: law.current.officers.officer(of: step), for: caller))
    }

    // MARK: Steps

    func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        let (document, found) = try await stepDocument(call)
        if let role = call.caller.role ?? (call.caller.sender == nil ? .operator : nil),
            try found.needsSecondOfficer(for: document, in: catalogue)
        {
            // No officer is asked about a step that is not possible.
            let (problems, facts) = try judged(document, in: found, call.caller)
            guard problems.isEmpty else { return .refused(problems) }
            var shown = call
            shown.names.merge(facts) { own, _ in own }
            try await approvals.requireSecondOfficer(for: shown, role: role)
        }
        return try await take(document, kind: nil, caller: call.caller)
    }

    func unmetNeed(
        of step: CheckedDocument, in found: FoundProceeding, by judgement: StepJudgement
    ) throws(NodeError) -> Problem? {
        try StepNeeds(centre: self, found: found, today: today).problem(of: step, by: judgement)
    }

    /// Judges a step without taking it. Returns its problems, and the facts on which it rests.
    private func judged(
        _ document: [UInt8], in found: FoundProceeding, _ caller: Caller
    ) throws(NodeError) -> (problems: [Problem], facts: [String: String]) {
        let now = now()
        let checked = drafters.using { drafter in
            document.withUnsafeBufferPointer {
                drafter.check($0, kind: nil, sender: caller.sender, receivedMilliseconds: now)
            }
        }
        switch checked {
        case .failure(let refusal): return (refusal.problems, [:])
        case .success(let step):
            let judgement = found.judgement(of: caller.stepRole, at: judgingNode, today: today)
            if let problem = try problem(of: step, in: found, by: judgement) { return ([problem], [:]) }
            let needs = judgement.needs(of: Values(step.values), kind: step.kind)
            return ([], try StepNeeds(centre: self, found: found, today: today).facts(behind: needs))
        }
    }

    /// Cancels a record, unless an earlier decision would then count again without its second officer.
    func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let record = try await amendment(of: number, caller).record
        if let problem = try problemOfCancellation(record) { return .refused([problem]) }
        let service: any DocumentService = self
        return try await service.cancel(number: number, reason: reason, caller: caller)
    }

    private func stepDocument(_ call: ServiceCall) async throws(NodeError) -> ([UInt8], FoundProceeding) {
        let request: StepRequest = try call.request()
        let found = try await openProceeding(call.name("number"), call.caller)
        try found.requireLast(request.after)
        let document = StepDocument(
            found: found, request: try ClaimActs(centre: self, claim: found).completed(request),
            body: AuthorName.centre.place, officer: call.caller.officer, today: today)
        return (try document.bytes(), found)
    }

    /// Registers a step to which a second officer has agreed.
    func takeApprovedStep(_ call: ServiceCall) async throws(NodeError) -> Answer {
        switch try await take(stepDocument(call).0, kind: nil, caller: call.caller) {
        case .registered(let number, _), .repeated(let number):
            return .value(AcknowledgementAnswer(number: number, isRepeat: false))
        case .refused(let problems):
            throw NodeError(
                .refused, Sentence(problems.map(\.message.en).joined(separator: " ")),
                remedy: Sentence(problems.first?.remedy.en ?? ""))
        case .sound: preconditionFailure("a step was checked and not registered")
        }
    }
}

extension FoundProceeding {
    /// Returns true if the step in a document needs the consent of a second officer.
    func needsSecondOfficer(for document: [UInt8], in catalogue: Catalogue) throws(NodeError) -> Bool {
        let needing = state.nextSteps(in: edition).filter(\.step.needsSecondOfficer)
        guard !needing.isEmpty, let fields = try? JSONFields(JSONReader.read(document)) else { return false }
        return needing.contains { next in
            guard let path = next.field.flatMap({ edition.kind(next.step.kind)?.field($0)?.path }) else { return true }
            return fields.value(path) == .string(next.state.code)
        }
    }
}
