import Contract
import Law

/// Found records of a person, with the form that blocks them or bars their destruction.
struct RestrictionForm {
    let plan: PersonalPlanAnswer
    let kept: KeptAnswers.Kept
    let form: AuditedReadForm

    static let hold = "hold"
    /// Name of the only part of the answer that officers decide about.
    private static let part = "data"

    private var visit: Visit { form.visit }
    private var words: AuditedReadWords { AuditedReadWords(visit) }
    private var isRefused: Bool { form.id == DecisionForm.id(of: Self.part) }
    private var mayBlock: Bool { visit.may(.changePersonal) }

    var html: HTML {
        let persons = PersonalPersons(persons: plan.persons, kept: kept, visit: visit)
        let cut: HTML = "<p class=\"remark warn\">\(visit(Self.misusedCut))</p>"
        return "\(persons.html)\(cut, if: plan.areMisusedCut)\(records, if: !persons.mustChoose)"
    }

    private var records: HTML {
        let cut: HTML = "<p class=\"remark warn\">\(visit(Self.textsCut))</p>"
        let blocked: HTML = "<p class=\"remark\">\(words.blocked(by: plan.blocks))</p>"
        let parts: HTML = """
            <section class="panel"><h2>\(visit(PersonalWords.records))</h2>\(blocked, if: !plan.blocks.isEmpty)\
            \(table, if: !plan.records.isEmpty)\(cut, if: plan.areTextsCut)\
            </section>\(plan.records.map(texts))
            """
        if let outcome = kept.outcomes[Self.part] {
            let link: HTML = "<a href=\"\(visit.link("personal"))\">\(visit(PersonalWords.name))</a>"
            return """
                <p class="remark done" role="status" id="\(DecisionForm.id(of: Self.part))">\(visit(outcome)) \
                \(link)</p>\(parts)
                """
        }
        // The acts on a matter are on its page.
        guard mayBlock || visit.may(.holdPersonal), kept.field("matter").isEmpty else { return parts }
        let content: HTML = """
            \(AuditedReadForm.hidden("answer", kept.key))\(AuditedReadForm.hidden("part", Self.part))\
            \(AuditedReadForm.hidden("decision", mayBlock ? "block" : Self.hold))\(parts)\(act)
            """
        return visit.form(to: AuditedReadText.path(visit), content)
    }

    // MARK: Records

    private var table: HTML {
        let rows: [HTML] = plan.records.map { record in
            let hidden = record.restrictions.map { restriction in
                (restriction.matter > 0 ? "№ \(restriction.matter): " : "")
                    + PersonalWords.restriction(restriction.state, visit)
            }
            let note = visit(
                record.isClaim ? Self.claim : record.isTextOnly ? Self.onlyText : Self.namesOthers)
            let hasNote = record.isClaim || record.isTextOnly || record.namesOthers
            let take = box(
                "record", record.number, isTicked: !record.isClaim || !mayBlock,
                label: "\(visit(Self.take)) \(record.number)")
            let others: HTML = "<br><span class=\"hint\">\(note)</span>"
            return """
                <tr><td>\(take)</td>\
                <th scope="row">\(words.record(record.number))</th>\
                <td>\(words.kind(record.kind))\(others, if: hasNote)</td>\
                <td>\(words.territory(record.territory))</td><td>\(hidden.joined(separator: "; "))</td></tr>
                """
        }
        let heads = [Self.take, CommonWords.record, CommonWords.card, CommonWords.territory, Self.hidden]
        return AuditedReadText.table(visit(PersonalWords.records), heads, rows, visit)
    }

    /// Returns a box with a name for screen readers. After a refusal it is as the officer left it.
    private func box(_ name: String, _ value: String, isTicked: Bool, label: String) -> HTML {
        let isOn = isRefused ? visit.fields(name).contains(value) : isTicked
        return """
            <input type="checkbox" name="\(name)" value="\(value)" aria-label="\(label)"\(" checked", if: isOn)>
            """
    }

    // MARK: Texts

    /// Returns the texts of a record that name somebody. If they name others, they can stay without the person.
    private func texts(of record: PersonalPlanAnswer.Record) -> HTML {
        guard !record.texts.isEmpty else { return "" }
        let lines: [HTML] = record.texts.map { text in
            let field = visit.catalogue.find(on: visit.today) { $0.kind(record.kind)?.field(path: text.field) }
            let label = field.map { visit($0.labels) } ?? text.field
            let pieces: [HTML] = text.pieces.map { piece in
                switch piece.owner {
                case PersonalTextAnswer.person: "<mark>\(piece.text)</mark>"
                case PersonalTextAnswer.other: "<u>\(piece.text)</u>"
                default: "\(piece.text)"
                }
            }
            let cleaned: HTML = "<br><span class=\"hint\">\(visit(Self.cleaned))</span> \(text.cleaned)"
            let isCleaned = record.hasOthersInText && text.names(PersonalTextAnswer.person)
            return "<dt>\(label)</dt><dd>\(pieces)\(cleaned, if: isCleaned)</dd>"
        }
        let keep: HTML = """
            <label class="pick">\(box("keep", record.number, isTicked: false, label: visit(Self.keep)))\
            <span>\(visit(Self.keep))</span></label>
            """
        let note = visit(record.hasOthersInText ? Self.othersRemain : Self.onlyPerson)
        let clear: HTML = "<p class=\"remark warn\">\(visit(Self.inClear))</p>"
        return """
            <section class="panel"><h3>\(visit(Self.textOf)) \(record.number)</h3><p class="note">\(note)</p>\
            \(clear, if: !record.clearTexts.isEmpty)\
            <dl class="given">\(lines)</dl>\(keep, if: record.hasOthersInText && mayBlock)</section>
            """
    }

    // MARK: Act

    private var act: HTML {
        let own = form.part(id: DecisionForm.id(of: Self.part))
        let known = mayBlock ? PersonalWords.blockGrounds : PersonalWords.holdGrounds
        let grounds = [("", "–")] + known.map { ($0.code, "\(visit($0.name)) (\($0.code))") }
        let title = visit(mayBlock ? Self.block : Self.bar)
        return """
            <section class="panel" id="\(own.id)-record"><h2>\(title)</h2>\(own.remarks(of: "record"))\
            \(own.choice("ground", PersonalWords.ground, grounds, isOptional: false))\(ActRows.html(own))\
            \(own.day("until", Self.lastDay, isOptional: false), if: !mayBlock)\
            <p class="take"><button class="button first">\(title)</button></p></section>
            """
    }

    private static let take = Labels(en: "Choose", kk: "Таңдау", ru: "Выбрать")
    private static let hidden = Labels(en: "Hidden by", kk: "Жасырған іс", ru: "Скрыто по делу")
    private static let namesOthers = Labels(
        en: "also describes others", kk: "басқаларды да сипаттайды", ru: "описывает и других")
    private static let onlyText = Labels(
        en: "only a text names the person", kk: "адам тек мәтінде аталған", ru: "лицо названо только в тексте")
    private static let claim = Labels(
        en: "submitted by the person: tick a claim only after it is answered; a consent is evidence",
        kk: "адамның өзінен: өтінішті тек жауап берілген соң белгілеңіз; келісім – дәлел",
        ru: "от самого лица: обращение отмечайте только после ответа; согласие – доказательство")
    private static let textOf = Labels(en: "Text of", kk: "Мына жазбаның мәтіні:", ru: "Текст записи")
    private static let cleaned = Labels(en: "Redacted text:", kk: "Адамсыз:", ru: "Без лица:")
    private static let keep = Labels(
        en: "I have read the redacted text. Keep it", kk: "Адамсыз мәтінді оқыдым. Ол сақталсын",
        ru: "Текст без лица я прочитал. Он остаётся")
    private static let othersRemain = Labels(
        en: "Others may need the text (their names are underlined). Tick the box to keep the redacted text.",
        kk: "Мәтін басқаларға да керек болуы мүмкін (аттарының асты сызылған). Адамсыз сақтау үшін белгі қойыңыз.",
        ru: "Текст может быть нужен и другим (имена подчёркнуты). Отметьте, чтобы сохранить его без этого лица.")
    private static let onlyPerson = Labels(
        en: "No other persons were found in the text. It is treated as part of this person's data.",
        kk: "Мәтінде басқа адамдар табылмады. Ол адамның деректерімен бірге кетеді.",
        ru: "Других лиц в тексте не найдено. Он уйдёт вместе с данными лица.")
    private static let inClear = Labels(
        en: "This card has older text that is not encrypted. An order hides it, but it stays in the files.",
        kk: "Бұл карточкада шифрланбаған ескі мәтін бар. Акт оны жасырады, бірақ ол файлдарда қалады.",
        ru: "В этой карточке есть старый незашифрованный текст. Акт скроет его, но в файлах он останется.")
    private static let textsCut = Labels(
        en: "Texts are shown for the first records only. Search for the numbers of the others to see theirs.",
        kk: "Мәтіндер тек алғашқы жазбалар бойынша көрсетілген. Қалғандарын нөмірлері бойынша іздеңіз.",
        ru: "Тексты показаны только для первых записей. Остальные найдите по номерам.")
    private static let misusedCut = Labels(
        en: "Older cards about somebody else were not compared. They may also contain data about these persons.",
        kk: "Басқа адам туралы ескі карточкалар салыстырылмады. Оларда да осы адамдардың деректері болуы мүмкін.",
        ru: "Более старые карточки о другом лице не сравнивались. В них тоже могут быть данные этих лиц.")
    private static let block = Labels(en: "Block the data", kk: "Деректерді бұғаттау", ru: "Заблокировать данные")
    private static let bar = Labels(
        en: "Place a legal hold", kk: "Жоюға тыйым салу", ru: "Запретить уничтожение")
    private static let lastDay = Labels(en: "Last day", kk: "Соңғы күні", ru: "Последний день")
}
