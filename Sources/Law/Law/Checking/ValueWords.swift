/// A refused value and the form that its field requires.
struct RefusedValue {
    /// The beginning of the refused value, for the message.
    let seen: String
    /// True if `seen` is the whole value.
    let isWhole: Bool
    let form: KindPlan.Entry.Form
    let doubt: Spelling.Doubt?

    init(seen: String, form: KindPlan.Entry.Form, doubt: Spelling.Doubt?) {
        let shown = seen.unicodeScalars.prefix(60).map { Blanks.isBlank($0) ? " " : $0 }
        isWhole = seen.unicodeScalars.count <= 60
        self.seen = String(String.UnicodeScalarView(shown)) + (isWhole ? "" : "…")
        self.form = form
        self.doubt = doubt
    }
}

extension Edition {
    /// Returns a problem whose message quotes the value and whose remedy describes a valid one.
    func problem(_ found: DocumentReader.BrokenRule, on day: Day) -> Problem {
        var problem = problem(found.code, path: found.path)
        if let most = found.elementsMost {
            problem.remedy = Labels(
                en: "write at most \(most) elements", kk: "ең көбі \(most) элемент жазыңыз",
                ru: "укажите не больше \(most) элементов")
        }
        guard let value = found.value else { return problem }
        var message = problem.message
        var meant: Labels?
        if case .settlement = value.form, value.doubt == nil, value.seen.contains(where: \.isLetter) {
            let isUnknown = settlements(named: value.seen).isEmpty
            if found.code == "D002" { message = isUnknown ? .unknownSettlement : .severalSettlements }
            meant = isUnknown ? settlementQuestion(near: value.seen) : nil
        }
        let early = found.code == "D003" ? Self.earlyDayWords(value.form) : nil
        let reason = value.doubt?.reason ?? early?.reason
        problem.message = Labels { language in
            let behind = reason.map { ", \($0[language])" } ?? ""
            return "\(message[language]): «\(value.seen)»\(behind)"
        }
        guard found.code != Self.unlistedSettlementCode else {
            problem.remedy = meant ?? problem.remedy
            return problem
        }
        problem.remedy = meant ?? value.doubt?.remedy ?? early?.remedy ?? wanted(value, on: day) ?? problem.remedy
        return problem
    }

    /// Explains the only limit that a day or time has. Returns nil for any other form.
    private static func earlyDayWords(_ form: KindPlan.Entry.Form) -> (reason: Labels, remedy: Labels)? {
        switch form {
        case .day, .time:
            let year = ValueReader.firstDay.civil.year
            return (
                Labels(
                    en: "a day before the year \(year)", kk: "\(year) жылдан бұрынғы күн",
                    ru: "дата раньше \(year) года"),
                Labels(
                    en: "write the real day, or leave the field out: programs send such a day for an empty field",
                    kk: "нақты күнді жазыңыз не өрісті бос қалдырыңыз: бағдарламалар бос өрістің орнына осылай жазады",
                    ru: "напишите настоящую дату или оставьте поле пустым: программы пишут так вместо пустого поля")
            )
        default: return nil
        }
    }

    /// Returns problem V001 for a card kind that the edition does not have.
    package func problem(ofKind code: String) -> Problem {
        var problem = problem("V001", path: "form_code")
        let message = problem.message
        problem.message = Labels { message[$0] + ": «" + String(code.prefix(40)) + "»" }
        guard let meant = kind(reading: code) else { return problem }
        problem.remedy = .writing(meant.code)
        return problem
    }

    /// Returns problem D002 for a JSON text that is no object.
    func problem(ofNoCardAt offset: Int, isList: Bool) -> Problem {
        var problem = problem("D002", path: "", offset: offset)
        problem.message =
            isList
            ? Labels(
                en: "this is a list […], not one card {…}", kk: "бұл бір карточка {…} емес, тізім […]",
                ru: "это список […], а не одна карточка {…}")
            : Labels(
                en: "this is a single value, not a card {…}", kk: "бұл карточка {…} емес, жеке мән",
                ru: "это отдельное значение, а не карточка {…}")
        problem.remedy = .oneCardAtATime
        return problem
    }

    /// Returns problem V001 for an object that names no card kind.
    ///
    /// - Parameter wrapper: name of the member that contains cards; nil if there is none.
    func problem(ofMissingKindBeside wrapper: String?) -> Problem {
        var problem = problem("V001", path: "form_code")
        guard let name = wrapper?.prefix(40) else {
            problem.message = Labels(
                en: "the card does not name its kind in form_code", kk: "карточканың түрі form_code ішінде жазылмаған",
                ru: "карточка не называет свой вид в form_code")
            problem.remedy = Labels(
                en: "write the code of the kind into form_code of each card, or give it with --kind or ?kind=",
                kk: "түр кодын әр карточканың form_code өрісіне жазыңыз не --kind немесе ?kind= арқылы беріңіз",
                ru: "напишите код вида в form_code каждой карточки или укажите его в --kind либо ?kind=")
            return problem
        }
        problem.message = Labels(
            en: "this is no card: the cards are inside its member «\(name)»",
            kk: "бұл карточка емес: карточкалар оның «\(name)» өрісінің ішінде",
            ru: "это не карточка: карточки лежат внутри её поля «\(name)»")
        problem.remedy = .oneCardAtATime
        return problem
    }

    /// Returns problem V010 for an unknown act.
    func problem(ofAct text: String, on day: Day) -> Problem {
        var problem = problem("V010", path: "kind")
        let message = problem.message
        problem.message = Labels { message[$0] + ": «" + String(text.prefix(40)) + "»" }
        if let list = codeList("document_kind") { problem.remedy = codeWords(list, near: text, on: day) }
        return problem
    }

    /// Returns the card kind that a text means, in any letter case, alphabet and with any dashes.
    package func kind(reading text: String) -> CardKind? {
        func plain(_ text: String) -> String { SearchTerm.compact(text) }
        let wanted = plain(text)
        return wanted.isEmpty || text.utf8.count > 40 ? nil : kinds.first { plain($0.code) == wanted }
    }

    /// Describes a valid value of this form. Returns nil if the remedy of the rule says it already.
    private func wanted(_ value: RefusedValue, on day: Day) -> Labels? {
        switch value.form {
        case .text(let limit, _):
            Labels(
                en: "write at most \(limit) letters", kk: "ең көбі \(limit) таңба жазыңыз",
                ru: "напишите не больше \(limit) знаков")
        case .identifier:
            Labels(
                en: "write up to 64 Latin letters, digits and the signs - . _ :",
                kk: "64-ке дейін латын әрпін, цифрды және - . _ : таңбаларын жазыңыз",
                ru: "напишите до 64 латинских букв, цифр и знаков - . _ :")
        case .identifierOrNumber:
            Labels(
                en: "write the doc_id of the earlier card, or the number that the node gave it",
                kk: "бұрынғы карточканың doc_id-ін не торап берген нөмірін жазыңыз",
                ru: "напишите doc_id прежней карточки или номер, который дал ей узел")
        case .code(let list, _): list < 0 ? nil : codeWords(codeLists[Int(list)], near: value.seen, on: day)
        case .integer(let least, let most):
            Labels(
                en: "write a whole number from \(least) to \(most)",
                kk: "\(least)–\(most) аралығында бүтін сан жазыңыз",
                ru: "напишите целое число от \(least) до \(most)")
        case .decimal(let scale, _):
            Labels(
                en: "write a number with at most \(scale) digits after the point: 185000.5",
                kk: "үтірден кейін ең көбі \(scale) цифры бар сан жазыңыз: 185000.5",
                ru: "напишите число, после запятой не больше \(scale) цифр: 185000.5")
        case .day: .writing("2026-12-02", "02.12.2026")
        case .time: .writing("2026-12-02T18:40:00+05:00", "02.12.2026 18:40")
        case .flag:
            Labels(
                en: "write true or false, also да or нет, иә or жоқ",
                kk: "иә не жоқ деп жазыңыз, true не false деуге болады",
                ru: "напишите да или нет, можно true или false")
        case .settlement: settlementWords(named: value.seen)
        case .reference:
            Labels(
                en: "write the other card's number, its doc_id, or SENDER/doc_id",
                kk: "басқа карточканың нөмірін, doc_id-ін не ЖІБЕРУШІ/doc_id жазыңыз",
                ru: "напишите номер другой карточки, её doc_id или ОТПРАВИТЕЛЬ/doc_id")
        case .iin, .bin, .group: nil
        }
    }

    /// Asks whether the largest settlement with nearly this name is meant. Returns nil if there is none.
    private func settlementQuestion(near name: String) -> Labels? {
        let near = settlements.filter { one in Language.allCases.contains { LookAlikes.areNear(name, one.labels[$0]) } }
        return near.max { $0.population < $1.population }.map {
            Labels(
                en: "did you mean \($0.labels.en)?", kk: "мүмкін, \($0.labels.kk)?", ru: "может быть, \($0.labels.ru)?")
        }
    }

    /// Names the settlements that have the same name. Without any, says what the field takes.
    private func settlementWords(named name: String) -> Labels {
        let found = settlements(named: name)
        guard !found.isEmpty else {
            return Labels(
                en: "write the name of a settlement from the list", kk: "тізімдегі елді мекеннің атауын жазыңыз",
                ru: "напишите название населённого пункта из списка")
        }
        return Labels { language in
            let numbers = found.map { settlement in
                "\(settlement.id) (\(region(settlement.region)?.labels[language] ?? settlement.region))"
            }.joined(separator: ", ")
            return switch language {
            case .en: "several settlements have this name, so write the number of one: " + numbers
            case .kk: "бұл атау бірнеше елді мекенде бар, бірінің нөмірін жазыңыз: " + numbers
            case .ru: "так называются несколько населённых пунктов, напишите номер одного: " + numbers
            }
        }
    }

    /// Suggests codes: all of a short list, the six most similar of a long one. Those with the words of the text
    /// come first.
    private func codeWords(_ list: CodeList, near text: String, on day: Day) -> Labels {
        let valid = list.codes.filter { $0.isValid(on: day) }
        let isShort = valid.count <= 12
        var shown = valid
        if !isShort {
            let ranked = valid.enumerated().map { (rank: -LookAlikes.commonPrefix($1, of: list, text), place: $0) }
            let near = ranked.sorted { ($0.rank, $0.place) < ($1.rank, $1.place) }.prefix(6).map { valid[$0.place] }
            let found = list.isOpen ? list.codes(matching: text, on: day).filter { $0.isValid(on: day) } : []
            shown = Array((found + near.filter { !found.contains($0) }).prefix(6))
        }
        return Labels { language in
            let codes = shown.map { "\($0.code) (\($0.labels[language]))" }.joined(separator: ", ")
            let rest = isShort ? "" : "; `esep catalogue codes \(list.name)`"
            return switch language {
            case .en: "take one of " + codes + (isShort ? "" : " or of \(valid.count - 6) more") + rest
            case .kk: "біреуін алыңыз: " + codes + (isShort ? "" : ", тағы \(valid.count - 6) код бар") + rest
            case .ru: "возьмите одно из: " + codes + (isShort ? "" : ", есть ещё \(valid.count - 6)") + rest
            }
        }
    }
}

extension Labels {
    fileprivate static let unknownSettlement = Labels(
        en: "the list has no such settlement", kk: "тізімде мұндай елді мекен жоқ", ru: "в списке нет такого пункта")
    fileprivate static let severalSettlements = Labels(
        en: "it is not clear which settlement is meant", kk: "қай елді мекен екені белгісіз",
        ru: "неясно, какой это пункт")

    fileprivate static let oneCardAtATime = Labels(
        en: "send each card with nothing around it: one in a request, or one on each line of a file or of a stream "
            + "(application/x-ndjson)",
        kk: "әр карточканы орамасыз жіберіңіз: бір сұрауда біреуін не файлдың немесе ағынның (application/x-ndjson) "
            + "әр жолында біреуін",
        ru: "передайте каждую карточку без обёртки: одну в запросе или по одной в каждой строке файла или потока "
            + "(application/x-ndjson)")

    /// Returns "write A or B" in three languages.
    fileprivate static func writing(_ ways: String...) -> Labels {
        Labels(
            en: "write " + ways.joined(separator: " or "), kk: ways.joined(separator: " не ") + " деп жазыңыз",
            ru: "напишите " + ways.joined(separator: " или "))
    }
}

extension LookAlikes {
    /// Returns the length of the longest beginning that a text shares with a code, its number or one of its labels.
    fileprivate static func commonPrefix(_ code: Code, of list: CodeList, _ text: String) -> Int {
        let number = list.short(code.code)
        return ([code.code, number] + Language.allCases.map { code.labels[$0] }).map { commonPrefix($0, text) }.max()
            ?? 0
    }
}
