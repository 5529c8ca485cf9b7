import Contract
import NodeBase

/// Position in an export. It carries the totals, so an export survives a restart or a failover of the centre.
struct ExportCursor: Equatable {
    enum Section: UInt64 {
        case records, reassignments, identities, matches, reports, totals
    }

    let cluster: String
    let documentsAtStart: UInt64
    var section = Section.records
    /// Primary key of the section's last exported row.
    var first: Int64 = 0
    var second: Int64 = 0
    var totals = ExportTotals()

    private static var counts: [WritableKeyPath<ExportTotals, UInt64>] {
        [
            \.records, \.cards, \.cancelled, \.documents, \.blocked, \.destroyed, \.unreadable, \.conflicts,
            \.decisions, \.withheldDecisions, \.reports,
        ]
    }

    var text: String {
        let numbers =
            [documentsAtStart, section.rawValue, UInt64(first), UInt64(second)]
            + Self.counts.map { totals[keyPath: $0] }
        return ([cluster] + numbers.map { String($0) }).joined(separator: ".")
    }

    mutating func endSection() {
        (section, first, second) = (Section(rawValue: section.rawValue + 1) ?? .totals, 0, 0)
    }
}

extension ExportCursor {
    init(_ text: String, cluster: String) throws(NodeError) {
        let words = text.split(separator: ".")
        let numbers = words.dropFirst().compactMap { Int64($0).flatMap { UInt64(exactly: $0) } }
        guard words.count == 5 + Self.counts.count, numbers.count == words.count - 1,
            let section = Section(rawValue: numbers[1])
        else { throw .wrongCursor(text) }
        guard words[0] == cluster else {
            throw NodeError(
                .invalid, "This export was started in another cluster, and was not continued.",
                remedy: "Continue it there, or start a new export.", field: "after")
        }
        self.init(
            cluster: cluster, documentsAtStart: numbers[0], section: section, first: Int64(numbers[2]),
            second: Int64(numbers[3]))
        for (count, number) in zip(Self.counts, numbers.dropFirst(4)) { totals[keyPath: count] = number }
    }
}
