import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage

/// Decisions of officials about subjects and records.
extension PersonOperations {
    func addDecisions(to handlers: inout Handlers) {
        handlers[.decidePersons] = national { call throws(NodeError) in
            let request: PersonDecisionRequest = try call.request()
            let decision = PersonDecision(
                first: request.first, second: request.second, isOne: request.decision == "link")
            return .value(try await decide(decision, caller: call.caller.giving(request.basis)))
        }
        handlers[.reviewCandidate] = national { call throws(NodeError) in
            let request: CandidateReviewRequest = try call.request()
            try await review(
                request.first, request.second, isRejected: request.verdict == "rejected",
                caller: call.caller.giving(request.basis))
            return .value(DecisionAnswer())
        }
        handlers[.joinRecords] = national { call throws(NodeError) in
            let request: RecordJoinRequest = try call.request()
            try await join(request.number, request.other, caller: call.caller.giving(request.basis))
            return .value(DecisionAnswer())
        }
        handlers[.sortPersons] = national { call throws(NodeError) in
            let request: PersonSortRequest = try call.request()
            try await sort(request.persons, caller: call.caller.giving(request.basis))
            return .value(DecisionAnswer())
        }
        handlers[.partCards] = national { call throws(NodeError) in
            let request: CardPartRequest = try call.request()
            try await part(request, caller: call.caller.giving(request.basis))
            return .value(DecisionAnswer())
        }
        handlers.repeats[.decidePersons] = { call throws(NodeError) in
            try call.caller.requireNation()
            return try await isInEffect(call.request(), call.caller) ? DecisionAnswer() : nil
        }
        handlers.repeats[.partCards] = { call throws(NodeError) in
            try call.caller.requireNation()
            return try await areParted(as: call.request(), call.caller) ? DecisionAnswer() : nil
        }
        handlers.repeats[.joinRecords] = { call throws(NodeError) in
            try call.caller.requireNation()
            let request: RecordJoinRequest = try call.request()
            guard ConfirmedNumber(request.number)?.number != ConfirmedNumber(request.other)?.number else { return nil }
            return try serial(request.number) == serial(request.other) ? DecisionAnswer() : nil
        }
    }

    /// Returns true if an official has decided the same about these subjects. Only a trial shows this, because the same
    /// decision can also answer a new question about them.
    private func isInEffect(_ request: PersonDecisionRequest, _ caller: Caller) async throws(NodeError) -> Bool {
        guard request.first != request.second else { return false }
        let bond = SubjectBonds.Bond(SubjectNumber(request.first), SubjectNumber(request.second))
        let act: SubjectAct = request.decision == "link" ? .link(bond) : .unlink(bond)
        switch try await trial([act], caller.giving(request.basis)).first {
        case .refused("linked", _)?: return true
        case .refused("not-linked", _)?:
            // The same code refuses two numbers of one subject.
            return try NodeError.translating { () throws(StorageError) in
                try store.subjects.subject(bond.first).number != store.subjects.subject(bond.second).number
            }
        default: return false
        }
    }

    /// Returns true if all cards are parted as the request asks. For an undo, none of them may be parted.
    private func areParted(as request: CardPartRequest, _ caller: Caller) async throws(NodeError) -> Bool {
        let cards = try request.records.map { text throws(NodeError) in try serial(text) }
        var described: [Set<SubjectNumber>] = []
        for card in cards {
            guard let record = try NodeError.translated(store.records.find(ConfirmedNumber(card).text)) else {
                return false
            }
            described.append(Set(try NodeError.translated(store.records.subjects(of: record.anchor))))
        }
        // Only a parted card can be restored.
        let outcomes = try await trial(cards.map { .restore([$0]) }, caller.giving(request.basis))
        guard !outcomes.isEmpty else { return false }
        guard let subject = request.subject else {
            return outcomes.allSatisfy { if case .refused("no-card", _) = $0 { true } else { false } }
        }
        let act = SubjectAct.part(cards, of: SubjectNumber(subject), to: request.about.map { SubjectNumber($0) })
        // An unknown subject is refused with another code.
        guard outcomes.allSatisfy({ if case .recorded = $0 { true } else { false } }),
            case .refused("no-card", _)? = try await trial([act], caller.giving(request.basis)).first
        else { return false }
        func members(_ number: UInt64) throws(NodeError) -> [SubjectNumber] {
            try NodeError.translated(store.subjects.subject(SubjectNumber(number))).members
        }
        let (former, wanted) = (try members(subject), try request.about.map(members))
        return described.allSatisfy { $0.isDisjoint(with: former) && wanted.map($0.isDisjoint(with:)) != true }
    }

    /// Returns the outcomes that these acts would have. Changes nothing.
    private func trial(_ planned: [SubjectAct], _ caller: Caller) async throws(NodeError) -> [OwnOutcome] {
        let entries = try planned.map { act throws(NodeError) -> OwnAct in
            .access(try acts.access(act.action, act.subjects, at: 0, terms: "", caller))
        }
        return try await acts.dryRun(entries)
    }

    func decide(_ decision: PersonDecision, caller: Caller) async throws(NodeError) -> DecisionAnswer {
        guard decision.first != decision.second else {
            throw NodeError(
                .invalid, "Both numbers name the same subject. Nothing was changed.",
                remedy: "Name two different subjects.", field: "second")
        }
        let bond = SubjectBonds.Bond(SubjectNumber(decision.first), SubjectNumber(decision.second))
        try await act(decision.isOne ? .link(bond) : .unlink(bond), caller)
        let joining = try NodeError.translating { () throws(StorageError) in try store.subjects.bonds(joining: bond) }
        return DecisionAnswer(joinedBy: decision.isOne ? [] : joining.map(SubjectPair.init))
    }

    func candidates(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let (number, caller) = (call.query["number"], call.caller)
        let position = try await acts.confirmedReadIndex(.cards)
        let wanted = try number.map { text throws(NodeError) in try serial(text) }
        let found = try ListCursor.page(
            after: call.cursor(numbers: 3), limit: call.limit(),
            key: { (pair: CentreStore.CandidatePair) in ListCursor(pair.sortKey) },
            read: { cursor, limit throws(NodeError) in
                try NodeError.translated(store.candidates(of: wanted, after: cursor?.numbers, limit: limit))
            }, isVisible: { pair throws(NodeError) in try !isBlocked(pair) })
        // The answer names records, but no subjects.
        try await acts.journal(
            "person.candidates", [], at: position, terms: number ?? "pairs that wait", caller)
        var pairs: [CandidateAnswer] = []
        for pair in found.rows {
            pairs.append(
                CandidateAnswer(
                    sides: zip(pair.numbers, pair.kinds).map { .init(number: ConfirmedNumber($0).text, kind: $1) },
                    likeness: UInt64(max(0, pair.likeness)), day: pair.day.text, isReviewed: pair.verdict != nil))
        }
        return .page(pairs, next: found.next)
    }

    private func isBlocked(_ pair: CentreStore.CandidatePair) throws(NodeError) -> Bool {
        let subjects = try NodeError.translating { () throws(StorageError) in
            var subjects: [SubjectNumber] = []
            for number in pair.numbers {
                let record = try store.records.find(ConfirmedNumber(number).text)
                if let record { subjects += try store.records.subjects(of: record.anchor) }
            }
            return subjects
        }
        return try !blocks(of: subjects).isEmpty
    }

    func review(_ first: String, _ second: String, isRejected: Bool, caller: Caller) async throws(NodeError) {
        try await act(
            .judge(try serial(first), try serial(second), isRejected ? .rejected : .reviewed), caller)
    }

    private func join(_ number: String, _ other: String, caller: Caller) async throws(NodeError) {
        try await act(.join(try serial(number), try serial(other)), caller)
    }

    private func serial(_ text: String) throws(NodeError) -> Serial {
        guard let number = ConfirmedNumber(text) else {
            throw NodeError(
                .invalid, "\(text) is not a confirmed number.", remedy: "Give one like 2026/00000123.", field: "number")
        }
        // The number on a paper can be one that the record had before.
        let present = try NodeError.translating { () throws(StorageError) in try store.records.presentNumber(of: text) }
        return present ?? number.number
    }

    /// Commits an act about subjects. The access entry in the journal is itself the act.
    func act(_ act: SubjectAct, _ caller: Caller) async throws(NodeError) {
        try requireNameless(caller.basis, about: act.subjects)
        let entry = try acts.access(act.action, act.subjects, at: 0, terms: "", caller)
        switch try await acts.commit([.access(entry)])[0] {
        case .recorded: return
        case .refused(let code, let reason):
            if case .join = act, let refusal = NodeError.joinRefusals[code] { throw refusal }
            throw NodeError(.conflict, "Refused: \(reason).", remedy: "See `esep person find`.")
        default:
            throw .unknownAct
        }
    }

    private func requireNameless(_ basis: String, about subjects: [SubjectNumber]) throws(NodeError) {
        let persons = try NodeError.translated(store.subjects.identities(of: Set(subjects)))
        try AuditLogWords.requireNameless([basis], about: persons)
    }

    // MARK: Several persons at once

    /// Decides about every pair of a question, so that it cannot come back in parts.
    ///
    /// - Parameter persons: subjects of each person.
    private func sort(_ persons: [[UInt64]], caller: Caller) async throws(NodeError) {
        let persons = persons.map { $0.map { SubjectNumber($0) } }
        try requireNameless(caller.basis, about: Array(persons.joined()))
        var decisions: [SubjectAct] = []
        for subjects in persons {
            for other in subjects.dropFirst() { decisions.append(.link(SubjectBonds.Bond(subjects[0], other))) }
        }
        // An answer about two persons holds for all their subjects.
        for (place, subjects) in persons.enumerated() {
            for other in persons[(place + 1)...] {
                decisions.append(.unlink(SubjectBonds.Bond(subjects[0], other[0])))
            }
        }
        var entries: [OwnAct] = []
        for decision in decisions {
            entries.append(.access(try acts.access(decision.action, decision.subjects, at: 0, terms: "", caller)))
        }
        for outcome in try await acts.commit(entries) {
            switch outcome {
            // An official can have answered a part of the question before.
            case .recorded, .refused("linked", _), .refused("not-linked", _): continue
            case .refused(_, let reason): throw .partlyRefused(reason)
            default: throw .unknownAct
            }
        }
        for case .unlink(let pair) in decisions {
            let joining = try NodeError.translating { () throws(StorageError) in
                try store.subjects.bonds(joining: pair)
            }
            guard joining.isEmpty else {
                throw .partlyRefused("links to others still join \(pair.first.number) and \(pair.second.number)")
            }
        }
    }

    /// Decides that cards are about somebody else than they say, or takes this back.
    private func part(_ request: CardPartRequest, caller: Caller) async throws(NodeError) {
        let cards = try request.records.map { text throws(NodeError) in try serial(text) }
        guard let subject = request.subject else { return try await act(.restore(cards), caller) }
        try await act(.part(cards, of: SubjectNumber(subject), to: request.about.map { SubjectNumber($0) }), caller)
    }
}

extension NodeError {
    fileprivate static func partlyRefused(_ reason: String) -> NodeError {
        NodeError(
            .conflict, "A part of the decision was refused: \(reason). The other parts are recorded.",
            remedy: "See `esep person conflicts`.", isDefinite: false)
    }

    fileprivate static let unknownAct = NodeError(
        .noLeader, "It is not known whether the act was committed.",
        remedy: "Check with `esep journal show` before you repeat it.", isDefinite: false)
}

extension Caller {
    /// The same caller with the basis that a request gives.
    fileprivate func giving(_ basis: String) -> Caller {
        var caller = self
        caller.basis = basis
        return caller
    }
}

extension NodeError {
    /// Errors by the refusal codes of `RecordJoining`.
    fileprivate static let joinRefusals: [String: NodeError] = [
        "no-record": NodeError(
            .conflict, "These are not the numbers of two records. Nothing was changed.",
            remedy: "Use the two numbers of a finding D008."),
        "other-id": NodeError(
            .conflict, "The records differ in sender, document id or card kind. Nothing was changed.",
            remedy: "Use the two numbers of a finding D008."),
        "cancelled": NodeError(
            .conflict, "One of the records is cancelled, and would cancel the other. Nothing was changed."),
        "one-territory": NodeError(
            .conflict, "Records cannot be joined if one territory has two cards with their id. Nothing was changed.",
            remedy: "If both describe one event, cancel one record and correct the other."),
        "destroyed": NodeError(.conflict, "Personal data of one of the records are destroyed. Nothing was changed."),
    ]
}
