import Law
import Records
import Roles
import Simulation
import StoreBase
import Wire

/// Senders that give one document id to documents at both partners: different cards, or the same correction.
extension SystemWorld {
    struct Retry {
        var site: Site
        var record: RecordID
        var number: UInt64
        var changes: [Change]
    }

    /// Sometimes submits two cards with one id at the same moment. Even connected partners can then accept both.
    func reuseID(at host: TerritoryHost) {
        guard has(.reusedIDs), let other = partners(of: host).first, chance.next(below: 4) == 0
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

    /// Sends the correction that was just drafted to the partner as well, at once or after further changes.
    func scheduleRetry(of draft: Draft, _ changes: [Change], from host: TerritoryHost) {
        guard has(.retriedCorrections), isPaired(host.place), !oracle.isReused(draft.record),
            case .set? = changes.first
        else { return }
        let retry = Retry(site: host.site.other, record: draft.record, number: acts, changes: changes)
        agenda.add(.retry(retry), after: chance.pick([0, 300_000, 4_000_000]))
    }

    /// Drafts a correction again, against the partner's view. The model allows one retry for each record.
    func submit(_ retry: Retry) throws {
        guard !isHealing, oracle.retried[retry.record] == nil, let host = active.last(where: { $0.site == retry.site }),
            let entries = try host.read(retry.record)?.entries,
            var act = amendment(
                .correct, retry.changes, of: entries, sender: host.name, target: retry.record, host.sealer,
                names: StableEntryNames(entries), retried: retry.number)
        else { return }
        act.meant.seen = try digests(of: entries, at: host)
        give(.submit(oracle.submitsAgain(act.draft, meaning: act.meant), [act.draft]), to: host)
    }
}
