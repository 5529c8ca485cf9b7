import Law
import Records

extension SenderChecking {
    /// Returns the error or warning for a new card that lies outside its sender's load.
    func loadProblem(of document: CheckedDocument) -> Problem? {
        guard senders.earlierRegisters > 0, let sender = senders.sender(document.sender),
            let until = sender.earlierUntil
        else { return nil }
        // A working agency can share its code with its legacy register, so its current cards are never refused.
        guard document.documentDay < until else { return sender.hasOpenedLoad ? .datedAfterLoad(until.text) : nil }
        if sender.closedLoad != nil { return .closedLoad(sender.code) }
        guard let field = document.kind.field(path: "registered_at"),
            let registered = document.valuesByField.dayOrTime(field.number), registered >= until
        else { return nil }
        return .registeredAfterLoad(until.text, path: field.path)
    }

    /// Returns true if a card of a legacy register has opened the record.
    func isLegacy(_ record: ShownRecord, of kind: CardKind) -> Bool {
        guard senders.earlierRegisters > 0, let opening = record.documents.first(where: \.entry.act.opens) else {
            return false
        }
        let day = kind.documentDay(in: Values(record.view.shownValues))
        let accepted = Day(milliseconds: opening.stamp.milliseconds)
        return senders.earlierDay(day, of: opening.entry.sender, accepted: accepted) != nil
    }

    /// Returns the error for a correction that moves the registration of a legacy card past the cutover day.
    func loadProblem(of correction: CheckedDocument, correcting record: ShownRecord) -> Problem? {
        // The author of the correction can be an officer, so the opening document identifies the register.
        guard let opening = record.documents.first(where: \.entry.act.opens),
            let until = senders.sender(opening.entry.sender)?.earlierUntil,
            let field = correction.kind.field(path: "registered_at")
        else { return nil }
        let before = Values(record.view.shownValues)
        guard isLegacy(record, of: correction.kind),
            let registered = Values(correction.applied(to: before.all)).dayOrTime(field.number),
            registered >= until, registered != before.dayOrTime(field.number)
        else { return nil }
        return .registeredAfterLoad(until.text, path: field.path)
    }
}

extension Problem {
    fileprivate static func closedLoad(_ sender: String) -> Problem {
        Problem(
            code: "D030", path: "sender_subject",
            message: Labels(
                en: "the load of the legacy register \(sender) is closed",
                kk: "\(sender) бұрынғы тізілімін жүктеу жабылған", ru: "загрузка прежнего реестра \(sender) закрыта"),
            remedy: Labels(
                en: "for forgotten cards, ask a supervisor to open a load under a new sender",
                kk: "қалып қойған карточкалар үшін бақылаушыдан жаңа жіберушімен жүктеу ашуды сұраңыз",
                ru: "для пропущенных карточек попросите контролёра открыть загрузку с новым отправителем"))
    }

    fileprivate static func registeredAfterLoad(_ until: String, path: String) -> Problem {
        Problem(
            code: "D031", path: path,
            message: Labels(
                en: "the legacy register has only cards that were registered before \(until)",
                kk: "бұрынғы тізілімде тек \(until) күнінен бұрын тіркелген карточкалар болады",
                ru: "в прежнем реестре есть только карточки, зарегистрированные до \(until)"),
            remedy: Labels(
                en: "correct the dates, or submit the card under the agency's current sender",
                kk: "күндерді түзетіңіз не карточканы органның қазіргі жіберушісі атынан тапсырыңыз",
                ru: "исправьте даты или передайте карточку от действующего отправителя органа"))
    }

    fileprivate static func datedAfterLoad(_ until: String) -> Problem {
        Problem(
            code: "D032", severity: .warning, path: "doc_date",
            message: Labels(
                en: "the card is not dated before \(until), so it counts today and not in the legacy register",
                kk: "карточка күні \(until) күнінен бұрын емес, ол бұрынғы тізілімде емес, бүгін есептеледі",
                ru: "дата карточки не раньше \(until), поэтому она учтена сегодня, а не в прежнем реестре"),
            remedy: Labels(
                en: "if the date is wrong, cancel the card and submit it again with a new id",
                kk: "күні қате болса, карточканы жойып, жаңа нөмірмен қайта тапсырыңыз",
                ru: "если дата неверна, аннулируйте карточку и передайте её заново под новым номером"))
    }
}
