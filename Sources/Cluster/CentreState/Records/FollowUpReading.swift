import Accounts
import Law
import Records
import Storage
import Vault

/// Finds the later cards that cause claims of earlier records.
struct FollowUpReading {
    let reading: CentreReading
    let preparer: CentrePreparer
    let persons: PersonNumbers
    /// Returns the records that a search term leads to.
    let values: (Token) throws -> [UInt64]
    var opened: OpenedFollowUps?

    /// Number of cards with a common number from which it pays to prove that they need not be opened.
    static let manyCards = 4

    /// Returns the accounted cards that may cause the claim. Some no longer name its record, because the index keeps
    /// former values.
    ///
    /// - Parameters:
    ///   - canCount: is asked before many cards with a common number are opened. False if none can give an event.
    ///   - subject: returns the person in a slot of the record that makes the claim.
    func cards(
        for followUp: AccountClaim.FollowUp, canCount: () throws -> Bool = { true },
        subject: (UInt16) -> SubjectNumber?
    ) throws -> [FollowUpCard] {
        let kind = followUp.rule.kind
        switch followUp.rule.link {
        case .reference(_, let path): return try cards(of: kind, path, followUp.common)
        case .common(let link):
            guard let name = followUp.common else { return [] }
            let all = try anchors(of: kind, link.path, name, isWhole: followUp.rule.keyOfFirstCard != nil)
            guard try all.count < Self.manyCards || canCount() else { return [] }
            return try cards(at: all, naming: name)
        case .person(let slot, _):
            guard let person = subject(slot) else { return [] }
            return try reading.records(of: kind, about: persons.members(of: person), in: slot, persons.set)
                // The slip can be in the person instead of the reference.
                .map(read).filter(\.heldTargets.isEmpty).compactMap(\.present)
        case .alike(let alike):
            guard let person = subject(alike.slot) else { return [] }
            let kindAboutPerson = alike.reference == nil ? kind : alike.kind
            let cards = try reading.records(
                of: kindAboutPerson, about: persons.members(of: person), in: alike.slot, persons.set
            ).compactMap { try read($0).present }
            guard let reference = alike.reference else { return cards }
            return try cards.flatMap { named in
                // The index also has the records that a card named before a correction.
                try self.cards(of: kind, reference.path, named.name).filter {
                    $0.values.text(reference.field) == named.name
                }
            }
        case .moved(let moved):
            guard let person = subject(moved.slot) else { return [] }
            let members = try persons.members(of: person)
            return try Set([kind, moved.kind]).sorted().flatMap { kind in
                try reading.records(of: kind, about: members, in: moved.slot, persons.set).flatMap {
                    try read($0).versions
                }
            }
        }
    }

    /// Returns the cards of a kind that name a record in the field with this path.
    private func cards(of kind: String, _ path: String, _ name: String?) throws -> [FollowUpCard] {
        guard let name else { return [] }
        return try cards(at: anchors(of: kind, path, name, isWhole: true), naming: name)
    }

    /// Returns true if a new card cannot cause a claim, because an earlier card with the same name or number does.
    ///
    /// - Precondition: the rule is the first follow-up wherever it occurs, so no other card limits its day.
    func isPreceded(_ anchor: Int64, under rule: AccountRule.FollowUp, naming name: String) throws -> Bool {
        guard let link = rule.keyOfFirstCard else { return false }
        let all = try anchors(of: rule.kind, link.path, name, isWhole: true)
        if case .reference = rule.link, all.count < Self.manyCards { return false }
        guard all.contains(anchor) else { return all.count >= IndexLimits.values }
        // The new card can have pushed the cause out of the cards that the index returns.
        guard all.count < IndexLimits.values else { return false }
        func time(_ anchor: Int64) throws -> (Day, Stamp)? {
            guard let card = try cards(at: [anchor], naming: name).first, card.kind == rule.kind,
                card.values.text(link.field) == name,
                [rule.condition, rule.last].allSatisfy({ $0.holds(over: card.values, in: card.context) })
            else { return nil }
            return (card.values.day(rule.day) ?? card.context.received, card.stamp)
        }
        guard let own = try time(anchor) else { return false }
        // Cards mostly arrive in the order of their days, so the last ones decide soonest.
        return try all.reversed().contains { other in try time(other).map { $0 < own } ?? false }
    }

    /// - Parameter isWhole: true for all cards that the index returns, false for the first ones.
    private func anchors(of kind: String, _ path: String, _ name: String, isWhole: Bool) throws -> [Int64] {
        try values(preparer.blind.token(kind + "." + path, name))
            .prefix(isWhole ? IndexLimits.values : CentreLimits.awaitingRecords).map { Int64($0) }
    }

    private func cards(at anchors: [Int64], naming name: String) throws -> [FollowUpCard] {
        try anchors.compactMap { anchor in
            let found = try read(anchor)
            return found.heldTargets.contains(name) ? nil : found.present
        }
    }

    private func read(_ anchor: Int64) throws -> OpenedFollowUp {
        try opened?.card(anchor, reading: open) ?? open(anchor)
    }

    private func open(_ anchor: Int64) throws -> OpenedFollowUp {
        guard let stored = try reading.record(anchor),
            let record = preparer.merge(stored), record.isCounted, record.isOpened, !record.holds.holdsCard
        else { return OpenedFollowUp() }
        let card = FollowUpCard(
            name: record.name, kind: record.kind.code, values: record.effective,
            context: ConditionContext(edition: record.edition, received: record.accounted),
            number: stored.number, stamp: record.latest)
        let former = preparer.countedVersions(of: record, stored.documents).map { version in
            var earlier = card
            (earlier.values, earlier.stamp, earlier.until) = (version.values, version.from, version.until)
            return earlier
        }
        return OpenedFollowUp(versions: former + (record.isCancelled ? [] : [card]), heldTargets: record.heldTargets)
    }
}

extension AccountRule.FollowUp {
    /// The linking field of the later cards, if the earliest fitting card with one name or number in it causes all
    /// claims. Later cards then derive nothing again (`isPreceded`), so it is affordable to read all cards.
    fileprivate var keyOfFirstCard: (field: FieldNumber, path: String)? {
        guard cover == nil else { return nil }
        switch link {
        case .reference(let field, let path): return (field, path)
        case .common(let common) where common.order == nil: return (common.field, common.path)
        case .common, .person, .alike, .moved: return nil
        }
    }
}

/// A card that can cause claims of other records, without what is held of it.
struct OpenedFollowUp {
    /// The card as it is, unless it is cancelled, after all its earlier versions.
    var versions: [FollowUpCard] = []
    /// Names of the records on which it has no effect.
    var heldTargets: Set<String> = []

    var present: FollowUpCard? { versions.last { $0.until == nil } }
}

/// Cards that were opened while no record changes. Each card of a person can cause claims of all the others. Without
/// this memory, a new card about a person with 100 cards would open each of them 100 times.
final class OpenedFollowUps {
    private static let mostCards = IndexLimits.values
    private var known: [Int64: OpenedFollowUp] = [:]

    func card(_ anchor: Int64, reading read: (Int64) throws -> OpenedFollowUp) throws -> OpenedFollowUp {
        if let card = known[anchor] { return card }
        let card = try read(anchor)
        if known.count < Self.mostCards { known[anchor] = card }
        return card
    }
}

extension CentreReading {
    /// Returns the first records of a kind that describe one of these subjects in a slot, ascending.
    func records(
        of kind: String, about subjects: [SubjectNumber], in slot: UInt16, _ set: TableSet = .present
    ) throws -> [Int64] {
        var subjects = subjects
        if set == .present, let linked { subjects = try subjects.filter { try !linked.lacks(kind, about: $0) } }
        if subjects.isEmpty { return [] }
        let select = try connection.statement(
            """
            SELECT link.record FROM \(set.name("link")) AS link
            CROSS JOIN \(set.name("party")) AS party
                ON party.record = link.record AND party.slot = ? AND party.subject = link.subject
            CROSS JOIN record ON record.at = link.record AND record.kind = ?
            WHERE link.subject = ? ORDER BY link.record LIMIT ?
            """)
        var found: Set<Int64> = []
        for subject in subjects {
            select.bind(Int64(slot), kind, Int64(subject.number), Int64(CentreLimits.awaitingRecords))
            while try select.next() { found.insert(select.integer(0)) }
        }
        return found.sorted()
    }
}

/// First cards about each subject. `CentreApply` keeps them while it derives everything from one card. No subject gets
/// or loses a card in this time, and accounts and rules ask for the same subjects many times.
final class LinkedCards {
    typealias Card = (anchor: Int64, kind: String)

    private let statements: CentreStatements
    private var known: [SubjectNumber: [Card]] = [:]
    /// Longer lists that rules have read.
    var sought: [SubjectNumber: [Card]] = [:]

    init(_ statements: CentreStatements) {
        self.statements = statements
    }

    /// Notes a new subject, whom only this card describes.
    func learn(_ subject: SubjectNumber, _ card: Card) { known[subject] = [card] }

    /// Returns the first cards about a subject, as many as a national rule sees.
    func cards(about subject: SubjectNumber) throws -> [Card] {
        if let cards = known[subject] { return cards }
        let select = try statements[.selectLinkedKinds]
        select.bind(Int64(subject.number), Int64(CentreLimits.nationRecords))
        var cards: [Card] = []
        while try select.next() { cards.append((select.integer(0), select.text(1))) }
        known[subject] = cards
        return cards
    }

    /// Returns true if no card of a kind is about a subject. False if there are too many cards to tell.
    func lacks(_ kind: String, about subject: SubjectNumber) throws -> Bool {
        let cards = try cards(about: subject)
        return cards.count < CentreLimits.nationRecords && !cards.contains { $0.kind == kind }
    }
}
