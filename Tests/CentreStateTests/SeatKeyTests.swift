import CentreState
import Records
import Roles
import Storage
import Testing
import Vault
import Wire

/// Tests of the key of a seat's node and of the seed of its key tree.
struct SeatKeyTests {
    private let fixture: CentreFixture

    init() throws {
        fixture = try CentreFixture()
    }

    @Test func aSeatKeepsTheCertifiedKeyOfItsNode() throws {
        let seat = try fixture.seat("KZ-75")
        #expect(try fixture.store.seat(of: seat.author)?.key == nil)
        let key = Digest.of([1])
        let certified = ControlEntry.member(
            action: MemberAction.certified, number: UInt64(seat.author.number), name: "kz-75-1",
            address: Hex.encode(key.bytes), officer: "kz-75-1")
        let applied = try fixture.apply([.own([fixture.entry(.control(certified))])])
        #expect(applied.seats.first { $0.author == seat.author }?.key == key, "the role receives the key")
        try fixture.reopen()
        #expect(try fixture.store.seat(of: seat.author)?.key == key)
    }

    @Test func anAuthorHasTheSeedOfTheNodeThatWasSeated() throws {
        let hash: [UInt8] = [1, 2, 3]
        try fixture.own(
            .control(
                .tokenIssued(
                    hash: hash, role: "territory", territory: "KZ-10", expires: fixture.leaderMilliseconds + 1,
                    officer: "operator")))
        // Two nodes join with the same token at once, each with its own seed.
        let outcomes = try [7, 8].map { seed in
            try fixture.own(
                .control(
                    .seated(
                        tokenHash: hash, name: "kz-10-1", role: "territory", territory: "KZ-10",
                        author: AuthorNumber(0), seat: seed)))
        }
        guard case .seated(_, let author, let number) = outcomes[0], case .refused("token-used", _) = outcomes[1] else {
            Issue.record("\(outcomes)")
            return
        }
        #expect(number == 1, "the centre counts seats itself and ignores the number in the entry")
        let seed = try #require(try fixture.store.tokens.seed(of: author))
        #expect(seed.tokenHash == hash && seed.name == 7)
    }
}
