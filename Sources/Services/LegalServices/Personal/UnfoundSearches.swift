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

    private let persons: AuditedPersonMatcher

    init(for persons: [PartyIdentity]) {
        self.persons = AuditedPersonMatcher(persons)
    }

    /// Returns the places of these searches in the centre's log, ascending; the latest ones if there are too many.
    func find(
        in journal: CentreAuditLog, limit: Int, inGroupsOf size: Int = UnfoundSearches.slice
    ) async throws(StorageError) -> [EntryIndex] {
        guard !persons.isEmpty else { return [] }
        var (found, place): ([EntryIndex], Int64?) = ([], nil)
        repeat {
            let (searches, next) = try journal.unfound(for: persons, before: place, examined: size, persons.isNamed)
            found += searches
            place = next
            await Task.yield()
        } while place != nil && found.count < limit
        return found.prefix(limit).sorted()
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
        in journal: CentreAuditLog, limit: Int, inGroupsOf size: Int = UnfoundSearches.slice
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
        let terms = PersonMarks(person: persons, others: []).indexTerms
        var place: (stamp: Int64, at: Int64)?
        repeat {
            let (looks, next) = try journal.reasons(with: terms, before: place, examined: size) {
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
