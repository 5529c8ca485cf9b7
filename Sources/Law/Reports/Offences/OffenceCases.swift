package import Law

/// The cards of all criminal cases, indexed by case. It borrows the columns of its source, and is only read after it is
/// made, so several threads can derive `OffenceHistories` from it.
package final class OffenceCases {
    /// A case with a join or an acquittal. The decisions alone describe all other cases.
    struct Detail {
        /// Row of its first offence.
        var first: Int?
        /// Row of its first offence that names a main case.
        var firstJoined: Int?
        /// The two earliest accounting days of its offences, with those that are joined to it.
        var entries: (first: Int32, second: Int32) = (.never, .never)
        var acts: [CourtAct] = []
        var hasAcquittal = false
    }

    /// Greatest number of joins through which an offence follows a main case.
    static let joinsMost = 16

    package let words: OffenceWords
    let offences: RegistrationColumns
    let acts: CourtActColumns
    let cards: CaseCards
    let details: Details
    let attempts: [String]
    let unstatedGround: UInt16

    package init(by rules: OffenceRules, in source: any OffenceSource) {
        let words = OffenceWords(rules, source)
        let (offences, acts) = (RegistrationColumns(rules, source, words), CourtActColumns(rules, source, words))
        let keys = rules.inputs(of: .state).filter(\.isKey).compactMap { source.column($0)?.count }.max() ?? 1
        cards = CaseCards(rules, source, words, acts, keys: keys)
        details = Details(offences, acts, keys: keys)
        (self.words, self.offences, self.acts, attempts) = (words, offences, acts, rules.articles.attempts)
        unstatedGround = words.grounds.number(of: OffenceRules.unstatedGround)
    }

    /// Number of the rows of offences.
    package var count: Int { offences.anchors.count }

    struct Details {
        /// Element 0 is empty, and stands for every case without details.
        private(set) var all = [Detail()]
        private var places: [UInt32]

        @inline(__always) func place(of key: Int) -> Int { Int(places[key]) }

        init(_ offences: RegistrationColumns, _ acts: CourtActColumns, keys: Int) {
            places = Array(repeating: 0, count: keys)
            for row in offences.anchors.indices where offences.mainKey(row) != 0 && offences.counts(row) {
                add(offences.keys[row])
                add(offences.mainKey(row))
            }
            var hasAcquittals = false
            for row in acts.anchors.indices where acts.isAcquittal(row) {
                add(acts.keys[row])
                (all[place(of: acts.keys[row])].hasAcquittal, hasAcquittals) = (true, true)
            }
            guard all.count > 1 else { return }
            let rows = offences.anchors.indices.filter { place(of: offences.keys[$0]) != 0 && offences.counts($0) }
            for row in rows {
                let place = place(of: offences.keys[row])
                if offences.precedes(row, all[place].first) { all[place].first = row }
                if offences.mainKey(row) != 0, offences.precedes(row, all[place].firstJoined) {
                    all[place].firstJoined = row
                }
            }
            if hasAcquittals { addActs(acts, of: rows, offences) }
        }

        private mutating func add(_ key: Int) {
            guard key != 0, places[key] == 0 else { return }
            places[key] = UInt32(all.count)
            all.append(Detail())
        }

        private mutating func addActs(_ acts: CourtActColumns, of rows: [Int], _ offences: RegistrationColumns) {
            var chain: [Int] = []
            var matters = [Bool](repeating: false, count: all.count)
            for row in rows {
                findChain(of: row, offences, into: &chain)
                let isAcquitted = chain.contains { all[place(of: $0)].hasAcquittal }
                for key in chain {
                    let (place, day) = (place(of: key), offences.entered[row])
                    let (first, second) = all[place].entries
                    all[place].entries = (min(first, day), min(second, max(first, day)))
                    if isAcquitted { matters[place] = true }
                }
            }
            for row in acts.anchors.indices where acts.counts(row) {
                let place = place(of: acts.keys[row])
                if matters[place] || all[place].hasAcquittal { all[place].acts.append(acts.act(row)) }
            }
        }

        /// Lists the case of an offence, its main case, the main case of that, and so on.
        func findChain(of row: Int, _ offences: RegistrationColumns, into chain: inout [Int]) {
            func main(of key: Int) -> Int { all[place(of: key)].firstJoined.map(offences.mainKey) ?? 0 }
            chain.removeAll(keepingCapacity: true)
            chain.append(offences.keys[row])
            var next = offences.mainKey(row) != 0 ? offences.mainKey(row) : main(of: chain[0])
            while next != 0, chain.count <= OffenceCases.joinsMost, !chain.contains(next) {
                chain.append(next)
                next = main(of: next)
            }
        }
    }
}
