import Contract
import Records

/// Part of a list of records, from the logs of one node.
struct RecordPage {
    struct Line {
        var at: LogAddress
        var stamp: Stamp
        var shown: RecordListAnswer.Line
    }

    var lines: [Line]
    /// Address at which the search continues; nil at the end of the logs.
    var next: LogAddress?
}

/// Position in the list of a territory with two nodes: one position in the logs of each node.
///
/// Its text has a packed address or `end` for each, with `_` between them. An empty part is the start.
struct RecordCursor {
    private(set) var parts: [Substring]

    private static let end: Substring = "end"

    init(_ text: String?, count: Int) {
        let given = (text ?? "").split(separator: "_", omittingEmptySubsequences: false)
        parts = (0..<count).map { $0 < given.count ? given[$0] : "" }
    }

    /// Text for the next page; nil if all logs have ended.
    var text: String? { parts.allSatisfy { $0 == Self.end } ? nil : parts.joined(separator: "_") }

    func hasEnded(_ place: Int) -> Bool { parts[place] == Self.end }

    func address(_ place: Int) -> LogAddress? { Int64(parts[place]).map { LogAddress(packed: $0) } }

    /// Merges one page of each node by time, and moves behind the returned lines. It stops at the end of a page whose
    /// logs continue, because their next line can come before those of the other page.
    mutating func merge(_ pages: [RecordPage], limit: Int, isNewestFirst: Bool) -> [RecordPage.Line] {
        var left = pages.map { $0.lines[...] }
        var lines: [RecordPage.Line] = []
        while lines.count < limit, !left.indices.contains(where: { left[$0].isEmpty && pages[$0].next != nil }) {
            let heads = left.enumerated().compactMap { place, rest in rest.first.map { (place, $0) } }
            let first = heads.min { isNewestFirst ? $0.1.stamp > $1.1.stamp : $0.1.stamp < $1.1.stamp }
            guard let (place, line) = first else { break }
            lines.append(left[place].removeFirst())
            parts[place] = "\(line.at.packed)"
        }
        for place in left.indices where left[place].isEmpty {
            parts[place] = pages[place].next.map { "\($0.packed)" } ?? Self.end
        }
        return lines
    }
}
