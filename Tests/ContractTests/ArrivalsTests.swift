import Contract
import Testing

/// Verdict on whether the cards of territories arrive.
struct ArrivalsTests {
    private func node(
        _ number: Int, _ state: String = "connected", age: UInt64? = 1, stalled: UInt64? = nil, seat: UInt64 = 1
    ) -> TerritoryAnswer {
        var node = TerritoryAnswer(
            territory: "KZ-\(number)", node: "kz-\(number)-\(seat)", state: state, frontier: 10, backlog: nil,
            lastContactSeconds: age)
        (node.seat, node.stalledSeconds) = (seat, stalled)
        return node
    }

    @Test func mostTerritoriesWithoutALineAreAHeadingAndAfterAMinuteAWarning() {
        func country(away: Int, age: UInt64) -> Arrivals {
            Arrivals((0..<20).map { $0 < away ? node($0, "away", age: age) : node($0) } + [node(99, "closed")])
        }
        #expect(country(away: 0, age: 0).heading == nil)
        #expect(country(away: 18, age: 5).heading == "18 of 20 territories offline.")
        #expect(country(away: 18, age: 5).concerns == [] && country(away: 10, age: 86_400).concerns == [])
        #expect(country(away: 11, age: 60).concerns.count == 1)
        #expect(country(away: 1, age: 7 * 86_400).concerns.first?.contains("kz-0-1 for a week") == true)
    }

    @Test func aConnectedNodeWhoseCardsDoNotArriveIsAWarningAndMakesAnswersOld() {
        let nodes = [node(10), node(75, stalled: 4_000)]
        #expect(Arrivals(nodes).heading == "1 of 2 territories with cards that do not arrive.")
        #expect(Arrivals(nodes).concerns.first?.contains("kz-75-1") == true)
        #expect(nodes.freshness.map(\.ageSeconds) == [1, 4_000] && nodes[1].shownState == "stalled")
    }

    @Test func aTerritoryIsOnlineThroughEitherPartnerAndAsFreshAsTheSilentOne() {
        let nodes = [node(75, seat: 2), node(75, "away", age: 9_000)]
        #expect(Arrivals(nodes).heading == nil && Arrivals(nodes).concerns == [])
        #expect(Arrivals([node(75, "away", seat: 2), nodes[1]]).heading == "1 of 1 territories offline.")
        #expect(nodes.freshness == [FreshnessAnswer(territory: "KZ-75", frontier: 20, ageSeconds: 9_000)])
        #expect([node(75, seat: 2), node(75, "never-seen", age: nil)].freshness.map(\.ageSeconds) == [nil])
    }
}
