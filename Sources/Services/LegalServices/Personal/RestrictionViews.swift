import Accounts
import CentreState
package import Contract
package import Law
package import NodeBase
package import Records
import Storage
import StoreBase

/// Views of restriction cases for officers: state, affected records, and each node's progress.
package struct RestrictionViews {
    let store: CentreStore
    let law: LawInForce
    let scope: PersonalScope
    let holders: PersonalHolders

    package func status(of number: UInt64?) throws(NodeError) -> PersonalMatterAnswer {
        try answer(try scope.matter(number, field: "matter"), try holders.view())
    }

    /// Returns the latest matters, without their holders.
    func latest(_ call: ServiceCall) throws(NodeError) -> [PersonalMatterAnswer] {
        let view = try holders.view()
        let end = try call.cursor(numbers: 1)?.numbers[0] ?? .max
        return try law.current.personal.latest(try call.limit(), before: Int(end)).map { one throws(NodeError) in
            try answer(one, view, withHolders: false)
        }
    }

    /// Returns the answer to a dry run, about a matter that is not stored.
    func trial(_ matter: PersonalRegister.Matter) throws(NodeError) -> PersonalMatterAnswer {
        var answer = try answer(matter, try holders.view(), withHolders: false)
        try addConcerned(to: &answer, matter)
        return answer
    }

    /// Returns the last day to decide about blocked data; nil in other states.
    package func due(_ matter: PersonalRegister.Matter) -> Day? {
        guard matter.state == .blocked else { return nil }
        return law.catalogue.edition(on: matter.day).terms.adding(workingDays: 1, to: matter.day)
    }

    private func answer(
        _ matter: PersonalRegister.Matter, _ view: PersonalHolders.View, withHolders: Bool = true
    ) throws(NodeError) -> PersonalMatterAnswer {
        let existing = scope.existing(in: matter)
        let records = try NodeError.translated(store.personalData.numbers(of: existing))
        var answer = PersonalMatterAnswer(
            matter: UInt64(matter.number), state: matter.state.rawValue, ground: matter.ground,
            act: matter.act.number, date: matter.day.text, until: matter.until?.text, due: due(matter)?.text,
            records: records.map { ConfirmedNumber($0).text })
        answer.destroyedRecords = UInt64(
            Set(matter.parts.map(\.record)).subtracting(existing.map(\.record) + [.none]).count)
        let matters = law.current.personal.matters
        let lateBlocks = view.lateBlocks.filter {
            ![matters[$0.key]?.state, matters[$0.value]?.state].contains(.destroyed)
        }
        answer.follows = lateBlocks[matter.number].map { UInt64($0) }
        answer.areNewCardsUnknown = view.forgotten.contains(matter.number)
        answer.areLooksLeft = matter.canLeaveLooks
        answer.later = lateBlocks.filter { $0.value == matter.number }.keys.sorted().map { UInt64($0) }
        if withHolders { try addConcerned(to: &answer, matter) }
        switch matter.state {
        case .blocked where withHolders: answer.holders = try holders.hiding(matter, view)
        case .destroyed:
            let (centre, territories) = try holders.states(of: matter, view)
            answer.isDestroyedAtCentre = centre.allSatisfy { $0.state == PersonalHolders.done }
            answer.isDestroyedEverywhere = (centre + territories).allSatisfy { $0.state == PersonalHolders.done }
            if withHolders { answer.holders = centre + territories }
            answer.oldKeyBackups = view.keyBackups(before: matter)
            let awaited = try NodeError.translated(store.erasures.nodesAwaited(forFingerprintsOf: matter.number))
            (answer.areFingerprintsKept, answer.awaitedNodes) = (awaited != nil, awaited ?? [])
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
        let persons = try scope.persons(in: lines)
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
        (answer.persons, answer.kinds, answer.accounts) = try concerned(by: try scope.lines(of: matter))
    }

    /// Returns the same for the second officer who must agree to a destruction.
    package func concerned(by request: PersonalChangeRequest) throws(NodeError) -> [JSONValue.Member] {
        let lines =
            try request.matter == nil
            ? scope.lines(about: nil, in: request.records)
            : scope.lines(of: scope.matter(request.matter, field: "matter"))
        let concerned = try concerned(by: lines)
        let records = request.records.isEmpty ? lines.map { ConfirmedNumber($0.confirmed).text } : []
        let lists = [("records", records), ("kinds", concerned.kinds), ("accounts", concerned.accounts)]
        return [JSONValue.Member("person_count", .integer(Int64(clamping: concerned.persons)))]
            + lists.filter { !$0.1.isEmpty }.map { JSONValue.Member($0.0, .texts($0.1)) }
    }
}
