import Contract
import Records
import Roles
import Testing
import Vault

@testable import Admin

struct FreshnessCacheTests {
    @Test func theListIsRebuiltOnlyAfterASecondOrWhenAFrontierMoves() {
        let (cache, start) = (FreshnessCache(), ContinuousClock.now)
        var builds: [Int] = []
        for (milliseconds, frontier) in [(0, UInt64(7)), (999, 7), (1_000, 7), (1_001, 8), (1_002, 8), (1_003, 7)] {
            let seat = CentreSeat(
                author: AuthorNumber(2), name: "kz-75-1", territory: "KZ-75", seat: 1, frontier: frontier,
                digest: Digest.of([UInt8]()), downlinkLast: 0, closed: "")
            let list = cache.list(for: [seat], at: start + .milliseconds(milliseconds)) {
                builds.append(milliseconds)
                return [FreshnessAnswer(territory: "KZ-75", frontier: frontier, ageSeconds: 4)]
            }
            #expect(list == [FreshnessAnswer(territory: "KZ-75", frontier: frontier, ageSeconds: 5)])
        }
        #expect(builds == [0, 1_000, 1_001, 1_003])
    }
}
