import Records
import Testing

/// Rules by which a node joins or gets a new seat.
struct SeatTests {
    private static let now: UInt64 = 1_000_000
    private static let former = AuthorNumber(2)

    private func registry(
        _ territories: [UInt32: String] = [2: "KZ-75"], closed: [String] = []
    ) -> Registry {
        var authors = [AuthorNumber.centre: Registry.Author(territory: "centre")]
        for (number, territory) in territories {
            authors[AuthorNumber(number)] = Registry.Author(territory: territory)
        }
        let bodies = closed.map { ($0, Registry.Body(isClosed: true)) }
        return Registry(authors: authors, bodies: Dictionary(uniqueKeysWithValues: bodies))
    }

    private func token(
        _ territory: String = "KZ-75", role: String = "territory", expires: UInt64 = now, user: AuthorNumber? = nil,
        seat: UInt32? = nil
    ) -> Registry.Token {
        Registry.Token(role: role, territory: territory, expiresMilliseconds: expires, user: user, seat: seat)
    }

    // MARK: A new node

    private func join(_ registry: Registry, _ token: Registry.Token?) throws {
        try registry.checkJoin(role: "territory", territory: "KZ-75", token: token, now: Self.now)
    }

    private func joinRefusal(_ registry: Registry, _ token: Registry.Token?) -> String? {
        do {
            try join(registry, token)
            return nil
        } catch {
            return (error as? Registry.Refusal)?.code
        }
    }

    @Test func aTokenSeatsANodeUntilTheMillisecondInWhichItExpires() throws {
        try join(registry(), token())
        #expect(joinRefusal(registry(), token(expires: Self.now - 1)) == "token-expired")
    }

    @Test func anUnknownTokenSeatsNoNode() {
        #expect(joinRefusal(registry(), nil) == "token-unknown")
    }

    @Test func aTokenSeatsOneNode() {
        #expect(joinRefusal(registry(), token(user: Self.former, seat: 1)) == "token-used")
    }

    @Test func aTokenIsGoodForItsTerritoryAndRoleOnly() {
        #expect(joinRefusal(registry(), token("KZ-10")) == "token-role")
        #expect(joinRefusal(registry(), token(role: "centre")) == "token-role")
    }

    @Test func noNodeJoinsAClosedOffice() {
        #expect(joinRefusal(registry(closed: ["KZ-75"]), token()) == "territory-closed")
    }

    @Test func aUsedTokenIsCalledUsedEvenIfItHasExpiredAndTheOfficeIsClosed() {
        let used = token("KZ-10", expires: 0, user: Self.former)
        #expect(joinRefusal(registry(closed: ["KZ-75"]), used) == "token-used")
    }

    // MARK: A new seat

    private func reseat(
        _ registry: Registry, former: AuthorNumber = former, _ cause: ReseatCause = .behind,
        _ token: Registry.Token? = nil
    ) throws(Registry.Refusal) -> Registry.Reseating {
        try registry.reseat("KZ-75", former: former, cause: cause, token: token, now: Self.now)
    }

    private func refusal(
        _ registry: Registry, former: AuthorNumber = former, _ cause: ReseatCause = .behind,
        _ token: Registry.Token? = nil
    ) -> Registry.Refusal? {
        do {
            _ = try reseat(registry, former: former, cause, token)
            return nil
        } catch {
            return error
        }
    }

    @Test func aNodeThatWasRestoredGetsASeatWithoutAToken() throws {
        #expect(try reseat(registry()) == .new(replacing: [Self.former]))
        #expect(try reseat(registry(), .diverged) == .new(replacing: [Self.former]))
    }

    @Test func aNewSeatEndsOnlyTheLogThatAsked() throws {
        var registry = registry([2: "KZ-75", 4: "KZ-75", 5: "KZ-75"])
        let all = [2, 4, 5].map { AuthorNumber($0) }
        for author in all {
            #expect(try reseat(registry, former: author) == .new(replacing: [author]))
            #expect(try reseat(registry, former: author, .rebuilt, token()) == .new(replacing: [author]))
        }
        #expect(try reseat(registry, former: AuthorNumber(0), .rebuilt, token()) == .new(replacing: all))
        registry.authors[all[0]]?.successor = all[2]
        registry.authors[all[1]]?.closed = "by an act"
        #expect(refusal(registry, former: all[0])?.code == "succeeded")
        #expect(refusal(registry, former: all[1])?.code == "closed")
        #expect(registry.orphans(of: "KZ-75") == [all[1]])
    }

    @Test func anAuthorThatHasASuccessorGetsNoSeat() {
        var registry = registry()
        registry.authors[Self.former]?.successor = AuthorNumber(3)
        #expect(refusal(registry)?.code == "succeeded")
    }

    @Test func anAuthorOfAnotherTerritoryGetsNoSeat() {
        #expect(refusal(registry([2: "KZ-10", 3: "KZ-75"]))?.code == "succeeded")
        #expect(refusal(registry([2: "KZ-10"]))?.reason.contains("under nobody") == true)
    }

    @Test func aNodeThatAnActHasReplacedIsToldOfTheAct() {
        var registry = registry()
        registry.authors[Self.former]?.closed = "by act 1"
        #expect(refusal(registry) == Registry.Refusal("closed", "by act 1"))
    }

    @Test func aClosedOfficeGetsASeatOnlyForALogThatItStillDelivers() {
        var ended = registry(closed: ["KZ-75"])
        #expect(refusal(ended) == nil)
        ended.authors[Self.former]?.closed = "by act 1"
        #expect(refusal(ended)?.code == "closed")
        #expect(refusal(registry(closed: ["KZ-75"]), .rebuilt, token())?.code == "closed")
    }

    @Test func aNodeThatLostItsDiskNeedsAValidToken() throws {
        let none = AuthorNumber(0)
        #expect(try reseat(registry(), former: none, .rebuilt, token()) == .new(replacing: [Self.former]))
        #expect(refusal(registry(), former: none, .rebuilt)?.code == "token-unknown")
        #expect(refusal(registry(), former: none, .rebuilt, token(expires: Self.now - 1))?.code == "token-expired")
        #expect(refusal(registry(), former: none, .rebuilt, token("KZ-10"))?.code == "token-role")
    }

    @Test func aTerritoryWithoutAnyAuthorHasNothingToRebuild() {
        #expect(refusal(registry([:]), former: AuthorNumber(0), .rebuilt, token())?.code == "nothing-to-rebuild")
    }

    @Test func aNodeThatAnActHasReplacedCanBeRebuilt() throws {
        var registry = registry()
        registry.authors[Self.former]?.closed = "by act 1"
        #expect(try reseat(registry, former: AuthorNumber(0), .rebuilt, token()) == .new(replacing: [Self.former]))
    }

    // MARK: A repeated request

    private let seated = AuthorNumber(3)

    @Test func aRequestWithTheSameSecretGetsTheSameSeatAgain() throws {
        let registry = registry([2: "KZ-75", 3: "KZ-75"])
        let secret = token(expires: 0, user: seated, seat: 2)
        #expect(try reseat(registry, .behind, secret) == .repeated(author: seated, seat: 2))
    }

    @Test func aTokenRebuildsANodeOnce() {
        let registry = registry([2: "KZ-75", 3: "KZ-75"])
        #expect(refusal(registry, .rebuilt, token(user: seated, seat: 2))?.code == "token-used")
    }

    @Test func aTokenThatSeatedANodeOfTheCentreSeatsNoOther() {
        #expect(refusal(registry([3: "KZ-75"]), .behind, token(user: seated, seat: nil))?.code == "token-used")
    }

    @Test func aRepeatedRequestIsRefusedAsSucceededOnceTheNewSeatWasReplacedToo() {
        var registry = registry([2: "KZ-75", 3: "KZ-75", 4: "KZ-75"])
        registry.authors[seated]?.successor = AuthorNumber(4)
        let secret = token(user: seated, seat: 2)
        #expect(
            refusal(registry, .behind, secret)?.code == "succeeded", "`token-used` would make the node ask for ever")
    }

    // MARK: Batches

    @Test func theCentreAcceptsBatchesUntilAnAuthorIsClosedOrReplaced() {
        var author = Registry.Author(territory: "KZ-75")
        #expect(author.rejection(as: Self.former) == nil)
        author.closed = "by act 1"
        #expect(author.rejection(as: Self.former) == "by act 1")
        author.successor = AuthorNumber(3)
        #expect(author.rejection(as: Self.former) == "author 2 is succeeded: its log is over")
    }
}
