import Accounts
import Admin
import CentreState
package import Contract
import Law
package import NodeBase
package import Records
import Replication
import Roles
import Storage
import StoreBase
import Wire

/// Official orders that open or advance a restriction case. Each is validated, then committed as a decision.
package struct RestrictionOrders {
    let store: CentreStore
    let law: LawInForce
    let decisions: DecisionOperations
    let queries: RecordQueries
    let scope: PersonalScope
    let corrections: PersonalCorrections
    let answers: RestrictionViews

    private var register: PersonalRegister { law.current.personal }

    /// Begins a block or a hold.
    package func begin(
        _ verb: PersonalAct.Verb, _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let person = try scope.person(iin: request.iin, bin: request.bin, subject: request.subject, in: request.records)
        try person?.requireOne()
        if let person, request.subject == nil, request.records.isEmpty { try scope.requireOwners(of: person) }
        var lines = try scope.lines(about: person, in: request.records)
        // Without reasons and address, nobody could decide on the person's claim and answer it.
        if verb == .block, request.records.isEmpty { lines.removeAll(where: scope.isClaim) }
        guard !lines.isEmpty else {
            throw NodeError(
                .notFound, "The centre holds no such data. Nothing was changed.",
                remedy: "Check the number with `esep personal plan`.", field: "iin")
        }
        let register = register
        let kept = verb == .block ? try await corrections.keptTexts(request, lines, about: person, caller) : [:]
        var parts = lines.flatMap { line -> [PersonalAct.Part] in
            // A text that stays loses only the blocks before its correction.
            guard let text = kept[line.anchor] else { return line.parts }
            return line.parts.filter { $0.slot > 0 } + text.replaced
        }
        // Parts that another matter only blocks belong to this one, too: that matter can end first.
        if verb == .block { parts.removeAll(where: register.isDestroyed) }
        guard !parts.isEmpty else {
            throw NodeError(
                .refused, "These data are destroyed already. Nothing was changed.",
                remedy: "Check the number with `esep personal plan`.")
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
        let rewritten = kept.sorted { $0.key < $1.key }.map(\.value)
        if let earlier = register.matter(begunBy: act, after: rewritten, order: request.act.number) {
            return try await confirmedRepeat(of: earlier)
        }
        // Records that do not describe the person do not state the names that the act must leave out.
        let named = lines.contains(where: \.isTextOnly) ? lines + (person?.lines ?? []) : lines
        return try await commit(act, request, about: named, after: rewritten, caller)
    }

    private func ground(of request: PersonalChangeRequest) throws(NodeError) -> String {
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
    package func go(
        on verb: PersonalAct.Verb, _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let matter = try scope.matter(request.matter, field: "matter")
        if matter.hasEnded(by: verb, order: request.act.number) {
            let answer = try await confirmedRepeat(of: matter)
            // The interruption can have come before the texts were restored.
            if verb == .unblock, !request.isDryRun { try await restoreTexts(of: matter, caller) }
            return answer
        }
        let lines = try scope.lines(of: matter)
        var act = PersonalAct(
            verb, number: matter.number, ground: request.ground ?? matter.ground, day: SystemClock.today)
        var addressees = Addressees()
        // Until the audit log is indexed, the search in it can take minutes.
        if verb == .destroy, !request.isDryRun {
            let subjects = Set(lines.flatMap(\.subjects))
            addressees = try Addressees(of: lines, queries)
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
        let answer = try await commit(act, request, about: lines, notifying: addressees, caller)
        if verb == .unblock, !request.isDryRun { try await restoreTexts(of: matter, caller) }
        return answer
    }

    private func restoreTexts(of matter: PersonalRegister.Matter, _ caller: Caller) async throws(NodeError) {
        do throws(NodeError) { try await corrections.restoreTexts(of: matter, caller) } catch {
            throw .textsNotRestored(error)
        }
    }

    /// Returns the matter if the request repeats its destruction, which then needs no second officer again.
    func repeatedDestruction(_ request: PersonalChangeRequest) throws(NodeError) -> PersonalMatterAnswer? {
        guard request.verb == "destroy", let number = request.matter.flatMap({ UInt32(exactly: $0) }),
            register.matters[number]?.hasEnded(by: .destroy, order: request.act.number) == true
        else { return nil }
        return try answers.status(of: request.matter)
    }

    private func confirmedRepeat(of matter: PersonalRegister.Matter) async throws(NodeError) -> PersonalMatterAnswer {
        // A leader that was cut off can know a state that its successor has changed.
        _ = try await queries.acts.confirmedReadIndex(.cards)
        guard register.matters[matter.number] == matter else { throw .outdatedPlan }
        var answer = try answers.status(of: UInt64(matter.number))
        answer.isRepeat = true
        return answer
    }

    /// Corrects a record, and blocks the values before the correction. They can then be destroyed like other data.
    func correct(
        _ request: PersonalChangeRequest, _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let rewritten = try await corrections.draft(request, caller)
        let register = register
        let parts = rewritten.replaced.filter { !register.isDestroyed($0) }
        let act = PersonalAct(
            .block, number: register.next, parts: parts, ground: try ground(of: request), day: SystemClock.today)
        if let earlier = register.matter(begunBy: act, after: [rewritten], order: request.act.number) {
            return try await confirmedRepeat(of: earlier)
        }
        let lines = try scope.lines(about: nil, in: request.records)
        return try await commit(act, request, about: lines, after: [rewritten], caller)
    }

    /// Checks an act and commits it.
    ///
    /// - Parameters:
    ///   - corrections: corrections of records to store before the act, which closes what they replace.
    ///   - addressees: persons whose notice needs the names that the act destroys.
    private func commit(
        _ act: PersonalAct, _ request: PersonalChangeRequest, about lines: [CentrePersonalData.Line],
        after corrections: [RewrittenParts] = [], notifying addressees: Addressees = Addressees(), _ caller: Caller
    ) async throws(NodeError) -> PersonalMatterAnswer {
        let paper = try ActRequest(request.act)
        try requireNameless([paper.number, paper.basis, act.ground], lines)
        if let refusal = register.refusal(of: act) {
            throw NodeError(
                .refused, "\(refusal.reason.prefix(1).uppercased() + refusal.reason.dropFirst()). Nothing was changed.",
                remedy: Sentence(refusal.remedy))
        }
        guard !request.isDryRun else {
            try await decisions.dryRun([.personal(act)], paper, caller)
            var trial = register
            trial.apply(
                Decision(
                    act: Decision.Act(
                        number: paper.number, date: paper.date, basis: paper.basis, officer: caller.officer),
                    matter: .personal(act)))
            guard let matter = trial.matters[act.number] else { throw NodeError(.inner, "The act has no effect.") }
            return try answers.trial(matter)
        }
        if !corrections.isEmpty {
            try decisions.check([.personal(act)], paper, caller)
            try await self.corrections.store(corrections)
        }
        if !addressees.all.isEmpty {
            try decisions.check([.personal(act)], paper, caller)
            try await DestroyedAddressees(queries: queries).keep(addressees, of: act.number, caller)
        }
        do throws(NodeError) {
            try await decisions.decide([.personal(act)], paper, caller)
        } catch {
            throw corrections.isEmpty ? error : .halfDone(error)
        }
        return try answers.status(of: UInt64(act.number))
    }

    /// Throws if a text names a person of the records, also if the data are blocked.
    private func requireNameless(
        _ texts: [String], _ lines: [CentrePersonalData.Line]
    ) throws(NodeError) {
        let known = try PersonalTexts(store, queries, about: nil)
        // An act can concern thousands of records, so only one at a time is in memory.
        for line in lines {
            let persons = try known.sources([line]).flatMap { $0.person + $0.others }
            try AuditLogWords.requireNameless(texts, about: persons)
        }
    }
}

extension PersonalRegister {
    /// Returns the block or hold in force that this order has begun for the same data, ground and term.
    ///
    /// - Parameter corrections: corrections that would be stored before the act. The record must have their values. The
    ///   former values may be destroyed by now.
    fileprivate func matter(begunBy act: PersonalAct, after corrections: [RewrittenParts], order: String) -> Matter? {
        guard let record = act.parts.first?.record, corrections.allSatisfy({ $0.unchanged != nil }) else { return nil }
        let ofOrder = matters(of: record).filter {
            $0.begun.number == order && $0.ground == act.ground && $0.until == act.until
        }
        guard !corrections.isEmpty else {
            let state: State = act.verb == .hold ? .held : .blocked
            return ofOrder.first { $0.state == state && Set($0.parts) == Set(act.parts) }
        }
        // The blocks that the earlier request has written are not part of its matter.
        let former = Set(act.parts).subtracting(corrections.flatMap { $0.unchanged ?? [] })
        return ofOrder.last { $0.isClosed && former.isSubset(of: $0.parts) }
    }
}

extension PersonalRegister.Matter {
    /// Returns true if this order has ended the matter in the way of the verb.
    fileprivate func hasEnded(by verb: PersonalAct.Verb, order: String) -> Bool {
        switch (verb, state) {
        case (.unblock, .unblocked), (.destroy, .destroyed), (.release, .released): act.number == order
        default: false
        }
    }
}
