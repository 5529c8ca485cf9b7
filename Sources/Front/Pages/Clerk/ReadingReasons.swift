import Contract
import Law
import Synchronization

/// Basis and purpose with which officers look at persons. An officer types them once for a matter, and the journal
/// stores them with each look.
///
/// A matter is a proceeding, a list, or the records that the officer opens one after another. The node remembers its
/// reasons for the session, until the officer has not looked at it for half an hour. The purpose of a registrar follows
/// from the page.
final class ReadingReasons: Sendable {
    static let shared = ReadingReasons()

    private struct Key: Hashable {
        var owner: KeptAnswers.Owner
        var matter: String
    }

    private let kept = Mutex<[Key: (query: [String: String], until: UInt64)]>([:])
    private static let idleMilliseconds: UInt64 = 30 * 60 * 1000
    private static let mattersMost = 20_000
    /// Matter of records that belong to no other one.
    private static let records = ""

    /// Name under which an address or a form names the proceeding that a look is for.
    static let field = "for"

    /// Returns the query that the operation needs; nil if the officer must type the reasons first.
    func query(for operation: Contract.Operation, _ visit: Visit, purpose: Labels) -> [String: String]? {
        guard AuditedReadForm.needs(operation, visit).basis else { return ["purpose": visit(purpose)] }
        return Self.matters(of: visit).lazy.compactMap { self.reasons(of: [$0], visit) }.first
    }

    /// Returns the matters whose reasons hold for a page, the nearest first.
    private static func matters(of visit: Visit) -> [String] {
        if let matter = visit.matter { return [matter] }
        // A list shows many persons, who have nothing to do with the records before.
        // The reasons for the list of discrepancies also hold for the decisions to which it leads.
        let lists = [
            RecordList().path, ProceedingList().path, FindingList().path, SampleOfCards.address, QueryCardsPage.address,
        ]
        if lists.contains(visit.path), visit.query["of"] != DiscrepancyList.part { return [visit.path] }
        return [visit.name("number"), records]
    }

    /// Returns the reasons of a matter with several names, such as the numbers of a proceeding and of its steps. From
    /// now on, each name leads to them.
    func reasons(of names: [String], _ visit: Visit) -> [String: String]? {
        let keys = names.map { Key(owner: KeptAnswers.Owner(visit), matter: $0) }
        // The name that was used last has the reasons that were typed last.
        let newest = kept.withLock { kept in keys.compactMap { kept[$0] }.max { $0.until < $1.until } }
        guard let newest, visit.now < newest.until else { return nil }
        keep(newest.query, of: names, for: visit)
        return newest.query
    }

    func keep(_ query: [String: String], of names: [String], for visit: Visit) {
        kept.withLock { kept in
            if kept.count >= Self.mattersMost { kept = kept.filter { visit.now < $0.value.until } }
            if kept.count >= Self.mattersMost { kept = [:] }
            for name in names {
                kept[Key(owner: KeptAnswers.Owner(visit), matter: name)] = (query, visit.now + Self.idleMilliseconds)
            }
        }
    }

    /// Returns the query of an act that changes a record. Without kept reasons, the node takes the reason of the act,
    /// so that no typed form is lost.
    func query(ofActOn operation: Contract.Operation, _ visit: Visit, purpose: Labels) -> [String: String] {
        let reasons = query(for: operation, visit, purpose: purpose) ?? [:]
        return reasons.merging(["language": visit.language.rawValue]) { $1 }
    }

    fileprivate func keep(basis: String, purpose: String, for visit: Visit) {
        kept.withLock { $0 = $0.filter { visit.now < $0.value.until } }
        keep(["basis": basis, "purpose": purpose], of: Self.matters(of: visit), for: visit)
    }
}

extension Visit {
    /// Number of the proceeding that the page works for; nil if there is none.
    var matter: String? {
        let isBelow = path.hasPrefix(ProceedingWords.path(""))
        return [isBelow ? name("number") : "", field(ReadingReasons.field), query[ReadingReasons.field] ?? ""]
            .first { !$0.isEmpty }
    }
}

/// Form in which an officer types basis and purpose before the first look in a matter.
struct ReasonsForm {
    let visit: Visit

    private static let (basis, purpose, act) = ("reading-basis", "reading-purpose", "reading")

    /// True if the submitted form is this one, and not the form of the page itself.
    var isSubmitted: Bool { visit.field("do") == Self.act }

    /// Keeps the reasons and leads back to the page that needs them.
    func take() -> PageReply {
        let (basis, purpose) = (visit.field(Self.basis), visit.field(Self.purpose))
        guard !basis.isEmpty, !purpose.isEmpty else { return reply() }
        ReadingReasons.shared.keep(basis: basis, purpose: purpose, for: visit)
        return .redirect(visit.link(ClerkWords(visit).here))
    }

    func reply() -> PageReply {
        let title = visit(Self.title)
        let content: HTML = "\(ClerkWords(visit).head(title))<div class=\"wide\">\(sheet(under: .empty))</div>"
        return .page(title: title, content, status: isSubmitted ? 422 : 200)
    }

    /// Returns the form as a part of a page.
    func sheet(under title: HTML) -> HTML {
        let basis = row(Self.basis, Self.basisLabel, Self.basisHint)
        let purpose = row(Self.purpose, Self.purposeLabel, Self.purposeHint)
        let choices: [HTML] = AuditedReadForm.purposes.map { "<option value=\"\(visit($0))\"></option>" }
        let grounds: HTML = "<datalist id=\"\(Self.purpose)s\">\(choices)</datalist>"
        let rows: HTML = "\(title)<p class=\"note\">\(visit(Self.meaning))</p>\(basis)\(purpose)\(grounds)"
        let send: HTML = "<button class=\"button first\" name=\"do\" value=\"\(Self.act)\">\(visit(Self.go))</button>"
        let sheet: HTML = "<div class=\"sheet\"><section>\(rows)</section><div class=\"bar\">\(send)</div></div>"
        return visit.form(to: ClerkWords(visit).here, sheet)
    }

    /// Returns the form behind a line: the given reasons, which the form replaces, or else the label.
    func folded(_ label: Labels, given: [String: String]?) -> HTML {
        let reasons = given.map {
            visit(AuditedReadText.reasonsGiven) + ": " + $0.sorted(by: <).map(\.value).joined(separator: " · ")
        }
        return "<details id=\"reasons\"><summary>\(reasons ?? visit(label))</summary>\(sheet(under: .empty))</details>"
    }

    private func row(_ name: String, _ label: Labels, _ hint: Labels) -> HTML {
        let isMissing = isSubmitted && visit.field(name).isEmpty
        let remark: HTML = "<p class=\"remark bad\" id=\"\(name)-r\">\(visit(Self.missing))</p>"
        let state: HTML = isMissing ? " aria-invalid=\"true\" aria-describedby=\"\(name)-r\"" : ""
        let more: HTML = "required\(state)\(" list=\"\(name)s\"", if: name == Self.purpose)"
        let input: HTML = "<input class=\"w-n\" id=\"\(name)\" name=\"\(name)\" value=\"\(visit.field(name))\" \(more)>"
        let answer: HTML = "<div class=\"answer\">\(input)<span class=\"hint\">\(visit(hint))</span></div>"
        let margin: HTML = "<div class=\"margin\">\(remark)</div>"
        let title: HTML = "<label class=\"name\" for=\"\(name)\">\(visit(label))</label>"
        return "<div class=\"row\(" wrong", if: isMissing)\">\(title)\(answer)\(margin, if: isMissing)</div>"
    }

    private static let title = Labels(
        en: "Why do you need these records?", kk: "Бұл жазбалар не үшін қажет?", ru: "Зачем вам эти записи?")
    private static let meaning = Labels(
        en: "Your name and these reasons are written to the audit log. The persons in the records can be informed.",
        kk: "Атыңыз бен осы сөздер журналға жазылады. Жазбалардағы адамдар бұл туралы біле алады.",
        ru: "Ваше имя и эти слова заносятся в журнал. Люди, о которых записи, могут об этом узнать.")
    private static let basisLabel = Labels(en: "Basis", kk: "Негізі", ru: "Основание")
    private static let basisHint = Labels(
        en: "case or letter number", kk: "істің не хаттың нөмірі", ru: "номер дела или письма")
    private static let purposeLabel = Labels(en: "Purpose", kk: "Мақсаты", ru: "Цель")
    private static let purposeHint = Labels(
        en: "such as: check before a trial", kk: "мысалы: сот алдындағы тексеру", ru: "например: проверка перед судом")
    private static let missing = Labels(
        en: "This field is required. No data have been shown.", kk: "Осыны толтырыңыз. Әзірге ештеңе көрсетілген жоқ.",
        ru: "Заполните это поле. Пока ничего не показано.")
    private static let go = Labels(en: "Show", kk: "Көрсету", ru: "Показать")
}
