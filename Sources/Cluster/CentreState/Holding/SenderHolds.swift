import Law
import Records
import Storage
import StoreBase
import Wire

/// Holds the cards of unknown senders, and releases them when the sender is registered.
///
/// A decision only lists the senders whose cards change. Deferred work then walks through their records.
struct SenderHolds: ApplyComponent {
    let apply: CentreApply

    /// Counter of the steps. It shows a reader that figures have changed, even if the walk has ended meanwhile.
    static let steps = "sender steps"
    /// Records that one step passes, and those of them that it opens.
    private static let passedLimit = 4_096
    private static let openedLimit = 128

    /// Raises the finding about the sender of a card that has arrived or counts again.
    ///
    /// - Parameter territory: territory that opened the record.
    func doubt(_ record: DescribedRecord, anchor: Int64, territory: String) throws {
        guard let hold = law.nation.senderHold(of: record.sender, on: record.kind), record.sender != territory,
            record.isCounted, record.isOpened, !record.isCancelled, try findings(of: anchor).isEmpty
        else { return }
        let finding = Law.Finding(code: hold.code, severity: .warning, path: hold.path)
        guard try apply.judge.raise(finding, of: anchor, body: record.sender, at: anchor, waits: []) else { return }
        apply.judging.reports.append(
            FindingReport(at: LogAddress(packed: anchor), finding: finding, isWithdrawn: false))
    }

    private func findings(of anchor: Int64) throws -> [OpenFinding] {
        try apply.judge.openFindings(of: anchor).filter { Hold.senderCodes.contains($0.finding.code) }
    }

    // MARK: Decisions

    /// Lists the senders whose stored cards a decision holds or releases.
    func note(_ decision: Decision, since before: NationLaw) throws {
        let after = law.nation
        var senders = decision.matter.sender.map { [$0] } ?? []
        // An edition can add an office.
        if before.isInSetup != after.isInSetup || before.enacted.count != after.enacted.count {
            senders = try Set(CentreSenders.cardCounts(connection).keys).union(apply.handed.senders).sorted()
        }
        let changed = try senders.filter { sender in
            if before.holdsAllCards(of: sender) != after.holdsAllCards(of: sender) { return true }
            // During setup only twins are held. A twin can be registered once the other code is withdrawn.
            guard !before.isKnownSender(sender), after.isKnownSender(sender) else { return false }
            return try connection.holds(
                """
                SELECT 1 FROM hold INDEXED BY hold_of_code WHERE \(CentreSenders.isOpenHold) AND sender = ?
                """, sender)
        }
        guard !changed.isEmpty else { return }
        let waiting = try connection.rows(
            "DELETE FROM due WHERE day = ? AND code = ? RETURNING record, path", Int64(DeferredWork.day.number),
            DeferredWork.senders.rawValue
        ) { (anchor: $0.integer(0), list: $0.text(1)) }
        try putOff(waiting.flatMap { Self.senders(in: $0.list) } + changed, from: waiting.first?.anchor ?? 0)
    }

    /// Stores one task for all senders, so that they never keep other work waiting.
    private func putOff(_ senders: some Collection<String>, from anchor: Int64) throws {
        guard !senders.isEmpty else { return }
        try apply.deferredTasks.put(off: .senders, on: anchor, senders.joined(separator: "\n"))
    }

    private static func senders(in list: String) -> [String] { list.split(separator: "\n").map(String.init) }

    // MARK: Stored cards

    /// Holds or releases the next records of the first sender in a list.
    func review(_ list: String, from first: Int64) throws {
        let senders = Self.senders(in: list)
        guard let sender = senders.first else { return }
        guard law.persons == .present, try apply.counters.value(RecordTermIndex.progress) == .max else {
            return try putOff(senders, from: first)
        }
        apply.counters.set(Self.steps, try apply.counters.value(Self.steps) + 1)
        let term = RecordTerm.sender(sender)
        var opened = 0
        for (passed, anchor) in try anchors(with: term, from: first).enumerated() {
            if passed == Self.passedLimit || opened == Self.openedLimit { return try putOff(senders, from: anchor) }
            // A twin can share its term with a sender that has millions of cards.
            let other = try apply.placing.sender(of: anchor)
            if other != sender, RecordTerm.sender(other) == term { continue }
            opened += 1
            try review(anchor)
        }
        try putOff(senders.dropFirst(), from: 0)
    }

    private func review(_ anchor: Int64) throws {
        guard let stored = try apply.reading.record(anchor),
            let record = try apply.reading.describe(stored, apply.preparer)
        else { return }
        if law.nation.holdsAllCards(of: record.sender) {
            try doubt(record, anchor: anchor, territory: stored.territory)
        } else if law.nation.isKnownSender(record.sender) {
            for open in try findings(of: anchor) { try apply.judge.withdraw(open, of: anchor, isTold: true) }
        }
    }

    /// Returns the next records with a term: all of them, or one more than a step passes.
    private func anchors(with term: RecordTerm, from first: Int64) throws -> [Int64] {
        // The first word can lack a record from `first` on.
        let stored = try connection.rows(
            """
            SELECT word, bits FROM \(RecordTermIndex.table(isByNumber: false)) WHERE term = ? AND word >= ?
            ORDER BY word LIMIT ?
            """, term.number, first >> 6, Self.passedLimit + 2
        ) { ($0.integer(0), $0.integer(1)) }
        // Voters group proposals into different transactions, so the bits that are not saved yet count, too.
        let unsaved = apply.termsByAnchor.rows.filter { $0.key.term == term.number }.map { ($0.key.word, $0.value) }
        let words = Dictionary(stored + unsaved) { $0 | $1 }
        var anchors: [Int64] = []
        for (word, bits) in words.sorted(by: { $0.key < $1.key }) where anchors.count <= Self.passedLimit {
            for bit in Int64(0)..<64 where (bits >> bit) & 1 == 1 {
                let anchor = word << 6 | bit
                if anchor >= first { anchors.append(anchor) }
            }
        }
        return anchors
    }
}

extension Decision.Matter {
    /// Code of the sender that the decision can register or withdraw.
    fileprivate var sender: String? {
        switch self {
        case .senderRegistered(let registration): registration.code
        case .senderOwes(let duty): duty.code
        case .loadClosed(let load): load.sender
        case .senderRevoked(let code, _), .earlierRegister(let code, _), .loadOpened(let code): code
        default: nil
        }
    }
}

extension CentreApply {
    var senderHolds: SenderHolds { SenderHolds(apply: self) }
}
