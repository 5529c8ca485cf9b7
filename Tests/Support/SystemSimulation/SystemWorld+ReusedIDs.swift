import Law
import Records
import Roles
import Simulation
import Wire

/// Senders that give one document id to different cards, one at each partner.
extension SystemWorld {
    /// True once the centre compares the documents of partners by their content.
    var comparesPartners: Bool { centres.contains { $0.role?.level ?? .oldest > .fifth } }

    /// Sometimes submits two cards with one id at the same moment. Even connected partners can then accept both.
    func reuseID(at host: TerritoryHost) {
        guard has(.reusedIDs), comparesPartners, let other = partners(of: host).first, chance.next(below: 4) == 0
        else { return }
        let pair = chance.pick(Papers.withReusedIDs[host.place])
        for node in [host, other] where node.isUp {
            let document = pair[node.site.side]
            let draft = keys.draft(document, node.sealer)
            var meant = ClientOracle.Meant(document)
            meant.record = RecordID(high: draft.identity.high, low: UInt64(node.site.side))
            give(.submit(oracle.submitsReusingID(draft, meaning: meant), [draft]), to: node)
        }
    }
}
