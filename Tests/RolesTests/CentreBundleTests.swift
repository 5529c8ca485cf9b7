import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault

struct CentreBundleTests {
    private let genesis = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)

    private func leading(_ gathering: NumberRecovery? = nil) throws -> CentreBench {
        var bench = try CentreBench(gathering: gathering)
        bench.give(.tick)
        return bench
    }

    private func outcomes(_ bench: CentreBench, _ ticket: UInt64) -> [BundledBatchOutcome] {
        bench.effectsAfterCommit.compactMap { effect in
            if case .carried(Ticket(ticket), let outcome) = effect { outcome } else { nil }
        }
    }

    private func carry(_ bench: inout CentreBench, _ ticket: UInt64, _ batch: Batch, after previous: Digest) {
        bench.give(.carried(Ticket(ticket), batch, previous: previous, downlinkTaken: 0))
    }

    @Test func aBatchFromABundleIsProposedLikeOneFromAConnection() throws {
        var bench = try leading()
        bench.appliesAtOnce = false
        var chain = genesis
        let batch = CentreBench.batch(after: &chain, entries: [[1], [2]])
        carry(&bench, 1, batch, after: genesis.digest)
        #expect(bench.prepared == 1)
        #expect(outcomes(bench, 1).isEmpty, "there is no answer before the batch is applied")
        bench.give(.applied(bench.applyHeld()))
        #expect(outcomes(bench, 1) == [.taken(Frontier(author: 2, index: 2, digest: chain.digest))])
    }

    /// The entries may come from a diverged copy of the directory, so the next hello must compare both logs first.
    @Test func entriesFromABundleEndTheLinesSessionWithoutAFrontier() throws {
        var bench = try leading()
        let session = Session(1)
        bench.link(session)
        var chain = genesis
        carry(&bench, 1, CentreBench.batch(after: &chain, entries: [[1], [2]]), after: genesis.digest)
        #expect(bench.frontiers(session).isEmpty)
        #expect(bench.isClosed(session))
    }

    @Test func entriesFromTheConnectionAreNotAppliedAgainFromABundle() throws {
        var bench = try leading()
        let session = Session(1)
        bench.link(session)
        var chain = genesis
        let batch = CentreBench.batch(after: &chain, entries: [[1], [2]])
        bench.give(.received(session, .batch(batch)))
        carry(&bench, 1, batch, after: genesis.digest)
        #expect(outcomes(bench, 1) == [.repeated(Frontier(author: 2, index: 2, digest: chain.digest))])
        #expect(bench.seats[0].frontier == 2)
    }

    /// The node is offline, so it can never report the numbers that it received from the lost centre.
    @Test func afterALossABundleIsTakenOnceAnOperatorDoesNotWaitForTheNode() throws {
        var chain = genesis
        let batch = CentreBench.batch(after: &chain, entries: [[1], [2]])
        var waiting = try leading(NumberRecovery(generation: 1, downlink: 0, own: 1, told: nil, isWaived: false))
        carry(&waiting, 1, batch, after: genesis.digest)
        #expect(outcomes(waiting, 1) == [.notNow])
        var waived = try leading(NumberRecovery(generation: 1, downlink: 0, own: 1, told: nil, isWaived: true))
        carry(&waived, 1, batch, after: genesis.digest)
        #expect(outcomes(waived, 1) == [.taken(Frontier(author: 2, index: 2, digest: chain.digest))])
    }

    private func seat(_ gathering: NumberRecovery? = nil) -> CentreSeat {
        var seat = CentreSeat(
            author: CentreBench.territory, name: "kz-75-1", territory: "KZ-75", seat: 1, frontier: 5,
            digest: genesis.digest, pass: [1, 2])
        seat.gathering = gathering
        return seat
    }

    @Test func aReceiptHasTheOnlineResponseButNoSessionToken() {
        func answer(_ seat: CentreSeat) -> UplinkMessage? {
            CentreSeats.answer(toBundleOf: seat.author, among: [seat], wallMilliseconds: 0)
        }
        if case .welcome(let welcome)? = answer(seat()) { #expect(welcome.frontier.index == 5) } else { Issue.record() }
        let lost = NumberRecovery(generation: 3, downlink: 4, own: 1, told: nil, isWaived: true)
        #expect(
            answer(seat(lost)) == .recovered(RecoveryNotice(generation: 3, author: 2, frontier: 5, downlink: 4, own: 1))
        )
        var replaced = seat()
        replaced.successor = AuthorNumber(9)
        if case .refused(let refusal)? = answer(replaced) { #expect(refusal.code == .behind) } else { Issue.record() }
    }

    /// A node that has not read the present notice still has downlink items of the lost centre.
    @Test func aReportCountsOnlyForTheNoticeThatItAnswers() {
        var lost = NumberRecovery(generation: 3, downlink: 4, own: 1, told: nil, isWaived: false)
        let notice = RecoveryNotice(generation: 3, author: 2, frontier: 5, downlink: 4, own: 1)
        var earlier = notice
        earlier.generation = 2
        #expect([notice, earlier, nil].map(seat(lost).accepts) == [true, false, false])
        lost.told = 9
        #expect([notice, earlier, nil].map(seat(lost).accepts) == [false, false, true])
    }

    @Test func aLogEndsOnlyAfterTheReportAndTheEntriesOfItsCopiedFiles() {
        func hello(_ last: UInt64) -> Hello {
            Hello(
                cluster: [], version: 1, author: 2, last: last, digest: Digest(), pass: [], downlink: 0,
                wallMilliseconds: 0)
        }
        #expect([hello(4), hello(5), hello(6), nil].map(seat().mayEnd) == [true, true, false, true])
        let lost = NumberRecovery(generation: 3, downlink: 4, own: 1, told: nil, isWaived: false)
        #expect(!seat(lost).mayEnd(after: hello(5)))
    }

    @Test func aNodeThatDoesNotLeadRefusesBundles() throws {
        var bench = try CentreBench()
        var chain = genesis
        let batch = CentreBench.batch(after: &chain, entries: [[1]])
        let input = CentreInput.carried(Ticket(1), batch, previous: genesis.digest, downlinkTaken: 0)
        let turn = bench.centre.step([input], moment: bench.moment)
        #expect(turn.effectsAfterCommit.contains { if case .carried(_, .notNow) = $0 { true } else { false } })
    }

    @Test func anUnknownAuthorIsRefused() throws {
        var bench = try leading()
        carry(&bench, 1, Batch(author: 99, first: 1, entries: [[1]], digest: genesis.digest), after: genesis.digest)
        #expect(outcomes(bench, 1) == [.rejected("the centre never seated author 99")])
    }

    @Test func aBatchWithoutEntriesOnlyReturnsTheFrontier() throws {
        var bench = try leading()
        carry(&bench, 1, Batch(author: 2, first: 1, entries: [], digest: genesis.digest), after: genesis.digest)
        #expect(outcomes(bench, 1) == [.repeated(Frontier(author: 2, index: 0, digest: genesis.digest))])
        #expect(bench.prepared == 0)
    }

    @Test func aClosedAuthorIsDisconnectedAndRefusedWithTheReason() throws {
        var bench = try leading()
        bench.link(Session(1))
        bench.appliesAtOnce = false
        var chain = genesis
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        bench.seats[0].closed = "KZ-75 was closed"
        bench.give(.applied(bench.applyHeld()))
        func refusals(_ session: Session) -> [Refusal] {
            bench.sent(session).compactMap { if case .refused(let refusal) = $0 { refusal } else { nil } }
        }
        let expected = Refusal(code: .retired, reason: "KZ-75 was closed")
        #expect(refusals(Session(1)) == [expected] && bench.isClosed(Session(1)))
        bench.link(Session(2), pass: Array(repeating: 1, count: 16), drawn: 2)
        #expect(refusals(Session(2)) == [expected] && bench.isClosed(Session(2)))
    }
}
