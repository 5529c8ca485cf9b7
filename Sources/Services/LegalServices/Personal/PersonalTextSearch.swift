import CentreState
import Law
import NodeBase
import Records
import Storage

/// Search in the texts of all records. No index has them, so every record is read.
///
/// Answers examine records for some seconds and return the place from which the next one continues. So the search holds
/// no snapshot of the store for long, and ends as soon as nobody asks for the next part.
struct PersonalTextSearch {
    let store: CentreStore

    /// Longest time for one answer.
    private static let longest = Duration.seconds(5)
    /// Number of records that are examined in one go. Other requests need the thread, too.
    private static let slice = 200

    struct Part {
        var lines: [CentrePersonalData.Line] = []
        /// Number of records examined.
        var count = 0
        /// Last record examined; nil after the last of all.
        var next: Serial?
    }

    /// Finds the records that do not describe a person, and name the person in a text.
    ///
    /// - Parameter own: anchors of the records that describe the person.
    func find(_ person: [PartyIdentity], besides own: Set<Int64>, after last: Serial?) async throws(NodeError) -> Part {
        var search = PersonSearch(for: person)
        return try await find(after: last, most: 50, besides: own) { next throws(StorageError) in
            try store.texts.find(after: next, examined: Self.slice) { kind, writes in
                let values = writes.compactMap { one in one.value.map { (one.field, $0) } }
                return PersonalTexts.texts(in: values, of: kind).contains { search.isNamed(in: $0) }
            }
        }
    }

    /// Finds the records that hold free text in clear.
    func findClear(after last: Serial?) async throws(NodeError) -> Part {
        try await find(after: last, most: 2_000, besides: []) { next throws(StorageError) in
            try store.texts.findClear(after: next, examined: Self.slice)
        }
    }

    /// - Parameter most: number of found records after which an answer ends. It can have up to a slice more.
    private func find(
        after last: Serial?, most: Int, besides own: Set<Int64>,
        _ slice: (Serial?) throws(StorageError) -> (anchors: [Int64], count: Int, next: Serial?)
    ) async throws(NodeError) -> Part {
        var part = Part(next: last)
        let end = ContinuousClock.now + Self.longest
        repeat {
            do throws(StorageError) {
                let (anchors, count, next) = try slice(part.next)
                for anchor in anchors where !own.contains(anchor) {
                    if let line = try store.personalData.text(of: anchor) { part.lines.append(line) }
                }
                part.count += count
                part.next = next
            } catch {
                throw NodeError(error)
            }
            await Task.yield()
        } while part.next != nil && part.lines.count < most && .now < end
        return part
    }
}
