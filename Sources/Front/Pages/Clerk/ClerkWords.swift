import Contract
import Law

/// Words and links that several pages of clerks share.
struct ClerkWords {
    let visit: Visit

    init(_ visit: Visit) { self.visit = visit }

    // MARK: Catalogue

    /// Returns the newest edition with this card kind. A stored record can be of a kind that no new card can have.
    func edition(of kind: String) -> Edition {
        let today = visit.catalogue.edition(on: visit.today)
        return today.kind(kind) != nil ? today : visit.catalogue.editions.last { $0.kind(kind) != nil } ?? today
    }

    /// Returns the view of a card's values; nil if no edition has the kind.
    func view(of discrepancy: DiscrepancyAnswer) -> CardView? {
        let edition = edition(of: discrepancy.kind)
        return edition.kind(discrepancy.kind).map {
            CardView($0, edition: edition, visit: visit, region: discrepancy.territory)
        }
    }

    func view(of record: RecordAnswer) -> CardView? {
        let edition = edition(of: record.kind)
        return edition.kind(record.kind).map {
            CardView($0, edition: edition, visit: visit, fields: record.fields, references: record.references)
        }
    }

    func kind(_ code: String) -> String {
        edition(of: code).kind(code).map { visit($0.labels).capitalizedFirst } ?? code
    }

    func territory(_ code: String) -> String {
        visit.catalogue.find(on: visit.today) { $0.region(code) }.map { visit($0.labels) } ?? code
    }

    /// Returns name and code of a sender. A sender that is not registered has only its code.
    func sender(_ code: String) -> String {
        if code == Self.centreCode { return visit(CommonWords.centre) }
        let name = visit.senderName(code) ?? territory(code)
        return name == code ? code : name + " (" + code + ")"
    }

    /// Returns the body and the officer who answer for a document.
    ///
    /// - Parameter official: name or login; empty if the document names no officer.
    func writer(_ sender: String, _ official: String) -> String {
        official.isEmpty ? self.sender(sender) : self.sender(sender) + ", " + AuditedReadWords(visit).officer(official)
    }

    /// Sender of the cards that officers of the centre write.
    static let centreCode = "centre"

    /// Returns the words for a reason of a correction.
    func reason(_ code: String, of kind: String) -> String {
        let edition = edition(of: kind)
        guard let list = edition.kind(kind)?.field(role: .correctionReason)?.codeList else { return code }
        return edition.codeList(list)?.code(code).map { visit($0.labels) } ?? code
    }

    /// Returns a problem with the rule's words in the language of the page.
    func translated(_ problem: DocumentProblemAnswer) -> DocumentProblemAnswer {
        guard let rule = visit.catalogue.find(on: visit.today, { $0.rule(problem.code) }) else { return problem }
        return DocumentProblemAnswer(
            code: problem.code, field: problem.field, message: visit(rule.message), remedy: visit(rule.remedy))
    }

    // MARK: Answers of the node

    /// Returns a time of an answer in UTC+5.
    func time(_ text: String) -> String { FieldWords.moment(text).map { visit.moment($0) } ?? text }

    func day(_ text: String) -> String { visit.day(text) }

    /// Returns the act that hides data, in words.
    func restriction(act: String, date: String) -> String { "\(visit(Self.act)) \(act), \(day(date))" }
    private static let act = Labels(en: "order", kk: "акт", ru: "акт")

    func count(_ count: UInt64) -> String { visit.number(Int(clamping: count)) }

    func state(_ state: String) -> String { visit.name(of: .record, state) }

    // MARK: Addresses

    /// Returns the address of a record's page, or of an act on it such as `correct`.
    func address(ofRecord number: String, act: String = "") -> String {
        let path = "records/" + PercentCoding.encode(number, keepSlashes: true)
        return visit.link(act.isEmpty ? path : path + "/" + act)
    }

    /// Returns true for a confirmed or provisional number, and false for a name, `SENDER/DOCUMENT`.
    static func isNumber(_ text: String) -> Bool {
        let parts = text.split(separator: "/")
        return parts.count == 4 || parts.count == 2 && parts[0].count == 4 && parts.allSatisfy { UInt32($0) != nil }
    }

    /// Returns a record's number, as a link if the officer may open records.
    func link(toRecord number: String) -> HTML {
        guard visit.may(.showRecord) else { return "\(number)" }
        return "<a href=\"\(address(ofRecord: number))\">\(number)</a>"
    }

    /// Explains to officers who may not open records why the numbers are no links. Empty for all others.
    var closedRecords: HTML {
        guard !visit.may(.showRecord) else { return .empty }
        return "<p class=\"note\">\(visit(ProblemText.namelessRole))</p>"
    }

    /// Path of this page with its query, after the language.
    var here: String { Self.path(PercentCoding.encode(visit.path, keepSlashes: true), visit.query) }

    static func path(_ path: String, _ query: [String: String]) -> String {
        let parts = query.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }
            .map { $0.key + "=" + PercentCoding.encode($0.value) }
        return parts.isEmpty ? path : path + "?" + parts.joined(separator: "&")
    }

    // MARK: Parts of pages

    func head(_ title: String, over: String = "", below: HTML = .empty) -> HTML {
        let above: HTML = "<p class=\"over\">\(over)</p>"
        return "<div class=\"head wide\">\(above, if: !over.isEmpty)<h1>\(title)</h1>\(below)</div>"
    }

    /// Returns a table. The first column is the name of the row.
    ///
    /// - Parameter hidesCaption: true if the page has the caption already, so that only screen readers need it.
    func table(_ caption: String, _ columns: [Labels], _ rows: [HTML], hidesCaption: Bool = false) -> HTML {
        let title: HTML = "<caption\(" class=\"hidden\"", if: hidesCaption)>\(caption)</caption>"
        let names: [String] = columns.map { visit($0) }
        let heads: [HTML] = names.map { "<th scope=\"col\">\($0)</th>" }
        let lines = rows.map { $0.namingCells(names) }
        let content: HTML = "\(title)<thead><tr>\(heads)</tr></thead><tbody>\(lines)</tbody>"
        return "<div class=\"scroll\"><table class=\"table rows\">\(content)</table></div>"
    }
}
