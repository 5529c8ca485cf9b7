import CentreState
import Consensus
import Records
import Testing
import Wire

struct PreparedBatchesTests {
    private let place = LogPosition(index: LogIndex(31), term: Term(1))

    private func batch(_ milliseconds: UInt64) -> PreparedBatch {
        PreparedBatch(leaderMilliseconds: milliseconds, content: .own([]))
    }

    /// A turn that was undone by a full disk prepared the first batch. The log contains the second.
    @Test func aPreparedBatchIsUsedOnlyForTheSameBytes() {
        var batches = PreparedBatches()
        batches.keep(batch(1), of: [1, 2, 3], at: place)
        #expect(batches.batch(place, of: [1, 2, 3])?.leaderMilliseconds == 1)
        #expect(batches.batch(place, of: [1, 2, 4]) == nil)
        batches.keep(batch(2), of: [1, 2, 4], at: place)
        #expect(batches.batch(place, of: [1, 2, 4])?.leaderMilliseconds == 2)
        #expect(batches.batch(place, of: [1, 2, 3]) == nil)
    }

    @Test func appliedBatchesAreReleased() {
        var batches = PreparedBatches()
        batches.keep(batch(1), of: [1], at: place)
        #expect(batches.release(through: LogIndex(30)).isEmpty)
        #expect(batches.release(through: LogIndex(31)).count == 1)
        #expect(batches.batch(place, of: [1]) == nil)
    }

    /// An audited read is answered at commit. The centre can therefore apply a backlog in large parts, although queries
    /// arrive every few milliseconds.
    @Test func anAuditedReadDoesNotWaitForTheApplier() throws {
        func look(_ action: String, _ subjects: [UInt64]) -> Entry.Body {
            .access(AccessEntry(officer: "aliya", action: action, subjects: subjects, position: 9, block: nil))
        }
        func isAwaited(_ bodies: [Entry.Body]) throws -> Bool {
            let entries = bodies.map { EntryCodec.encode(Entry(stamp: Stamp(milliseconds: 5), seen: 0, body: $0)) }
            let payload = Proposal(leaderMilliseconds: 6, payload: .own(entries)).encoded()
            return CentreStore.Application.proposal(place, try #require(CentrePreparer.own(payload))).isAwaited
        }
        #expect(try !isAwaited([look("person.find", [1, 2])]))
        #expect(try isAwaited([look("person.find", [1, 2]), look("person.link", [1, 2])]))
        #expect(try isAwaited([.control(.started(nonceSalt: 1, software: "test"))]))
        #expect(!CentreStore.Application.nothing(place).isAwaited)
    }
}
