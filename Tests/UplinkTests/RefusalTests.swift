import Testing
import Uplink
import Vault

@Suite struct RefusalTests {
    @Test func aCloneWithAStaleSessionTokenIsFenced() {
        var original = Link(entries: 20)
        original.connect()
        original.settle()
        var copy = original
        original.cut()
        original.connect()
        original.settle()
        // The copy has an old session token. The original has received and used a newer one since.
        copy.cut()
        copy.passes = original.passes
        copy.archive = original.archive
        copy.connect()
        copy.settle()
        #expect(copy.fences.map(\.code) == [.cloned])
        guard case .refused(let refusal) = copy.sender.state else {
            Issue.record("the sender's state is \(copy.sender.state), not refused")
            return
        }
        #expect(refusal.code == .cloned)
    }

    /// A node can be killed after the centre has given it a new seat, and before it stores that seat.
    @Test func aNodeWhoseNewSeatNobodyUsesRequestsItAgain() {
        for (isInUse, code) in [(false, Refusal.Code.behind), (true, .cloned)] {
            var link = Link(entries: 3)
            link.successor = (author: 9, isInUse: isInUse)
            link.connect()
            link.settle()
            #expect(link.fences.map(\.code) == [code])
        }
    }

    /// Otherwise it would dial several times a second until an operator stops it.
    @Test func aNodeThatGetsNoNewSeatWaitsBetweenTwoRefusals() {
        var link = Link(entries: 3)
        link.successor = (author: 9, isInUse: false)
        var pauses: [ClosedRange<UInt64>] = []
        for _ in 0..<4 {
            link.connect()
            link.settle()
            pauses.append(link.sender.disconnected())
        }
        #expect(pauses[0].upperBound < 1_000, "it can request a new seat at once")
        #expect(pauses[2...].allSatisfy { $0 == UplinkLimits.refusedPause }, "\(pauses)")
    }

    @Test func aNodeWhoseBatchesAreRefusedBacksOffAndKeepsTheReasonUntilAnEntryIsAccepted() {
        var link = Link(entries: 3)
        link.holdsProposals = true
        var pauses: [UInt64] = []
        for _ in 0..<9 {
            link.connect()
            link.settle()
            #expect(link.sender.logRefusal == (pauses.isEmpty ? nil : "bad entry"))
            _ = link.sender.received(.refused(Refusal(code: .badBatch, reason: "bad entry")), now: link.now)
            pauses.append(link.sender.disconnected().upperBound)
            link.staged = []
        }
        #expect(pauses == [400, 800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000])
        link.holdsProposals = false
        link.connect()
        link.settle()
        #expect(link.isWhole && link.sender.logRefusal == nil)
    }

    @Test func aClosedNodeLearnsOfItsClosureEvenIfItsOfficeHasANewNode() {
        for isInUse in [false, true] {
            var link = Link(entries: 3)
            link.successor = (author: 9, isInUse: isInUse)
            link.closed = "KZ-75 goes on with another node by act 1"
            link.connect()
            link.settle()
            #expect(link.fences.map(\.code) == [.retired])
        }
    }

    @Test func afterALostWelcomeThePreviousSessionTokenIsValid() {
        var link = Link(entries: 3)
        link.connect()
        link.settle()
        link.cut()
        link.connect()
        while link.toTerritory.isEmpty { _ = link.step() }
        link.cut()
        link.connect()
        link.settle()
        #expect(link.fences.isEmpty)
        #expect(link.isWhole)
    }

    /// Otherwise the centre would mistake the node for a clone if the link breaks before the welcome arrives.
    @Test func aMessageThatCanPrecedeTheWelcomeUsesNoSessionToken() {
        let report = ReceivedNumbers(author: Link.author, through: 0, items: [], isLast: true)
        for early in [UplinkMessage.question(number: 1, bytes: [1]), .told(report)] {
            var link = Link(entries: 3)
            link.connect()
            link.settle()
            link.cut()
            link.connect()
            while link.toTerritory.isEmpty { _ = link.step() }
            link.toCentre = [early]
            _ = link.step()
            link.cut()
            link.connect()
            link.settle()
            #expect(link.fences.isEmpty && link.isWhole, "\(early)")
        }
    }

    @Test func aSessionTokenCountsAsUsedAfterTheNextMessage() {
        let first = SessionTokenRecord.admit(nil, shown: [], drawn: pass(1))
        #expect(first == SessionTokenRecord(current: pass(1), previous: [], isCurrentUsed: false))
        var used = SessionTokenRecord(current: pass(2), previous: pass(1), isCurrentUsed: false)
        #expect(SessionTokenRecord.admit(used, shown: pass(1), drawn: pass(3))?.previous == pass(1))
        used.isCurrentUsed = true
        #expect(SessionTokenRecord.admit(used, shown: pass(1), drawn: pass(3)) == nil)
        #expect(SessionTokenRecord.admit(used, shown: pass(2), drawn: pass(3))?.current == pass(3))
        #expect(SessionTokenRecord.admit(nil, shown: pass(9), drawn: pass(3)) == nil)
        #expect(SessionTokenRecord.admit(used, shown: [], drawn: pass(3)) == nil)
    }

    @Test func downlinkItemsBeforeTheComparisonAreLimited() {
        var link = Link(entries: 5)
        link.connect()
        link.settle()
        link.cut()
        link.append([9])
        link.connect()
        while link.digestReads.isEmpty, link.step() {}
        #expect(!link.digestReads.isEmpty)
        let message = UplinkMessage.downlink(
            Downlink(first: 1, items: [[UInt8](repeating: 0, count: UplinkLimits.downlinkBytes)]))
        for _ in 0..<UplinkLimits.unreadBytes / UplinkLimits.downlinkBytes {
            #expect(link.sender.received(message, now: link.now).isEmpty)
        }
        let closes = link.sender.received(message, now: link.now).contains { action in
            if case .close = action { true } else { false }
        }
        #expect(closes)
    }

    @Test func aNodeRestoredFromAnOlderCopyIsBehind() {
        var link = Link(entries: 10)
        link.connect()
        link.settle()
        link.cut()
        link.log.removeLast(4)
        link.sender = UplinkSender(held: link.held, acknowledged: Link.end(of: link.log[..<3]))
        link.connect()
        link.settle()
        #expect(link.fences.map(\.code) == [.behind])
        #expect(link.archive.count == 10)
    }

    @Test func aNodeIsNotFencedIfItsNewerEntriesOvertakeItsHello() {
        var link = Link(entries: 10)
        link.connect()
        link.append(Link.entry(10))
        link.archive = link.log
        link.settle()
        #expect(link.fences.isEmpty && !link.isUp)
        link.connect()
        link.settle()
        #expect(link.sender.state == .streaming && link.sender.backlog == 0)
    }

    @Test func aRestoredNodeThatWritesAfterItsHelloIsFencedByTheNextOne() {
        var link = Link(entries: 6)
        link.archive = Link(entries: 10).log
        link.connect()
        link.append(Link.entry(6, filled: 0xEE))
        link.settle()
        link.connect()
        link.settle()
        #expect(link.fences.map(\.code) == [.diverged])
    }

    @Test func aNodeRestoredAndWrittenToHasDiverged() {
        for written in [2, 4, 9] {
            var link = Link(entries: 10)
            link.connect()
            link.settle()
            link.cut()
            link.log.removeLast(4)
            for number in 0..<written { link.log.append(Link.entry(number, filled: 0xEE)) }
            link.sender = UplinkSender(held: link.held, acknowledged: Link.end(of: link.log[..<3]))
            link.connect()
            link.settle()
            #expect(link.fences.map(\.code) == [.diverged], "after \(written) entries")
            #expect(link.archive == (0..<10).map { Link.entry($0) }, "the centre deletes nothing")
        }
    }

    @Test func aCentreThatLostEntriesReceivesThemAgain() {
        var link = Link(entries: 10)
        link.connect()
        link.settle()
        link.cut()
        link.archive.removeLast(4)
        link.connect()
        link.settle()
        #expect(link.isWhole)
        #expect(link.fences.isEmpty)
    }

    @Test func aHelloIsCheckedForClusterVersionAuthorAndTerritory() {
        let hello = Hello(
            cluster: Link.cluster, version: UplinkLimits.version, author: Link.author, last: 0,
            digest: Link.end(of: []).digest, pass: [], downlink: 0, wallMilliseconds: 0)
        var other = hello
        other.cluster = [1]
        #expect(refusal(of: other) == .wrongCluster)
        other = hello
        other.version += 1
        #expect(refusal(of: other) == .wrongVersion)
        other = hello
        other.author += 1
        #expect(refusal(of: other) == .unknownAuthor)
        #expect(refusal(of: hello, certificate: "KZ-10") == .wrongName)
        #expect(refusal(of: hello) == nil)
    }

    @Test func aBatchThatDoesNotContinueTheLastIsRefused() {
        #expect(refusal { $0.first += 1 } == .badBatch)
        #expect(refusal { $0.first -= 1 } == .badBatch)
        #expect(refusal { $0.author += 1 } == .badBatch)
        #expect(refusal { $0.entries[1][50] ^= 1 } == .badBatch)
        #expect(refusal { $0.entries.swapAt(0, 1) } == .badBatch)
        #expect(refusal { $0.entries.removeLast() } == .badBatch)
        #expect(refusal { $0.entries = [] } == .badBatch)
        #expect(refusal { _ in } == nil)
    }

    @Test func givenDigestsAreUsedOnlyIfTheyMatchTheBatch() throws {
        var link = Link(entries: 6)
        link.connect()
        var first: Batch?
        while first == nil {
            if case .batch(let batch) = link.toCentre.first { first = batch } else { _ = link.step() }
        }
        let batch = try #require(first)
        let receiver = try #require(link.receiver)
        func staged(_ batch: Batch, _ digests: ChainDigests?) -> [ChainDigests] {
            var receiver = receiver
            return receiver.received(.batch(batch), digests: digests, now: 1)
                .compactMap { if case .stage(_, let digests) = $0 { digests } else { nil } }
        }
        let start = Link.end(of: []).digest
        let right = ChainDigests(before: start, batch.entries)
        let elsewhere = ChainDigests(before: right.last, batch.entries)
        let short = ChainDigests(before: start, batch.entries.dropLast())
        for digests in [nil, right, elsewhere, short] { #expect(staged(batch, digests) == [right]) }
        var changed = batch
        changed.entries[0][50] ^= 1
        #expect(staged(changed, ChainDigests(before: start, changed.entries)).isEmpty)
    }

    @Test func aBatchSentTwiceIsRefusedAndCountsOnce() {
        var link = Link(entries: 4)
        link.connect()
        func firstBatch() -> UplinkMessage? {
            link.toCentre.first { if case .batch = $0 { true } else { false } }
        }
        while firstBatch() == nil { _ = link.step() }
        link.toCentre += [firstBatch()].compactMap { $0 }
        link.settle()
        #expect(link.refusals.map(\.code) == [.badBatch])
        link.cut()
        link.connect()
        link.settle()
        #expect(link.isWhole)
    }

    @Test func aMessageBeforeTheHelloIsRefused() {
        var receiver = UplinkReceiver(cluster: Link.cluster, territory: "KZ-75", now: 0)
        let actions = receiver.received(.keepAlive(wallMilliseconds: 0, backlog: 0), now: 1)
        #expect(actions.contains { if case .refused(let refusal) = $0 { refusal.code == .badMessage } else { false } })
    }

    @Test func aDownlinkPositionThatWasNeverSentIsRefused() {
        var link = Link(entries: 1)
        link.downlinkItems = [[1], [2]]
        link.connect()
        link.settle()
        #expect(link.takenItems == [[1], [2]])
        link.toCentre.append(.downlinkTaken(position: 3))
        link.settle()
        #expect(link.refusals.map(\.code) == [.badMessage])
    }

    private func pass(_ byte: UInt8) -> [UInt8] {
        [UInt8](repeating: byte, count: UplinkLimits.sessionTokenBytes)
    }

    private func refusal(of hello: Hello, certificate: String = "KZ-75") -> Refusal.Code? {
        var link = Link(entries: 0)
        link.receiver = UplinkReceiver(cluster: Link.cluster, territory: certificate, now: 0)
        link.toCentre = [.hello(hello)]
        link.settle()
        return link.refusals.first?.code
    }

    /// Returns the refusal after a change to the first batch of a session; nil if the batch is accepted.
    private func refusal(_ change: (inout Batch) -> Void) -> Refusal.Code? {
        var link = Link(entries: 6)
        link.connect()
        while true {
            guard let message = link.toCentre.first, case .batch(var batch) = message else {
                _ = link.step()
                continue
            }
            change(&batch)
            link.toCentre[0] = .batch(batch)
            break
        }
        link.settle()
        return link.refusals.first?.code
    }
}
