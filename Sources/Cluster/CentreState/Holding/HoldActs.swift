import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase

/// Applies a supervisor's decisions about held cards.
struct HoldActs: ApplyComponent {
    let apply: CentreApply

    /// Carries out an act. Returns nil, or the reason why the act has no effect.
    ///
    /// - Parameter seen: Raft index at which the supervisor read the card.
    func refusal(of act: HoldAct, seen: UInt64) throws -> OwnOutcome? {
        guard law.persons == .present else {
            return .refused(
                code: "deriving", reason: "the centre still finds out who is who, so repeat the act when that is done")
        }
        // An earlier entry of this proposal can have changed the card.
        try apply.holds.deriveNoted()
        let number =
            switch act {
            case .confirm(let number, _), .reopen(let number): number
            }
        let anchor = try connection.row("SELECT record FROM confirmed WHERE number = ?", number.packed) {
            $0.integer(0)
        }
        guard let stored = try anchor.flatMap(apply.reading.record),
            let record = try apply.reading.describe(stored, apply.preparer)
        else { return .refused(code: "no-record", reason: "no record has this number") }
        switch act {
        case .confirm(_, let findings): return try confirm(findings, of: record, stored, seen: Int64(clamping: seen))
        case .reopen: return try reopen(record, stored)
        }
    }

    private func confirm(
        _ findings: [HoldAct.Finding], of record: DescribedRecord, _ stored: CentreReading.Record, seen: Int64
    ) throws -> OwnOutcome? {
        let named = stored.holds.filter {
            findings.isEmpty || findings.contains(HoldAct.Finding(code: $0.finding.code, path: $0.finding.path))
        }
        let open = named.filter { $0.state == .open }
        guard !open.isEmpty else {
            if named.contains(where: { $0.state == .confirmed }) { return nil }
            return .refused(code: "not-held", reason: "the card has no such finding that holds something")
        }
        guard open.allSatisfy({ $0.version <= seen }) else {
            return .refused(code: "changed", reason: "the card or its findings have changed since they were read")
        }
        guard open.allSatisfy({ law.holding.isConfirmable($0.finding, on: record.kind.code) }) else {
            return .refused(code: "needs-correction", reason: "only a correction can give the card its effect")
        }
        let changed = try apply.holds.update(record, stored) { row in
            open.contains { $0.finding.isSame(as: row.finding) }
        }
        if let changed { try apply.holds.derive(changed, stored, previous: record) }
        return nil
    }

    private func reopen(_ record: DescribedRecord, _ stored: CentreReading.Record) throws -> OwnOutcome? {
        guard stored.holds.contains(where: { $0.state != .open }) else {
            return .refused(code: "not-confirmed", reason: "the card has no confirmation")
        }
        try connection.statement("DELETE FROM hold WHERE record = ? AND state <> ?")
            .run(stored.anchor, HoldRow.State.open.rawValue)
        try apply.inheritedCards.exclude(stored.anchor)
        try apply.judge.judgeHoldingTests(of: record, anchor: stored.anchor)
        if stored.holds.contains(where: { Hold.senderCodes.contains($0.finding.code) }) {
            try apply.senderHolds.doubt(record, anchor: stored.anchor, territory: stored.territory)
        }
        if let changed = try apply.holds.update(record, stored) {
            try apply.holds.derive(changed, stored, previous: record)
        }
        return nil
    }
}
