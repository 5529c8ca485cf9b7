package import Law
package import Records
package import Storage
package import StoreBase
import Wire

/// Stores the decisions that territories bring back after the centre has lost them. The leader decides them again
/// (`LostDecisionReplay`). Cards of a lost edition wait until then.
struct ReturnedActRows: ApplyComponent {
    let apply: CentreApply

    /// Recovery with which the centre lost a part of its own log.
    struct Loss {
        var generation: Int64
        /// Last entry that the centre still had.
        var own: EntryIndex
    }

    /// Stores an entry of a territory's report, if it is a lost decision. Other territories report the same ones.
    ///
    /// - Parameter asked: the recovery for which the centre has asked for the report; nil if it has not asked.
    func insert(_ entry: ForeignEntry, _ asked: Loss?) throws {
        guard entry.at.author == .centre, let decision = Decision(entry: entry.bytes) else { return }
        guard try !connection.holds("SELECT 1 FROM archive WHERE at = ? AND bytes = ?", entry.at.packed, entry.bytes),
            try !connection.holds("SELECT 1 FROM returned_act WHERE bytes = ?", entry.bytes),
            let loss = try loss(of: decision, at: entry.at, asked), try isSigned(decision, after: loss)
        else { return }
        if case .personal = decision.matter { return try insert(entry.bytes, at: entry.at.packed, loss) }
        // Each report has the old order, but an address can come from an earlier loss.
        let last = try connection.row("SELECT MAX(at) FROM returned_act WHERE at < ?", Self.ordinals) { $0.integer(0) }
        try insert(entry.bytes, at: (last ?? 0) + 1, loss)
        if case .editionEnacted(let text) = decision.matter, !law.nation.readsCards(of: text) {
            apply.counters.set(Self.awaited(text.from), 1)
        }
    }

    /// Rows that are no acts about personal data have ordinal numbers in place of addresses. All are below this one.
    fileprivate static let ordinals: Int64 = 1 << 40

    private func insert(_ bytes: [UInt8], at: Int64, _ loss: Loss) throws {
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO returned_act(generation, at, own, bytes) VALUES(?, ?, ?, ?)")
        try insert.run(loss.generation, at, Int64(loss.own), bytes)
    }

    /// Returns the recovery that has lost a decision; nil if the decision does not count as lost.
    private func loss(of decision: Decision, at: LogAddress, _ asked: Loss?) throws -> Loss? {
        let last = try connection.row("SELECT generation, at FROM recovery ORDER BY generation DESC LIMIT 1") { row in
            let reset = EntryIndex(try apply.counters.value(RollbackRows.firstLost(before: row.integer(0))))
            let firstLost = reset > 0 ? reset : LogAddress(packed: row.integer(1)).index
            return Loss(generation: row.integer(0), own: firstLost - 1)
        }
        switch decision.matter {
        case .personal: return (asked ?? last).flatMap { at.index > $0.own ? $0 : nil }
        // A node that has followed a void recovery has cards of that centre's editions.
        case .editionEnacted: return asked ?? last ?? Loss(generation: 0, own: apply.authors[.centre]?.last ?? 0)
        default: return asked ?? last
        }
    }

    /// Returns true if an authority has signed the decision that was not yet replaced at the loss. An earlier one can
    /// be in the hands of a thief.
    private func isSigned(_ decision: Decision, after loss: Loss) throws -> Bool {
        if law.nation.isSigned(decision, afterReplacements: .max) { return true }
        let kept = try CentreStore.decisions(connection).filter { $0.at.index <= loss.own }.map(\.decision)
        return law.nation.isSigned(
            decision, afterReplacements: kept.compactMap(\.authorityChange).count,
            orBy: try Self.others(connection).compactMap(\.authorityChange))
    }

    /// Returns the returned decisions that are no acts about personal data.
    private static func others(_ connection: Connection) throws -> [Decision] {
        try connection.rows("SELECT bytes FROM returned_act WHERE at < ? ORDER BY at", ordinals) {
            Decision(entry: $0.bytes(0))
        }
    }

    // MARK: Cards that wait for their edition

    /// Name of the counter that is 1 while the catalogue cannot read the cards of a returned edition of this day.
    private static func awaited(_ day: Day) -> String { "awaited edition/\(day.text)" }

    /// Returns why a batch cannot be applied yet; nil if it can. Without its edition, a card would be stored without
    /// its persons. The territory sends the batch again.
    func reasonToWait(_ entries: [PreparedEntry]) throws -> String? {
        if try RollbackRows(apply: apply).isRolledBack { return Rollback.reason }
        var days: [Day] = []
        for entry in entries {
            guard case .document(let document) = entry.body, !days.contains(document.entry.edition) else { continue }
            days.append(document.entry.edition)
        }
        for day in days where try isAwaited(day) {
            return """
                \(CentreStore.editionIsLost) \(day.text), which the centre has lost. They are accepted when a \
                territory has brought it back, or when it is enacted again with this first day
                """
        }
        return nil
    }

    private func isAwaited(_ day: Day) throws -> Bool {
        if try apply.counters.value(Self.awaited(day)) != 0 { return true }
        guard !law.catalogue.editions.contains(where: { $0.from == day }) else { return false }
        // After `go-on`, the centre waits for no territory. The cards are then stored as unreadable.
        return try connection.holds(
            """
            SELECT 1 FROM (SELECT MAX(generation) AS last FROM recovery) WHERE last IS NOT NULL
                AND NOT EXISTS(SELECT 1 FROM gathering WHERE generation = last AND waived = 1)
            """)
    }

    /// Notes the gaps beside an edition that was just enacted, and ends the wait of the cards that it can read.
    func noteEnacted(_ text: EditionText) throws {
        let day = text.from
        let texts = try Self.others(connection).compactMap(\.editionText).filter { $0.from == day }
        let (isReturned, isAwaited) = (texts.contains(text), try apply.counters.value(Self.awaited(day)) != 0)
        if try isReturned || isAwaited || EditionGaps.hasGap(day, &apply.counters) {
            EditionGaps(catalogue: law.catalogue).note(enacted: day, isReturned: isReturned, &apply.counters)
        }
        guard isAwaited else { return }
        if texts.allSatisfy(law.nation.readsCards) { apply.counters.set(Self.awaited(day), 0) }
    }

    // MARK: Deciding again

    /// Applies a decision of the centre to the law.
    ///
    /// - Returns: the reason why the decision has no effect; nil if it has.
    func refusal(of decision: Decision, in nation: inout NationLaw) throws -> NationLaw.Refusal? {
        try Self.refusal(of: decision, in: &nation, on: today, apply.counters)
    }

    fileprivate static func refusal(
        of decision: Decision, in nation: inout NationLaw, on today: Day, _ counters: CentreCounters
    ) throws -> NationLaw.Refusal? {
        var (isReturned, isUniting) = (false, false)
        if let text = decision.editionText {
            isReturned = try others(counters.connection).contains { $0.editionText == text }
            isUniting = try !isReturned && unites(text.from, counters)
        }
        do throws(NationLaw.Refusal) {
            // A returned edition was in force, and cards need it, whatever was enacted meanwhile.
            if isReturned, let text = decision.editionText { try nation.requireReplaceable(by: text) }
            if isUniting, let text = decision.editionText { try nation.requireSound(uniting: text) }
            try nation.take(decision, proven: isReturned || isUniting, on: today)
            return nil
        } catch {
            return error
        }
    }

    /// Returns true if the edition of this day cannot read the cards of a returned one, or has a gap. Its replacement
    /// then unites two editions (`EditionValidator.init(uniting:in:)`).
    fileprivate static func unites(_ from: Day, _ counters: CentreCounters) throws -> Bool {
        var counters = counters
        return try counters.value(awaited(from)) != 0 || EditionGaps.isReplaceable(from, &counters)
    }
}

extension Decision {
    /// Returns nil if the entry has no decision.
    fileprivate init?(entry bytes: [UInt8]) {
        guard case .control(.decision(let decision))? = (try? EntryCodec.decode(bytes))?.body else { return nil }
        self = decision
    }
}

extension CentreStore {
    /// Beginning of the reason for which a batch waits for a lost edition.
    package static let editionIsLost = "cards need the edition of"

    /// Number of the decisions that territories have brought back. It only grows.
    package func returnedActCount() throws(StorageError) -> Int {
        try file.read { connection in
            return try connection.row("SELECT COUNT(*) FROM returned_act") { Int($0.integer(0)) } ?? 0
        }
    }

    /// Returns the decisions that territories have brought back, in the order in which the lost centre made them. They
    /// name no lost searches, because other entries have these places now.
    package func returnedActs() throws(StorageError) -> [Decision] { try returned().map(\.decision) }

    /// Returns each returned decision with the last entry that the centre had kept.
    func returned() throws(StorageError) -> [(decision: Decision, own: EntryIndex)] {
        try file.read { connection in
            try connection.rows("SELECT bytes, own FROM returned_act ORDER BY generation, at") { row in
                guard var decision = Decision(entry: row.bytes(0)) else { return nil }
                let own = EntryIndex(row.integer(1))
                if case .personal(var act) = decision.matter {
                    act.looks.removeAll { $0 > own }
                    decision.matter = .personal(act)
                }
                return (decision, own)
            }
        }
    }

    /// Returns the reason why the law would refuse a decision today; nil if it would take effect.
    package func refusal(of decision: Decision, on today: Day) throws(StorageError) -> NationLaw.Refusal? {
        try file.read { connection in
            var nation = law.nation
            return try ReturnedActRows.refusal(
                of: decision, in: &nation, on: today, CentreCounters(connection: connection))
        }
    }

    /// Returns the defects for which an edition cannot be enacted today.
    package func defects(of source: EditionSource, on today: Day) throws(StorageError) -> [CatalogueDefect] {
        let isUniting = try file.read { try ReturnedActRows.unites(source.from, CentreCounters(connection: $0)) }
        if isUniting { return EditionValidator(uniting: source, in: catalogue).defects() }
        return EditionValidator(source: source, base: catalogue, today: today).defects()
    }
}
