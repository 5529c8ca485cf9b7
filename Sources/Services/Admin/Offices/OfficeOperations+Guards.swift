import CentreState
import Contract
import NodeBase
import Records
import Replication
import Roles

/// Checks that precede an act on an office. A dry run passes through them, too.
extension OfficeOperations {
    /// Returns the request with the known spellings of its codes. Throws for a code that no office has.
    func spelled(_ change: BodyChangeRequest, _ bodies: [TerritoryOffice]) throws(NodeError) -> BodyChangeRequest {
        guard ["", MemberChangeRequest.sentence].contains(change.force) else {
            throw NodeError(
                .invalid, "The sentence that forces the act is wrong. Nothing was changed.", remedy: Self.forceRemedy,
                field: "force")
        }
        let codes = try TerritoryCodes(store, law)
        var spelled = change
        // The nodes of a closed office can still deliver entries, so they can be capped and shut out.
        spelled.territory =
            try change.verb == .add
            ? codes.spelling(ofNew: change.territory) : codes.spelling(ofOpenOrClosed: change.territory)
        guard change.verb == .retire, let successor = change.successor, !successor.isEmpty else { return spelled }
        guard let closed = bodies.first(where: { $0.closedBy != nil && $0.code == spelled.territory }) else {
            spelled.successor = try codes.spelling(of: successor, field: "successor")
            return spelled
        }
        guard closed.successor == codes.known(successor) else {
            throw NodeError(
                .refused, "\(closed.code) was closed with another successor. Nothing was changed.",
                remedy: "Repeat the command without a successor.", field: "successor")
        }
        spelled.successor = closed.successor
        return spelled
    }

    /// Returns a sentence for each of these nodes that has entries which the centre lacks, or can have some.
    ///
    /// - Parameter trustsPartners: true if a node counts as delivered once its partner has delivered its copy.
    func undelivered(_ nodes: [BodyAnswer.Node], trustsPartners: Bool) -> [Sentence] {
        let deliveries = node.published.deliveries
        return nodes.compactMap { one -> Sentence? in
            guard let backlog = one.backlog else {
                if trustsPartners, deliveries[AuthorNumber(UInt32(clamping: one.author))] != nil { return nil }
                let unknown: Sentence = "\(one.name) has not reported how many entries it still has to send."
                return unknown
            }
            let known: Sentence = "\(one.name) still has to send \(backlog) entries."
            return backlog > 0 ? known : nil
        }
    }

    /// Throws unless the replaced nodes have delivered their entries, or the operator accepts the loss.
    func requireDelivered(_ nodes: [BodyAnswer.Node], by change: BodyChangeRequest) throws(NodeError) {
        let lacking = undelivered(nodes, trustsPartners: true)
        guard change.verb == .reseat, change.force.isEmpty, !lacking.isEmpty else { return }
        let unchanged: Sentence = " Nothing was changed."
        let effect = Self.onlyByAdoption + unchanged
        let wait: Sentence = "Wait until `esep territory list` shows the node as connected and without a backlog. "
        throw NodeError(
            .refused, lacking.reversed().reduce(effect) { $1 + " " + $0 }, remedy: wait + Self.forceRemedy,
            field: "force")
    }

    static var onlyByAdoption: Sentence {
        "After the act only `esep node adopt` at the new node can deliver these entries."
    }

    private static var forceRemedy: Sentence {
        "To do it anyway, type --force-unsafe \"\(MemberChangeRequest.sentence)\"."
    }
}
