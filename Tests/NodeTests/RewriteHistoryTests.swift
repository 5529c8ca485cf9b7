import Testing

@testable import NodeBase

struct RewriteHistoryTests {
    private static let large = RewriteHistory.smallBytes + 1

    /// Returns the decision of a start that reads the history from its file, and is killed in any attempt.
    private static func killedStart(
        _ history: inout RewriteHistory, bytes: UInt64 = large, takesTurns: Bool, now: UInt64 = 0
    ) throws -> RewriteHistory.Start {
        history = try #require(RewriteHistory(text: history.text))
        let start = history.start(bytes: bytes, takesTurns: takesTurns, now: now)
        if start == .rewrite { history.beginAttempt() }
        return start
    }

    @Test func anOfficeServesAfterThreeKillsAndTriesAgainLater() throws {
        var history = RewriteHistory()
        let starts = try (0..<6).map { _ in try Self.killedStart(&history, takesTurns: false) }
        #expect(starts == [.rewrite, .rewrite, .rewrite, .skip, .rewrite, .skip])
    }

    @Test func aLargeMemberRewritesOnlyOnceAfterAFreshTurn() throws {
        var history = RewriteHistory()
        var starts = [try Self.killedStart(&history, takesTurns: true)]
        history.takeTurn(at: 1_000)
        starts.append(try Self.killedStart(&history, takesTurns: true, now: 2_000))
        starts.append(try Self.killedStart(&history, takesTurns: true, now: 3_000))
        history.takeTurn(at: 4_000)
        starts.append(try Self.killedStart(&history, takesTurns: true, now: 3_600_000))
        starts.append(try Self.killedStart(&history, bytes: RewriteHistory.smallBytes, takesTurns: true))
        #expect(starts == [.awaitTurn, .rewrite, .awaitTurn, .awaitTurn, .rewrite])
    }

    @Test func thePauseBetweenTurnsGrowsUpToAWeek() {
        var history = RewriteHistory()
        #expect(history.allowsTurn(at: 0))
        for minutes in [1, 4, 16, 64, 256, 1_024, 4_096, 10_080, 10_080, 10_080, 10_080] as [UInt64] {
            history.takeTurn(at: 0)
            let end = minutes * 60_000
            #expect(!history.allowsTurn(at: end - 1) && history.allowsTurn(at: end))
        }
    }
}
