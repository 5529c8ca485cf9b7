import Accounts
import Law
import Records
import Storage
import Synchronization
import Testing

@testable import CentreState

/// Compares the watch list with one that is read from nothing, and the versions of notices with what they stand for.
struct WatchOracle {
    @TaskLocal static var followsFixtures = false

    /// A person's part of the list. Possible matches follow with a delay, and have tests of their own.
    private struct Content: Equatable {
        var members: [SubjectNumber]
        var notices: [AccountNumber]
        var sources: [WatchedPerson.Source]
        var identities: [PartyIdentity]

        init(_ person: WatchedPerson) {
            let own = person.statements.filter { $0.source.isPresent || [.former, .removed].contains($0.source) }
            (members, notices) = (person.members, person.notices.map(\.number))
            (sources, identities) = (own.map(\.source), own.map(\.identity))
        }
    }

    /// The stored data in the description of a notice.
    private struct Description: Equatable {
        var version: UInt64
        var account: StoredAccount
        var basis: [UInt32]
        var remarks: [StoredRemark]
        var stated: [PartyIdentity]
        var blocks: [UInt32]
    }

    private var described: [AccountNumber: Description] = [:]

    /// Records an issue for each difference. Skips a store that has no persons yet, or that a test has made unreadable.
    mutating func compare(_ store: CentreStore) throws {
        guard let fresh = try? Self.scan(store) else { return }
        // The load runs on this thread, so that no test depends on the speed of another.
        while try store.watchMemory.gate.withLock(WatchUpdate(store: store).loadMore) {}
        if store.watchMemory.served.withLock({ $0.unreadCards }) > 0 { try store.watch.retryUnread() }
        let persons = try store.watch.read { Array($0.persons) }
        let listed = Dictionary(uniqueKeysWithValues: persons.map { ($0.key, Content($0)) })
        #expect(listed == fresh, "the watch list has missed a change")
        for notice in persons.flatMap(\.notices) {
            guard let now = try? Self.description(of: notice, store) else { continue }
            if let known = described.updateValue(now, forKey: notice.number), known.version == now.version {
                #expect(known == now, "notice \(notice.number.text) has changed and kept its version")
            }
        }
    }

    private static func scan(_ store: CentreStore) throws -> [WatchedPerson.Key: Content] {
        try store.file.read { connection in
            let reading = try WatchReading(store, connection)
            let open = try CentreAccounts.all(connection.statement(CentreAccounts.select)).filter(\.isOpenSearch)
            var persons: [WatchedPerson.Key: Content] = [:]
            for search in try Set(open.map(\.scope)).flatMap(reading.searches) {
                persons[search.key] = Content(try reading.entry(of: search, version: 0).person)
            }
            return persons
        }
    }

    private static func description(of notice: WatchedPerson.Notice, _ store: CentreStore) throws -> Description? {
        guard let entry = try store.accounts.entries(in: notice.scope).first(where: { $0.number == notice.number })
        else { return nil }
        let account = StoredAccount(entry)
        return Description(
            version: notice.version, account: account, basis: entry.basis.map(\.serial),
            remarks: try store.remarks.grounds(of: account, on: store.day()),
            stated: try store.subjects.stated(in: entry),
            blocks: try store.personalData.blocks(of: entry.subject.map { [$0] } ?? []).map(\.number))
    }
}

extension CentreFixture {
    func forgetWatchList() { store.watch.release() }
}

/// Runs the `WatchOracle` after each transaction of a suite's `CentreFixture`. `FollowedByFeed` does that, too.
struct FollowedByWatchList: SuiteTrait, TestTrait, TestScoping {
    var isRecursive: Bool { true }

    func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        try await WatchOracle.$followsFixtures.withValue(true) { try await function() }
    }
}
