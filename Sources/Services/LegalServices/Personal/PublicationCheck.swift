import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records

/// Decision of officers to publish a person, as the steps of the proceeding say.
struct PublicationDecision {
    /// Day since which the decision no longer holds; nil while the person is to be published.
    var ended: Day?
    /// Day of the first approval.
    let approvedOn: Day
    /// Stamp of the latest approval.
    let approval: UInt64
    /// Stamp and day of the latest step that withdrew the publication.
    let withdrawal: (stamp: UInt64, day: Day)?

    /// Returns nil if no officer has decided to publish the person.
    init?(
        _ opening: ReadRecord, _ proceeding: Proceeding, _ publication: Proceeding.Publication,
        _ cards: any ProceedingStore
    ) throws(NodeError) {
        let found = try cards.proceeding(openedBy: opening)
        // A cancelled card has no part in the proceeding. The public list keeps the number of its entry all the same.
        let idle = Set(found?.state.idle.filter { $0.reason != .outdated }.map(\.card.name) ?? [])
        let steps = try Self.steps(after: opening, cards.named(opening).documentName, proceeding, cards)
            .filter { !idle.contains($0.documentName) }
        func state(after step: ReadRecord) -> String? {
            let card = ProceedingCard(
                name: "", kind: step.kind, values: step.values, accepted: Day(0),
                order: .init(isSuspect: false, stamp: 0, address: 0))
            return proceeding.step(for: card, in: opening.edition)?.state(of: card)
        }
        let publishing = steps.filter { state(after: $0) == publication.state }
        guard let first = publishing.first else { return nil }
        let stamps = publishing.map { $0.documents[0].stamp }
        approvedOn = Day(milliseconds: stamps.map(\.milliseconds).min() ?? 0)
        approval = stamps.map(\.bits).max() ?? 0
        let withdrawing = steps.filter { step in
            !step.merged.isCancelled
                && state(after: step).flatMap(proceeding.state)?.follows.contains(publication.state) == true
        }
        withdrawal = withdrawing.map { $0.documents[0].stamp }.max { $0.bits < $1.bits }
            .map { ($0.bits, Day(milliseconds: $0.milliseconds)) }
        if let found, found.state.state.code == publication.state { return }
        if opening.merged.isCancelled {
            ended = opening.changedOn
        } else if let found, found.state.steps.isEmpty, let reopened = found.reopened {
            ended = max(found.changedOn, reopened.changedOn)
        } else if let last = found?.state.steps.last, !first.merged.isCancelled {
            ended = last.accepted
        } else {
            ended = publishing.map(\.changedOn).max()
        }
    }

    /// Returns all step cards that name the opening card, cancelled ones included.
    private static func steps(
        after opening: ReadRecord, _ name: String, _ proceeding: Proceeding, _ cards: any ProceedingStore
    ) throws(NodeError) -> [ReadRecord] {
        var steps: [ReadRecord] = []
        for kind in proceeding.stepKinds {
            guard let reference = proceeding.steps.first(where: { $0.kind == kind })?.reference,
                let path = opening.edition.kind(kind)?.field(reference)?.path
            else { continue }
            steps += try cards.records(kind: kind, path: path, text: name)
        }
        return steps
    }
}

/// Test of whether a person may be in the public list now. Each reason against it counts from its own day.
struct PublicationCheck: Hashable {
    let limits: PublicationLimits
    let today: Day
    private(set) var bars: [PublicationBar] = []

    init(_ limits: PublicationLimits, today: Day) {
        self.limits = limits
        self.today = today
    }

    var isPublished: Bool { bars.isEmpty }
    /// True if the name can appear without a new proposal.
    var isWaiting: Bool { !isPublished && !bars.contains(where: \.reason.isFinal) }
    /// Day of the first approval. The list cannot have withdrawn a name before it.
    var approvedOn: Day?
    /// First day of the final reasons; nil if there is none, or if none has a day.
    var withdrawn: Day? { bars.compactMap(\.day).min().map { max($0, approvedOn ?? $0) } }

    /// The reasons for an officer, final ones first. A block hides all other facts about the person.
    var reasons: [PublicationBar] {
        if let block = bars.first(where: { $0.reason == .blocked }) { return [block] }
        return bars.filter(\.reason.isFinal) + bars.filter { !$0.reason.isFinal }
    }

    /// The reason that forbids an approval. A release, or a decision about a namesake, needs no second approval.
    var refusal: PublicationBar? { reasons.first { ![.inCustody, .samePerson].contains($0.reason) } }

    mutating func bar(_ reason: PublicationBar.Reason, on day: Day? = nil, _ detail: String = "") {
        let bar = PublicationBar(reason: reason, day: day, detail: detail)
        if !bars.contains(bar) { bars.append(bar) }
    }

    /// Notes the standing of the conviction that is published.
    ///
    /// - Parameter known: day since which the centre has had all facts of the standing; nil if that day is unknown.
    mutating func note(_ standing: Standing?, of entry: String, known: Day? = nil) {
        switch standing {
        case .serving(isInCustody: false), .atLiberty: break
        case .serving: bar(.inCustody, entry)
        case .ended(let since, .term): bar(.convictionEnded, on: known.map { max($0, since) })
        // Any other end is a private event, such as a death.
        case .ended: bar(.convictionEnded)
        case .undecided, nil: bar(.undecided, entry)
        }
    }

    /// Notes any conviction of the person. An undecided one can be a prison sentence, too.
    mutating func note(custody standing: Standing, of entry: String) {
        if !standing.isEnded { note(standing, of: entry) }
    }

    /// Notes the other proposals about the same conviction. The latest approval alone names the person, and a
    /// withdrawal ends all earlier approvals.
    ///
    /// - Parameter own: nil for a proposal that waits for its approval.
    mutating func note(own: PublicationDecision?, others: [(number: String, decision: PublicationDecision)]) {
        let approval = own?.ended == nil ? own?.approval : nil
        for (number, other) in others {
            guard let approval, let withdrawal = other.withdrawal, approval < withdrawal.stamp else { continue }
            bar(.duplicateWithdrawn, on: withdrawal.day, number)
        }
        let withdrawals = (others.map(\.decision.withdrawal) + [own?.withdrawal]).compactMap { $0?.stamp }
        let latest = others.filter { $0.decision.ended == nil }.max { $0.decision.approval < $1.decision.approval }
        if let latest, latest.decision.approval > max(approval ?? 0, withdrawals.max() ?? 0) {
            bar(.duplicate, latest.number)
        }
    }

    mutating func note(birth: Day?) {
        guard let birth else { return bar(.offenderAgeUnknown) }
        let first = birth.adding(months: 12 * limits.lastAge)
        if first <= today { bar(.aged, on: first, String(limits.lastAge)) }
    }

    /// - Parameters:
    ///   - age: age at the offence by the card that the proposal names.
    ///   - others: the same by the other cards behind the entry, such as an appeal.
    mutating func note(offenderAge age: Int64?, others: [Int64]) {
        guard let age else { return bar(.offenderAgeUnknown) }
        let least = limits.offender.years
        if (others + [age]).contains(where: { $0 < least }) { bar(.minor, String(least)) }
    }

    /// Different ages are no contradiction while all are under the limit, because a case can have several victims.
    mutating func note(victimAges ages: [(card: String, years: Int64)]) {
        let under = ages.count { $0.years < limits.victim.years }
        if ages.isEmpty {
            bar(.victimAgeUnknown)
        } else if under == 0 {
            bar(.victimTooOld, String(limits.victim.years))
        } else if under < ages.count {
            bar(.victimAgesDiffer, ages.map(\.card).joined(separator: ", "))
        }
    }
}

/// Holds that keep a person out of the public list, because a published name cannot be taken back.
struct PublicationHold {
    /// Number of a held card that bears on the publication; nil if there is none.
    private(set) var card: Serial?
    /// True if the register lacks the verdict's conviction, or can lack it, because of a hold.
    let hidesEntry: Bool

    /// - Parameter entry: register entry that the verdict supports.
    init(
        of proposal: ReadRecord, _ verdict: (anchor: Int64, record: ReadRecord), _ entry: AccountEntry?,
        _ publication: Proceeding.Publication, in store: CentreStore
    ) throws(NodeError) {
        let held = try NodeError.translated(store.heldClaims.of(verdict.anchor))
        hidesEntry = held?.hiddenRegisters.contains(publication.account) == true
        let read = verdict.record.kind.code == publication.kind ? publication.condition.fields : []
        if let held, hidesEntry || held.doubtsIdentity || !verdict.record.heldFields.isDisjoint(with: read) {
            card = held.number
        } else if proposal.isHeld(at: publication.reference) {
            card = proposal.confirmed
        } else if let entry {
            // Such as an acquittal on appeal, or the end of the conviction.
            let cards = try NodeError.translated(store.heldClaims.concerning(StoredAccount(entry)))
            card = cards.first { $0.claims.contains { $0.scope == entry.scope && !$0.isOfInquiry } }?.number
        }
    }
}

extension Proceeding.Publication {
    /// Returns true if the card of the person allows the publication.
    func admits(_ verdict: ReadRecord, _ today: Day) -> Bool {
        let context = ConditionContext(edition: verdict.edition, received: today)
        guard !verdict.merged.isCancelled else { return false }
        return verdict.kind.code != kind || condition.holds(over: verdict.computedValues, in: context)
    }

    /// Returns false for a person who was never in the list, although officers decided to publish the person.
    ///
    /// - Parameter hasEntry: true if the special account has an entry because of the card. An ended entry stays there.
    func hasAdmitted(_ verdict: ReadRecord, hasEntry: Bool, _ today: Day) -> Bool {
        if admits(verdict, today) { return hasEntry }
        // A correction or cancellation can have ended the publication.
        return verdict.versions.contains { admits($0, today) }
    }
}

/// Person as the public list shows them (Convicted Rules, para. 106). No edition can add a fact.
struct PublishedPerson {
    let verdict: ReadRecord
    /// The only source of the residence. The address on another card can name a flat.
    let proposal: ReadRecord
    let limits: PublicationLimits

    var party: PartyIdentity? { verdict.kind.parties(in: verdict.values).first { !$0.isEntity } }

    var answer: PublishedListAnswer.Person? {
        guard let name = party?.name, let birth = party?.birthDay else { return nil }
        let residence = limits.residence.compactMap { proposal.value(at: $0)?.plainText }
        return PublishedListAnswer.Person(
            name: [name.surname, name.name, name.patronymic].filter { !$0.isEmpty }.joined(separator: " "),
            birth: birth, residence: residence.isEmpty ? nil : residence.joined(separator: ", "))
    }
}

extension ReadRecord {
    /// Day of the latest document of the record.
    var changedOn: Day { Day(milliseconds: documents.map(\.stamp.milliseconds).max() ?? 0) }

    /// Returns the present value of a field; nil if the card's kind or edition lacks the field.
    func value(at path: String) -> Value? { kind.field(path: path).flatMap { computedValues.first($0.number) } }

    /// Name of the record's first document, `SENDER/DOCUMENT`.
    var documentName: String { documents[0].entry.sender + "/" + documents[0].entry.document }
}
