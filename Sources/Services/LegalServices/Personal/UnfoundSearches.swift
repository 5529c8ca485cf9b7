import Accounts
import CentreState
import Law
import NodeBase
import Records
import Storage
import Wire

/// Searches for a person that found nobody, because the centre got the first card later, or because of a wrong letter.
/// Their terms name the person, too, but no voter can know that without the keys. So the destruction names these
/// searches.
struct UnfoundSearches {
    /// Number of searches that are examined in one go. Other requests need the thread, too.
    static let slice = 2_000

    private let numbers: Set<String>
    /// Keys by which a search finds the persons.
    private let keys: Set<PersonTie>

    init(for persons: [PartyIdentity]) {
        numbers = Set(persons.flatMap { [$0.iin, $0.bin].compactMap(\.self) })
        keys = Set(persons.flatMap { Self.keys(of: $0) })
    }

    /// Returns the places of these searches in the centre's log, ascending; the latest ones if there are too many.
    func find(
        in journal: CentreJournal, limit: Int, inGroupsOf size: Int = UnfoundSearches.slice
    ) async throws(StorageError) -> [EntryIndex] {
        guard !numbers.isEmpty || !keys.isEmpty else { return [] }
        var (found, place): ([EntryIndex], Int64?) = ([], nil)
        repeat {
            let (searches, next) = try journal.unfound(before: place, examined: size, isNamed)
            found += searches
            place = next
            await Task.yield()
        } while place != nil && found.count < limit
        return found.prefix(limit).sorted()
    }

    /// Returns true if search terms contain a number of the persons, or if a search by them would find one of the
    /// persons now.
    func isNamed(in terms: String) -> Bool {
        let words = terms.split { !$0.isLetter && !$0.isNumber }.map(String.init)
        if words.contains(where: numbers.contains) { return true }
        // The first word says what was searched for.
        return terms.hasPrefix("name ") && !keys.isDisjoint(with: Self.keys(of: PartyIdentity(soughtBy: terms)))
    }

    /// Returns the keys of a paper and of any two facts. If a search finds a card, the two have one in common.
    private static func keys(of party: PartyIdentity) -> [PersonTie] {
        guard let facts = PersonFacts(party) else { return [] }
        // The keys are compared with each other and not with stored ones, so any hash will do.
        let said = StatedIdentity(facts) { UInt64(bitPattern: Int64($0.hashValue)) }
        return said.numberKeys + said.datedKeys + said.wordKeys
    }
}

extension PartyIdentity {
    /// Reads the terms of a search by name from the journal: `name`, surname, first name, birth date, patronymic and
    /// number of a paper. An empty word stands for a missing surname, first name or birth date.
    fileprivate init(soughtBy terms: String) {
        self.init(slot: 0, isEntity: false)
        let words = terms.split(separator: " ", omittingEmptySubsequences: false).dropFirst().map(String.init)
        let names = words.filter { !$0.contains(where: \.isNumber) }
        name = Name(
            surname: names.first ?? "", name: names.dropFirst().filter { !$0.isEmpty }.joined(separator: " "),
            patronymic: "")
        birthDay = words.lazy.compactMap { Day(text: $0) }.first
        // A number can have its letters apart: N 12345678.
        documentNumbers = (words + zip(words, words.dropFirst()).map { $0 + $1 })
            .filter { $0.contains(where: \.isNumber) }
    }
}

/// Looks for which officers typed a reason that names a person, such as "check of Akhmetov". No voter can search them
/// once the keys of the person's data are deleted. So the destruction names them, too.
struct NamingReasons {
    let persons: [PartyIdentity]
    /// Subjects of the persons.
    let subjects: Set<SubjectNumber>

    /// Returns the reasons as parts of the act. If there are too many, those of looks at the persons come first, and
    /// the latest ones before others.
    func find(
        in journal: CentreJournal, limit: Int, inGroupsOf size: Int = UnfoundSearches.slice
    ) async throws(StorageError) -> [PersonalAct.Part] {
        let surnames = PersonMarks(inActAbout: persons)
        var search = PersonSearch(for: persons)
        let own = try journal.rows(subjects: subjects.sorted(), limit: .max) { row in
            [AccessNote.basis, AccessNote.purpose].contains { field in
                // The line shows who was looked at, so a surname alone says who it was.
                let text = AccessNote.text(field, in: row.opened)
                return search.isNamed(in: text) || surnames.pieces(of: text).contains { $0.owner == .person }
            }
        }
        var found = Array(own.map(\.at).reversed())
        var known = Set(found)
        var place: (stamp: Int64, at: Int64)?
        repeat {
            let (looks, next) = try journal.reasons(before: place, examined: size) {
                search.isNamed(in: $0)
            }
            found += looks.filter { known.insert($0).inserted }
            place = next
            await Task.yield()
        } while place != nil && found.count < limit
        return found.prefix(limit).sorted().map(PersonalAct.Part.reasons)
    }
}

extension PersonalRegister.Matter {
    /// True if the destruction names as many searches or reasons as one act can. Earlier ones can then be left.
    var canLeaveLooks: Bool { max(searches, parts.count { $0.look != nil }) >= Limits.personalParts }
}
