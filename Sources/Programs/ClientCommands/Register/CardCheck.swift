import Contract
import Foundation
import Law
import Sheets
import Terminal

/// Check of a file by the catalogue alone, so that a body without a node can correct its cards before they leave. Only
/// a node compares a card with other cards, and verifies its signature.
struct CardCheck {
    private var checker: Checker
    private var rejects: RejectFile
    private var reasons = RejectReasons()
    private(set) var accepted: UInt64 = 0
    private(set) var rejected: UInt64 = 0
    /// Parts of a table that are left out.
    private(set) var remarks = TableRemarks()

    init(_ catalogue: Catalogue, rejects: RejectFile) {
        checker = Checker(catalogue: catalogue)
        self.rejects = rejects
    }

    /// Checks all documents, and writes the reject file.
    ///
    /// - Parameter kind: card kind of all documents; nil if each document names its own.
    mutating func run(_ documents: DocumentInput, kind: String?, language: Language) throws {
        try rejects.start()
        var rest = documents
        let context = CheckContext(
            territory: nil, receivedMilliseconds: UInt64(Date().timeIntervalSince1970 * 1_000))
        while let batch = try rest.next({ _ in }) {
            remarks.add(batch.remarks)
            for reject in batch.rejects { try self.reject(reject.source, reject.problems, reject.document) }
            for line in batch.chunk.lines {
                let document = Array(batch.chunk.bytes[line.range])
                // The node skips blank lines, too.
                guard document.contains(where: { $0 > 0x20 }) else { continue }
                let found = problems(of: document, kind: kind, in: context).map { problem in
                    DocumentProblemAnswer(
                        code: problem.code, field: problem.path, message: problem.message[language],
                        remedy: problem.remedy[language])
                }
                if found.isEmpty { accepted += 1 } else { try reject(line.source, found, document) }
            }
        }
        rejects.finish(isComplete: true)
    }

    private mutating func problems(of document: [UInt8], kind: String?, in context: CheckContext) -> [Problem] {
        switch checker.check(document, as: kind, in: context) {
        case .refused(let problems): return problems.filter { $0.severity == .error }
        case .accepted(let card):
            guard let kind, kind != card.kind.code else { return [] }
            return [card.edition.problem("V001", path: "form_code")]
        }
    }

    private mutating func reject(_ source: FilePosition, _ problems: [DocumentProblemAnswer], _ document: [UInt8])
        throws
    {
        rejected += 1
        reasons.add(problems)
        try rejects.append(at: source, problems, document)
    }

    var json: JSONValue { .members(["accepted": .count(accepted), "rejected": .count(rejected)]) }

    func text(in words: Language) -> String {
        var table = Table(.text(RegisterWords.accepted[words]), .number(DisplayText.grouped(accepted)))
        table.add(RegisterWords.rejected[words], DisplayText.grouped(rejected))
        let found = rejected > 0 ? [reasons.text, RegisterWords.rejects(rejects.path)[words]] : []
        return ([table.text, RegisterWords.onlyChecked[words]] + found).joined(separator: "\n")
    }
}
