import CentreState
import Generator
import Law
import Node
import NodeBase
import Replication
import Storage
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Transport
import Wire

/// Decisions of the nation: editions, destructions, and those that territories bring back.
extension RestoreWorld {
    /// Signs and commits a decision. Returns the reason if the centre refuses it.
    private func refusal(of matter: Decision.Matter, by act: Decision.Act? = nil) throws -> String? {
        let act = act ?? Decision.Act(number: "\(nextNumber())", date: today, basis: "order", officer: "operator")
        var decision = Decision(act: act, matter: matter)
        let authority = try centre.running.authority
        decision.signature = try authority.signature(over: DecisionCodec.signed(decision, cluster: authority.cluster))
        return try refusal(of: decision)
    }

    /// Tries a signed decision as the leader does, and commits it unless the trial fails.
    private func refusal(of decision: Decision) throws -> String? {
        let act = OwnAct.control(.decision(decision))
        if let reason = try centre.store.failure(of: [act], wallMilliseconds: moment.wallMilliseconds) { return reason }
        switch try commit(act) {
        case .recorded: return nil
        case .refused(_, let reason): return reason
        case let other: throw Violation("decisions", "a decision is answered with \(other)")
        }
    }

    /// True while the centre's log lacks the authority that signs. A territory must bring the replacement back first.
    var lacksAuthority: Bool {
        get throws {
            let there = try centre.running
            return try AuthorityMismatch(centre.law.authority, there.own.identity, there.files.keyring).olderData != nil
        }
    }

    /// True if the centre accepts its own signature. After a rotation, it must first restart with the new key.
    var canSign: Bool {
        get throws {
            try !lacksAuthority && (centre.law.authority.last?.number ?? 0) <= centre.running.own.identity.replacements
        }
    }

    /// Commits a decision that the centre has no reason to refuse.
    func require(_ matter: Decision.Matter) throws {
        guard let reason = try refusal(of: matter) else { return }
        throw Violation("decisions", "the centre refuses \(matter.action): \(reason)")
    }

    // MARK: Editions

    /// Enacts a drawn edition, unless the centre's checks refuse it.
    func enactEdition(_ dice: inout SplitMix) throws {
        let catalogue = try centre.law.catalogue
        // An edition that has begun is never replaced, so operators mostly wait for the next day.
        if catalogue.edition(on: today).from == today, dice.next(below: 8) > 0 { skippedDays += 1 }
        try enact(EditionDraft(after: catalogue, today: today, &dice))
    }

    private func enact(_ draft: EditionDraft) throws {
        let source = draft.source
        let defect = try centre.store.defects(of: source, on: today).first?.sentence
        let reason = try defect ?? refusal(of: .editionEnacted(source.text))
        say("\(draft) is \(reason.map { "refused: \($0)" } ?? "enacted")")
        if try !centre.store.editionGaps(on: today).isEmpty { hadEditionGap = true }
    }

    // MARK: Personal data

    /// Blocks and destroys all data of a person whose cards are all at the centre.
    func destroy(_ dice: inout SplitMix) throws {
        let store = try centre.store
        let candidates = try persons.destroyable(at: store)
        guard !candidates.isEmpty, try canSign, try !store.seats().contains(where: \.isAwaited) else { return }
        let person = dice.pick(candidates)
        guard let subject = try store.subjects.find(.iin("\(person.iin)")).first else {
            throw Violation("persons", "the centre has the cards of person \(person.number), and does not find them")
        }
        let parts = try store.personalData.lines(of: subject.members).flatMap(\.parts)
        let number = try centre.law.personal.next
        for (verb, parts) in [(PersonalAct.Verb.block, parts), (.destroy, [])] {
            try require(
                .personal(
                    PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: today, until: nil)))
        }
        say("the data of person \(person.number) are destroyed")
        persons.destroyed(person)
    }

    // MARK: Lost decisions

    /// Decides again what territories have brought back, as `ReturnedDecisions` does.
    func decideAgain() throws {
        let store = try centre.store
        let count = try store.returnedActCount()
        guard count > centre.settledReturns, now % 500_000 == 0 else { return }
        let own = try X509File(der: centre.running.authority.certificate).key
        var round = try LostDecisionReplay(store: store, credentials: centre.running.parts.keys.credentials()) {
            $0 == own
        }
        var hasFailed = false
        while let step = try round.next() {
            let (lost, reason): (Decision, String?)
            switch step {
            case .decide(let decision): (lost, reason) = (decision, try refusal(of: decision.matter, by: decision.act))
            case .commit(let decision): (lost, reason) = (decision, try refusal(of: decision))
            case .refused(let name, let reason):
                say("the centre cannot decide \(name) again: \(reason)")
                try uniteEditions()
                continue
            }
            say("the lost \(lost.matter.action) is \(reason.map { "refused: \($0)" } ?? "decided again")")
            hasFailed = hasFailed || reason != nil
        }
        if !hasFailed, !round.isWaiting { centre.settledReturns = count }
        if try !store.editionGaps(on: today).isEmpty { hadEditionGap = true }
    }

    /// Follows the centre's last warning about a gap: operators replace the edition by one with the lacking cards.
    ///
    /// - Returns: the warning; nil if there is none.
    func closeEditionGap() throws -> String? {
        guard let warning = try centre.store.editionGaps(on: today).last else { return nil }
        say(warning)
        let editions = try centre.law.catalogue.editions
        for (before, edition) in zip(editions, editions.dropFirst())
        where warning.contains("\(edition.from.text) lacks") {
            var draft = EditionDraft(from: edition.from, exporting: edition)
            draft.addKinds(of: before)
            try enact(draft)
        }
        return warning
    }

    /// Follows the centre's advice if a new edition has taken the first day of a lost one: operators enact an edition
    /// for this day with the cards of both.
    private func uniteEditions() throws {
        for case let text? in try centre.store.returnedActs().map(\.editionText)
        where try !centre.law.readsCards(of: text) {
            var draft = EditionDraft(from: text.from, exporting: try centre.law.catalogue.edition(on: text.from))
            draft.addKinds(of: try EditionSource(text).load())
            try enact(draft)
        }
    }
}
