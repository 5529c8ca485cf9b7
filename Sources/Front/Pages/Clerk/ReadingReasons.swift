import Contract
import Law
import Synchronization

/// Basis and purpose with which officers read records. The journal stores both.
///
/// The purpose of a registrar follows from the page. Other roles type basis and purpose once. The node remembers them
/// for the session, until the officer has not read a record for half an hour.
final class ReadingReasons: Sendable {
    static let shared = ReadingReasons()

    private struct Reasons {
        var basis: String
        var purpose: String
        var until: UInt64
    }

    private let kept = Mutex<[KeptAnswers.Owner: Reasons]>([:])
    private static let idleMilliseconds: UInt64 = 30 * 60 * 1000

    /// Returns the query that the operation needs; nil if the officer must type the reasons first.
    func query(for operation: Contract.Operation, _ visit: Visit, purpose: Labels) -> [String: String]? {
        guard LookForm.needs(operation, visit).basis else { return ["purpose": visit(purpose)] }
        return kept.withLock { kept in
            guard let own = kept[KeptAnswers.Owner(visit)], visit.now < own.until else { return nil }
            kept[KeptAnswers.Owner(visit)]?.until = visit.now + Self.idleMilliseconds
            return ["basis": own.basis, "purpose": own.purpose]
        }
    }

    /// Returns the query of an act that changes a record. Without kept reasons, the node takes the reason of the act,
    /// so that no typed form is lost.
    func query(ofActOn operation: Contract.Operation, _ visit: Visit, purpose: Labels) -> [String: String] {
        let reasons = query(for: operation, visit, purpose: purpose) ?? [:]
        return reasons.merging(["language": visit.language.rawValue]) { $1 }
    }

    fileprivate func keep(basis: String, purpose: String, for visit: Visit) {
        let reasons = Reasons(basis: basis, purpose: purpose, until: visit.now + Self.idleMilliseconds)
        kept.withLock { kept in
            kept = kept.filter { visit.now < $0.value.until }
            kept[KeptAnswers.Owner(visit)] = reasons
        }
    }
}

/// Form in which an officer types basis and purpose before the first record.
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
        let basis = row(Self.basis, Self.basisLabel, Self.basisHint)
        let purpose = row(Self.purpose, Self.purposeLabel, Self.purposeHint)
        let send: HTML = "<button class=\"button first\" name=\"do\" value=\"\(Self.act)\">\(visit(Self.go))</button>"
        let sheet: HTML =
            "<div class=\"sheet\"><section>\(basis)\(purpose)</section><div class=\"bar\">\(send)</div></div>"
        let words = ClerkWords(visit)
        let head = words.head(title, below: "<p>\(visit(Self.meaning))</p>")
        let content: HTML = "\(head)<div class=\"wide\">\(visit.form(to: words.here, sheet))</div>"
        return .page(title: title, content, status: isSubmitted ? 422 : 200)
    }

    private func row(_ name: String, _ label: Labels, _ hint: Labels) -> HTML {
        let isMissing = isSubmitted && visit.field(name).isEmpty
        let remark: HTML = "<p class=\"remark bad\" id=\"\(name)-r\">\(visit(Self.missing))</p>"
        let state: HTML = isMissing ? " aria-invalid=\"true\" aria-describedby=\"\(name)-r\"" : ""
        let input: HTML =
            "<input class=\"w-n\" id=\"\(name)\" name=\"\(name)\" value=\"\(visit.field(name))\" required\(state)>"
        let answer: HTML = "<div class=\"answer\">\(input)<span class=\"hint\">\(visit(hint))</span></div>"
        let margin: HTML = "<div class=\"margin\">\(remark)</div>"
        let title: HTML = "<label class=\"name\" for=\"\(name)\">\(visit(label))</label>"
        return "<div class=\"row\(" wrong", if: isMissing)\">\(title)\(answer)\(margin, if: isMissing)</div>"
    }

    private static let title = Labels(
        en: "Why do you need these records?", kk: "Бұл жазбалар не үшін қажет?", ru: "Зачем вам эти записи?")
    private static let meaning = Labels(
        en: "Your name and these words are written to the journal. The persons in the records can learn of it.",
        kk: "Атыңыз бен осы сөздер журналға жазылады. Жазбалардағы адамдар бұл туралы біле алады.",
        ru: "Ваше имя и эти слова заносятся в журнал. Люди, о которых записи, могут об этом узнать.")
    private static let basisLabel = Labels(en: "Basis", kk: "Негізі", ru: "Основание")
    private static let basisHint = Labels(
        en: "number of the case or letter", kk: "істің не хаттың нөмірі", ru: "номер дела или письма")
    private static let purposeLabel = Labels(en: "Purpose", kk: "Мақсаты", ru: "Цель")
    private static let purposeHint = Labels(
        en: "such as: check before a trial", kk: "мысалы: сот алдындағы тексеру", ru: "например: проверка перед судом")
    private static let missing = Labels(
        en: "Fill this in. Nothing was shown yet.", kk: "Осыны толтырыңыз. Әзірге ештеңе көрсетілген жоқ.",
        ru: "Заполните это поле. Пока ничего не показано.")
    private static let go = Labels(en: "Show", kk: "Көрсету", ru: "Показать")
}
