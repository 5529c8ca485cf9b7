import Contract
import Law

/// Sends rows of a file to the node, in the name of the officer who loaded it.
struct ImportSender: Sendable {
    enum Outcome: Sendable {
        /// `holds` are the warnings because of which something does not count.
        case registered(String, holds: [DocumentProblemAnswer] = [])
        case repeated(String)
        case sound(holds: [DocumentProblemAnswer] = [])
        case refused([DocumentProblemAnswer])
        /// The node takes no documents now. The row has no answer.
        case stopped(ProblemAnswer)
    }

    private let node: any Asking
    private let language: Language
    private let login: String
    /// Card kind of all rows; nil if each row names its own.
    private let kind: String?
    private let unreadable: DocumentProblemAnswer
    private let (idPath, actPath): (String, String)

    private static let attemptsMost = 50
    private static let pause = Duration.milliseconds(200)

    init(_ visit: Visit, kind: String?) {
        node = visit.node
        language = visit.language
        login = visit.visitor.login
        self.kind = kind
        let envelope = visit.catalogue.newest.kinds.first
        idPath = envelope?.field(role: .documentID)?.path ?? ""
        actPath = envelope?.field(role: .act)?.path ?? ""
        // The rule about text that is no JSON.
        unreadable = ClerkWords(visit).translated(
            DocumentProblemAnswer(code: "J004", field: "", message: "The row is not valid JSON.", remedy: ""))
    }

    /// Returns how many of the first rows can be sent at the same time.
    ///
    /// Corrections must arrive in the order of the file. So must documents with the same id, because the first counts.
    func countSentTogether(_ rows: ArraySlice<ImportFile.Row>) -> Int {
        var ids: Set<JSONValue> = []
        for (count, row) in rows.enumerated() {
            let document = try? JSONReader.read(row.document)
            let isNew = document?[actPath] == .string(DocumentKind.new.rawValue)
            guard isNew, let id = document?[idPath], ids.insert(id).inserted else { return max(1, count) }
        }
        return rows.count
    }

    /// Returns the id that the sender has given to a row's document; empty if it has none.
    func documentID(of row: ImportFile.Row) -> String {
        if case .string(let id)? = (try? JSONReader.read(row.document))?[idPath] { id } else { "" }
    }

    func send(_ row: ImportFile.Row, isCheck: Bool) async -> Outcome {
        if let number = CorrectedRows.shared.number(of: row, by: login) {
            return isCheck ? .sound() : .repeated(number)
        }
        guard row.isDocument else { return .refused(row.problems) }
        guard let document = try? JSONReader.read(row.document) else { return .refused([unreadable]) }
        var query = ["language": language.rawValue, ImportedRow.mark: ""]
        query["kind"] = kind
        if isCheck { query["check"] = "only" }
        var attempts = 0
        while true {
            attempts += 1
            do throws(ProblemAnswer) {
                let answer = try await node.ask(.submitDocuments, names: [:], query: query, body: document)
                return Self.outcome(of: answer, isCheck: isCheck)
            } catch {
                // Rows are checked one by one, and the amended card can be an earlier row.
                if isCheck, error.problems.map(\.code) == ["V011"] { return .sound() }
                if !error.problems.isEmpty { return .refused(error.problems) }
                // The document itself is wrong, for example too large.
                if error.status == 400 || error.status == 413 { return .refused([problem(error)]) }
                guard error.code == "busy", attempts < Self.attemptsMost else { return .stopped(error) }
                try? await Task.sleep(for: Self.pause)
            }
        }
    }

    private static func outcome(of answer: JSONValue, isCheck: Bool) -> Outcome {
        do throws(ContractError) {
            let warnings: [DocumentProblemAnswer] = try JSONFields(answer).values("warnings")
            let holds = warnings.filter { $0.holds != nil }
            if isCheck { return .sound(holds: holds) }
            let receipt = try AcknowledgementAnswer(json: answer)
            return receipt.isRepeat ? .repeated(receipt.number) : .registered(receipt.number, holds: holds)
        } catch {
            return .stopped(.invalid(Sentence(error.description), remedy: "Compare the versions of the nodes."))
        }
    }

    private func problem(_ error: ProblemAnswer) -> DocumentProblemAnswer {
        let text = ProblemText(error)
        let details = ProblemText.details(of: error).map { language.translation(of: $0) ?? $0.text }
        let remedy = ([text.remedy[language]] + details).joined(separator: " ")
        return DocumentProblemAnswer(
            code: error.code, field: error.field, message: text.title[language], remedy: remedy)
    }
}

/// Row of a file that the pages submit. The node judges it like a row of `esep register`, and not like a typed card.
package enum ImportedRow {
    /// Name in the query of a page's question. It does not reach the API.
    package static let mark = "of-file"
}
