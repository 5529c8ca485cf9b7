import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Uplink
import Wire

/// Situation that seeds with partners must meet. A run counts each, so that a test can show that none is left out.
package enum PartnerCase: String, CaseIterable, Sendable {
    case pairedNumber = "numbers given by paired nodes"
    case lostBeforeCommit = "disks lost before the commit"
    case lostBeforeBatch = "disks lost before the batch leaves"
    case lostAfterPartnerSync = "disks lost after the partner's sync"
    case lostBeforeAnswer = "disks lost before the answer"
    case lostAfterAnswer = "disks lost after the answer"
    case survived = "numbers that only the partner's disk kept"
    case bothLosePower = "losses of power at both partners"
    case cutOneWay = "links cut in one direction"
    case cutBothWays = "links cut in both directions"
    case registeredAtBoth = "documents registered at both partners"
    case correctedAtBoth = "records corrected at both partners"
    case deliveredByLine = "batches delivered for a partner"
    case deliveredByBundle = "frames exported for a partner"
    case returnsAfterDelivery = "returns after a delivery"
    case bothSend = "deliveries while the owner has a line"
    case behindCopy = "starts behind the partner's copy"
    case otherBranch = "copies of another branch than the centre's"
    case itemBeforeEntry = "receipts before their entries"
    case destroyedAtOne = "destructions known to one partner only"
    case fullDisk = "full disks of a partner"
    case slowDisk = "slow disks of a partner"
    case wrongClock = "wrong clocks of a partner"
    case refusedAlone = "documents refused without a second copy"
    case survivorReports = "reports of both logs to a recovered centre"
}

/// Recognises the cases that follow from several events.
extension SystemWorld {
    func count(_ case: PartnerCase, if isMet: Bool = true) {
        if isMet { cases[`case`, default: 0] += 1 }
    }

    var casesMet: String {
        PartnerCase.allCases.compactMap { one in cases[one].map { "\($0) \(one.rawValue)" } }.joined(separator: ", ")
    }

    func countStart(of host: TerritoryHost) {
        let author = host.seat.author
        let frontier = host.role?.state.frontier ?? 0
        count(
            .returnsAfterDelivery,
            if: (frontier + 1...max(frontier + 1, archive.last(of: author.number))).contains {
                delivered.contains(LogAddress(author: author, index: $0)) && $0 <= archive.last(of: author.number)
            })
        count(.behindCopy, if: partners(of: host).contains { $0.role?.state.copy(of: author)?.held ?? 0 > host.last })
    }

    func countDelivery(_ piece: BundledBatch, by host: TerritoryHost) {
        say("\(host.label) delivers \(piece.first) to \(piece.last) of \(piece.author)")
        delivered.insert(LogAddress(author: AuthorNumber(piece.author), index: piece.last))
        count(.deliveredByLine)
        count(.bothSend, if: lines.values.contains { carries($0) && $0.territory.seat.author.number == piece.author })
    }

    func countTurn(_ inputs: [TerritoryInput], of host: TerritoryHost, before: Territory) {
        guard let role = host.role else { return }
        if let pairing = role.pairing, pairing.phase != before.pairing?.phase {
            say("\(host.label) is \(pairing.phase.rawValue)\(pairing.reason.map { ": \($0)" } ?? "")")
        }
        count(.wrongClock, if: role.pairing?.clockOffset != nil && before.pairing?.clockOffset == nil)
        for case .received(_, .downlink(let downlink)) in inputs {
            for case .receipts(let receipts)? in downlink.items.map({ try? DownlinkItem(decoding: $0) }) {
                guard let copy = before.state.copy(of: receipts.author) else { continue }
                count(.itemBeforeEntry, if: receipts.first + UInt64(receipts.confirmed.count) > copy.held + 1)
            }
        }
        for copy in before.state.formers where copy.kind != .continued {
            guard let after = role.state.copy(of: copy.author), after.held < copy.held else { continue }
            count(.otherBranch, if: archive.last(of: copy.author.number) > after.held)
        }
    }

    func countLateDestruction(at host: TerritoryHost) {
        let known = host.law.current.personal.destroyed.count
        guard let ahead = partners(of: host).filter(\.isUp).map(\.law.current.personal.destroyed.count).max() else {
            return
        }
        count(.destroyedAtOne, if: ahead > max(known, host.lateDestructions))
        host.lateDestructions = ahead
    }

    /// Counts documents and records that clerks of both partners have written.
    func countWorkAtBoth() {
        let sites = Dictionary(territories.map { ($0.identity.seat.author, $0.site) }) { first, _ in first }
        var registered: [RecordID: Set<Site>] = [:]
        var corrected: [RecordID: Set<Site>] = [:]
        for entry in archive.order.map(\.appended) {
            guard case .document(let document) = entry.entry.body, let site = sites[entry.at.author] else { continue }
            if document.act.opens {
                registered[document.record, default: []].insert(site)
            } else {
                corrected[document.record, default: []].insert(site)
            }
        }
        for sites in registered.values { count(.registeredAtBoth, if: sites.contains { sites.contains($0.other) }) }
        for sites in corrected.values { count(.correctedAtBoth, if: sites.contains { sites.contains($0.other) }) }
    }
}
