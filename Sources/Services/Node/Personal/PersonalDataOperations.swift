import Accounts
import Contract
import Law
import Records
import Roles
import Storage
import Wire

/// Operations that restrict or destroy personal data (Law 94-V Art. 18, 24, 25). They name persons or records; the
/// decision in the log names only records and slots.
struct PersonalDataOperations {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    let decisions: DecisionOperations
    let queries: RecordQueries
    let cards: any DocumentService
    let holders: PersonalHolders
    let destroyed: DestroyedAddressees

    var register: PersonalRegister { law.current.personal }

    func add(to handlers: inout Handlers) {
        handlers[.planPersonal] = { call throws(NodeError) in .value(try await plan(try call.request(), call.caller)) }
        handlers[.changePersonal] = { call throws(NodeError) in
            let request: PersonalChangeRequest = try call.request()
            let verb: Change = try ServiceCall.verb(request.verb)
            try requireFitting(request)
            switch verb {
            case .block: return .value(try await begin(.block, request, call.caller))
            case .unblock: return .value(try await go(on: .unblock, request, call.caller))
            case .destroy: return .value(try await destroy(request, call.caller))
            case .correct: return .value(try await correct(request, call.caller))
            }
        }
        handlers[.holdPersonal] = { call throws(NodeError) in
            let request: PersonalChangeRequest = try call.request()
            let verb: Hold = try ServiceCall.verb(request.verb)
            try requireFitting(request)
            switch verb {
            case .hold: return .value(Self.shown(try await begin(.hold, request, call.caller), to: call.caller))
            case .release: return .value(Self.shown(try await go(on: .release, request, call.caller), to: call.caller))
            }
        }
        handlers[.listPersonal] = { call throws(NodeError) in
            let view = try holders.view()
            return .list(
                try register.latest(try call.limit()).map { one throws(NodeError) in
                    try answer(one, view, withHolders: false)
                })
        }
        handlers[.listExpired] = { call throws(NodeError) in .value(try await expired(call)) }
        handlers[.showPersonal] = { call throws(NodeError) in
            .value(Self.shown(try status(of: UInt64(call.name("matter"))), to: call.caller))
        }
    }

    private enum Change: String, CaseIterable { case block, unblock, destroy, correct }
    private enum Hold: String, CaseIterable { case hold, release }

    func matter(_ number: UInt64?, field: String) throws(NodeError) -> PersonalRegister.Matter {
        guard let number else {
            throw NodeError(
                .invalid, "The request names no matter. Nothing was changed.",
                remedy: "Give its number, as `esep personal status` prints it.", field: field)
        }
        guard let matter = UInt32(exactly: number).flatMap({ register.matters[$0] }) else {
            throw NodeError(
                .notFound, "There is no matter \(number). Nothing was changed.", remedy: "See `esep personal status`.",
                field: field)
        }
        return matter
    }

    // MARK: Acts

    /// Begins a block or a hold.
    func begin(
        _ verb: PersonalAct.Verb, _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let person = try person(iin: request.iin, bin: request.bin, subject: request.subject, in: request.records)
        try person?.requireOne()
        if let person, request.subject == nil, request.records.isEmpty { try requireOwners(of: person) }
        var lines = try lines(about: person, in: request.records)
        // Without reasons and address, nobody could decide on the person's claim and answer it.
        if verb == .block, request.records.isEmpty { lines.removeAll(where: isClaim) }
        guard !lines.isEmpty else {
            throw NodeError(
                .notFound, "The centre holds no such data. Nothing was changed.",
                remedy: "Check the number with `esep personal plan`.", field: "iin")
        }
        let register = register
        let kept = verb == .block ? try await keptTexts(request, lines, about: person, caller) : [:]
        var parts = lines.flatMap { line -> [PersonalAct.Part] in
            // A text that stays loses only the blocks before its correction.
            guard let text = kept[line.anchor] else { return line.parts }
            return line.parts.filter { $0.slot > 0 } + text.replaced
        }
        if verb == .block {
            // Parts that another matter only blocks belong to this one, too: that matter can end first. If everything
            // is destroyed, the register refuses the act and names the matter.
            let left = parts.filter { !register.isDestroyed($0) }
            if !left.isEmpty { parts = left }
        }
        guard parts.count <= Limits.personalParts else {
            throw NodeError(
                .invalid, "The act concerns \(parts.count) parts of records. Nothing was changed.",
                remedy: "One act can name \(Limits.personalParts): name some of the records in each.", field: "records")
        }
        let ground = try ground(of: request)
        let until = try request.until.map { text throws(NodeError) in try Day(text, of: "until") }
        let act = PersonalAct(
            verb, number: register.next, parts: parts, ground: ground, day: SystemClock.today, until: until)
        let corrections = kept.sorted { $0.key < $1.key }.map(\.value)
        // Records that do not describe the person do not state the names that the act must leave out.
        let named = lines.contains(where: \.isTextOnly) ? lines + (person?.lines ?? []) : lines
        return try await commit(act, request, about: named, after: corrections, caller)
    }

    func ground(of request: PersonalChangeRequest) throws(NodeError) -> String {
        guard let ground = request.ground, !ground.allSatisfy(\.isWhitespace), ground.utf8.count <= 64 else {
            throw NodeError(
                .invalid, "The request has no legal ground. Nothing was changed.",
                remedy: "Give a code such as 94-V/25/2/8 with --ground.", field: "ground")
        }
        guard ground != CentreExpiredData.ground || request.isExpired else {
            throw NodeError(
                .invalid, "\(ground) is the ground of destructions by term. Nothing was changed.",
                remedy: "Use `esep personal destroy --expired`, or give another ground.", field: "ground")
        }
        return ground
    }

    /// Continues a matter.
    func go(
        on verb: PersonalAct.Verb, _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let matter = try matter(request.matter, field: "matter")
        let lines = try lines(of: matter)
        var act = PersonalAct(
            verb, number: matter.number, ground: request.ground ?? matter.ground, day: SystemClock.today)
        var (addressees, areSecret): ([String], Bool) = ([], false)
        // The search in the journal can take minutes.
        if verb == .destroy, !request.isDryRun {
            let subjects = Set(lines.flatMap(\.subjects))
            addressees = try Outbox.addressees(of: subjects.sorted(), in: store)
            areSecret = try queries.areSecret(lines)
            do throws(StorageError) {
                let persons = try store.subjects.identities(of: subjects)
                act.looks = try await UnfoundSearches(for: persons)
                    .find(in: store.journal, limit: Limits.personalParts)
                let reasons = NamingReasons(persons: persons, subjects: subjects)
                act.parts = try await reasons.find(in: store.journal, limit: Limits.personalParts)
            } catch {
                throw NodeError(error)
            }
        }
        let answer = try await commit(act, request, about: lines, caller)
        if !addressees.isEmpty {
            destroyed.keep(addressees, areSecret: areSecret, of: matter.number)
        }
        guard verb == .unblock, !request.isDryRun else { return answer }
        do throws(NodeError) { try await restoreTexts(of: matter, caller) } catch { throw .textsNotRestored(error) }
        return answer
    }

    func lines(of matter: PersonalRegister.Matter) throws(NodeError) -> [CentrePersonalData.Line] {
        try NodeError.translating { () throws(StorageError) in try store.personalData.lines(of: matter.parts) }
    }

    private func destroy(
        _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        // With two such officers, a request arrives here only after the second one has agreed.
        let role = OfficerRole.dpo.rawValue
        guard caller.login != nil, law.current.officers.active(role: role, on: SystemClock.today) >= 2 else {
            throw NodeError(
                .refused, "A destruction needs two officers with the role dpo. Nothing was changed.",
                remedy: "Add them with `esep officer add LOGIN --role dpo`. One asks for it, the other approves it.")
        }
        if request.isExpired { return try await destroyExpired(request, caller) }
        let matter = try matter(request.matter, field: "matter")
        if matter.state == .blocked { try requireDestructible(matter) }
        return try await go(on: .destroy, request, caller)
    }

    /// Throws if a destruction would leave records on which the person's accounts rest, or take another person's data.
    private func requireDestructible(_ matter: PersonalRegister.Matter) throws(NodeError) {
        let lines = try lines(of: matter)
        let (omitted, corrected) = try NodeError.translating { () throws(StorageError) in
            (try store.personalData.omitted(from: lines), try store.personalData.corrected(since: matter))
        }
        func list(_ records: [Serial]) -> String {
            records.prefix(10).map { ConfirmedNumber($0).text }.joined(separator: ", ")
        }
        // This comes first: the accounts of a person who replaced the blocked one rest on other records.
        guard corrected.isEmpty else {
            throw NodeError(
                .refused,
                "Since the block, a correction has put another person into \(list(corrected)). "
                    + "Matter \(matter.number) would destroy the data of that person, too. Nothing was changed.",
                remedy: "Unblock matter \(matter.number), and block the data of the right person again. "
                    + "Former values in a corrected record can be destroyed with `esep record correct --erase-old`.",
                field: "matter")
        }
        guard omitted.isEmpty else {
            throw NodeError(
                .refused,
                "Accounts of this person also rest on \(list(omitted)), which matter \(matter.number) does not name. "
                    + "Nothing was changed.",
                remedy: "Unblock matter \(matter.number), and block these records together with its own.",
                field: "matter")
        }
        try requireOpenClaim(of: matter, lines)
        try requireKnown(Set(lines.flatMap(\.subjects)))
    }

    /// Throws if the claim for which the data were blocked has ended in another way.
    private func requireOpenClaim(
        of matter: PersonalRegister.Matter, _ lines: [CentrePersonalData.Line]
    ) throws(NodeError) {
        var claims: [FoundProceeding] = []
        for line in try persons(in: lines).flatMap(\.records)
        where law.catalogue.newest.proceeding(openedBy: line.kind)?.isAboutOwnData == true {
            let stored = try NodeError.translated(store.records.record(at: line.anchor))
            guard let opening = stored.flatMap(queries.read), let claim = try cards.proceeding(openedBy: opening) else {
                continue
            }
            if claim.states(matter) { claims.append(claim) }
        }
        guard !claims.isEmpty, claims.allSatisfy(\.state.state.isClosed) else { return }
        throw NodeError(
            .refused,
            "The claim for which matter \(matter.number) blocks the data has ended, or the person has withdrawn it. "
                + "Nothing was changed.",
            remedy: "Unblock matter \(matter.number). To destroy the data on another ground, block them again.",
            field: "matter")
    }

    /// Throws if an official must decide first who somebody is. Without the data, nobody could decide it later.
    private func requireKnown(_ subjects: Set<SubjectNumber>) throws(NodeError) {
        for subject in subjects.sorted() {
            let others = try NodeError.translating { () throws(StorageError) in try store.subjects.perhaps(subject) }
            guard !others.areTooMany else {
                throw NodeError(
                    .refused,
                    "Subject \(subject.number) has too many namesakes to compare all of them. Nothing was changed.",
                    remedy: "Let a supervisor decide first: `esep person link` or `unlink`. Then repeat the command.",
                    field: "matter")
            }
            guard let other = others.shown.first?.number else { continue }
            throw NodeError(
                .refused,
                "Subject \(subject.number) is perhaps the same person as subject \(other.number). Nothing was changed.",
                remedy: "Let a supervisor decide first: `esep person link` or `unlink`. Then repeat the command.",
                field: "matter")
        }
    }

    /// Checks an act and commits it.
    ///
    /// - Parameter corrections: corrections of records to store before the act, which closes what they replace.
    func commit(
        _ act: PersonalAct, _ request: PersonalChangeRequest, about lines: [CentrePersonalData.Line],
        after corrections: [RewrittenParts] = [], _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let paper = try ActRequest(request.act)
        try requireNameless([paper.number, paper.basis, act.ground], lines)
        if let refusal = register.refusal(of: act) {
            throw NodeError(
                .refused, "\(refusal.reason.prefix(1).uppercased() + refusal.reason.dropFirst()). Nothing was changed.",
                remedy: Sentence(refusal.remedy))
        }
        guard !request.isDryRun else {
            try decisions.check([.personal(act)], paper, caller)
            var trial = register
            trial.apply(
                Decision(
                    act: Decision.Act(
                        number: paper.number, date: paper.date, basis: paper.basis, officer: caller.officer),
                    matter: .personal(act)))
            guard let matter = trial.matters[act.number] else { throw NodeError(.inner, "The act has no effect.") }
            var answer = try answer(matter, try holders.view(), withHolders: false)
            try addConcerned(to: &answer, matter)
            return answer
        }
        if !corrections.isEmpty {
            try decisions.check([.personal(act)], paper, caller)
            try await store(corrections)
        }
        do throws(NodeError) {
            try await decisions.decide([.personal(act)], paper, caller)
        } catch {
            throw corrections.isEmpty ? error : .halfDone(error)
        }
        return try status(of: UInt64(act.number))
    }

    /// Throws if a text names a person of the records, also if the data are blocked.
    private func requireNameless(
        _ texts: [String], _ lines: [CentrePersonalData.Line]
    ) throws(NodeError) {
        let known = try PersonalTexts(store, queries, about: nil)
        // An act can concern thousands of records, so only one at a time is in memory.
        for line in lines {
            let persons = try known.sources([line]).flatMap { $0.person + $0.others }
            try JournalWords.requireNameless(texts, about: persons)
        }
    }

    // MARK: Answers

    func status(of number: UInt64?) throws(NodeError) -> PersonalMatterAnswer {
        try answer(try matter(number, field: "matter"), try holders.view())
    }

    /// Returns an answer without what tells of blocked persons, unless the caller decides about them. Such an answer is
    /// not journaled.
    private static func shown(_ answer: PersonalMatterAnswer, to caller: Caller) -> PersonalMatterAnswer {
        guard !caller.decidesAboutBlockedData else { return answer }
        var answer = answer
        (answer.kinds, answer.accounts) = ([], [])
        return answer
    }

    /// Returns the last day to decide about blocked data; nil in other states.
    func due(_ matter: PersonalRegister.Matter) -> Day? {
        guard matter.state == .blocked else { return nil }
        return law.catalogue.edition(on: matter.day).terms.adding(workingDays: 1, to: matter.day)
    }

    private func answer(
        _ matter: PersonalRegister.Matter, _ view: PersonalHolders.View, withHolders: Bool = true
    ) throws(NodeError) -> PersonalMatterAnswer {
        let records = try NodeError.translating { () throws(StorageError) in
            try store.personalData.numbers(of: matter.parts)
        }
        var answer = PersonalMatterAnswer(
            matter: UInt64(matter.number), state: matter.state.rawValue, ground: matter.ground,
            act: matter.act.number, date: matter.day.text, until: matter.until?.text, due: due(matter)?.text,
            records: records.map { ConfirmedNumber($0).text })
        answer.follows = view.lateBlocks[matter.number].map { UInt64($0) }
        answer.areNewCardsUnknown = view.forgotten.contains(matter.number)
        answer.areLooksLeft = matter.canLeaveLooks
        answer.later = view.lateBlocks.filter { $0.value == matter.number }.keys.sorted().map { UInt64($0) }
        if withHolders { try addConcerned(to: &answer, matter) }
        switch matter.state {
        case .blocked where withHolders: answer.holders = try holders.hiding(matter, view)
        case .destroyed:
            let (centre, territories) = try holders.states(of: matter, view)
            answer.isDestroyedAtCentre = centre.allSatisfy { $0.state == PersonalHolders.done }
            answer.isDestroyedEverywhere = (centre + territories).allSatisfy { $0.state == PersonalHolders.done }
            if withHolders { answer.holders = centre + territories }
        default: break
        }
        return answer
    }

    // MARK: What an act concerns

    /// Returns number of persons, card kinds and open account entries. Names stay out: `plan` shows them, and is
    /// journaled.
    private func concerned(
        by lines: [CentrePersonalData.Line]
    ) throws(NodeError) -> (persons: UInt64, kinds: [String], accounts: [String]) {
        let persons = try persons(in: lines)
        let accounts = persons.flatMap(\.accounts).filter { !$0.isEnded(on: SystemClock.today) }
        func counts(_ names: [String]) -> [String] {
            Dictionary(grouping: names) { $0 }.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value.count)" }
        }
        return (
            UInt64(persons.count), counts(lines.map(\.kind)), counts(accounts.map { "\($0.scope.type) \($0.state)" })
        )
    }

    private func addConcerned(
        to answer: inout PersonalMatterAnswer, _ matter: PersonalRegister.Matter
    ) throws(NodeError) {
        (answer.persons, answer.kinds, answer.accounts) = try concerned(by: try lines(of: matter))
    }

    /// Returns the same for the second officer who must agree to a destruction.
    func concerned(by request: PersonalChangeRequest) throws(NodeError) -> [JSONValue.Member] {
        let lines =
            try request.matter == nil
            ? lines(about: nil, in: request.records) : lines(of: matter(request.matter, field: "matter"))
        let concerned = try concerned(by: lines)
        let records = request.records.isEmpty ? lines.map { ConfirmedNumber($0.confirmed).text } : []
        let lists = [("records", records), ("kinds", concerned.kinds), ("accounts", concerned.accounts)]
        return [JSONValue.Member("person_count", .integer(Int64(clamping: concerned.persons)))]
            + lists.filter { !$0.1.isEmpty }.map { JSONValue.Member($0.0, .texts($0.1)) }
    }
}
