import Accounts
import CentreState
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard

/// Data of a person as if the secret cards did not exist (Law 510, Art. 9(2)). Answer sheets and notices take names,
/// entries and looks from here alone, because a gap in them would warn a suspect.
///
/// A card is secret if it belongs to an open investigation and states no permission. Whether a card is secret never
/// depends on the presence of another secret card.
struct OwnRecords {
    /// Account entry, derived without the secret cards.
    struct Entry {
        var derived: AccountEntry
        var type: AccountType?
    }

    /// Largest number of documents that are read, the latest ones.
    private static let mostRead = 10_000

    /// The person with the records and identities of the cards that are not secret.
    private(set) var person: StoredSubject
    /// Cards that are neither secret nor cancelled, the oldest first.
    private(set) var records: [OwnRecord] = []
    private(set) var entries: [Entry] = []
    /// True if the person has older documents that were not read.
    let isCut: Bool

    /// Cards that are not secret, also cancelled ones.
    private var open: [OwnRecord] = []
    /// Numbers under which the journal names these cards and the entries.
    private var numbers: Set<String> = []
    private let secret: Set<Serial>
    /// Cards on which the entries rest.
    private var bases: Set<Serial> = []
    /// Cases that the person knows from the entries, by number.
    private var cases: [String: KnownCase] = [:]

    private struct KnownCase {
        /// Day of the last step that the person knows.
        var last: Day
        var isConvicted: Bool
    }

    private struct ReadCard {
        var line: StoredSubject.RecordLine
        var card: OwnRecord
        /// Confirmed and provisional numbers of the documents. Records that were joined have several.
        var numbers: [String]
    }

    init(of subject: StoredSubject, _ queries: RecordQueries) throws(NodeError) {
        var read: [ReadCard] = []
        for line in subject.records.suffix(Self.mostRead) {
            if let card = try Self.record(line, of: subject, queries) { read.append(card) }
        }
        var whole: [Entry] = []
        for account in subject.accounts {
            let found = try NodeError.translated(queries.store.accounts.entries(in: account.scope))
            guard let entry = found.first(where: { $0.number == account.number }) else { continue }
            let types = queries.law.catalogue.edition(on: account.opened).accountTypes
            whole.append(Entry(derived: entry, type: types.last { $0.code == account.scope.type }))
        }
        let valid = read.filter { !$0.line.isCancelled }
        secret = Self.secretCards(of: whole).subtracting(valid.filter(\.card.isPermitted).map(\.line.confirmed))
        (person, isCut) = (subject, subject.records.count > Self.mostRead)

        for entry in whole { try add(entry, queries) }
        // The order of the store follows the tokens of case numbers.
        entries.sort { ($0.derived.opened, $0.derived.number.text) < ($1.derived.opened, $1.derived.number.text) }
        noteCases(of: valid.map(\.card))
        let told = read.filter { mayBeTold($0.card) }
        open = told.map(\.card)
        records = told.filter { !$0.line.isCancelled }.map(\.card)
        numbers.formUnion(told.flatMap(\.numbers))
        person.records = told.map(\.line)
        person.accounts = entries.map { StoredAccount($0.derived) }
        // The name on a cancelled card can be wrong.
        person.identities = (told.filter(\.line.isCancelled).map(\.card) + records).reversed().flatMap(\.identities)
    }

    private static func record(
        _ line: StoredSubject.RecordLine, of subject: StoredSubject, _ queries: RecordQueries
    ) throws(NodeError) -> ReadCard? {
        let stored = try NodeError.translated(queries.store.records.record(at: line.anchor))
        // A person may see the own data also while they are blocked.
        guard let stored, let record = queries.readWhole(stored) else { return nil }
        let slots = try NodeError.translated(queries.store.subjects.slots(in: line.anchor))
        let own = Set(slots.filter { subject.members.contains($0.value) }.keys)
        return ReadCard(
            line: line, card: OwnRecord(record: record, slots: own, accounted: stored.accounted),
            numbers: stored.documents.map { ConfirmedNumber($0.confirmed).text }
                + record.documents.map(record.provisional(of:)))
    }

    // MARK: Entries

    /// Returns the cards that belong to an open investigation by the history of some entry.
    private static func secretCards(of entries: [Entry]) -> Set<Serial> {
        var (told, secret): (Set<Serial>, Set<Serial>) = ([], [])
        func note(_ entry: Entry, secret own: Set<Serial>) {
            secret.formUnion(own)
            told.formUnion(Set(entry.derived.basis).subtracting(own))
        }
        for entry in entries where !entry.hasMoved { note(entry, secret: entry.secretCards) }
        // A case that has moved is known if its entry under the present number is. A case can move several times.
        var moved = entries.filter(\.hasMoved)
        func isKnownElsewhere(_ entry: Entry) -> Bool {
            entry.moves.last.map { told.contains($0.basis) && !secret.contains($0.basis) } ?? false
        }
        while let place = moved.firstIndex(where: isKnownElsewhere) { note(moved.remove(at: place), secret: []) }
        for entry in moved { note(entry, secret: entry.secretCards) }
        return secret.subtracting(entries.flatMap(\.annulments))
    }

    /// Adds what is left of an entry without the secret cards. Its number and first day can be those of such a card.
    private mutating func add(_ whole: Entry, _ queries: RecordQueries) throws(NodeError) {
        var entry = whole
        if !secret.isDisjoint(with: whole.derived.basis) {
            let found = try NodeError.translated(
                queries.store.accounts.entries(in: whole.derived.scope, without: secret))
            guard let rest = found.first(where: { $0.subject == whole.derived.subject }) else { return }
            entry.derived = rest
        }
        guard !entry.isCancelledInquiry else { return }
        entries.append(entry)
        bases.formUnion(entry.derived.basis)
        numbers.formUnion([whole.derived.number.text, entry.derived.number.text])
    }

    // MARK: Cards

    private mutating func noteCases(of cards: [OwnRecord]) {
        for entry in entries {
            // Only the account of convictions follows a case to its end. A search can end while the case stays secret.
            guard let type = entry.type, !type.convicted.isEmpty,
                let last = entry.moves.last(where: { !type.withheld.contains($0.state) || entry.hasMoved })
            else { continue }
            let isConvicted = entry.moves.contains { type.convicted.contains($0.state) } && last == entry.moves.last
            let basis = Set(entry.derived.basis)
            for card in cards where card.record.confirmed.map(basis.contains) ?? false {
                guard let number = card.caseNumber, cases[number].map({ $0.last < last.day }) ?? true else { continue }
                cases[number] = KnownCase(last: last.day, isConvicted: isConvicted)
            }
        }
    }

    func mayBeTold(_ card: OwnRecord) -> Bool {
        let number = card.record.confirmed ?? Serial(year: 0, serial: 0)
        if card.isPermitted || bases.contains(number) { return true }
        guard !secret.contains(number) else { return false }
        guard card.isOfInvestigation else { return true }
        // Many cards of a case have no entry, such as the one that sends it to court. A later one can show that the
        // case was resumed.
        guard let known = card.caseNumber.flatMap({ cases[$0] }) else { return false }
        return card.day <= known.last || (known.isConvicted && !card.isOfInquiry)
    }

    // MARK: Looks

    /// Returns true if the look would have happened without the secret cards, too. A list of many persons does not
    /// count, because the journal does not say for which card it showed a person.
    func wasSeen(by look: CentreAuditLog.Row) -> Bool {
        guard !AccessEntry.searches.contains(look.action) else { return wasKnown(at: look) }
        let named = AccessNote.text(AccessNote.terms, in: look.opened).split(separator: " ")
        return named.contains { numbers.contains(String($0)) }
    }

    /// Returns true if a card that is not secret was there before the look.
    func wasKnown(at look: CentreAuditLog.Row) -> Bool {
        let day = Day(milliseconds: look.stamp.milliseconds)
        return open.contains { card in
            let first = card.record.documents[0]
            return card.accounted <= day && (first.isSuspect || first.stamp <= look.stamp)
        }
    }
}

extension OwnRecords.Entry {
    /// Steps that have changed the entry.
    var moves: [AccountEntry.Step] { derived.history.filter(\.moved) }

    private func isWithheld(_ state: String) -> Bool { type?.withheld.contains(state) ?? true }

    /// True for a cancelled entry of an investigation. The case can go on against somebody else.
    fileprivate var isCancelledInquiry: Bool {
        derived.state == AccountType.cancelledState && type?.withheld.isEmpty != true
    }

    /// True if the case goes on under another number.
    fileprivate var hasMoved: Bool { isMove(derived.state) }

    private func isMove(_ code: String) -> Bool {
        guard let type, type.withheld.contains(code) else { return false }
        let state = AccountRule.StateSource.constant(code)
        return type.rules.contains { $0.effect == .end(state) || $0.effect == .leave(state) }
    }

    /// Cards of an investigation after the last state that the person may know. So a case that is resumed in secret
    /// takes no card back that the person has seen.
    fileprivate var secretCards: Set<Serial> {
        guard type?.withheld.isEmpty != true else { return [] }
        let steps = derived.history
        guard !isCancelledInquiry, let known = steps.lastIndex(where: { $0.moved && !isWithheld($0.state) }) else {
            return Set(derived.basis)
        }
        return Set(steps[known...].filter { isWithheld($0.state) }.map(\.basis))
    }

    /// Court acts that have set a conviction aside. Without them, a sheet would call the person convicted.
    fileprivate var annulments: [Serial] {
        func isOpen(_ state: String) -> Bool { type?.states.contains { $0.code == state && !$0.isEnd } ?? false }
        return zip(moves, moves.dropFirst()).filter { before, step in
            isOpen(before.state) && !isWithheld(before.state) && isWithheld(step.state) && !isMove(step.state)
        }.map(\.1.basis)
    }
}

extension RecordQueries {
    /// Returns true if the person may learn of an act on the record.
    func mayLearn(_ person: OwnRecords, of anchor: Int64) throws(NodeError) -> Bool {
        let stored = try NodeError.translated(store.records.record(at: anchor))
        guard let stored, let record = readWhole(stored) else { return false }
        return person.mayBeTold(OwnRecord(record: record, slots: [], accounted: stored.accounted))
    }
}
