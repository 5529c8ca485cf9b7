/// Counts on public pages, which readers can add and subtract. Small counts are hidden, and as few others as possible,
/// so that no small count can be worked out.
///
/// Readers know the shown counts and the sums, and that a hidden count is not 0. A `CountProof` shows that they cannot
/// know a small count. Counts come day by day. The pages of earlier days are out and stay as they are, so the pages of
/// a later day hide more instead.
package struct PublishedCounts: Sendable {
    /// Smallest count that is shown. No law names one.
    package static let threshold: Int64 = 5
    /// Required distance between the lowest and the highest value that readers can think possible for a small count.
    static let room = 4
    /// Limit for the counts that are hidden because of a single small one. It holds where the sums are too entangled to
    /// find a proof.
    private static let mostPartners = 40

    struct Count: Sendable {
        let value: Int64
        /// False for the rest of a sum, which no page shows.
        let isPublished: Bool
        var isHidden: Bool

        /// Changes of the count that readers cannot exclude. Larger ones are never needed for a proof.
        var changes: ClosedRange<Int> {
            guard isHidden else { return 0...0 }
            let most = min(isPublished ? value - 1 : value, Int64(PublishedCounts.room))
            return -Int(most)...PublishedCounts.room
        }
    }

    /// Link between a count and a sum.
    struct Term: Sendable {
        /// Position of the count in `counts`, or of the sum in `sums`.
        let at: Int
        /// 1 on the left side of the sum, -1 on the right.
        let sign: Int
    }

    private(set) var counts: [Count] = []
    /// Terms of each sum. Those with the sign 1 are as much as the others, apart from a difference that readers know.
    private(set) var sums: [[Term]] = []
    /// Sums of each count.
    private(set) var sumsOf: [[Term]] = []
    private var proofs: [Int: CountProof] = [:]
    /// Larger counts that were added as hidden ones.
    private var keptHidden: Set<Int> = []
    /// Positions of the first count and of the first sum of the day.
    private var firstCount = 0
    private var firstSum = 0

    package init() {}

    package static func isSmall(_ count: Int64) -> Bool { count > 0 && count < threshold }

    package func isHidden(_ count: Int) -> Bool { counts[count].isHidden }

    /// Returns the number of these counts, of the hidden ones, and of the small ones among these.
    package func extent(of positions: [Int]) -> (all: Int, hidden: Int, small: Int) {
        (
            positions.count, positions.count { counts[$0].isHidden },
            positions.count { Self.isSmall(counts[$0].value) }
        )
    }

    /// Begins a day. What earlier pages show and hide stays as it is.
    package mutating func beginDay() {
        firstCount = counts.count
        firstSum = sums.count
    }

    /// Adds a count of a page and returns its position.
    ///
    /// - Parameter isHidden: true if the count stays hidden, although it is not small.
    package mutating func add(_ value: Int64, isHidden: Bool = false) -> Int {
        if isHidden { keptHidden.insert(counts.count) }
        counts.append(
            Count(value: value, isPublished: true, isHidden: Self.isSmall(value) || isHidden && value > 0))
        sumsOf.append([])
        return counts.count - 1
    }

    /// Adds a sum: counts of the same records on both sides. If the two sides differ, because one person can count
    /// twice, the difference is taken as known to readers.
    ///
    /// - Parameters:
    ///   - hasRest: true if the left side also has records that the right side lacks. It is protected, too.
    ///   - isExact: true if different sides tell readers nothing, because a revision has changed only one of them.
    package mutating func addSum(_ left: [Int], _ right: [Int], hasRest: Bool = false, isExact: Bool = false) {
        var terms = left.map { Term(at: $0, sign: 1) } + right.map { Term(at: $0, sign: -1) }
        guard Set(terms.map(\.at)).count == terms.count, right.contains(where: { counts[$0].value > 0 }) else { return }
        let rest: Int64 = terms.reduce(0) { $0 + Int64($1.sign) * counts[$1.at].value }
        if hasRest, rest != 0 {
            // A rest as large as all changes together leaves them free.
            guard rest > 0, rest < Int64(Self.room * terms.count) else { return }
            counts.append(Count(value: rest, isPublished: false, isHidden: true))
            sumsOf.append([])
            terms.append(Term(at: counts.count - 1, sign: -1))
        } else if isExact, rest != 0 {
            return
        }
        for term in terms { sumsOf[term.at].append(Term(at: sums.count, sign: term.sign)) }
        sums.append(terms)
    }

    // MARK: Protection

    /// Hides further counts of the day until no small count can be worked out, on these pages or on earlier ones.
    ///
    /// - Parameter solver: returns the solution of a problem in the format of GLPK, or nil. It finds proofs that the
    ///   search misses, so less is hidden.
    package mutating func protectDay(solver: ((String) -> String?)? = nil) {
        let linked = Set(sums[firstSum...].joined().map(\.at))
        var most = self
        for count in firstCount..<counts.count where canHide(count) { most.counts[count].isHidden = true }
        var kept = keptHidden
        // Proofs for other counts. Hiding more leaves them valid.
        var found: [Int: CountProof] = [:]
        for count in counts.indices where needsProof(count, linked) {
            if let proof = found[count] {
                proofs[count] = proof
                continue
            }
            var proof = CountExchange.proof(for: count, in: self)
            if proof.room(of: count) < Self.room {
                // Counts that are out can limit what is possible. Then further ones would be hidden in vain.
                let goal = min(Self.room, most.width(of: count))
                let partners = hidePartners(of: count, reaching: goal, &proof, solver)
                if proof.room(of: count) < goal {
                    kept.formUnion(partners)
                    let room = proof.room(of: count) + 1
                    proof = solver.flatMap { solved(count, reaching: room, by: $0) } ?? proof
                }
            }
            proofs[count] = proof
            for other in proof.changed where found[other] == nil && Self.isSmall(counts[other].value) {
                if abs(proof.room(of: other)) >= Self.room { found[other] = proof.turned(for: other) }
            }
        }
        showUnneeded(except: kept)
    }

    /// Hides further counts until there is a proof with this room, or until none of them helps. Returns these counts.
    private mutating func hidePartners(
        of count: Int, reaching goal: Int, _ proof: inout CountProof, _ solver: ((String) -> String?)?
    ) -> Set<Int> {
        var partners: Set<Int> = []
        while proof.room(of: count) < goal {
            if let solver, let better = solved(count, reaching: goal, by: solver) {
                proof = better
                break
            }
            guard partners.count < Self.mostPartners, let next = partner(of: count) else { break }
            counts[next].isHidden = true
            partners.insert(next)
            proof = CountExchange.proof(for: count, in: self)
        }
        return partners
    }

    private func canHide(_ count: Int) -> Bool {
        count >= firstCount && counts[count].isPublished && !counts[count].isHidden && counts[count].value > 0
    }

    /// - Parameter linked: counts in the sums of the day.
    private func needsProof(_ count: Int, _ linked: Set<Int>) -> Bool {
        guard Self.isSmall(counts[count].value) else { return false }
        guard count < firstCount, let proof = proofs[count] else { return true }
        return proof.usesAny(of: linked) && !(isPossible(proof.lowest) && isPossible(proof.highest))
    }

    /// Returns true if all that is shown would be the same after these changes of hidden counts.
    func isPossible(_ changes: [Int: Int]) -> Bool {
        changes.allSatisfy { count, change in
            counts[count].changes.contains(change)
                && sumsOf[count].allSatisfy { own in
                    sums[own.at].reduce(0) { $0 + $1.sign * changes[$1.at, default: 0] } == 0
                }
        }
    }

    /// Returns the count of the day that helps most to protect another one if it is hidden; nil if there is none left.
    ///
    /// A hidden count that is alone in a sum can be worked out, so the nearest such sum comes first.
    private func partner(of count: Int) -> Int? {
        var known: Set = [count]
        var reached = [(count: count, distance: 0)]
        var seen: Set<Int> = []
        var best: (rank: (Int, Int, Int), sum: Int)?
        var next = 0
        while next < reached.count, best?.rank.0 != 0, best == nil || next < 200 {
            let (from, distance) = reached[next]
            next += 1
            for sum in sumsOf[from].map(\.at) where seen.insert(sum).inserted {
                let hidden = sums[sum].filter { counts[$0.at].isHidden }
                let rank = (hidden.count == 1 ? 0 : 1, distance, hidden.count)
                if sums[sum].contains(where: { canHide($0.at) }), best.map({ rank < $0.rank }) ?? true {
                    best = (rank, sum)
                }
                for term in hidden where known.insert(term.at).inserted { reached.append((term.at, distance + 1)) }
            }
        }
        guard let sum = best?.sum else { return nil }
        return sums[sum].map(\.at).filter(canHide).min { cost(of: $0, in: sum) < cost(of: $1, in: sum) }
    }

    /// Returns a rank for hiding a count: first by the number of its other sums where it would need a partner, too,
    /// then by its size.
    private func cost(of count: Int, in sum: Int) -> (Int, Int64, Int) {
        let alone = sumsOf[count].count { other in
            other.at != sum && !sums[other.at].contains { counts[$0.at].isHidden }
        }
        return (alone, counts[count].value, count)
    }

    /// Shows the larger counts of the day again that no proof needs.
    private mutating func showUnneeded(except kept: Set<Int>) {
        let day = firstCount..<counts.count
        let own = Set(day)
        let near = proofs.keys.filter { proofs[$0]?.usesAny(of: own) == true }.sorted()
        let larger = day.filter { count in
            counts[count].isPublished && counts[count].isHidden && !Self.isSmall(counts[count].value)
                && !kept.contains(count)
        }
        for count in larger.sorted(by: { (counts[$1].value, $1) < (counts[$0].value, $0) }) {
            counts[count].isHidden = false
            var found: [Int: CountProof] = [:]
            for small in near {
                guard let proof = proofs[small], proof.uses(count) else { continue }
                let other = CountExchange.proof(for: small, in: self)
                guard other.room(of: small) >= min(Self.room, proof.room(of: small)) else {
                    counts[count].isHidden = true
                    break
                }
                found[small] = other
            }
            if !counts[count].isHidden { proofs.merge(found) { $1 } }
        }
    }
}

/// Two sets of changes of hidden counts after which all that is shown is the same. So readers cannot tell the two, nor
/// the values between them, from the true values.
struct CountProof: Sendable {
    /// Changes by position. A count that stays is missing.
    let lowest: [Int: Int]
    let highest: [Int: Int]

    /// Returns the distance between the two values of a count.
    func room(of count: Int) -> Int { highest[count, default: 0] - lowest[count, default: 0] }

    /// Counts that change in one of the two sets.
    var changed: Set<Int> { Set(lowest.keys).union(highest.keys) }

    /// Returns the same proof for another count, which can be lower in the second set.
    func turned(for count: Int) -> CountProof {
        room(of: count) < 0 ? CountProof(lowest: highest, highest: lowest) : self
    }

    func uses(_ count: Int) -> Bool { lowest[count] != nil || highest[count] != nil }

    func usesAny(of counts: Set<Int>) -> Bool {
        lowest.keys.contains { counts.contains($0) } || highest.keys.contains { counts.contains($0) }
    }
}
