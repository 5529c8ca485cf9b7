/// Record id collisions: cards of several territories with the same id but different content (design, "Formats").
///
/// The record that the centre applied first keeps the id. Each other record gets an id of its own, which is derived
/// from the common one and from the territory that opened the record. If the cards are of one territory, a `scope`
/// takes the place of the territory's code.
package struct SharedIDs: Hashable, Sendable {
    /// For each shared id, maps a territory that holds a record other than the first to the territory that opened that
    /// record.
    private var openers = ShardedDictionary<RecordID, [String: String]>()
    /// For each territory, the number of ids that resolve to a record other than the first.
    private var counts: [String: Int] = [:]

    package init() {}

    /// Returns the scope of the references in one log.
    package static func scope(of author: AuthorNumber) -> String { "#\(author.number)" }

    /// Returns the scope of one entry's own id.
    package static func scope(of entry: LogAddress) -> String { scope(of: entry.author) + ":\(entry.index)" }

    /// Returns the key in `counts`. An entry counts for its log.
    private static func counted(_ scope: String) -> String { String(scope.prefix { $0 != ":" }) }

    package var isEmpty: Bool { openers.isEmpty }

    /// True if several records have this id.
    package func contains(_ common: RecordID) -> Bool { openers[common] != nil }

    /// True if some id resolves, for this territory, to a record other than the first.
    package func areKnown(in territory: String) -> Bool { counts[territory] != nil }

    /// Resolves the id for a territory, and returns the territory that opened the resulting record. Nil if it is the
    /// first record.
    package func opener(of common: RecordID, for territory: String) -> String? { openers[common]?[territory] }

    /// Returns the territories that opened the records other than the first one, ascending.
    package func openers(of common: RecordID) -> [String] { Set((openers[common] ?? [:]).values).sorted() }

    /// Returns the territories for which a shared id resolves to this opener's record, ascending.
    package func territories(meaning common: RecordID, openedBy opener: String) -> [String] {
        (openers[common] ?? [:]).filter { $0.value == opener }.keys.sorted()
    }

    package mutating func insert(_ common: RecordID, for territory: String, openedBy opener: String) {
        if openers[common]?[territory] == nil { counts[Self.counted(territory), default: 0] += 1 }
        openers[common, default: [:]][territory] = opener
    }

    /// Makes the id resolve to the first record again for a territory.
    package mutating func remove(_ common: RecordID, for territory: String) {
        var left = openers[common] ?? [:]
        guard left.removeValue(forKey: territory) != nil else { return }
        counts[Self.counted(territory)] = counts[Self.counted(territory)].flatMap { $0 > 1 ? $0 - 1 : nil }
        openers[common] = left.isEmpty ? nil : left
    }
}
