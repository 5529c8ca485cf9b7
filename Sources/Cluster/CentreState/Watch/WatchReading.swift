import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase

/// A watched person as the store has them, with what keeps the list current.
struct WatchEntry: Sendable {
    var person: WatchedPerson
    /// Distinct hashes of all `WatchInput`s on which the person and the descriptions of the notices depend.
    var inputs: [Int]
    var unreadCards: Int
    /// Statements by card, for a person whose cards are too many to open again after each change.
    var stated: [WatchedCards.Party: WatchedCards.Stated]?
}

/// Reads watched persons from one snapshot of the store.
struct WatchReading {
    /// An open search, with the key under which the list has it.
    struct Search: Sendable {
        var key: WatchedPerson.Key
        var account: StoredAccount
    }

    /// Number of opened cards from which on a person keeps their statements.
    private static let manyCards = 16
    /// Number of scopes that one step of the load examines. Most searches have ended.
    private static let examinedScopes = 10_000
    private static let isOpenSearch = "is_ended = 0 AND state = '\(StoredAccount.wanted)'"

    private let store: CentreStore
    private let connection: Connection
    private let persons: PersonNumbers
    private let preparer: CentrePreparer

    init(_ store: CentreStore, _ connection: Connection) throws {
        self.store = store
        self.connection = connection
        persons = try store.persons(connection)
        preparer = store.preparer(salts: AuthorSalts())
    }

    /// Examines the next scopes of a register.
    ///
    /// - Parameter start: the register, and the least key to examine.
    /// - Returns: the scopes with an open search, at most `limit`, and the next start; nil at the end of the register.
    func scopes(from start: AccountScope, limit: Int) throws -> (open: [AccountScope], next: AccountScope?) {
        let select = try connection.statement(
            """
            SELECT scope, max(\(Self.isOpenSearch)) FROM account WHERE type = ? AND scope >= ?
            GROUP BY scope ORDER BY scope
            """)
        select.bind(start.type, start.key)
        defer { select.reset() }
        var (open, examined): ([AccountScope], Int) = ([], 0)
        while try select.next() {
            let scope = AccountScope(type: start.type, key: select.text(0))
            if open.count == limit || examined == Self.examinedScopes { return (open, scope) }
            if select.integer(1) != 0 { open.append(scope) }
            examined += 1
        }
        return (open, nil)
    }

    func searches(in scope: AccountScope) throws -> [Search] {
        let select = try connection.statement(
            CentreAccounts.select + " WHERE type = ? AND scope = ? AND \(Self.isOpenSearch)")
        select.bind(scope.type, scope.key)
        return try CentreAccounts.all(select).map { account in
            // The row keeps a former number of its person until deferred work has derived it again.
            let person = try account.subject.map(persons.person)
            return Search(key: person.map { .person($0) } ?? .entry(account.number), account: account)
        }
    }

    /// Reads the person of a search, with all their open searches.
    ///
    /// - Parameter known: `WatchEntry.stated` of the last reading.
    func entry(
        of search: Search, version: UInt64, known: [WatchedCards.Party: WatchedCards.Stated] = [:]
    ) throws -> WatchEntry {
        var cards = WatchedCards(CentreReading(store: store, connection: connection), preparer, known: known)
        var (statements, inputs) = (DistinctStatements(), Set<WatchInput>())
        let members = try search.account.subject.map { try persons.members(of: $0).sorted() } ?? []
        let accounts = members.isEmpty ? [search.account] : try openSearches(of: members)
        let parties = try members.flatMap { try cards.parties(of: $0) }
        let partiesByCard = Dictionary(grouping: parties, by: \.anchor)
        var own: Set<WatchedCards.Party> = []
        for (place, account) in accounts.enumerated() {
            let (stating, all) = try records(of: account)
            inputs.formUnion(try self.inputs(of: account, restingOn: all))
            var (present, slots): ([PartyIdentity], [(card: WatchedCards.Card, slot: UInt16)]) = ([], [])
            for anchor in stating {
                let described = partiesByCard[anchor] ?? []
                // A further notice must not open all other notices of its person again.
                if described.count == 1, let notice = try cards.plainNotice(of: described[0]) {
                    if let number = notice.caseOfOffence { inputs.insert(.caseNumber(number)) }
                    own.formUnion(described)
                    present += notice.identities
                    continue
                }
                guard let card = try cards.card(anchor) else { continue }
                if let number = card.merged.caseOfOffence { inputs.insert(.caseNumber(number)) }
                own.formUnion(described)
                for slot in members.isEmpty ? slotsOfRules(card.merged.kind, account) : described.map(\.slot) {
                    present += cards.readings(in: slot, of: card)
                    slots.append((card, slot))
                }
            }
            statements.add(present, from: .notice(place))
            guard !present.contains(where: \.isSearchable) else { continue }
            for (card, slot) in slots { statements.add(try cards.lastSearchable(in: slot, of: card), from: .removed) }
        }
        statements.add(try cards.statements(of: parties, besides: own), from: .linked)
        for party in parties { statements.add(try cards.formerStatements(of: party), from: .former) }
        if case .person(let number) = search.key {
            for match in try store.subjects.matchedSubjects(of: number, connection) {
                let parties = try cards.parties(of: match.subject).filter { !store.personalData.isOwnData($0.kind) }
                statements.add(try cards.statements(of: parties), from: match.source)
                inputs.insert(.subject(match.subject))
            }
        }
        inputs.formUnion(cards.formerSubjects.union(members).map(WatchInput.subject))
        let notices = accounts.map { WatchedPerson.Notice(scope: $0.scope, number: $0.number, version: version) }
        return WatchEntry(
            person: WatchedPerson(key: search.key, members: members, notices: notices, statements: statements.all),
            inputs: Array(Set(inputs.map(\.hashValue))), unreadCards: cards.unread.count,
            stated: cards.stated.count >= Self.manyCards ? cards.stated : nil)
    }

    private func openSearches(of members: [SubjectNumber]) throws -> [StoredAccount] {
        let select = try connection.statement(
            CentreAccounts.select + " WHERE subject = ? AND subject > 0 AND \(Self.isOpenSearch)")
        let accounts = try members.flatMap { member in
            select.bind(Int64(member.number))
            return try CentreAccounts.all(select)
        }
        return accounts.sorted { ($0.number.serial.packed, $0.scope) < ($1.number.serial.packed, $1.scope) }
    }

    /// Returns the records that open a search, the one with its number first, and all records of its scope.
    private func records(of account: StoredAccount) throws -> (stating: [Int64], all: [Int64]) {
        let events = try connection.rows(
            """
            SELECT record, year << 32 | serial = ?3, cancelled = 0 AND state = '\(StoredAccount.wanted)'
            FROM account_event WHERE type = ?1 AND scope = ?2 ORDER BY 2 DESC, record
            """, account.scope.type, account.scope.key, account.number.serial.packed
        ) { (anchor: $0.integer(0), opens: $0.integer(1) != 0 || $0.integer(2) != 0) }
        // The entry can rest on a card that its own cards only name.
        let named = try account.scope.record.flatMap(anchor(named:)).map { [$0] } ?? []
        var seen: Set<Int64> = []
        let stating = (events.filter(\.opens).map(\.anchor) + named).filter { seen.insert($0).inserted }
        return (stating, events.map(\.anchor) + named)
    }

    private func anchor(named name: String) throws -> Int64? {
        let id = RecordID(name: name)
        return try store.index.known([id])[id]?.opening.packed
    }

    /// Returns the slots in which a card names the person of a register. An entry without a subject has no other way
    /// to them.
    private func slotsOfRules(_ kind: CardKind, _ account: StoredAccount) -> [UInt16] {
        let rules = preparer.rules.type(account.scope.type, on: account.opened)?.rules ?? []
        let slots = rules.compactMap { rule -> UInt16? in
            if rule.kind == kind.code, case .party(let slot) = rule.subject { slot } else { nil }
        }
        return Set(slots).sorted()
    }

    // MARK: Inputs of a description

    /// Returns the scope and records of a search, the cards whose holds concern it, and the grounds of its remarks.
    private func inputs(of account: StoredAccount, restingOn anchors: [Int64]) throws -> [WatchInput] {
        let held = try connection.rows("SELECT record FROM hold_scope WHERE scope = ?", account.scope.key) {
            $0.integer(0)
        }
        let findings = try connection.rows(
            """
            SELECT code, other FROM confirmed JOIN finding ON finding.record = confirmed.record
            WHERE confirmed.number = ? AND finding.withdrawn IS NULL AND other <> ''
            """, account.number.serial.packed
        ) { (code: $0.text(0), other: $0.text(1)) }
        return try [.scope(account.scope.key)] + (anchors + held).map(WatchInput.record)
            + findings.filter { preparer.law.shownBeside.contains($0.code) }.flatMap(grounds)
    }

    /// - Parameter other: name of the card on which a finding rests, or the number of the card that opened its entry.
    private func grounds(code: String, other: String) throws -> [WatchInput] {
        guard let serial = ConfirmedNumber(other)?.number else {
            return try anchor(named: other).map { [.record($0)] } ?? []
        }
        let tests = preparer.catalogue.editions.flatMap(\.nationalTests).filter { $0.code == code }
        let record = try DocumentNumbers(connection: connection).anchor(of: other).map { [WatchInput.record($0)] } ?? []
        do {
            return try record
                + Set(tests.flatMap(\.probedTypes)).compactMap { type in
                    try store.accounts.entry(AccountNumber(type: type, serial: serial, part: 1), connection)
                        .map { WatchInput.scope($0.scope.key) }
                }
        } catch let error as StorageError where error.isRowDamage {
            // The description reads the same card, and reports the damage.
            return record
        }
    }
}

/// Collects the statements of a person without those that add nothing.
private struct DistinctStatements {
    private struct Key: Hashable {
        var source: WatchedPerson.Source
        var identity: PartyIdentity
    }

    private var statements: [WatchedPerson.Statement] = []
    private var seen: Set<Key> = []

    /// The statements in an array without spare capacity.
    var all: [WatchedPerson.Statement] { statements.map(\.self) }

    /// Call this for the notices first, and for former statements after the present ones.
    mutating func add(_ identities: [PartyIdentity], from source: WatchedPerson.Source) {
        for identity in identities where seen.insert(Key(source: source, identity: identity)).inserted {
            statements.append(WatchedPerson.Statement(identity, from: source))
            if source.isPresent { seen.insert(Key(source: .linked, identity: identity)) }
            if source.isPresent || source == .removed {
                seen.insert(Key(source: .former, identity: identity.withoutNumber))
            }
        }
    }
}

extension DescribedRecord {
    /// The case whose cards tell the offence of a notice; nil if the notice's own articles count.
    var caseOfOffence: String? {
        let hasArticles = kind.field(path: "articles").map { !effective[$0.number].isEmpty } ?? false
        return hasArticles && holds.isEmpty ? nil : caseNumber
    }
}
