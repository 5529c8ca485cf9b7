import CentreState
import Consensus
import Records
import Storage
import StoreFixtures
import Testing
import Wire

/// The centre's store goes back to an older program while the group works at that program's level.
@Suite struct CentreDowngradeTests {
    private func goBack(_ fixture: CentreFixture, to level: Level) throws {
        try fixture.reopen {
            try CentreDowngrade.run(
                path: fixture.storePath, log: fixture.logPath, owner: CentreFixture.owner, to: level)
        }
    }

    @Test(arguments: [Level.fourth, .fifth, .sixth]) func onlyAGroupAtTheOlderLevelCanGoBack(level: Level) throws {
        let fixture = try CentreFixture(at: level)
        try goBack(fixture, to: level)
        try fixture.raise()
        #expect(throws: StorageError.heldBack(at: level.number, group: 7)) { try goBack(fixture, to: level) }
    }

    /// Commits to the store are not synced, because the log can repeat them. After a power loss, the store can lack the
    /// last entries.
    @Test func aRaiseThatOnlyTheRaftLogHoldsCountsToo() throws {
        let (scratch, raft) = (try Scratch(), try RaftLogFixture())
        let raise = Entry(
            stamp: Stamp(bits: 1), seen: 0,
            body: .control(.levelRaised(LevelRaise(level: 5, software: "esep 5.0.0"))))
        let proposal = Proposal(leaderMilliseconds: 1, payload: .own([EntryCodec.encode(raise)]))
        try raft.write([.proposal(proposal.encoded()), .nothing])
        let (path, owner) = (scratch.file("store.sqlite"), RaftLogFixture.owner)
        try CentreDowngrade.run(path: path, log: scratch.file("empty"), owner: owner, to: .fourth)
        #expect(throws: StorageError.heldBack(at: 4, group: 5)) {
            try CentreDowngrade.run(path: path, log: raft.path, owner: owner, to: .fourth)
        }
    }
}
