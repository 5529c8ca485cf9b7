/// Verdict on whether cards reach the centre. Status, plugin, metrics and pages show this one verdict.
package struct Arrivals: Sendable {
    /// Number of territories that are not closed.
    package let total: Int
    /// Number of territories without any connected node.
    package let withoutLine: Int
    /// Number of territories with a node whose waiting entries do not arrive over its line.
    package let stalled: Int
    private let nodes: [TerritoryAnswer]

    /// Days without a line after which an operator should look at it. Shorter times are normal.
    package static let silentDays: UInt64 = 7
    /// Time in which nodes find a new leader or return after a restart.
    private static let returnSeconds: UInt64 = 60

    package init(_ all: [TerritoryAnswer]) {
        nodes = all.filter { $0.flow != .closed }
        total = Self.territories(nodes)
        withoutLine = total - Self.territories(nodes.filter { [.arriving, .stalled, .refused].contains($0.flow) })
        stalled = Self.territories(nodes.filter { $0.flow == .stalled || $0.flow == .refused })
    }

    private static func territories(_ nodes: [TerritoryAnswer]) -> Int { Set(nodes.map(\.territory)).count }

    /// Summary such as `18 of 20 territories offline.`; nil if the cards of all territories arrive.
    package var heading: String? {
        let closing = Self.territories(nodes.filter(\.isClosing))
        let parts = [(withoutLine, "offline"), (stalled, "with cards that do not arrive"), (closing, "being closed")]
            .filter { $0.0 > 0 }.map { "\($0) of \(total) territories \($1)." }
        return parts.isEmpty ? nil : parts.joined(separator: " ")
    }

    /// A sentence for each refused log.
    package var refusals: [String] { nodes.compactMap(\.refusalWarning) }

    /// A sentence for each node whose last report names a damaged file.
    package var damage: [String] {
        nodes.compactMap { one -> String? in
            guard let file = one.report?.damagedFile else { return nil }
            let warning: Sentence =
                "The file \(file) of \(one.node) is damaged: `esep node status` there says how to restore it."
            return warning.text
        }
    }

    /// Sentences about nodes that need an operator. One office without a line is normal, but most offices are not.
    package var concerns: [String] {
        func away(forSeconds seconds: UInt64) -> [TerritoryAnswer] {
            nodes.filter { $0.flow == .away && $0.lastContactSeconds ?? 0 >= seconds }
        }
        func names(_ nodes: [TerritoryAnswer]) -> String? {
            nodes.isEmpty ? nil : nodes.map(\.node).joined(separator: ", ")
        }
        let absent = away(forSeconds: Self.returnSeconds)
        let isMostAway = 2 * Self.territories(nodes.filter { !absent.contains($0) }) < total
        return [
            isMostAway ? "Most territories are offline: check the network of the centre." : nil,
            names(nodes.filter { $0.flow == .stalled }).map {
                "Cards of \($0) do not arrive, although there is a connection."
            },
            names(nodes.filter { $0.flow >= .refused }).map { "The centre refuses the log of \($0)." },
            names(nodes.filter(\.isClosing)).map { "The closing of an office waits for \($0)." },
            names(away(forSeconds: Self.silentDays * 86_400)).map { "There was no contact with \($0) for a week." },
        ].compactMap(\.self)
    }
}

extension TerritoryAnswer {
    /// Way of a node's cards to the centre. A later case needs an operator sooner.
    package enum Flow: Comparable, Sendable {
        case closed, arriving, away, stalled, refused, fenced
    }

    package var flow: Flow {
        if state == "closed" { return .closed }
        if refusal != nil { return state == "fenced" ? .fenced : .refused }
        if stalledSeconds != nil { return .stalled }
        return state == "connected" ? .arriving : state == "fenced" ? .fenced : .away
    }

    package var refusalWarning: String? {
        guard let refusal else { return nil }
        let warning: Sentence = """
            The centre refuses the log of \(node) (\(territory)): \(refusal). See “A refused log” in the manual.
            """
        return warning.text
    }

    /// State for people. Programs read `state`, which has no value for a stalled connection or a refused log.
    package var shownState: String {
        flow == .stalled ? "stalled" : flow == .refused ? "refused" : isClosing && flow != .fenced ? "closing" : state
    }
}

extension [TerritoryAnswer] {
    /// The nodes in the order of a status: territories whose cards do not arrive first, then those with the largest
    /// backlog. The nodes of one territory stay together, in their order.
    package var urgentFirst: [TerritoryAnswer] {
        func urgency(_ nodes: [TerritoryAnswer]) -> (TerritoryAnswer.Flow, TerritoryAnswer.Flow, UInt64) {
            let flows = nodes.map(\.flow).filter { $0 != .closed }
            return (flows.max() ?? .closed, flows.min() ?? .closed, nodes.compactMap(\.backlog).max() ?? 0)
        }
        let territories = Dictionary(grouping: self, by: \.territory).sorted { first, second in
            let (one, other) = (urgency(first.value), urgency(second.value))
            return one == other ? first.key < second.key : one > other
        }
        return territories.flatMap(\.value)
    }

    /// True if the list has another node of the same territory. The code alone then names no node.
    package func hasSibling(of one: TerritoryAnswer) -> Bool { count { $0.territory == one.territory } > 1 }

    /// Returns the code of a node's territory, with the name of the node if the territory has several.
    package func title(of one: TerritoryAnswer) -> String {
        hasSibling(of: one) ? "\(one.territory) (\(one.node))" : one.territory
    }

    /// Freshness of each territory. Its data are as old as those of its most silent node.
    package var freshness: [FreshnessAnswer] {
        Dictionary(grouping: self, by: \.territory).sorted { $0.key < $1.key }.map { territory, nodes in
            // Keep-alives of a stalled line bring no data.
            let ages = nodes.compactMap { $0.stalledSeconds ?? $0.lastContactSeconds }
            let isRefused = nodes.contains { $0.refusal != nil }
            return FreshnessAnswer(
                territory: territory, frontier: nodes.reduce(0) { $0 + $1.frontier },
                ageSeconds: ages.count == nodes.count && !isRefused ? ages.max() : nil, refused: isRefused,
                closing: nodes.contains(where: \.isClosing))
        }
    }
}
