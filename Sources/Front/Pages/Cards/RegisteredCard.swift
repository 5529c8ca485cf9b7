import Contract
import Law

/// Page after a registration: the number, notes about the card, and the next steps in the same case.
struct RegisteredCard: Page {
    let path = "cards/{kind}/registered/{number}"
    let operations: [Contract.Operation] = [.submitDocuments]

    /// Name of the document's id in the address. The page finds the record by it.
    private static let document = "form"

    /// Returns the address of this page. It has codes of rules and names of fields, but no text of the card.
    static func address(
        _ answer: AcknowledgementAnswer, of draft: CardDraft, isZeroReport: Bool = false
    ) -> String {
        // Its own officer goes on with the proceeding.
        if draft.isOwn {
            return ProceedingWords(draft.visit).address(answer.number) + "?taken=" + PercentCoding.encode(answer.number)
        }
        let number = PercentCoding.encode(answer.number, keepSlashes: true)
        let notes = CardWarnings.encoded(answer)
        let flags = [("repeat", answer.isRepeat), ("zero", isZeroReport), ("single", answer.copies == 1)].map {
            ($0.0, $0.1 ? "true" : "")
        }
        let id = CardDraft.isDocumentID(draft.documentID) ? draft.documentID : ""
        let query = ([(document, id), (CardWarnings.parameter, notes)] + flags).filter { !$0.1.isEmpty }
            .map { $0.0 + "=" + PercentCoding.encode($0.1) }
        let path = draft.visit.link("cards/\(draft.kind.code)/registered/\(number)")
        return query.isEmpty ? path : path + "?" + query.joined(separator: "&")
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var draft = try CardDraft(visit, kind: visit.name("kind"))
        let number = visit.name("number")
        draft.typed[draft.documentIDPath] = visit.query[Self.document] ?? ""
        guard CardDraft.isDocumentID(draft.documentID), await draft.knownNumber() == number else {
            // Anybody can write an address with another number. The page of the record says if there is one.
            return .redirect(ClerkWords(visit).address(ofRecord: number))
        }
        let isZeroReport = visit.query["zero"] != nil
        let title = visit(visit.query["repeat"] != nil ? Self.repeated : isZeroReport ? Self.reported : Self.title)
        let over: HTML = "<p class=\"over\">\(draft.kind.code) · \(visit(draft.kind.labels).capitalizedFirst)</p>"
        let head: HTML = "<div class=\"head wide\">\(over)<h1>\(title)</h1></div>"
        let shown: HTML = "<p class=\"number\"><span data-copy=\"\(visit(Self.copy))\">\(number)</span></p>"
        let safe: HTML = "<p>\(visit(Self.safe))</p>"
        let single: HTML = "<p class=\"remark warn\">\(visit(Self.oneCopy))</p>"
        let state: HTML = "\(safe)\(single, if: visit.query["single"] != nil)"
        let notes = CardWarnings.shown(visit, kind: draft.kind.code, in: draft.edition)
        let panel: HTML =
            "<div class=\"panel\">\(shown)\(state)\(notes)\(next(draft, number), if: !isZeroReport)</div>"
        return .page(title: title, "\(head)<div class=\"wide\">\(panel)</div>")
    }

    /// Returns links to the next card, and to the cards that refer to this one.
    private func next(_ draft: CardDraft, _ number: String) -> HTML {
        let visit = draft.visit
        let query = "?after=" + PercentCoding.encode(number)
        let related = draft.edition.kinds.filter { kind in
            !draft.edition.isStep(kind.code)
                && kind.fields.contains { field in
                    if case .reference(let kinds) = field.type { kinds.contains(draft.kind.code) } else { false }
                }
        }
        let cards = related.map { kind -> HTML in
            let name = ClerkWords(visit).form(of: kind.code)
            return "<li><a href=\"\(visit.link("cards/" + kind.code) + query)\">\(name)</a></li>"
        }
        let own = visit.link("cards/" + draft.kind.code)
        let new: HTML = "<a class=\"button first\" href=\"\(own)\">\(visit(Self.new))</a>"
        let same: HTML = "<a class=\"button\" href=\"\(own + query)\">\(visit(Self.sameCase))</a>"
        let words = ClerkWords(visit)
        let record: HTML = "<a href=\"\(words.address(ofRecord: number))\">\(visit(Self.record))</a>"
        let address = words.address(ofRecord: number, act: "paper")
        let paper: HTML = "<a href=\"\(address)\">\(visit(RecordPaper.name))</a>"
        let list: HTML = "<h2 class=\"after\">\(visit(Self.related))</h2><ul class=\"kinds\">\(cards)</ul>"
        let matter = ProceedingWords(visit).address(number)
        let steps: HTML = "<a class=\"button\" href=\"\(matter)\">\(visit(Self.proceeding))</a>"
        let second = draft.edition.opensProceeding(draft.kind.code) ? steps : same
        return "<p class=\"acts\">\(new) \(second) \(record) \(paper)</p>\(list, if: !cards.isEmpty)"
    }

    private static let title = Labels(
        en: "The card is registered", kk: "Карточка тіркелді", ru: "Карточка зарегистрирована")
    private static let reported = Labels(
        en: "The report is registered", kk: "Нөлдік есеп тіркелді", ru: "Нулевой отчёт зарегистрирован")
    private static let repeated = Labels(
        en: "This was already registered", kk: "Бұл бұрын тіркелген",
        ru: "Это уже зарегистрировано")
    private static let copy = Labels(en: "Copy", kk: "Көшіру", ru: "Копировать")
    private static let safe = Labels(
        en: "It is stored safely, even if the power fails now. The centre will confirm the number.",
        kk: "Ол қазір жарық өшсе де сақталады. Нөмірді орталық растайды.",
        ru: "Документ сохранён и не пропадёт при отключении электричества. Номер подтвердит центр.")
    private static let oneCopy = Labels(
        en: "The card has one copy now, because the partner node is offline or behind. Keep the paper original.",
        kk: "Карточканың әзірге бір ғана көшірмесі бар: серіктес торап байланыста емес не артта қалған. "
            + "Қағазын сақтаңыз.",
        ru: "Карточка пока в одном экземпляре: парный узел недоступен или отстаёт. Сохраните бумагу.")
    private static let new = Labels(en: "Next card", kk: "Келесі карточка", ru: "Следующая карточка")
    private static let sameCase = Labels(
        en: "Next card of the same case", kk: "Сол істің келесі карточкасы", ru: "Следующая карточка того же дела")
    static let proceeding = Labels(
        en: "Go to the proceeding", kk: "Іс жүргізуге өту", ru: "Перейти к производству")
    private static let related = Labels(
        en: "Add to this card", kk: "Осы карточкаға қосу", ru: "Добавить к этой карточке")
    private static let record = Labels(en: "Show the record", kk: "Жазбаны көрсету", ru: "Показать запись")
}
