import CentreState
import Contract
import Dispatch
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Wire

/// Opens and closes the loads of legacy registers.
package struct LoadOperations {
    let decisions: DecisionOperations

    private var senders: SenderRegister { decisions.law.current.senders }

    /// A count reads the facts of all cards, which can take minutes.
    private static let thread = BlockingThread("esep.loads", qos: .default)

    /// Warnings for `esep cluster check`.
    var warnings: [String] {
        let (open, unconfirmed) = (senders.openLoads, senders.unconfirmedRegisters)
        let loading: Sentence = """
            No clean certificate is issued while these legacy registers are being loaded: \(open.abridged). Finish \
            each load with `esep sender close`.
            """
        let unclosed: Sentence = """
            These legacy registers still accept backdated cards: \(unconfirmed.abridged). Finish each load with \
            `esep sender close`.
            """
        return (open.isEmpty ? [] : [loading.text]) + (unconfirmed.isEmpty ? [] : [unclosed.text])
    }

    var approvalWarning: String? {
        let warning: Sentence = """
            No second supervisor has approved this change of past statistics. To require approval: \
            `esep cluster config --load-approval required`.
            """
        return senders.requiresLoadApproval ? nil : warning.text
    }

    /// Returns the decisions that open a load, or correct its cutover day.
    func opening(_ code: String, until: Day) throws(NodeError) -> [Decision.Matter] {
        try Self.requireReached(until)
        let sender = senders.sender(code)
        guard sender?.closedLoad == nil else {
            throw NodeError(
                .refused, "The load of \(code) is closed. Nothing was changed.",
                remedy: "Register a new sender for further cards.", field: "before")
        }
        let isNew = sender?.earlierUntil == nil
        return (isNew ? [.loadOpened(sender: code)] : []) + [.earlierRegister(sender: code, until: until)]
    }

    private static func requireReached(_ until: Day) throws(NodeError) {
        guard until > SystemClock.today else { return }
        throw NodeError(
            .invalid, "The cutover date \(until.text) is in the future. Nothing was changed.",
            remedy: "Give today or an earlier day in `esep sender register --before`.", field: "before")
    }

    func close(_ call: ServiceCall) async throws(NodeError) -> SenderCloseAnswer {
        let request: SenderCloseRequest = try call.request()
        let (load, counts, derivation) = try await reconcile(call)
        try await derivation.committing { () async throws(NodeError) in
            try await decisions.decide(try ActRequest(request.act), call.caller) { () throws(NodeError) in
                // The cards were counted up to this cutover day.
                guard senders.sender(load.sender)?.earlierUntil == load.until else { throw .outdatedPlan }
                return [.loadClosed(load)]
            }
        }
        // The load's inspections now count as registered. Scripts close the next load, or run a report, at once.
        for _ in 0..<200 {
            guard (try? decisions.store.derivedPercent()) != nil else { break }
            try? await Task.sleep(for: .milliseconds(100))
        }
        var answer = SenderCloseAnswer(sender: load.sender, closed: ClosedLoadAnswer(load))
        for (kind, years) in counts.cards.sorted(by: { $0.key < $1.key }) {
            for (year, cards) in years.sorted(by: { $0.key < $1.key }) {
                answer.counts.append(.init(kind: kind, year: UInt64(clamping: year), cards: cards))
            }
        }
        answer.openFindings = counts.findings.sorted { $0.key < $1.key }.map { .init(rule: $0.key, count: $0.value) }
        answer.laterCards = counts.laterCards
        answer.warning = approvalWarning
        return answer
    }

    /// Returns the closing decision, or throws if the centre's cards differ from the request. Changes nothing.
    func reconcile(_ call: ServiceCall) async throws(NodeError) -> (ClosedLoad, LoadCounts, DerivationGuard) {
        let (request, code): (SenderCloseRequest, String) = (try call.request(), call.name("code"))
        try decisions.check(try ActRequest(request.act))
        _ = try await decisions.acts.confirmedReadIndex(.cards)
        guard let sender = senders.sender(code), let until = sender.earlierUntil else {
            throw NodeError(
                .notFound, "\(code) has no legacy register. Nothing was changed.", remedy: "See `esep sender list`.",
                field: "code")
        }
        try Self.requireReached(until)
        let first = try request.completeFrom.map { text throws(NodeError) in try Day(text, of: "complete_from") }
        if let first, first >= until {
            throw NodeError(
                .invalid, "The register has only cards from before \(until.text). Nothing was changed.",
                remedy: "Give an earlier day in --complete-from.", field: "complete_from")
        }
        let derivation = try await DerivationGuard(decisions.store)
        let counts = try await withTaskExecutorPreference(Self.thread) { () throws(NodeError) in
            try await count(code, until: until)
        }
        try derivation.requireUnchanged()
        let territories = try territories(request.territories, withCards: counts.territories)
        guard counts.total == request.cards else {
            throw NodeError(
                .refused,
                """
                The centre counts \(counts.total) cards in the load of \(code), not \(request.cards). Cards of this \
                sender from \(until.text) on, which are outside the load: \(counts.laterCards). Nothing was changed.
                """,
                remedy: """
                    Check the rejected cards, and the backlogs in `esep cluster status`. Compare each year with the \
                    source: `esep sender league`.
                    """, field: "cards")
        }
        let load = ClosedLoad(
            sender: code, until: until, territories: territories, cards: request.cards, completeFrom: first,
            closedOn: sender.closedLoad?.closedOn ?? SystemClock.today)
        return (load, counts, derivation)
    }

    private func count(_ code: String, until: Day) async throws(NodeError) -> LoadCounts {
        try NodeError.translated(decisions.store.loadCounts(of: code, until: until))
    }

    private func territories(_ named: [String], withCards loaded: Set<String>) throws(NodeError) -> [String] {
        let regions = Set(decisions.law.catalogue.editions.flatMap(\.regions).map(\.code))
        let known = regions.union(try NodeError.translated(decisions.store.seats()).map(\.territory))
        let codes = try TerritoryCodes(decisions.store, decisions.law, includesFormerRegions: true)
        let named = try named.map { code throws(NodeError) -> String in
            if code == "KZ" || known.contains(code) { return code }
            return try codes.spelling(ofOpenOrClosed: code, field: "territories")
        }
        let territories = named.contains("KZ") ? known : Set(named)
        let omitted = loaded.intersection(known).subtracting(territories).sorted().joined(separator: ", ")
        guard omitted.isEmpty else {
            throw NodeError(
                .refused, "The load has cards of other territories: \(omitted). Nothing was changed.",
                remedy: "Name each territory of the register with --territory, or cancel these cards.",
                field: "territories")
        }
        return territories.sorted()
    }
}

extension ClosedLoadAnswer {
    init(_ load: ClosedLoad) {
        self.init(
            date: load.closedOn.text, territories: load.territories, cards: load.cards,
            completeFrom: load.completeFrom?.text)
    }
}
