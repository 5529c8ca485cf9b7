import Accounts
import Law
import Records
import Storage

/// Derives register entries from stored events. A decision also applies to the matching person in its case
/// (`CasePersons`).
///
/// Only the case's cards and officials' identity decisions are used, so no other card can change the match.
struct CaseReading {
    let reading: CentreReading
    let law: CentreLaw
    let preparer: () -> CentrePreparer
    /// Set of the tables with the events.
    var set: TableSet = .present
    /// Set of the tables with the subjects.
    var personSet: TableSet = .present
    /// Returns the cached events under a sealed key. They only save reads.
    var cached: (String) -> IndexedMatter? = { _ in nil }

    var connection: Connection { reading.connection }

    /// A person whom decisions name, with the other persons whom they mean.
    typealias Reach = (person: SubjectNumber, meaning: CasePersons.Meaning)

    /// Returns the entries of a scope.
    ///
    /// - Parameter events: all events of the scope, as its table has them.
    func entries(of events: [AccountEvent]) throws -> [AccountEntry] {
        guard let type = type(of: events) else { return [] }
        var all = events
        for case (let stranger, .persons(let persons)) in try reaches(of: events) {
            let own = events.filter { $0.concerns == .subject(stranger) && !$0.isCancelled }
            all += persons.flatMap { person in own.map { $0.reaching(person) } }
        }
        return try entriesByTerritory(of: all, type: type)
    }

    /// Returns whom the decisions of a scope mean beside their own persons.
    func reaches(of events: [AccountEvent]) throws -> [Reach] {
        guard events.count > 1, let scope = events.first?.scope else { return [] }
        let strangers = self.strangers(in: events, withCandidates: true)
        guard !strangers.isEmpty, try isOneMatter(scope) else { return [] }
        let matter = try persons(of: scope)
        var facts = Facts(matter: self, scope: scope)
        return try strangers.map { person in
            if let kept = try keptMeaning(of: person, in: events) { return (person, kept) }
            return (person, try matter.meaning(of: person, type: scope.type) { try facts.of($0) })
        }
    }

    /// Returns the persons of decisions whom no card of the inquiry or the search names in the scope.
    func strangers(in events: [AccountEvent], withCandidates: Bool = false) -> [SubjectNumber] {
        guard let type = type(of: events) else { return [] }
        var own = CasePersons()
        own.add(events, type: type)
        return own.strangers(in: events, type: type.code)
            .filter { !withCandidates || !own.candidates(for: $0, type: type.code).isEmpty }
    }

    /// Returns whom the subject of a card means in a scope. The card need not have an event there.
    func meaning(of subject: SubjectNumber, person: SubjectNumber, in scope: AccountScope) throws
        -> CasePersons.Meaning
    {
        if let matter = cached(scope.key), law.caseTypes.contains(scope.type),
            !matter.hasCandidates(for: person, type: scope.type), try !hasKeptMeanings(under: scope.key)
        {
            return try unattached(among: matter.cancelledPersons(type: scope.type), fitting: person)
        }
        let events = try events(of: scope)
        guard let type = type(of: events) else { return .nobody }
        var own = CasePersons()
        own.add(events, type: type)
        if own.candidates(for: person, type: scope.type).isEmpty { return try unattached(in: events, fitting: person) }
        if let kept = try keptMeaning(of: person, in: events) { return kept }
        var facts = Facts(matter: self, scope: scope, asking: (person, subject))
        let meaning = try persons(of: scope).meaning(of: person, type: scope.type) { try facts.of($0) }
        if case .nobody = meaning { return try unattached(in: events, fitting: person) }
        return meaning
    }

    /// Returns the mentions of a matter that fit a person. A cancelled card that also fits a namesake outside the
    /// matter is attached to neither, but within the matter it means this person.
    private func unattached(in events: [AccountEvent], fitting person: SubjectNumber) throws -> CasePersons.Meaning {
        try unattached(among: Set(events.filter(\.isCancelled).compactMap(\.concerns.subject)), fitting: person)
    }

    /// - Parameter cancelled: persons of the cancelled events of a scope.
    private func unattached(
        among cancelled: Set<SubjectNumber>, fitting person: SubjectNumber
    ) throws -> CasePersons.Meaning {
        let subjects = cancelled.subtracting([person])
        let mentions = try subjects.sorted().prefix(CasePersons.maxPersons).compactMap(subjectRows.mention).filter {
            try subjectRows.place(of: $0.number)?.matter == nil
        }
        guard !mentions.isEmpty else { return .nobody }
        let own = PersonGroup(try subjectRows.person(of: person).compactMap(subjectRows.subject))
        let fitting = mentions.filter { Persons.host(of: $0, among: [own]) != nil }
        return fitting.isEmpty ? .nobody : .persons(fitting.map(\.number))
    }

    private var subjectRows: SubjectRows {
        SubjectRows(connection: connection, set: personSet, blind: reading.store.blind) { _ in [] }
    }

    func events(of scope: AccountScope) throws -> [AccountEvent] {
        try AccountRows(connection).events(of: scope, connection.statement(CentreSQL.selectEvents.text(in: set)))
    }

    /// Returns the other account types of a matter on which a decision can mean another person.
    func crowdedTypes(beside scope: AccountScope) throws -> [String] {
        let others = types(of: scope).filter { $0 != scope.type }
        guard !others.isEmpty else { return [] }
        let select = try connection.statement(
            """
            SELECT MIN(subject) < MAX(subject) AND MAX(effect = ?3) FROM \(set.name("account_event"))
            WHERE type = ?1 AND scope = ?2 AND subject > 0 AND cancelled = 0
            """)
        return try others.filter { type in
            defer { select.reset() }
            select.bind(type, scope.key, Int64(AccountEvent.Effect.open.rawValue))
            return try select.next() && select.optionalInteger(0) == 1
        }
    }

    /// Returns the records that have an event about a person in a scope, ascending.
    func records(about person: SubjectNumber, in scope: AccountScope) throws -> [Int64] {
        try connection.rows(
            """
            SELECT DISTINCT record FROM \(set.name("account_event"))
            WHERE type = ? AND scope = ? AND subject = ? AND cancelled = 0 ORDER BY record
            """, scope.type, scope.key, Int64(person.number)
        ) { $0.integer(0) }
    }

    private func type(of events: [AccountEvent]) -> AccountType? {
        events.min { $0.day < $1.day }.flatMap { law.rules.type($0.scope.type, on: $0.day) }
    }

    func types(of scope: AccountScope) -> [String] { scope.isOfRecord ? [scope.type] : law.caseTypes }

    private func persons(of scope: AccountScope) throws -> CasePersons {
        var persons = CasePersons()
        for code in types(of: scope) {
            let events = try events(of: AccountScope(type: code, key: scope.key))
            if let type = type(of: events) { persons.add(events, type: type) }
        }
        return persons
    }

    /// Returns false for a text without a digit, such as `б/н`, which many cases have in place of a number. Tables have
    /// only its token, so a card must be read.
    private func isOneMatter(_ scope: AccountScope) throws -> Bool {
        if scope.isOfRecord { return true }
        let first = try connection.row(
            "SELECT record FROM \(set.name("account_event")) WHERE type = ? AND scope = ? AND cancelled = 0 LIMIT 1",
            scope.type, scope.key
        ) { $0.integer(0) }
        guard let stored = try first.flatMap(reading.record), let record = try reading.describe(stored, preparer())
        else { return false }
        return record.claims.contains {
            $0.scope.type == scope.type && WrittenNumbers.isNumber($0.scope.key)
                && $0.scope.sealed(by: reading.store.blind) == scope
        }
    }

    /// Reads what the cards of a matter state about its persons, once for each person.
    private struct Facts {
        let matter: CaseReading
        let scope: AccountScope
        /// A person with the subject of a further card.
        var asking: (person: SubjectNumber, subject: SubjectNumber)?
        var known: [SubjectNumber: PersonGroup] = [:]
        /// Subjects of all persons of the matter; nil until one is needed.
        var subjects: [SubjectNumber: Set<SubjectNumber>]?

        mutating func of(_ person: SubjectNumber) throws -> PersonGroup {
            if let group = known[person] { return group }
            if subjects == nil {
                subjects = try matter.subjects(in: matter.types(of: scope).map { .init(type: $0, key: scope.key) })
            }
            var own = subjects?[person] ?? []
            if let asking, asking.person == person { own.insert(asking.subject) }
            let group = try matter.group(of: own)
            known[person] = group
            return group
        }
    }

    private func group(of subjects: Set<SubjectNumber>) throws -> PersonGroup {
        // The days of other cards would make the result depend on cards outside the matter.
        PersonGroup(
            try subjects.sorted().compactMap(subjectRows.known).map {
                KnownSubject(number: $0.number, said: $0.said, others: $0.others)
            })
    }

    /// Returns the subjects by which the valid cards of some scopes describe each person.
    func subjects(in scopes: [AccountScope]) throws -> [SubjectNumber: Set<SubjectNumber>] {
        let select = try connection.statement(
            """
            SELECT event.subject, party.subject FROM \(set.name("account_event")) AS event
            CROSS JOIN \(personSet.name("party")) AS party ON party.record = event.record
            CROSS JOIN \(personSet.name("subject")) AS own ON own.number = party.subject AND own.person = event.subject
            WHERE event.type = ? AND event.scope = ? AND event.cancelled = 0
            """)
        var found: [SubjectNumber: Set<SubjectNumber>] = [:]
        for scope in scopes {
            select.bind(scope.type, scope.key)
            while try select.next() {
                found[SubjectNumber(UInt64(select.integer(0))), default: []]
                    .insert(SubjectNumber(UInt64(select.integer(1))))
            }
        }
        return found
    }

    /// Returns true if a decision can mean another person in one of these pairs, with or without a new record.
    func anyFit(
        among partners: [SubjectNumber: [Set<SubjectNumber>]], in matter: IndexedMatter, adding anchor: Int64
    ) throws -> Bool {
        var known: [SubjectNumber: (before: PersonGroup, after: PersonGroup)] = [:]
        func facts(_ person: SubjectNumber) throws -> (before: PersonGroup, after: PersonGroup) {
            if let facts = known[person] { return facts }
            let records = matter.records(about: person)
            let earlier = try subjects(of: person, on: records.subtracting([anchor]))
            let all = try earlier.union(subjects(of: person, on: records.intersection([anchor])))
            let before = try group(of: earlier)
            let facts = (before: before, after: all == earlier ? before : try group(of: all))
            known[person] = facts
            return facts
        }
        for (person, groups) in partners {
            let own = try facts(person)
            for partner in groups.joined() where partner != person {
                let other = try facts(partner)
                if own.before.mayBeMeant(by: other.before) || own.after.mayBeMeant(by: other.after) { return true }
            }
        }
        return false
    }

    private func subjects(of person: SubjectNumber, on records: Set<Int64>) throws -> Set<SubjectNumber> {
        let select = """
            SELECT party.subject FROM \(personSet.name("party")) AS party
            CROSS JOIN \(personSet.name("subject")) AS own ON own.number = party.subject AND own.person = ?2
            WHERE party.record = ?1
            """
        return Set(
            try records.flatMap { record in
                try connection.rows(select, record, Int64(person.number)) { SubjectNumber(UInt64($0.integer(0))) }
            })
    }
}

extension AccountScope {
    /// True for the scope of one record, false for that of a number.
    var isOfRecord: Bool { key.hasPrefix("=") }
}

extension CentreApply {
    func matters(in set: TableSet = .present) -> CaseReading {
        CaseReading(
            reading: reading, law: law, preparer: { self.preparer }, set: set, personSet: persons().set,
            cached: { set == .present ? self.largeCases.matters[$0] : nil })
    }
}

extension CentreStore {
    /// Reads the matters of the last committed transaction.
    func matters(_ connection: Connection) -> CaseReading {
        CaseReading(
            reading: CentreReading(store: self, connection: connection), law: law,
            preparer: { self.preparer(salts: AuthorSalts()) })
    }
}
