import Accounts
@testable import Replication
import Records
import Testing
import Wire

/// Audit logging of a read with more subjects than one entry can hold.
@Suite struct AuditEntrySplitTests {
    @Test(arguments: [0, 1, 16_384, 16_385, 20_000, 16 * 16_384 + 1])
    func everySubjectIsInAnEntryThatNodesCanRead(count: Int) throws {
        let subjects = (0..<count).map { SubjectNumber(UInt64($0) + 1) }
        var journaled: [UInt64] = []
        let entries = AuditEntrySplit.divide(subjects)
        for subjects in entries {
            let access = AccessEntry(
                officer: "aliya", action: "person.conflicts", subjects: subjects.map(\.number), position: 7,
                block: nil)
            let bytes = EntryCodec.encode(Entry(stamp: Stamp(bits: 4), seen: 0, body: .access(access)))
            guard case .access(let read) = try EntryCodec.decode(bytes).body else {
                Issue.record("another entry was read")
                return
            }
            journaled += read.subjects
        }
        #expect(journaled == subjects.map(\.number))
        #expect(entries.count == max(1, (count + 16_383) / 16_384), "a read without subjects is journaled, too")
    }
}
