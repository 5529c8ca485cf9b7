import CentreState
import Consensus
import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Vault
import Wire

/// Replacement of the cluster's authority and of other keys that are known to everybody who has the disk and the secret
/// of a node of the centre.
extension MemberOperations {
    /// Makes a new authority. All nodes get new certificates by themselves, except those that the request names.
    func replaceAuthority(
        _ change: MemberChangeRequest, _ known: MembershipPlan.Knowledge, on basis: MembershipBasis, _ caller: Caller
    ) async throws(NodeError) -> MemberChangeAnswer {
        let group = known.group(known.membership.voters, learners: known.membership.learners)
        var outcome = MemberChangeAnswer(before: group, after: group, isDone: false, warning: "")
        if try hasShutOut(change.nodes, known) {
            _ = try await acts.confirmedReadIndex(.cards)
            if !change.isDryRun { outcome.finish(isChanged: false) }
            return outcome
        }
        let (leaving, refused) = try excluded(by: change, known)
        if !leaving.isEmpty {
            let removal = MemberChangeRequest(
                verb: .remove, nodes: leaving.map { "\($0.number)" }, isDryRun: change.isDryRun, force: change.force)
            outcome = try await self.change(removal, on: basis, caller: caller)
        }
        if change.isDryRun { return outcome }
        // A node that joins or disconnects while the new key spreads would be left without a certificate.
        let check: Preconditions.Check = { () throws(NodeError) in
            let now = try excluded(by: change, knowledge())
            guard now.leaving.isEmpty, now.refused == refused else { throw .outdatedPlan }
        }
        do throws(NodeError) {
            try await Preconditions.holding(check) { () async throws(NodeError) in
                try await replaceAuthority(refusing: refused, caller)
            }
        } catch {
            throw leaving.isEmpty ? error : .onlyRemoved(leaving.map(known.name), error)
        }
        outcome.finish()
        return outcome
    }

    /// Returns true if nodes are named, and none of them has the present authority's key or a certificate of it.
    func hasShutOut(_ names: [String], _ known: MembershipPlan.Knowledge) throws(NodeError) -> Bool {
        let authority = decisions.law.current.authority
        guard !names.isEmpty, let last = authority.last else { return false }
        let seats = try NodeError.translated(store.seats()).filter(\.isInUse)
        for name in names {
            let named = seats.filter { $0.name == name }
            guard named.allSatisfy({ $0.key.map { authority.isRefused($0.hex) } ?? false }) else { return false }
            guard named.isEmpty else { continue }
            guard let id = try? known.replica(name), known.membership.isRetired(id),
                try NodeError.translated(wasRemoved(id, before: last))
            else { return false }
        }
        return true
    }

    private func wasRemoved(_ id: ReplicaID, before change: AuthorityChange) throws(StorageError) -> Bool {
        let removals = try store.journal.rows(action: "member.remove", limit: 1) { row in
            if case .member(_, id.number, _, _, _)? = row.control { true } else { false }
        }
        let matter = Decision.Matter.authorityReplaced(change)
        let replacements = try store.journal.rows(action: matter.action, limit: 1) { row in
            if case .decision(let decision)? = row.control { decision.matter == matter } else { false }
        }
        guard let removal = removals.first, let replacement = replacements.first else { return false }
        return removal.at < replacement.at
    }

    /// Returns the nodes of the centre that must leave, and the keys of territories' nodes that get no certificate.
    /// Throws if the replacement is refused now.
    private func excluded(
        by change: MemberChangeRequest, _ known: MembershipPlan.Knowledge
    ) throws(NodeError) -> (leaving: [ReplicaID], refused: [String]) {
        try Self.requireShortChains(after: decisions.law.current.authority.next)
        let seats = try NodeError.translated(store.seats()).filter(\.isInUse)
        var named: [ReplicaID] = []
        for name in change.nodes where !seats.contains(where: { $0.name == name }) {
            do throws(NodeError) {
                named.append(try known.replica(name))
            } catch {
                var error = error
                error.remedy += " The nodes of territories are in `esep territory list`."
                throw error
            }
        }
        let leaving = named.filter { !known.membership.isRetired($0) }
        guard !leaving.contains(replica) else {
            throw NodeError(
                .refused, "\(peers.own.name) leads the centre, so it cannot be shut out. Nothing was changed.",
                remedy: "First transfer leadership: `esep centre member transfer`.", field: "nodes")
        }
        let stranded = stranded(seats, known).filter {
            !change.nodes.contains($0) && !named.map(known.name).contains($0)
        }
        guard stranded.isEmpty else {
            throw NodeError(
                .refused,
                "These nodes cannot get a new certificate now: \(stranded.joined(separator: ", ")). "
                    + "Nothing was changed.",
                remedy: """
                    Connect them to the centre, with the present release. If they have only joined, add them: `esep \
                    centre member add`. Or name them in the command, too: they can then only join again.
                    """,
                field: "nodes")
        }
        try requireWritable()
        return (leaving, seats.filter { change.nodes.contains($0.name) }.compactMap { $0.key?.hex })
    }

    /// Throws if all nodes would refuse each other after the replacement with this number.
    static func requireShortChains(after number: UInt32) throws(NodeError) {
        let most = Transport.Identity.replacementsMost
        guard number > most else { return }
        throw NodeError(
            .refused,
            "The authority was replaced \(most) times, and nodes refuse longer chains of certificates. "
                + "Nothing was changed.",
            remedy: """
                Remove a stolen node: `esep centre member remove`. Close the centre's port for nodes to all addresses \
                but those of your nodes.
                """)
    }

    /// Returns the nodes that could not get a certificate of a new authority: members without a line, nodes that have
    /// joined the centre but were never added, and nodes of territories without a key in the log.
    private func stranded(_ seats: [CentreSeat], _ known: MembershipPlan.Knowledge) -> [String] {
        let joined = known.names.keys.filter { !known.membership.isMember($0) && !known.membership.isRetired($0) }
        let away = (known.membership.members.filter { !known.live.contains($0) } + joined.sorted()).map(known.name)
        return away + seats.filter { $0.key == nil }.map(\.name)
    }

    /// Puts the next authority in force. A quorum has its key before the decision names it.
    private func replaceAuthority(refusing refused: [String], _ caller: Caller) async throws(NodeError) {
        let number = decisions.law.current.authority.next
        let lastAuthor = try NodeError.translated(store.seats()).map(\.author.number).max() ?? AuthorName.centreNumber
        let key: [UInt8]
        let secret: [UInt8]
        do {
            let next = try AuthorityKeys(after: decisions.authority, number: number, lastAuthor: lastAuthor)
            key = try X509File(der: next.certificates[0]).key
            secret = try next.bytes()
        } catch {
            throw NodeError(.inner, "The new authority could not be made: \(error).")
        }
        try await secrets.spread(secret, named: AuthorityKeys.name(of: key))
        let change = AuthorityChange(number: number, key: key, refused: refused)
        let act = ActRequest(number: "new authority", date: SystemClock.today, basis: "request of the officer")
        try await decisions.decide([.authorityReplaced(change)], act, caller)
    }
}

extension NodeError {
    /// The stolen nodes were removed, but the act that replaces the authority failed. The removal comes first, because
    /// members get the new keys.
    static func onlyRemoved(_ nodes: [String], _ error: NodeError) -> NodeError {
        var error = error
        error.sentence = "Only the removal of \(nodes.joined(separator: ", ")) is certain: \(error.sentence)"
        error.isDefinite = false
        return error
    }
}
