import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import StoreBase

/// Reads the cards about one person in the form that the rules on standings take.
struct StandingCards {
    let queries: RecordQueries
    let person: StoredSubject
    /// True to read blocked data, too. A person may see the own data during a block.
    var showsBlocked = false

    /// Largest number of a person's records that are searched for news about a case, the latest ones.
    private static let mostSearched = 1_000

    func cards(behind entry: AccountEntry) throws(NodeError) -> ConvictionCase {
        var numbers = entry.basis
        // An entry can rest on a card that another one only names.
        if let name = entry.scope.record,
            let own = try NodeError.translated(queries.store.records.find(RecordID(name: name)))?.confirmed,
            !numbers.contains(own)
        {
            numbers.append(own)
        }
        let conflicts = try NodeError.translated(ConflictRows(queries.store).rows(anchors: [], numbers: numbers))
        var cards: [ConvictionCase.Card] = []
        for number in numbers {
            guard var card = try card(number), !cards.contains(where: { $0.number == card.number }) else { continue }
            card.conflicting = Set(conflicts.filter { $0.number == card.number }.map(\.field))
            cards.append(card)
        }
        return ConvictionCase(entry: entry, cards: cards)
    }

    /// Returns an open case with the person's other cards of one kind in it. A prison can report a verdict that the
    /// court has not sent, and such a notice is no step of a suspect's entry.
    func adding(_ kind: String, to open: ConvictionCase) throws(NodeError) -> ConvictionCase {
        let numbers = Set(open.cards.compactMap(\.caseNumber))
        var found = open
        for line in person.records.suffix(Self.mostSearched)
        where line.kind == kind && !open.cards.contains(where: { $0.number == line.confirmed }) {
            guard let card = try card(line.confirmed), card.caseNumber.map(numbers.contains) == true else { continue }
            found.cards.append(card)
        }
        return found
    }

    /// Returns the person's cards of one kind that belong to none of these entries, by their case numbers.
    func unmatched(_ kind: String, besides entries: [AccountEntry]) throws(NodeError) -> [String: [ConvictionCase.Card]]
    {
        let lines = person.records.filter { $0.kind == kind && !$0.isCancelled }.suffix(Self.mostSearched)
        guard !lines.isEmpty else { return [:] }
        var placed: [ConvictionCase.Card] = []
        for entry in entries where entry.state != AccountEntry.cancelledState {
            placed += try cards(behind: entry).cards
        }
        let known = Set(placed.filter { $0.kind != kind }.compactMap(\.caseNumber))
        var found: [String: [ConvictionCase.Card]] = [:]
        for line in lines {
            guard let card = try card(line.confirmed), card.caseNumber.map(known.contains) != true else { continue }
            // A card about a joint sentence is also a step of the other cases that it names.
            let merged = card.edition.kind(kind)?.field(role: .mergedCases)?.number
            let isJoint = merged.map { !card.values[$0].isEmpty } ?? false
            guard isJoint || !placed.contains(where: { $0.number == card.number }) else { continue }
            found[card.caseNumber ?? ConfirmedNumber(card.number).text, default: []].append(card)
        }
        return found
    }

    /// Returns nil for a cancelled card.
    func card(_ number: Serial) throws(NodeError) -> ConvictionCase.Card? {
        let stored = try NodeError.translated(queries.store.records.find(ConfirmedNumber(number).text))
        guard let stored, let record = showsBlocked ? queries.readWhole(stored) : queries.read(stored) else {
            return ConvictionCase.Card(
                kind: stored?.kind ?? "", number: number, values: Values([]), edition: queries.law.catalogue.newest,
                isUnreadable: true)
        }
        guard !record.merged.isCancelled else { return nil }
        let (values, isHidden) = (record.datedValues, try isRestricted(record, at: stored.anchor))
        return ConvictionCase.Card(
            kind: record.kind.code, number: stored.confirmed, values: values, edition: record.edition,
            held: record.holds.holdsCard ? Set(values.all.map(\.field)) : record.heldFields,
            isUnreadable: isHidden || record.documents.contains(where: \.isUnread))
    }

    /// A restriction of an accomplice leaves the decision about the case readable.
    private func isRestricted(_ record: ReadRecord, at anchor: Int64) throws(NodeError) -> Bool {
        let hiding = record.restrictionsOfPersons.filter {
            !showsBlocked || $0.state != PersonalRegister.State.blocked.rawValue
        }
        guard !hiding.isEmpty else { return false }
        return try NodeError.translated(queries.store.subjects.slots(in: anchor)).values
            .allSatisfy(person.members.contains)
    }

    /// True if a case is known to go on, although its entry has not changed: the person is wanted in it, or another
    /// card of the case names the person and is dated `since` or later.
    func isPending(_ old: ConvictionCase, since: Day) throws(NodeError) -> Bool {
        let numbers = Set(old.cards.compactMap(\.caseNumber))
        let searches = Set(person.accounts.filter(\.isOpenSearch).map(\.number.serial))
        for line in person.records.suffix(Self.mostSearched) where !line.isCancelled {
            guard let card = try card(line.confirmed), !card.isUnreadable, let number = card.caseNumber,
                numbers.contains(number), !card.edition.opensProceeding(card.kind)
            else { continue }
            if searches.contains(card.number) { return true }
            let day = card.edition.kind(card.kind)?.documentDay(in: card.values)
            // The rules have already judged the entry's own cards.
            if let day, day >= since, !old.cards.contains(where: { $0.number == card.number }) { return true }
        }
        return false
    }
}

extension ConvictionCase.Card {
    fileprivate var caseNumber: String? {
        guard let field = edition.kind(kind)?.field(role: .caseNumber)?.number, !held.contains(field) else {
            return nil
        }
        return values.text(field).map(WrittenNumbers.compared)
    }
}
