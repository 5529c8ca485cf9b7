import Contract
import Law

/// Records whose storage term has ended. Two officers destroy the data of those that need not stay.
struct PersonalExpiredPage: AuditedReadPage {
    static let address = "personal/expired"

    let path = Self.address
    let look = Contract.Operation.listExpired

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var query = ["basis": visit.field("basis"), "purpose": visit.field("purpose")]
        query["limit"] = String(Limits.expiredRecords)
        if !visit.field("after").isEmpty { query["after"] = visit.field("after") }
        return try await visit.node.ask(look, names: [:], query: query, body: nil)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let visit = form.visit
        let expired = try PersonalExpiredAnswer(json: kept.answer)
        let none = expired.terms > 0 ? Self.none : Self.noTerms
        let rows = expired.records.map { Self.row($0, visit) }
        let heads = [CommonWords.record, Self.until, PersonalWords.stateName]
        let table = AuditedReadText.table(visit(Self.name), heads, rows, visit)
        let mayDestroy =
            visit.may(.changePersonal) && expired.records.contains { $0.state == PersonalExpiredAnswer.Record.ready }
        let decision = DecisionForm.html("expired", [.init("destroy", Self.destroy)], kept, form) { own in
            own.row("act", PersonalWords.act, hint: ActRows.nameless)
        }
        let further: HTML = """
            \(AuditedReadForm.hidden("after", expired.next ?? ""))\(AuditedReadForm.sameReasons(kept))\
            <button class="button">\(visit(Self.further))</button>
            """
        return """
            <div class="panel">\(rows.isEmpty ? "<h2>\(visit(none))</h2>" : table)\(decision, if: mayDestroy)</div>\
            \(visit.form(to: path, further), if: expired.next != nil)
            """
    }

    private static func row(_ record: PersonalExpiredAnswer.Record, _ visit: Visit) -> HTML {
        let kind = visit.catalogue.find(on: visit.today) { $0.kind(record.kind) }.map { visit($0.labels) } ?? ""
        let others = ([record.other].compactMap(\.self) + record.together).joined(separator: ", ")
        let state = visit(states[record.state] ?? Self.stays)
        return """
            <tr><th scope="row">\(record.number)<br><span class="hint">\(record.kind) \(kind)</span></th>\
            <td>\(visit.day(record.expired))</td><td>\(state)\(": \(others)", if: !others.isEmpty)</td></tr>
            """
    }

    /// Destroys the data of all shown records that are ready, with the other records of their cases.
    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        guard let kept = await visit.answers.answer(visit.field("answer"), for: visit),
            let expired = try? PersonalExpiredAnswer(json: kept.answer)
        else { throw .invalid("The answer is no longer kept. Nothing was changed.") }
        var batch = ExpiredBatch()
        batch.add(expired.records)
        let request = PersonalChangeRequest(
            verb: "destroy", records: batch.records, isExpired: true, act: try ActRows.act(visit))
        let matter: PersonalMatterAnswer = try await visit.node.ask(.changePersonal, body: request)
        return Labels(
            en: "The data are being destroyed. This is restriction case № \(matter.matter).",
            kk: "Деректер жойылуда. Істің нөмірі: \(matter.matter).",
            ru: "Данные уничтожаются. Номер дела: \(matter.matter).")
    }
}

extension PersonalExpiredPage {
    static let name = Labels(en: "Expired data", kk: "Сақтау мерзімі өткен деректер", ru: "Данные с истёкшим сроком")
    private static let meaning = Labels(
        en: "Records whose retention period has ended. The list names no person. Nothing is changed yet.",
        kk: "Сақтау мерзімі өткен жазбалар. Тізімде ешкім аталмайды. Әзірге ештеңе өзгермейді.",
        ru: "Записи, срок хранения которых истёк. Список никого не называет. Пока ничего не меняется.")
    private static let none = Labels(
        en: "No record has expired", kk: "Мерзімі өткен жазба жоқ", ru: "Записей с истёкшим сроком нет")
    private static let noTerms = Labels(
        en: "No retention period is in force, so nothing expires",
        kk: "Сақтау мерзімдері белгіленбеген, сондықтан ештеңенің мерзімі өтпейді",
        ru: "Сроки хранения не установлены, поэтому ничего не истекает")
    private static let until = Labels(en: "Kept until", kk: "Сақталу мерзімі", ru: "Хранилась до")
    private static let stays = Labels(en: "must be retained", kk: "сақталуы керек", ru: "должна остаться")
    private static let states = [
        PersonalExpiredAnswer.Record.ready: Labels(
            en: "can be destroyed", kk: "жоюға болады", ru: "можно уничтожить"),
        "blocked": Labels(
            en: "retained: the data are blocked", kk: "қалады: бұғатталған", ru: "остаётся: заблокирована"),
        "held": Labels(
            en: "retained: under legal hold", kk: "қалады: жоюға тыйым салынған",
            ru: "остаётся: уничтожение запрещено"),
        "claim": Labels(
            en: "retained: a claim about it is open", kk: "қалады: ол туралы өтініш қаралуда",
            ru: "остаётся: по ней рассматривается обращение"),
        "search": Labels(
            en: "retained: a wanted notice is active", kk: "қалады: іздеу жүріп жатыр", ru: "остаётся: идёт розыск"),
        "case": Labels(
            en: "retained: another record of the case must be kept", kk: "қалады: істің басқа жазбасы сақталуы керек",
            ru: "остаётся: другая запись дела должна остаться"),
        "large-case": Labels(
            en: "retained: the case is too large for one order", kk: "қалады: іс бір акт үшін тым үлкен",
            ru: "остаётся: дело слишком велико для одного акта"),
    ]
    private static let destroy = Labels(
        en: "Destroy the data of all records that can be destroyed", kk: "Жоюға болатын барлық жазбаның деректерін жою",
        ru: "Уничтожить данные всех записей, которые можно уничтожить")
    private static let further = Labels(en: "More records", kk: "Келесі жазбалар", ru: "Следующие записи")
}
