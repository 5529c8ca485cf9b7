import Contract
package import NodeBase

/// Plan for a centre that has lost its quorum: from which node it continues, which entries are lost, and which entries
/// territories send again. The same summaries give the same plan, except for the numbers of a restored centre.
package struct RecoveryPlan: Codable, Sendable, Equatable {
    package var cluster: String
    /// Examined nodes of the centre. The node to continue from comes first.
    package var nodes: [Node]
    package var quorum: Quorum
    /// Entries of the Raft log that another node holds and the chosen node lacks.
    package var lost: [Lost]
    /// Entries that territories send again by themselves.
    package var again: [Again]
    /// Doubts and contradictions for the operator to read.
    package var warnings: [String]
    /// Generation of the recovered centre, and number and term of the chosen node there.
    package var generation: UInt32
    package var number: UInt32
    package var term: UInt64
    /// Names of the voters that did not answer and whose files are not in this plan.
    package var silent: [String]?

    /// Node of the centre as the operator sees it.
    package struct Node: Codable, Sendable, Equatable {
        package var name: String
        package var number: UInt32
        package var generation: UInt32
        package var lastTerm: UInt64
        package var last: UInt64
        package var applied: UInt64
        /// Last entry of each author's log at this node, including entries that are not applied yet.
        package var frontiers: [Frontier]
    }

    /// Last entry of one author's log.
    package struct Frontier: Codable, Sendable, Equatable {
        package var author: UInt32
        package var place: String
        package var name: String
        package var last: UInt64
    }

    /// Quorum of the last known group.
    package struct Quorum: Codable, Sendable, Equatable {
        /// Numbers of all voters.
        package var voters: [UInt64]
        /// Number of voters that can be started, and of those that a majority needs.
        package var here: Int
        package var needed: Int
        /// True if a quorum can be started. Then nothing is lost, and no recovery is needed.
        package var stands: Bool
    }

    /// Entry of the Raft log that the chosen node lacks.
    package struct Lost: Codable, Sendable, Equatable {
        package var node: String
        package var index: UInt64
        package var term: UInt64
        package var what: String
        /// True if a territory sends the entry again.
        package var comesAgain: Bool
    }

    /// Entries that one territory sends again.
    package struct Again: Codable, Sendable, Equatable {
        package var place: String
        package var name: String
        /// First and last entry. There are none if `first` is above `last`.
        package var first: UInt64
        package var last: UInt64
        /// Number of these entries that the centre had already acknowledged.
        package var told: UInt64
        /// Entries that the territory's summary lists, with the confirmed numbers that it received.
        package var entries: [StoppedNodeSummary.Entry]
    }

    /// Node from which the centre continues.
    package var chosen: Node { nodes[0] }

    /// Sentence that the operator must type to confirm the loss.
    package var sentence: String { Self.sentence(last: chosen.last, name: chosen.name, silent: silent ?? []) }

    package static func sentence(last: UInt64, name: String, silent: [String] = []) -> String {
        guard !silent.isEmpty else {
            return "I give up what nobody but the lost nodes of the centre held after entry \(last) of \(name)"
        }
        return "\(silent.joined(separator: " and ")) did not answer, will never run again, and I give up what only "
            + "lost nodes held after entry \(last) of \(name)"
    }
}

extension RecoveryPlan {
    /// - Parameters:
    /// - named: Name or number of the node to continue from, even if another has more entries. Nil for the newest log.
    /// - differences: Differences between logs that were found by comparing digests.
    /// - asked: Answers of running voters. Nil if none could be asked.
    /// - wallMilliseconds: Time of the recovery. Only copied files need it.
    package init(
        _ all: [StoppedNodeSummary], going named: String? = nil, differences: [String] = [], asked: AskedVoters? = nil,
        wallMilliseconds: UInt64 = 0
    ) throws(NodeError) {
        let centres = try Self.centres(all)
        let chosen = try Self.choice(centres, named)
        guard let own = chosen.centre, let first = centres.first else { throw .noRemains }
        let others = centres.filter { $0 != chosen && $0.centre?.generation == own.generation }
        cluster = first.cluster
        nodes = ([chosen] + centres.filter { $0 != chosen }).compactMap(Node.init)
        quorum = Quorum(own, here: Set((others + [chosen]).filter(\.canVote).map { UInt64($0.number) }))
        let isRolledBack = (others + [chosen]).contains { $0.centre?.isRolledBack == true }
        let areBehind = (others + [chosen]).allSatisfy { $0.centre?.isBehind == true }
        if isRolledBack || areBehind { quorum.stands = false }
        lost = others.flatMap { Self.lost($0, beside: own) }
        again = all.compactMap { Again($0, own) }.sorted { $0.place < $1.place }
        let examined = Set((others + [chosen]).map { UInt64($0.number) })
        silent = (asked ?? AskedVoters()).silent(own, examined: examined)
        warnings =
            differences + (asked ?? AskedVoters()).warnings(own, examined: examined)
            + Self.warnings(all, chosen: chosen, own: own, others: others)
        if isRolledBack {
            warnings.append(
                "the centre was reset to an older state, so it needs this recovery even if all voters can start. "
                    + "Afterwards, rejoin the other members with empty directories")
        }
        if areBehind {
            warnings.append(
                "all examined nodes are behind after the upgrade, so none can lead. If the former leader can still "
                    + "start, start it instead: a recovery can change the results of its last entries")
        }
        let numbers = RecoveryNumbers(all, own: own, wallMilliseconds: wallMilliseconds)
        (generation, number) = (numbers.generation, numbers.number)
        term = 1 + (centres.compactMap { $0.centre?.term }.max() ?? 0)
    }

    private static func centres(_ all: [StoppedNodeSummary]) throws(NodeError) -> [StoppedNodeSummary] {
        let centres = all.filter { $0.centre != nil }
        guard !centres.isEmpty else { throw .noRemains }
        for other in all where other.cluster != centres[0].cluster {
            throw NodeError(
                .refused, "\(other.name) (\(other.directory)) belongs to another cluster than \(centres[0].name).",
                remedy: "Give the nodes of one cluster only.", field: "data")
        }
        for (place, node) in all.enumerated() {
            guard let twin = all[..<place].first(where: { $0.number == node.number && $0.place == node.place }) else {
                continue
            }
            throw NodeError(
                .invalid, "\(node.name), number \(node.number), is given twice: \(twin.directory), \(node.directory).",
                remedy: "Give each node once. Of two copies of a directory, give the newer one.", field: "data")
        }
        return centres
    }

    /// Chooses the node with the latest generation, then the latest last term, then the longest log, as Raft does for
    /// votes. The applied index decides between equal logs.
    private static func choice(_ centres: [StoppedNodeSummary], _ named: String?) throws(NodeError)
        -> StoppedNodeSummary
    {
        if let named {
            guard let node = centres.first(where: { $0.name == named || "\($0.number)" == named }) else {
                throw NodeError(
                    .notFound, "None of the given nodes of the centre is called \(named).",
                    remedy: "The given nodes are \(centres.map(\.name).joined(separator: ", ")).", field: "node")
            }
            return node
        }
        func rank(_ node: StoppedNodeSummary) -> [UInt64] {
            guard let centre = node.centre else { return [] }
            return [UInt64(centre.generation), centre.lastTerm, centre.last, centre.applied]
        }
        guard
            let best = centres.max(by: { left, right in
                let (a, b) = (rank(left), rank(right))
                return a == b ? left.number > right.number : a.lexicographicallyPrecedes(b)
            })
        else { throw .noRemains }
        return best
    }

    private static func lost(_ other: StoppedNodeSummary, beside own: StoppedNodeSummary.Centre) -> [Lost] {
        guard let centre = other.centre else { return [] }
        let common = own.common(with: centre)
        return centre.tail.filter { $0.index > common && !$0.isEmpty }.map { line in
            let author = line.author.flatMap { number in own.authors.first { $0.number == number } }
            return Lost(
                node: other.name, index: line.index, term: line.term, what: line.what, comesAgain: author != nil)
        }
    }

    private static func warnings(
        _ all: [StoppedNodeSummary], chosen: StoppedNodeSummary, own: StoppedNodeSummary.Centre,
        others: [StoppedNodeSummary]
    ) -> [String] {
        var warnings: [String] = []
        let missing = Set(own.voters + own.outgoing).subtracting((others + [chosen]).map { UInt64($0.number) }).sorted()
        if !missing.isEmpty {
            warnings.append(
                "voters \(missing.map(String.init).joined(separator: ", ")) were not examined: entries that they "
                    + "committed after entry \(own.last) are not known here, and are given up")
        }
        for node in [chosen] + others where node.centre?.isCopied == true {
            warnings.append(
                "the files of \(node.name) were copied here, or put back from a backup, so \(node.name) cannot vote")
        }
        for node in [chosen] + others {
            guard let damage = node.centre?.damage else { continue }
            warnings.append(
                "\(node.name) cannot vote, because \(damage). It has everything up to entry \(node.centre?.last ?? 0)")
        }
        for other in others {
            guard let centre = other.centre else { continue }
            if centre.applied > own.last || own.ranks(below: centre) {
                warnings.append(
                    "\(other.name) has more entries (last \(centre.last) of term \(centre.lastTerm), "
                        + "applied \(centre.applied)): they are lost if \(chosen.name) continues")
            }
            for author in centre.authors {
                guard let held = own.authors.first(where: { $0.number == author.number }) else { continue }
                if held.frontier == author.frontier, held.digest != author.digest {
                    warnings.append(
                        "author \(author.number): \(chosen.name) and \(other.name) hold different entries up to "
                            + "\(author.frontier). One of the two is damaged: run `esep node verify` on both")
                }
            }
        }
        for old in all {
            if let centre = old.centre, centre.generation < own.generation {
                warnings.append(
                    "\(old.name) belongs to generation \(centre.generation), which an earlier recovery gave up: "
                        + "its entries are ignored")
            }
            guard let territory = old.territory else { continue }
            guard let seat = own.authors.first(where: { $0.number == old.number }), seat.place == old.place else {
                warnings.append(
                    "the entry that seated \(old.name) of \(old.place), author \(old.number), is lost: "
                        + "join a new node with a new token, in an empty directory. Before its first start, copy the "
                        + "cards to it: `esep node adopt \(old.directory.shellWord) --data NEW`")
                continue
            }
            if territory.last < seat.frontier {
                warnings.append(
                    "\(old.name) holds entries up to \(territory.last), the centre up to \(seat.frontier): "
                        + "its files were restored from an older copy")
            }
        }
        let named = Set(all.filter { $0.territory != nil }.map(\.number))
        let silent = own.authors.filter { $0.role == "territory" && !named.contains($0.number) }.map(\.name)
        if !silent.isEmpty {
            warnings.append(
                "not examined: \(silent.joined(separator: ", ")). Territories keep all entries, and each sends "
                    + "again those after its line above")
        }
        return warnings
    }
}

extension RecoveryPlan.Node {
    fileprivate init?(_ node: StoppedNodeSummary) {
        guard let centre = node.centre else { return nil }
        self.init(
            name: node.name, number: node.number, generation: centre.generation, lastTerm: centre.lastTerm,
            last: centre.last, applied: centre.applied,
            frontiers: centre.authors.filter { $0.role == "territory" || $0.number == 1 }.map {
                .init(author: $0.number, place: $0.place, name: $0.name, last: $0.logged)
            })
    }
}

extension RecoveryPlan.Quorum {
    fileprivate init(_ own: StoppedNodeSummary.Centre, here: Set<UInt64>) {
        self.init(
            voters: own.voters, here: own.voters.count(where: here.contains), needed: own.voters.count / 2 + 1,
            stands: own.hasQuorum(here))
    }
}

extension RecoveryPlan.Again {
    fileprivate init?(_ node: StoppedNodeSummary, _ own: StoppedNodeSummary.Centre) {
        guard let territory = node.territory,
            let seat = own.authors.first(where: { $0.number == node.number && $0.place == node.place })
        else { return nil }
        let first = seat.logged + 1
        self.init(
            place: node.place, name: node.name, first: first, last: territory.last,
            told: territory.told >= first ? territory.told - first + 1 : 0,
            entries: territory.entries.filter { $0.index >= first })
    }
}

extension StoppedNodeSummary {
    fileprivate var canVote: Bool { centre?.isCopied != true && centre?.damage == nil }
}

extension StoppedNodeSummary.Centre {
    fileprivate func ranks(below other: Self) -> Bool { (lastTerm, last) < (other.lastTerm, other.last) }

    /// Returns the term of an entry; nil before the base, where all entries are committed.
    private func term(at index: UInt64) -> UInt64? {
        guard index >= base else { return nil }
        return terms.last { $0.index <= index }?.term
    }

    /// Returns the last index at which both logs are equal. Index and term identify the content of an entry (thesis
    /// §3.5).
    fileprivate func common(with other: Self) -> UInt64 {
        var index = min(last, other.last)
        while index > 0, let own = term(at: index), let theirs = other.term(at: index), own != theirs { index -= 1 }
        return index
    }
}

extension NodeError {
    static let noRemains = NodeError(
        .notFound, "No directory and no summary of a node of the centre was given.",
        remedy: """
            Give --data with the directory of a centre's node, or --summary with the output of \
            `esep centre recover plan --json` on another machine.
            """,
        field: "data")
}
