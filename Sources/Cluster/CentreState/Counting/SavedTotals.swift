import Consensus
import Law
import Storage
import Vault

/// Carries the counts of documents and open register entries of a large store over an orderly restart. Counting them
/// takes seconds on a cold disk. They are valid only at the position where they were saved.
///
/// The first line has the documents and the day. Each further line has a count, a last day and a register in hex.
enum SavedTotals {
    private static let name = "totals"

    /// Saves nothing unless both counts are in memory.
    static func save(of store: CentreStore, _ connection: Connection) throws {
        let applied = try CentreStore.applied(connection).number
        guard let documents = store.documentCount.known(at: applied),
            let (tally, day) = store.openEntries.known(at: applied)
        else { return }
        let lines = tally.counts.map { group, count in
            "\(count) \(group.until.map(String.init) ?? "-") \(Hex.encode(group.type.utf8))"
        }
        let text = (["\(documents) \(day.number)"] + lines).joined(separator: "\n")
        try ColumnFiles(in: store, connection)?.file(name) { $0 += text.utf8 }?.write()
    }

    /// Call it before the first commit.
    static func load(into store: CentreStore, _ connection: Connection) throws {
        guard let file = try ColumnFiles(in: store, connection)?.read(name),
            try file.position.index == CentreStore.applied(connection).number
        else { return }
        let lines = String(decoding: file.content, as: UTF8.self).split(separator: "\n").map {
            $0.split(separator: " ")
        }
        guard let documents = Int64(lines[0][0]), let day = Int32(lines[0][1]) else { return }
        var tally = OpenEntryCounts.Tally()
        for words in lines.dropFirst() {
            guard words.count == 3, let count = Int64(words[0]), let type = Hex.decode(words[2]) else { return }
            tally.counts[.init(type: String(decoding: type, as: UTF8.self), until: Int64(words[1]))] = count
        }
        store.documentCount.begin(with: documents)
        store.openEntries.begin(with: tally, on: Day(day))
    }
}
