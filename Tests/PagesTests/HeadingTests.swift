import Contract
import Law
import Testing

@testable import Pages

/// Checks that the heading of a page is the answer to the question with which an officer opens it.
struct HeadingTests {
    private func heading(_ html: String) throws -> String {
        let all = html.matches(of: /<h1[^>]*>([^<]*)<\/h1>/)
        #expect(all.count == 1)
        return String(try #require(all.first).1)
    }

    @Test func aProceedingIsLateOrEndedOrCancelled() throws {
        var found = try ProceedingDesk.filed(.en)
        let visit = try Visit.ofOperator(.en, "proceedings")
        func text() -> String { ProceedingHeading(found: found, visit: visit).text }
        (found.line.stateName, found.line.until, found.line.term) = ("filed", "2026-12-15", "late")
        for place in found.next.indices { found.next[place].roles = ["registrar"] }
        #expect(text() == "Overdue: the deadline was 15.12.2026. Waiting for: registrar")
        found.line.term = "open"
        #expect(text() == "Filed. Waiting for: registrar")
        found.line.until = nil
        #expect(text() == "Filed")
        found.isClosed = true
        #expect(text() == "Filed", "a permission that can still be taken away has not ended")
        found.next = []
        #expect(text() == "Filed. The proceeding has ended")
        found.heading = HeadingAnswer(code: "CANCELLED", name: "cancelled", since: "2026-12-01", isValid: false)
        #expect(text() == "Cancelled (01.12.2026)")
    }

    @Test func aLetterIsOfferedOnlyAfterAStepThatHasOne() throws {
        var found = try ProceedingDesk.filed(.en)
        let visit = try Visit.ofOperator(.en, "proceedings")
        (found.line.proceeding, found.line.kind) = ("TRANSFER", "XB-1")
        found.steps = [.init(number: "1", state: "ALLOWED", stateName: "", day: "2026-12-01", standing: "counted")]
        for (state, hasLetter) in [("ALLOWED", true), ("SENT", false)] {
            found.line.state = state
            #expect(ForeseenPapers(found, visit).hasLetter == hasLetter, "\(state)")
        }
    }

    @Test func aRecordIsCancelledOrWaits() throws {
        var record = PairPagesTests.record
        let visit = try Visit.ofOperator(.en, "records")
        func text() throws -> String {
            try heading(try CardDesk.content(RecordSheet(visit: visit, record: record, history: []).reply()).text)
        }
        #expect(try text() == "2026/00000123")
        record.number = nil
        #expect(try text() == "Awaiting confirmation: \(record.provisional)")
        record.state = "cancelled"
        #expect(try text() == "Cancelled: \(record.provisional)")
    }

    @Test func theNodesSayHowManyTerritoriesHaveNoLine() async throws {
        let node = NodeStatusAnswer(
            name: "centre-1", role: "centre", territory: nil, cluster: "0", version: "3.0.0", uptimeSeconds: 7200,
            lineBytesRaw: 0, lineBytesSent: 0, residentBytes: 0, diskFreeBytes: 0, certificateDays: 212)
        let cases: [(String?, Int, String)] = [
            ("centre-1", 18, "18 of 20 territories offline."),
            ("centre-1", 0, "20 of 20 territories connected."),
            (nil, 18, "The centre has stopped."),
        ]
        for (leader, away, text) in cases {
            let territories = (0..<20).map { place in
                TerritoryAnswer(
                    territory: "KZ-\(place)", node: "n\(place)", state: place < away ? "away" : "connected",
                    frontier: 9,
                    backlog: 0, lastContactSeconds: 1)
            }
            let status = CentreStatusAnswer(
                leader: leader, term: 3, members: [.init(name: "centre-1", role: "voter", state: "leader", applied: 9)],
                territories: territories, level: 3, derivedPercent: nil)
            let visit = try Visit.ofOperator(
                .en, "cluster", answers: [.showStatus: ClusterStatusAnswer.centre(status).json, .showNode: node.json])
            #expect(try heading(try CardDesk.content(try await Cluster().show(visit)).text) == text)
        }
    }
}
