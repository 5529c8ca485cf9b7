import Contract
import Law
import NodeBase
import Records
import Testing
import Transport
import Vault
import Wire

@testable import Replication

/// Refusals and warnings of the centre about programs of another major version.
struct TerritoryReleaseTests {
    private static func greeting(_ level: UInt32) -> Greeting {
        Greeting(version: 1, cluster: [], software: "esep \(level).0.0", level: Level(number: level))
    }

    private static func warning(
        _ level: UInt32, editions: [EditionSource] = [], unsent: [[UInt8]] = [], backlog: UInt64 = 0
    ) -> String? {
        TerritoryRelease(software: "esep \(level).0.0", level: Level(number: level))
            .warning(about: "kz-75-1", editions: editions, unsent: unsent, backlog: backlog)
    }

    @Test func aRefusedOrNewerProgramIsNamedWithTheRemedy() throws {
        #expect(Self.warning(Release.level) == nil)
        let refused = try #require(Self.warning(Level.oldestTerritory.number - 1))
        #expect(refused.contains("refuses its connection") && refused.contains("Install \(Release.software)"))
        #expect(try #require(Self.warning(Release.level + 1)).contains("Upgrade the centre"))
    }

    @Test func anOlderProgramLacksOnlyEditionsOfALaterRelease() throws {
        let plain = try #require(Self.warning(7, editions: ReleasedLaw.sources(at: 7)))
        #expect(plain.contains("without the rules of \(Release.software)") && !plain.contains("edition"))
        var later = try #require(EditionSource.embedded().last)
        later.from = Day(year: 2031, month: 3, day: 1)
        #expect(try #require(Self.warning(7, editions: [later])).contains("edition from 2031-03-01"))
    }

    @Test func theItemsAfterAnUnreadableOneAreCounted() throws {
        let raise = LevelRaise(level: 8, software: "esep 8.0.0", upgradedAfter: 1)
        let bytes = EntryCodec.encode(Entry(stamp: Stamp(bits: 7), seen: 0, body: .control(.levelRaised(raise))))
        let foreign = ForeignEntry(at: LogAddress(author: .centre, index: 1), bytes: bytes, nonceSalt: 0, granted: [])
        let notice = DownlinkItem.notice(Notice(code: "code", text: "text")).encoded()
        #expect(try !#require(Self.warning(7, unsent: [notice], backlog: 9)).contains("wait"))
        let unsent = [notice, DownlinkItem.entry(foreign).encoded()]
        #expect(try #require(Self.warning(7, unsent: unsent, backlog: 9)).contains("8 items wait"))
    }

    @Test func theLaterOfGreetingAndReportNamesTheProgram() {
        let releases = GreetedReleases()
        func level(reportedAt time: UInt64?) -> UInt32? {
            let report = time.map {
                NodeReportAnswer(at: Moments.text(milliseconds: $0), release: "esep 8.0.0", highestLevel: 8)
            }
            return releases.release(of: "kz-75-1", in: "KZ-75", report: report)?.level.number
        }
        #expect(level(reportedAt: nil) == nil && level(reportedAt: 1_000) == 8)
        releases.note(Self.greeting(6), of: "kz-75-1", in: "KZ-75", at: 5_000)
        #expect([nil, 1_000, 9_000].map(level) == [6, 6, 8])
    }

    @Test func onlyAProgramWithTheMajorVersionOfTheCentreJoins() throws {
        #expect(JoinRefusal(joiner: Self.greeting(Release.level)) == nil)
        for level in [Release.level - 1, Release.level + 1] {
            let refusal = try #require(JoinRefusal(joiner: Self.greeting(level)))
            #expect(refusal.reason.contains("The token was not used: install \(Release.software)"))
        }
    }

    @Test func onlyTheFramesOfATerritoryNameItsRelease() throws {
        let key = Envelope.publicKey(of: SystemRandom.secret())
        func frame(_ what: BundleFrame.What, _ reply: BundleFrame.Reply) throws -> [UInt8] {
            let head = BundleSealing.Head(
                what: what, cluster: [UInt8](repeating: 3, count: 16), author: 4, first: 1, last: 1, keyNumber: 1,
                wallMilliseconds: 1, reply: reply)
            return try BundleSealing.sealed(head, [1], to: key) { _ throws(TransportError) in [0x30] }.bytes
        }
        let reply = BundleFrame.Reply(downlink: 0, number: 1, key: key)
        let frames = try [
            frame(.entries, reply), frame(.messages, reply), frame(.receipt, .ofReceipt), frame(.messages, .ofReceipt),
        ]
        let own = UInt8(Release.level)
        #expect(frames.map { $0[8] } == [own, own, 1, 1], "an older territory must read its receipts")

        var newer = frames[0]
        newer[8] += 1
        let refusal = #expect(throws: NodeError.self) { try BundleSealing.frame(newer) }
        #expect(refusal?.code == .refused && refusal?.remedy.text.hasPrefix("Install the release") == true)
    }
}
