import Contract
package import Law
package import NodeBase
package import Records
package import Roles
import StoreBase
import Synchronization

/// List of a territory's open proceedings, in memory. A page of the list then reads only the cards that it shows.
///
/// After a start, the list continues from its last saved state (`SavedProceedings`), or all cards are read once in the
/// background. Later, the list reads the cards again that a turn changed.
package final class OpenProceedings: Sendable {
    package struct Line: Hashable {
        package var place: ProceedingCursor
        /// Code of the proceeding, such as `REQUEST`.
        package var code: String

        package init(place: ProceedingCursor, code: String) {
            self.place = place
            self.code = code
        }
    }

    /// Result of reading a card: the opening card of its proceeding, with a line if the proceeding is open.
    package struct Standing {
        package var opening: LogAddress
        var line: Line?
        /// Opening cards of other proceedings whose steps rest on the card.
        package var resting: [LogAddress] = []

        package init(opening: LogAddress, line: Line? = nil) {
            self.opening = opening
            self.line = line
        }
    }

    /// Cards of a node.
    package protocol Cards {
        /// Name of the rules by which the node reads cards. When they change, all cards are read again.
        var proceedingRules: String { get }
        /// Codes of all proceedings that can have opening cards.
        var proceedingCodes: [String] { get }
        /// Returns the addresses of opening cards of a proceeding in ascending order, from a packed address on.
        func openings(of code: String, from place: UInt64, limit: Int) throws(NodeError) -> [LogAddress]
        /// Returns the last saved list, with the records that have changed since. Nil if there is none.
        func saved() throws(NodeError) -> (lines: [Line], changed: [LogAddress])?
        /// Returns nil if the record takes part in no proceeding here.
        func standing(of record: LogAddress) throws(NodeError) -> Standing?
    }

    private struct Read {
        var lines: [LogAddress: Line] = [:]
        /// Lines in their order; nil after a change.
        var ordered: [Line]?
        /// Codes whose openings have not all been read, with the next packed address; nil before the first read.
        var unread: [(code: String, next: UInt64)]?
        /// Rules by which the lines were read; empty before the first read.
        var rules = ""
        var damaged: Set<LogAddress> = []
    }

    private struct Changes {
        var records: Set<LogAddress> = []
        /// Entries of the store that the turns have reported.
        var position: SavedProceedings.Position?
        /// True if there were too many changes to remember each one.
        var areTooMany = false

        mutating func take(atMost limit: Int) -> (records: [LogAddress], areMore: Bool, areTooMany: Bool) {
            let taken = Array(records.prefix(limit))
            records.subtract(taken)
            defer { areTooMany = false }
            return (taken, !records.isEmpty, areTooMany)
        }
    }

    private let read = Mutex(Read())
    /// Has a lock of its own, so that a turn never waits for a read.
    private let changes = Mutex(Changes())

    package init() {}

    /// Number of cards that a slice of work reads: some tens of milliseconds.
    private static let cardsAtOnce = 200
    private static let changesMost = 100_000

    // MARK: Changes

    /// Notes records that a turn changed. The index must have the entries already.
    package func note(_ entries: [AppendedEntry], _ catalogue: Catalogue) {
        note(
            entries.indices.compactMap { place in
                guard case .document(let document) = entries[place].entry.body, catalogue.isInProceeding(document)
                else { return nil }
                return entries[place].indexed?.document.opening
            })
    }

    private func note(_ records: [LogAddress]) {
        guard !records.isEmpty else { return }
        changes.withLock { changes in
            changes.records.formUnion(records)
            guard changes.records.count > Self.changesMost else { return }
            (changes.records, changes.areTooMany) = ([], true)
        }
    }

    /// Notes the end of a turn, after `note` has got all its entries.
    package func reach(_ position: SavedProceedings.Position) { changes.withLock { $0.position = position } }

    // MARK: Saving

    /// Returns the list with its rules, and the position up to which it is complete. Nil if some cards are still to be
    /// read.
    package func complete() -> (lines: [Line], rules: String, position: SavedProceedings.Position)? {
        read.withLock { read in
            let position = changes.withLock { $0.records.isEmpty && !$0.areTooMany ? $0.position : nil }
            guard let position, read.unread?.isEmpty == true, read.damaged.isEmpty else { return nil }
            return (Array(read.lines.values), read.rules, position)
        }
    }

    // MARK: Reading

    /// Reads some cards whose standing is not known. Returns true if more are left.
    package func work(_ cards: some Cards) throws(NodeError) -> Bool {
        try read.withLock { read throws(NodeError) in try work(cards, &read) }
    }

    private func work(_ cards: some Cards, _ read: inout Read) throws(NodeError) -> Bool {
        if read.rules != cards.proceedingRules {
            read = Read(rules: cards.proceedingRules)
            if let (lines, changed) = try cards.saved() {
                read.lines = Dictionary(lines.map { (LogAddress(packed: $0.place.opening), $0) }) { $1 }
                read.unread = []
                note(changed)
            }
        }
        let (changed, areMore, areTooMany) = changes.withLock { $0.take(atMost: Self.cardsAtOnce) }
        do throws(NodeError) {
            if areTooMany { read = Read(rules: read.rules) }
            for record in changed { try look(at: record, cards, &read) }
            if areMore { return true }
            var unread = read.unread ?? cards.proceedingCodes.map { ($0, 0) }
            if let (code, next) = unread.popLast() {
                let openings = try cards.openings(of: code, from: next, limit: Self.cardsAtOnce)
                for opening in openings { try look(at: opening, cards, &read) }
                if openings.count == Self.cardsAtOnce, let last = openings.last {
                    unread.append((code, UInt64(last.packed) + 1))
                }
            }
            read.unread = unread
            return !unread.isEmpty
        } catch {
            changes.withLock { $0.records.formUnion(changed) }
            throw error
        }
    }

    private func look(at record: LogAddress, _ cards: some Cards, _ read: inout Read) throws(NodeError) {
        let own = try standing(of: record, cards, &read)
        for other in own.resting { keep(try standing(of: other, cards, &read), &read) }
        keep(own, &read)
    }

    private func standing(of record: LogAddress, _ cards: some Cards, _ read: inout Read) throws(NodeError) -> Standing
    {
        do throws(NodeError) {
            // A cancelled card opens no proceeding any more.
            return try cards.standing(of: record) ?? Standing(opening: record)
        } catch {
            guard error.isDamage else { throw error }
            read.damaged.insert(record)
            return Standing(opening: record)
        }
    }

    private func keep(_ standing: Standing, _ read: inout Read) {
        guard read.lines[standing.opening] != standing.line else { return }
        read.lines[standing.opening] = standing.line
        read.ordered = nil
    }

    // MARK: List

    /// Records whose proceedings the list lacks, because a card is damaged.
    package var damaged: [LogAddress] { read.withLock { $0.damaged.sorted() } }

    /// Returns the next lines of the list.
    ///
    /// - Parameters:
    ///   - place: last place of the page before; nil for the first page.
    ///   - codes: codes of the proceedings to list; nil for all.
    ///   - day: lists only proceedings whose last day is before this one; nil for all.
    ///   - patience: time after which the caller gets an error instead of an incomplete list.
    package func lines(
        after place: ProceedingCursor?, codes: [String]?, lateOn day: Day?, limit: Int, _ cards: some Cards,
        patience: Duration = .seconds(10)
    ) async throws(NodeError) -> [Line] {
        let begin = ContinuousClock.now
        while try work(cards) {
            guard ContinuousClock.now - begin < patience else { throw .stillReading }
            // The shared pool has one thread per core, and other requests need it, too.
            await Task.yield()
        }
        return read.withLock { read in
            let ordered = read.ordered ?? read.lines.values.sorted { $0.place < $1.place }
            read.ordered = ordered
            var lines: [Line] = []
            for line in ordered[Self.start(after: place, in: ordered)...] {
                if lines.count == limit || day.map({ !line.place.isLate(on: $0) }) ?? false { break }
                if codes?.contains(line.code) ?? true { lines.append(line) }
            }
            return lines
        }
    }

    private static func start(after place: ProceedingCursor?, in lines: [Line]) -> Int {
        guard let place else { return 0 }
        var (low, high) = (0, lines.count)
        while low < high {
            let middle = (low + high) / 2
            if lines[middle].place <= place { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

extension Catalogue {
    /// Returns true if a document opens a proceeding, is a step of one, or corrects a card on which steps rest.
    package func isInProceeding(_ document: DocumentEntry) -> Bool {
        let edition = edition(on: document.edition)
        return edition.opensProceeding(document.kind) || edition.isStep(document.kind)
            || edition.validityReference(of: document.kind) != nil
            || document.act == .correct && !edition.fieldsResting(on: document.kind).isEmpty
    }
}

extension NodeError {
    fileprivate static let stillReading = NodeError(
        .busy, "The node is still reading the cards of its proceedings, as after a start or a large import.",
        remedy: "Try again in a minute.")
}
