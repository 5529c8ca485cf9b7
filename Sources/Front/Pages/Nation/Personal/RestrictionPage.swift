import Contract
import Law

/// Search for the data of a person, to block them or to bar their destruction.
struct RestrictionPage: AuditedReadPage {
    static let address = "personal/new"

    let path = Self.address
    let look = Contract.Operation.planPersonal
    let button = PersonalWords.find

    func title(_ visit: Visit) -> String { visit(PersonalWords.find) }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML {
        let digits: HTML = " inputmode=\"numeric\" data-kind="
        return """
            \(form.row("iin", PersonPage.iin, isOptional: true, more: digits + "\"iin\""))\
            \(form.row("bin", PersonPage.bin, isOptional: true, more: digits + "\"bin\""))\
            \(form.row("records", Self.numbers, width: "w-n", hint: Self.numbersHint, isOptional: true))
            """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let (iin, bin) = (visit.field("iin"), visit.field("bin"))
        var problems: [AuditedReadProblem] = []
        if iin.isEmpty, bin.isEmpty, visit.field("records").isEmpty, visit.field("matter").isEmpty {
            problems.append(AuditedReadProblem("iin", visit(Self.nothing)))
        }
        if !iin.isEmpty, Identification.number(reading: iin, isOfEntity: false) == nil {
            problems.append(AuditedReadProblem("iin", visit(PersonPage.wrongNumber)))
        }
        if !bin.isEmpty, Identification.number(reading: bin, isOfEntity: true) == nil {
            problems.append(AuditedReadProblem("bin", visit(PersonPage.wrongNumber)))
        }
        return problems
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let request = PersonalPlanRequest(
            iin: Self.number("iin", visit.field), bin: Self.number("bin", visit.field),
            subject: UInt64(visit.field("subject")), matter: UInt64(visit.field("matter")),
            records: Self.records(visit.field("records")), basis: visit.field("basis"),
            purpose: visit.field("purpose"))
        return try await visit.node.ask(look, names: [:], query: [:], body: request.json)
    }

    private static func number(_ name: String, _ field: (String) -> String) -> String? {
        Identification.number(reading: field(name), isOfEntity: name == "bin")
    }

    private static func records(_ text: String) -> [String] {
        text.split { $0.isWhitespace || $0 == "," || $0 == ";" }.map(String.init)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let plan = try PersonalPlanAnswer(json: kept.answer)
        let visit = form.visit
        let warning: HTML = "<p class=\"remark warn\">\(visit(Self.unread))</p>"
        let found: HTML =
            plan.records.isEmpty && plan.blocks.isEmpty
            ? "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>"
            : RestrictionForm(plan: plan, kept: kept, form: form).html
        return "\(warning, if: plan.unreadRecords != nil)\(found)"
    }

    private static let unread = Labels(
        en: "INCOMPLETE. The centre cannot read some records, which may also be about the person. Tell the operator.",
        kk: "ТОЛЫҚ ЕМЕС. Орталық кейбір жазбаларды оқи алмайды, олар да осы адам туралы болуы мүмкін. "
            + "Операторға хабарлаңыз.",
        ru: "НЕПОЛНО. Центр не может прочитать часть записей, которые тоже могут относиться к этому лицу. "
            + "Сообщите оператору.")

    /// Blocks the ticked records, or bars their destruction.
    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        guard let kept = await visit.answers.answer(visit.field("answer"), for: visit) else {
            throw .invalid("The answer is no longer kept. Nothing was changed.")
        }
        let isHold = visit.field("decision") == RestrictionForm.hold
        let records = visit.fields("record")
        // A supervisor sees no records of a blocked person, and bars the destruction of all.
        let plan = try? PersonalPlanAnswer(json: kept.answer)
        guard !records.isEmpty || isHold && plan?.records.isEmpty == true else {
            throw ActRows.missing("record", Self.noRecord)
        }
        guard !visit.field("ground").isEmpty else { throw ActRows.missing("ground", Self.noGround) }
        let until = Day(written: visit.field("until"))
        if isHold, until == nil { throw ActRows.missing("until", AuditedReadWords.wrongDay) }
        let request = PersonalChangeRequest(
            verb: isHold ? "hold" : "block", iin: Self.number("iin", kept.field),
            bin: Self.number("bin", kept.field), subject: UInt64(kept.field("subject")), records: records,
            ground: visit.field("ground"),
            until: isHold ? until?.text : nil,
            keptTexts: isHold ? [] : visit.fields("keep").filter(records.contains), act: try ActRows.act(visit))
        let matter: PersonalMatterAnswer = try await visit.node.ask(
            isHold ? .holdPersonal : .changePersonal, body: request)
        return isHold ? Self.held(matter.matter) : Self.blocked(matter.matter)
    }

    // MARK: Texts

    private static func blocked(_ matter: UInt64) -> Labels {
        Labels(
            en: "The data are blocked on every node. This is restriction case № \(matter).",
            kk: "Деректер барлық торапта бұғатталды. Істің нөмірі: \(matter).",
            ru: "Данные заблокированы на всех узлах. Номер дела: \(matter).")
    }

    private static func held(_ matter: UInt64) -> Labels {
        Labels(
            en: "The data cannot be destroyed until the hold ends. This is restriction case № \(matter).",
            kk: "Соңғы күнге дейін деректерді ешкім жоя алмайды. Істің нөмірі: \(matter).",
            ru: "До последнего дня данные никто не сможет уничтожить. Номер дела: \(matter).")
    }

    private static let meaning = Labels(
        en: "Lists all records with data of the person. Nothing is changed yet.",
        kk: "Адамның деректері бар барлық жазбаны көрсетеді. Әзірге ештеңе өзгермейді.",
        ru: "Показывает все записи с данными лица. Пока ничего не меняется.")
    private static let numbers = Labels(en: "Record numbers", kk: "Жазбалардың нөмірлері", ru: "Номера записей")
    private static let numbersHint = Labels(
        en: "Without an IIN: all persons in these records. With an IIN: that person, in these records only",
        kk: "Жеке өзі: ондағы барлық адам. ЖСН-мен бірге: тек осы жазбалар",
        ru: "Без ИИН: все лица в них. С ИИН: только эти записи")
    private static let nothing = Labels(
        en: "Enter an IIN, a BIN or record numbers.", kk: "ЖСН-ді, БСН-ді немесе жазбалардың нөмірлерін жазыңыз.",
        ru: "Укажите ИИН, БИН или номера записей.")
    private static let none = Labels(
        en: "The centre holds no such data", kk: "Орталықта мұндай деректер жоқ", ru: "В центре нет таких данных")
    private static let noRecord = Labels(
        en: "Tick at least one record.", kk: "Кемінде бір жазбаны белгілеңіз.", ru: "Отметьте хотя бы одну запись.")
    private static let noGround = Labels(
        en: "Choose the legal ground.", kk: "Заңдағы негізін таңдаңыз.", ru: "Выберите основание в законе.")
}
