package import Contract
import Law
import Terminal

/// Counts of the reasons for rejected documents. The most frequent reasons are shown first.
package struct RejectReasons {
    private struct Reason: Hashable {
        var code: String
        var field: String

        /// Warnings that can leave a register wrong come first. Thousands of harmless gaps would hide them.
        var rank: Int { [Edition.legacyReferenceCode, Edition.registerGapCode].firstIndex(of: code) ?? 2 }
    }

    private var found: [Reason: (count: UInt64, example: DocumentProblemAnswer)] = [:]

    /// Maximum number of different reasons. A file of a wrong kind can break very many rules.
    private static let most = 1000
    private static let shown = 5

    package init() {}

    package mutating func add(_ problems: [DocumentProblemAnswer]) {
        for problem in problems {
            let reason = Reason(code: problem.code, field: problem.field)
            guard found[reason] != nil || found.count < Self.most else { continue }
            found[reason, default: (0, problem)].count += 1
        }
    }

    /// Text with the most frequent reasons, each with the message for its first document; empty if there are none.
    package var text: String {
        let ordered = found.sorted {
            ($0.key.rank, $1.value.count, $0.key.code, $0.key.field)
                < ($1.key.rank, $0.value.count, $1.key.code, $1.key.field)
        }
        var lines = ordered.prefix(Self.shown).flatMap { reason, found in
            let field = reason.field.isEmpty ? "" : " \(reason.field)"
            return [
                "\(DisplayText.grouped(found.count)) × \(reason.code)\(field): \(found.example.message)",
                "    → \(found.example.remedy)",
            ]
        }
        if ordered.count > Self.shown { lines.append("… \(ordered.count - Self.shown) more reasons") }
        return lines.map(DisplayText.printable).joined(separator: "\n")
    }
}
