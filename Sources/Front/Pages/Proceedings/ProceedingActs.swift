import Contract
import Law

/// Buttons for the papers of a proceeding, and for the acts about its person that a step needs first. They take the
/// reasons and the IIN along, so the officer types neither again.
struct ProceedingActs {
    let visit: Visit
    let found: ProceedingAnswer
    let card: OpeningCard

    var html: HTML {
        let (foreseen, number) = (ForeseenPapers(found, visit), found.line.provisional)
        var buttons: [HTML] = []
        if foreseen.hasLetter, visit.may(.showLetter) {
            buttons.append(look(ProceedingWords.path(number, "letter"), LetterPage.title, sending: .empty))
        }
        // A release is an act, so its own page asks first.
        if foreseen.hasAnswer, !found.line.isForked, visit.may(.answerProceeding) {
            buttons.append(look(ProceedingWords.path(number, "answer"), ReleasePage.title, sending: nil))
        }
        let iin = card.iin.map { AuditedReadForm.hidden("iin", $0) }
        if needs(.shown), visit.may(.disclosePerson) {
            buttons.append(look(DisclosurePage().path, Self.sheet, sending: iin.map { $0 + languages }))
        }
        if needs(.blocked), visit.may(.planPersonal) {
            buttons.append(look(RestrictionPage.address, PersonalWords.find, sending: iin))
        }
        return buttons.isEmpty ? .empty : "<div class=\"acts\">\(buttons)</div>"
    }

    /// Returns true if a possible step states this act, and the officer has seen whom the card names.
    private func needs(_ act: Proceeding.Need.Act) -> Bool {
        let edition = ProceedingWords(visit).edition(with: found.line.kind)
        guard !found.isClosed, !card.isWithheld else { return false }
        let steps = edition.proceeding(openedBy: found.line.kind)?.steps ?? []
        return steps.flatMap(\.needs).contains { $0.test == .act(act) }
    }

    /// Returns a button that asks a page at once, or a link to the form of the page if something must be typed there.
    ///
    /// - Parameter fields: answers to the form beside the reasons; nil if they are not known.
    private func look(_ path: String, _ label: Labels, sending fields: HTML?) -> HTML {
        // A page below the proceeding has the number in its path.
        let matter = path.hasPrefix(ProceedingWords.path("")) ? [:] : [ReadingReasons.field: found.line.provisional]
        guard let fields, let reasons = card.reasons else {
            return "<a class=\"button\" href=\"\(visit.link(ClerkWords.path(path, matter)))\">\(visit(label))</a>"
        }
        let hidden = (reasons.sorted { $0.key < $1.key } + matter.map(\.self)).map {
            AuditedReadForm.hidden($0.key, $0.value)
        }
        let button: HTML = "<button class=\"button\">\(visit(label))</button>"
        return visit.form(to: path, "<div class=\"find\">\(hidden)\(button)\(fields)</div>")
    }

    /// Choice of the language in which the person reads. That of the page is first.
    private var languages: HTML {
        let options = ([visit.language] + Language.allCases.filter { $0 != visit.language }).map { language -> HTML in
            "<option value=\"\(language.rawValue)\">\(PaperText.name(of: language))</option>"
        }
        return "<select name=\"language\" aria-label=\"\(visit(PaperText.language))\">\(options)</select>"
    }

    private static let sheet = Labels(
        en: "Create the answer sheet", kk: "Адамға анықтама жасау", ru: "Составить справку лицу")
}
