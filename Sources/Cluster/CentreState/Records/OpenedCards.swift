import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization

/// Documents that one request has decrypted, and the parties that it has merged from them. `CentreReading` and
/// `CentreSubjects` consult it, so their callers can read a card as often as they need it.
///
/// An archived document never changes, so it stays valid from one snapshot to the next. Only a restriction of personal
/// data changes what can be opened, and that empties the cache.
package final class OpenedCards: Sendable {
    @TaskLocal package static var current: OpenedCards?

    /// Inputs of a merge, besides restrictions.
    private struct MergeKey: Hashable {
        var documents: [Int64]
        var holds: [HoldRow]
    }

    private struct Content {
        var restrictions: PersonalRegister?
        var documents: [Int64: CentreDocument] = [:]
        var parties: [MergeKey: [PartyIdentity]] = [:]
        let memories = RecordMemories()
    }

    /// Largest number of documents, and of merged records. Further ones are read each time.
    private static let limit = 5_000

    private let content = Mutex(Content())
    private let decrypted = Atomic(0)
    private let reused = Atomic(0)

    package init() {}

    /// Numbers of the reads that decrypted a document, and of those that reused one.
    package var counts: (decrypted: Int, reused: Int) {
        (decrypted.load(ordering: .relaxed), reused.load(ordering: .relaxed))
    }

    /// Runs `body` with this cache.
    package func use<Value, Failure>(_ body: () throws(Failure) -> Value) throws(Failure) -> Value {
        try Self.$current.withValue(self) { Result(catching: body) }.get()
    }

    func document(
        at: Int64, in store: CentreStore, open: () throws -> CentreDocument?
    ) rethrows -> CentreDocument? {
        let restrictions = store.lawInForce.current.personal
        if let known = access(under: restrictions, { $0.documents[at] }) {
            reused.add(1, ordering: .relaxed)
            return known
        }
        let document = try open()
        decrypted.add(1, ordering: .relaxed)
        access(under: restrictions) { if $0.documents.count < Self.limit { $0.documents[at] = document } }
        return document
    }

    /// Returns the request's own merges of large records. A description asks for the values of a notice a dozen times.
    func memories(in store: CentreStore) -> RecordMemories {
        access(under: store.lawInForce.current.personal) { $0.memories }
    }

    /// - Parameter record: a record of which nothing is hidden or destroyed.
    func parties(of record: CentreReading.Record, in store: CentreStore, merge: () -> [PartyIdentity])
        -> [PartyIdentity]
    {
        let restrictions = store.lawInForce.current.personal
        let key = MergeKey(documents: record.documents.map(\.at.packed), holds: record.holds)
        if let known = access(under: restrictions, { $0.parties[key] }) { return known }
        let parties = merge()
        access(under: restrictions) { if $0.parties.count < Self.limit { $0.parties[key] = parties } }
        return parties
    }

    private func access<Value: Sendable>(under restrictions: PersonalRegister, _ body: (inout Content) -> Value)
        -> Value
    {
        content.withLock { content in
            // An unchanged register shares its storage, so this comparison reads no element.
            if content.restrictions != restrictions { content = Content(restrictions: restrictions) }
            return body(&content)
        }
    }
}
