package import Contract
package import Law

/// Registered card or control act as a paper to sign. It has all values that were entered.
package struct RecordPaper: Sendable {
    /// Text of an `OfficialPaper`.
    package let text: String

    /// Asks the node for the record.
    ///
    /// - Parameters:
    ///   - query: basis and purpose of the look, for the journal.
    ///   - namesSenders: false if the caller may not list the senders. The paper then has only their codes.
    package init(
        of number: String, query: [String: String], namesSenders: Bool, in language: Language, node: any Asking,
        catalogue: Catalogue, now: UInt64
    ) async throws(ProblemAnswer) {
        var visit = OpenSite.visit(language, node: node, catalogue: catalogue, now: now)
        do throws(ProblemAnswer) {
            let senders: [SenderAnswer] = namesSenders ? try await node.list(.listSenders) : []
            visit.senderName = { code in senders.first { $0.code == code && !$0.name.isEmpty }?.name }
        } catch {
            // Only the node knows the role of a client certificate.
            guard error.status == 403 else { throw error }
        }
        try await self.init(of: number, query: query, for: visit)
    }

    init(of number: String, query: [String: String], for visit: Visit) async throws(ProblemAnswer) {
        let record: RecordAnswer = try await visit.node.ask(.showRecord, names: ["number": number], query: query)
        self.init(record, for: visit)
    }

    init(_ record: RecordAnswer, for visit: Visit) {
        let sheet = RecordSheet(visit: visit, record: record, history: [])
        let number = record.number ?? record.provisional
        // A card has no addressee.
        let head = OfficialPaper.head(
            number: number, day: Self.day(of: record, visit), from: "", to: "", in: visit.language
        ).filter { !$0.hasSuffix(OfficialPaper.blank) }
        let facts = sheet.facts.filter { $0.1 != number }.map { "\(visit($0.0)): \($0.1)" }
        let holds = record.holds.map(sheet.text(of:))
        let sections = sheet.parts.map { title, members in
            [title] + members.filter { !Self.isRandomID($0.value) }.map { Self.line($0, of: record, visit) }
        }
        text = OfficialPaper(
            title: ClerkWords(visit).kind(record.kind), lines: head + facts + holds, sections: sections
        )
        .text(in: visit.language)
    }

    /// True for the id that a page gives its document. No sender knows it, so it is not signed.
    private static func isRandomID(_ value: JSONValue) -> Bool {
        if case .string(let text) = value { CardDraft.isDocumentID(text) } else { false }
    }

    /// Returns the day of the document; today if the card has none.
    private static func day(of record: RecordAnswer, _ visit: Visit) -> Day {
        let kind = ClerkWords(visit).edition(of: record.kind).kind(record.kind)
        guard let path = kind?.field(role: .documentDay)?.path, case .string(let text)? = record.fields[path] else {
            return visit.today
        }
        return Day(text: text) ?? visit.today
    }

    /// Returns name and value of a field in one line. A disputed field has all values that were entered.
    private static func line(_ member: JSONValue.Member, of record: RecordAnswer, _ visit: Visit) -> String {
        guard let view = ClerkWords(visit).view(of: record) else { return "" }
        var text = "– \(view.name(of: member.name)): \(view.text(member.value, at: member.name))"
        if let disputed = record.discrepancies.first(where: { $0.field == member.name }) {
            let values = disputed.values.map { view.text($0.value, at: member.name) }
            text += ". \(visit(RecordSheet.differ)) \(values.joined(separator: "; "))"
        }
        return text
    }

    static let name = Labels(
        en: "Printout to sign (A4)", kk: "Қол қоюға арналған құжат (A4)", ru: "Документ на подпись (A4)")
}

/// Page with the paper of a record, which is printed alone.
struct RecordPaperPage: Page {
    let path = "records/{number}/paper"
    let operations: [Contract.Operation] = [.showRecord]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let query = ReadingReasons.shared.query(for: .showRecord, visit, purpose: Self.purpose) else {
            return ReasonsForm(visit: visit).reply()
        }
        let number = visit.name("number")
        let paper = try await RecordPaper(of: number, query: query, for: visit)
        let (words, title) = (ClerkWords(visit), visit(RecordPaper.name))
        let head = words.head(title, below: "<p>\(words.link(toRecord: number))</p>")
        let sheet = PaperText.sheet(paper.text, in: visit.language)
        return .page(title: title + ", " + number, "\(head)<div class=\"wide answered\">\(sheet)</div>")
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { ReasonsForm(visit: visit).take() }

    static let purpose = Labels(en: "Print a record", kk: "Жазбаны басып шығару", ru: "Печать записи")
}
