/// Record ids that cards of several territories have, with different content (design, "Formats").
///
/// The record that the centre applied first keeps the id. Each other record gets an id of its own, which follows from
/// the common one and from the territory that opened the record. If the cards are of one territory, a `scope` takes
/// the place of the territory's code.
package struct SharedIDs: Hashable, Sendable {
    /// By common id: each territory that holds another record than the first, with the territory that opened it.
    private var openers = PartedDictionary<RecordID, [String: String]>()
    /// Numbers of ids by which a territory means another record than the first.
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

    /// True if a territory means another record than the first by some id.
    package func areKnown(in territory: String) -> Bool { counts[territory] != nil }

    /// Returns the territory that opened the record which a territory means by this id. Nil if it means the first one.
    package func opener(of common: RecordID, for territory: String) -> String? { openers[common]?[territory] }

    /// Returns the territories that opened the records beside the first one, ascending.
    package func openers(of common: RecordID) -> [String] { Set((openers[common] ?? [:]).values).sorted() }

    /// Returns the territories that mean the record of this opener by a common id, ascending.
    package func territories(meaning common: RecordID, openedBy opener: String) -> [String] {
        (openers[common] ?? [:]).filter { $0.value == opener }.keys.sorted()
    }

    package mutating func insert(_ common: RecordID, for territory: String, openedBy opener: String) {
        if openers[common]?[territory] == nil { counts[Self.counted(territory), default: 0] += 1 }
        openers[common, default: [:]][territory] = opener
    }

    /// Makes the id mean the first record again for a territory.
    package mutating func remove(_ common: RecordID, for territory: String) {
        var left = openers[common] ?? [:]
        guard left.removeValue(forKey: territory) != nil else { return }
        counts[Self.counted(territory)] = counts[Self.counted(territory)].flatMap { $0 > 1 ? $0 - 1 : nil }
        openers[common] = left.isEmpty ? nil : left
    }
}
