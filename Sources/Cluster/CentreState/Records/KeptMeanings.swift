import Accounts
import Law
import Records
import Storage
import Synchronization

/// Keeps whom a decision means if that followed from fingerprints which are deleted now. Otherwise a destroyed suspect
/// would lose his verdict, and a decision that fits two namesakes would go to the one who is left.
///
/// The rows are in `kept_fact` under record 0. They name persons by their events, because numbers of persons change. A
/// correction of the decision ends its row, and so does an official's answer that parts the persons.
extension CaseReading {
    /// Runs the deletion of fingerprints, and stores the meanings that it would change in the matters of these scopes.
    func keepingMeanings(in scopes: Set<AccountScope>, _ delete: () throws -> Void) throws {
        let all = Set(scopes.flatMap { scope in types(of: scope).map { AccountScope(type: $0, key: scope.key) } })
        let before = try all.sorted().map(events).map { (events: $0, reaches: try reaches(of: $0)) }
        try delete()
        let insert = try connection.statement("INSERT OR REPLACE INTO kept_fact(record, name, text) VALUES(0, ?, ?)")
        for (events, former) in before where !former.isEmpty {
            for (was, now) in zip(former, try reaches(of: events)) where was.meaning != now.meaning {
                let (word, persons): (String, [SubjectNumber]) =
                    switch was.meaning {
                    case .nobody: (Self.clear, [])
                    case .persons(let persons): (Self.clear, persons)
                    case .unclear(let persons): ("unclear", persons)
                    }
                let text = ([word] + persons.flatMap { events.about($0).map(\.key) }).joined(separator: " ")
                for event in events.about(was.person) { try insert.run(event.keptName, text) }
            }
        }
    }

    private static let clear = "clear"

    /// Returns true if a meaning is kept for any decision under a sealed case number.
    func hasKeptMeanings(under key: String) throws -> Bool {
        guard reading.store.hasClosures.withLock({ $0 }) else { return false }
        return try law.caseTypes.contains { type in
            // "!" follows the space that ends this part of `keptName`.
            try connection.holds(
                "SELECT 1 FROM kept_fact WHERE record = 0 AND name > ? AND name < ?", "\(type) \(key) ",
                "\(type) \(key)!")
        }
    }

    /// Returns the kept meaning of a person's decisions; nil if the cards decide.
    func keptMeaning(of person: SubjectNumber, in events: [AccountEvent]) throws -> CasePersons.Meaning? {
        guard reading.store.hasClosures.withLock({ $0 }), let scope = events.first?.scope else { return nil }
        let texts = try events.about(person).compactMap { event in
            try connection.row("SELECT text FROM kept_fact WHERE record = 0 AND name = ?", event.keptName) {
                $0.text(0)
            }
        }
        guard let words = texts.first?.split(separator: " ").map(String.init) else { return nil }
        var meant: Set<SubjectNumber> = []
        for event in events where !event.isCancelled && words.contains(event.key) {
            if case .subject(let other) = event.concerns, other != person { meant.insert(other) }
        }
        let rows = SubjectRows(connection: connection, set: personSet, blind: reading.store.blind) { _ in [] }
        let parted = try (subjects(in: [scope])[person] ?? []).compactMap(rows.known).flatMap(\.others)
        guard try meant.isDisjoint(with: parted.compactMap { try rows.place(of: $0)?.person }) else { return nil }
        return meant.isEmpty ? .nobody : words.first == Self.clear ? .persons(meant.sorted()) : .unclear(meant.sorted())
    }
}

extension [AccountEvent] {
    fileprivate func about(_ person: SubjectNumber) -> [AccountEvent] {
        filter { $0.concerns == .subject(person) && !$0.isCancelled }
    }
}

extension AccountEvent {
    fileprivate var key: String { "\(basis.packed).\(part)" }
    fileprivate var keptName: String { "\(scope.type) \(scope.key) \(key) \(stamp.bits)" }
}
