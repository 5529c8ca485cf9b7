/// Benchmarks that can be run by name.
package enum BenchCase: String, CaseIterable, Sendable {
    case registration, single, partner
    case catchup, person, report, accounts
    case offline, rebuild, derive, merge
    case law, many, centre, wanted, destroy, starts, large
    case peers, years, stored

    /// Cases that run if none is named. `peers` needs other stores, which few machines have. `years` takes hours, and
    /// `stored` needs its nodes.
    package static let usual: Set<BenchCase> = Set(allCases).subtracting([.peers, .years, .stored])

    /// Cases that share a stage are measured on the same nodes, in this order.
    static let alone: Set<BenchCase> = [.registration, .single]
    static let national: Set<BenchCase> = [.catchup, .person, .accounts]
}

/// Number of documents in each case.
struct BenchSizes {
    var registration: Int
    var single: Int
    var catchup: Int
    /// Documents at the centre in the case `person`.
    var nation: Int
    /// Cards whose facts the centre has in the case `report`.
    var facts: Int
    /// Documents at the centre in the case `accounts`.
    var accounts: Int
    /// Documents that a territory registers without a line in the case `offline`.
    var offline: Int
    /// Records of the restored shard in the case `rebuild`.
    var rebuild: Int
    /// Records of the shard in the case `merge`, and the corrections to merge.
    var merge: Int
    var corrections: Int
    /// Documents of each of the twenty territories in the case `many`.
    var each: Int
    /// Checks of each kind in each round of the case `centre`.
    var commits: Int
    /// Wanted notices in the case `wanted`.
    var notices: Int
    /// Persons whose data are destroyed in the case `destroy`, and other documents at the centre.
    var destroyed: Int
    var beside: Int
    /// Documents of the stream in each round of the cases `peers` and `partner`.
    var peers: Int
    /// Cards in the search index in the case `starts`.
    var starts: Int
    /// Cards that the large centre stands for in the case `large`.
    var large: Int
    /// Cards of the first year in the case `years`.
    var years: Int

    static let small = BenchSizes(
        registration: 100_000, single: 10_000, catchup: 40_000, nation: 70_000, facts: 500_000, accounts: 70_000,
        offline: 60_000,
        rebuild: 20_000, merge: 50_000, corrections: 10_000, each: 2_000, commits: 5_000, notices: 10_000,
        destroyed: 2_000, beside: 20_000, peers: 20_000, starts: 1_000_000, large: 500_000, years: 100_000)
    static let full = BenchSizes(
        registration: 1_000_000, single: 50_000, catchup: 200_000, nation: 500_000, facts: 5_000_000,
        accounts: 1_000_000,
        offline: 1_000_000, rebuild: 200_000, merge: 1_000_000, corrections: 100_000, each: 20_000, commits: 50_000,
        notices: 100_000,
        destroyed: 20_000, beside: 1_000_000, peers: 100_000, starts: 10_000_000, large: 5_000_000, years: 100_000)

    static func of(_ cases: Set<BenchCase>, count: Int?, isFull: Bool) -> BenchSizes {
        var sizes = isFull ? full : small
        guard let count else { return sizes }
        if cases.contains(.registration) { sizes.registration = count }
        if cases.contains(.single) { sizes.single = count }
        if !cases.isDisjoint(with: [.catchup, .derive]) { sizes.catchup = count }
        if cases.contains(.person) { sizes.nation = count }
        if cases.contains(.report) { sizes.facts = count }
        if cases.contains(.accounts) { sizes.accounts = count }
        if cases.contains(.offline) { sizes.offline = count }
        if cases.contains(.rebuild) { sizes.rebuild = count }
        if cases.contains(.merge) {
            sizes.merge = count
            sizes.corrections = max(100, count / 10)
        }
        if cases.contains(.many) { sizes.each = count }
        if cases.contains(.centre) { sizes.commits = count }
        if cases.contains(.wanted) { sizes.notices = count }
        if cases.contains(.destroy) { (sizes.destroyed, sizes.beside) = (count, 10 * count) }
        if !cases.isDisjoint(with: [.peers, .partner]) { sizes.peers = count }
        if cases.contains(.starts) { sizes.starts = count }
        if cases.contains(.large) { sizes.large = count }
        if cases.contains(.years) { sizes.years = count }
        sizes.nation = max(sizes.nation, sizes.catchup)
        return sizes
    }
}
