import CentreState
import Law
import NodeBase
import Records
import Storage

/// Search for a person in the texts of records that do not describe the person. No index has these texts, so all are
/// opened.
///
/// Answers examine records for some seconds and return the place from which the next one continues. So the search holds
/// no snapshot of the store for long, and ends as soon as nobody asks for the next part.
struct PersonalTextSearch {
    let store: CentreStore
    /// Identities of the person.
    let person: [PartyIdentity]
    /// Anchors of the records that describe the person.
    let own: Set<Int64>

    /// Longest time for one answer.
    private static let longest = Duration.seconds(5)
    /// Number of records that are examined in one go. Other requests need the thread, too.
    private static let slice = 200
    /// Number of found records after which an answer ends. It can have up to a slice more.
    private static let foundMost = 50

    struct Part {
        var lines: [CentrePersonalData.Line] = []
        /// Number of records examined.
        var count = 0
        /// Last record examined; nil after the last of all.
        var next: Serial?
    }

    func find(after last: Serial?) async throws(NodeError) -> Part {
        var search = PersonSearch(for: person)
        var part = Part(next: last)
        let end = ContinuousClock.now + Self.longest
        repeat {
            do throws(StorageError) {
                let (anchors, count, next) = try store.texts.find(after: part.next, examined: Self.slice) {
                    kind, writes in
                    let values = writes.compactMap { one in one.value.map { (one.field, $0) } }
                    return PersonalTexts.texts(in: values, of: kind).contains { search.isNamed(in: $0) }
                }
                for anchor in anchors where !own.contains(anchor) {
                    if let line = try store.personalData.text(of: anchor) { part.lines.append(line) }
                }
                part.count += count
                part.next = next
            } catch {
                throw NodeError(error)
            }
            await Task.yield()
        } while part.next != nil && part.lines.count < Self.foundMost && .now < end
        return part
    }
}
