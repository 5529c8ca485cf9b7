import Law

/// Writes the formula of a figure in words: the cards that count, and their conditions. It reads the same data as the
/// program that counts, so both always agree.
struct FigureMethod {
    let edition: Edition
    let language: Language

    func html(_ indicator: Indicator) -> HTML {
        let parts: [HTML] = indicator.sources.enumerated().map { place, source in
            let sign = (source.isSubtracted ? Self.less : Self.plus)[language]
            return "\("<p>\(sign):</p>", if: source.isSubtracted || place > 0)<ul>\(lines(source))</ul>"
        }
        return "<details><summary>\(indicator.labels[language].capitalizedFirst)</summary>\(parts)</details>"
    }

    private static func line(_ text: String) -> HTML { "<li>\(text)</li>" }

    private func lines(_ source: Indicator.Source) -> [HTML] {
        let kind = source.kind.flatMap { edition.kind($0) }
        let cards = kind.map { title($0) } ?? Self.allCards[language]
        var lines = [Self.line("\(CommonWords.cards[language]): \(cards)"), measured(source, kind)]
        lines += (conditions(source.condition, kind) + days(of: source.span, kind)).map(Self.line)
        lines += source.joins.map { item($0, of: kind) }
        if let office = source.territory {
            lines.append(Self.line("\(CommonWords.territory[language]): \(name(office, kind))"))
        }
        return lines
    }

    // MARK: Measures

    private func measured(_ source: Indicator.Source, _ kind: CardKind?) -> HTML {
        let text = "\(Self.counted[language]): \(measure(source, kind)[language])"
        guard case .share(let condition, let join) = source.measure else { return Self.line(text) }
        var parts = conditions(condition, kind).map(Self.line)
        if let join { parts.append(item(join, of: kind)) }
        return "<li>\(text)<ul>\(parts)</ul></li>"
    }

    private func measure(_ source: Indicator.Source, _ kind: CardKind?) -> Labels {
        switch source.measure {
        case .count:
            guard let persons = source.persons else { return Self.eachCard }
            let field = name(persons.reference, kind)
            return Labels(
                en: "each person of the card in «\(field)», once", kk: "«\(field)» карточкасындағы әр адам бір рет",
                ru: "каждое лицо карточки из поля «\(field)» один раз")
        case .sum(let path):
            let field = name(path, kind)
            return Labels(en: "the sum of «\(field)»", kk: "«\(field)» қосындысы", ru: "сумма по полю «\(field)»")
        case .mean(let path):
            let field = name(path, kind)
            return Labels(en: "the mean of «\(field)»", kk: "«\(field)» орташа мәні", ru: "среднее по полю «\(field)»")
        case .distinctSubjects: return Self.eachPerson
        case .distinctValues(let path):
            let field = name(path, kind)
            return Labels(
                en: "each «\(field)» once", kk: "әр «\(field)» бір рет", ru: "каждое значение поля «\(field)» один раз")
        case .share: return Self.share
        case .shareInTerm: return Self.shareInTerm
        case .shareHandedIn: return Self.shareHandedIn
        }
    }

    /// Returns the condition on the day of a card; nothing if every day counts.
    private func days(of span: Indicator.Span, _ kind: CardKind?) -> [String] {
        let accounted = Self.accountingDay[language]
        switch span {
        case .any: return []
        case .period: return ["\(accounted): \(Self.within[language])"]
        case .before: return ["\(accounted): \(Self.before[language])"]
        case .through: return ["\(accounted): \(Self.through[language])"]
        case .field(let number): return ["\(name(FieldPath(field: number), kind)): \(Self.within[language])"]
        case .fieldBefore(let number): return ["\(name(FieldPath(field: number), kind)): \(Self.before[language])"]
        }
    }

    // MARK: Other cards

    private func item(_ join: Indicator.Join, of own: CardKind?) -> HTML {
        let other = edition.kind(join.kind)
        var texts = [key(join.key, own, other)]
        if let also = join.also { texts.append(key(also, own, other)) }
        texts += conditions(join.condition, other)
        if let later = join.later {
            let kind = later.isBeside ? join.joins.first.flatMap { edition.kind($0.kind) } : other
            let sign = later.shift < 0 ? "−" : "+"
            let shifted = " > \(name(FieldPath(field: later.own), own)) \(sign) \(abs(later.shift))"
            let day = name(FieldPath(field: later.other), kind)
            texts.append(later.shift == 0 ? "\(Self.later[language]): \(day)" : day + shifted)
        }
        texts += days(of: join.span, other)
        if join.afterWorkingDays > 0 { texts.append(Self.ended(term: join.afterWorkingDays)[language]) }
        let parts = texts.map(Self.line) + join.joins.map { item($0, of: other) }
        let head = (join.exists ? Self.with : Self.without)[language]
        let card: HTML = "<li>\(head): \(other.map { title($0) } ?? join.kind)<ul>\(parts)</ul></li>"
        guard !join.alternatives.isEmpty else { return card }
        let others = join.alternatives.map { item($0, of: own) }
        return "\(card)<li>\(Self.orElse[language]):<ul>\(others)</ul></li>"
    }

    private func key(_ key: Indicator.Join.Key, _ own: CardKind?, _ other: CardKind?) -> String {
        switch key {
        case .fields(let first, let second):
            let (mine, theirs) = (name(FieldPath(field: first), own), name(FieldPath(field: second), other))
            return mine == theirs ? "\(Self.same[language]): \(mine)" : "\(mine) = \(theirs)"
        case .reference(let field): return "\(Self.refers[language]): \(name(FieldPath(field: field), other))"
        case .named(let field): return name(FieldPath(field: field), own)
        case .subject: return Self.samePerson[language]
        }
    }

    // MARK: Conditions

    /// Returns the conditions that all must hold.
    private func conditions(_ condition: Condition, _ kind: CardKind?) -> [String] {
        switch condition {
        case .always: []
        case .all(let parts): parts.flatMap { conditions($0, kind) }
        default: [text(condition, kind)]
        }
    }

    private func text(_ condition: Condition, _ kind: CardKind?) -> String {
        switch condition {
        case .always: return ""
        case .all(let parts): return joined(parts, by: Self.and, kind)
        case .any(let parts): return joined(parts, by: Self.or, kind)
        case .not(.isOneOf(let path, let values)): return "\(name(path, kind)) ≠ \(words(values, of: path, kind))"
        case .not(let part):
            let inner = text(part, kind)
            return Labels(en: "not (\(inner))", kk: "(\(inner)) емес", ru: "не (\(inner))")[language]
        case .present(let path): return "\(name(path, kind)): \(Self.stated[language])"
        case .isUnknown(let path): return "\(name(path, kind)): \(FieldWords.notKnown[language])"
        case .isOneOf(let path, let values): return "\(name(path, kind)) = \(words(values, of: path, kind))"
        case .attribute(let path, let list, let attribute, let words):
            let codes = edition.codeList(list)?.codes.filter { code in
                code.attribute(attribute).contains { words.contains($0) }
            }
            return "\(name(path, kind)) = \((codes ?? []).map(\.code).joined(separator: ", "))"
        // Forms cannot have such a condition.
        case .cited(let test): return name(FieldPath(field: test.field), kind)
        case .inForce(let path, _, _): return "\(name(path, kind)): \(Self.inForce[language])"
        case .compare(let left, let comparison, let right):
            return "\(text(left, kind)) \(Self.sign(comparison)) \(text(right, kind))"
        }
    }

    private func joined(_ parts: [Condition], by word: Labels, _ kind: CardKind?) -> String {
        parts.map { part -> String in
            switch part {
            case .all, .any: "(\(text(part, kind)))"
            default: text(part, kind)
            }
        }.joined(separator: " \(word[language]) ")
    }

    private func text(_ operand: Operand, _ kind: CardKind?) -> String {
        switch operand {
        case .field(let path): name(path, kind)
        case .constant(let value): word(value, in: nil)
        case .sum(let parts): parts.map { text($0, kind) }.joined(separator: " + ")
        case .count(let path): "\(Self.number[language]) «\(name(path, kind))»"
        case .offset(let inner, let number): "\(text(inner, kind)) \(number < 0 ? "−" : "+") \(number.magnitude)"
        // Figures of the program's own edition have no other operand.
        default: "…"
        }
    }

    private static func sign(_ comparison: Comparison) -> String {
        switch comparison {
        case .less: "<"
        case .lessOrEqual: "≤"
        case .equal: "="
        case .notEqual: "≠"
        case .greater: ">"
        case .greaterOrEqual: "≥"
        }
    }

    // MARK: Names

    private func title(_ kind: CardKind) -> String { "\(kind.code) \(kind.labels[language])" }

    private func found(_ path: FieldPath, in kind: CardKind?) -> (field: Field, member: Field?)? {
        guard let kind, let field = edition.field(at: FieldPath(field: path.field), of: kind) else { return nil }
        return (field, path.member.flatMap { number in field.members.first { $0.number == number } })
    }

    private func name(_ path: FieldPath, _ kind: CardKind?) -> String {
        guard let (field, member) = found(path, in: kind) else { return "" }
        return (member?.labels.prefixed(by: field.labels) ?? field.labels)[language].capitalizedFirst
    }

    private func words(_ values: [Value], of path: FieldPath, _ kind: CardKind?) -> String {
        let place = found(path, in: kind)
        let list = (place?.member ?? place?.field)?.codeList.flatMap { edition.codeList($0) }
        return values.map { word($0, in: list) }.joined(separator: ", ")
    }

    private func word(_ value: Value, in list: CodeList?) -> String {
        switch value {
        case .text(let text): list?.code(text)?.labels[language] ?? text
        case .integer(let number): String(number)
        case .day(let day): day.text
        case .flag(let flag): Labels.word(for: flag)[language]
        // A condition cannot name such a value.
        case .decimal, .time, .group, .unknown: "…"
        }
    }
}

extension FigureMethod {
    private static let plus = Labels(en: "Plus", kk: "Қосылады", ru: "Прибавляется")
    private static let less = Labels(en: "Minus", kk: "Шегеріледі", ru: "Вычитается")
    private static let allCards = Labels(
        en: "all that agencies submit", kk: "органдар тапсыратын барлық карточка", ru: "все, которые сдают органы")
    private static let counted = Labels(en: "Counted", kk: "Саналады", ru: "Считается")
    private static let eachCard = Labels(en: "each card", kk: "әр карточка", ru: "каждая карточка")
    private static let eachPerson = Labels(
        en: "each person once", kk: "әр адам бір рет", ru: "каждое лицо один раз")
    private static let share = Labels(
        en: "the share of those with, %", kk: "мына шарты барлардың үлесі, %", ru: "доля тех, у которых, %")
    private static let shareInTerm = Labels(
        en: "the share received on time, %", kk: "мерзімінде түскендердің үлесі, %", ru: "доля поступивших в срок, %")
    private static let shareHandedIn = Labels(
        en: "the share of required cards that were submitted, %", kk: "міндетті карточкалардың тапсырылған үлесі, %",
        ru: "доля сданных из обязательных карточек, %")
    private static let accountingDay = Labels(en: "Accounting date", kk: "Есепке алу күні", ru: "Дата учёта")
    private static let within = Labels(en: "in the period", kk: "кезең ішінде", ru: "в периоде")
    private static let before = Labels(en: "before the period", kk: "кезеңге дейін", ru: "до начала периода")
    private static let through = Labels(
        en: "by the end of the period", kk: "кезең соңына дейін", ru: "до конца периода")
    private static let with = Labels(en: "There is a card", kk: "Мына карточка бар", ru: "Есть карточка")
    private static let without = Labels(en: "There is no card", kk: "Мына карточка жоқ", ru: "Нет карточки")
    private static let orElse = Labels(en: "Or", kk: "Немесе", ru: "Или")
    private static let same = Labels(en: "Same", kk: "Бірдей", ru: "Совпадает")
    private static let samePerson = Labels(en: "About the same person", kk: "Сол адам туралы", ru: "О том же лице")
    private static let refers = Labels(
        en: "Refers to this card in", kk: "Осы карточка көрсетілген өріс", ru: "Называет эту карточку в поле")
    private static let later = Labels(en: "Later", kk: "Кейінірек", ru: "Позже")
    private static let and = Labels(en: "and", kk: "және", ru: "и")
    private static let or = Labels(en: "or", kk: "немесе", ru: "или")
    private static let stated = Labels(en: "stated", kk: "көрсетілген", ru: "указано")
    private static let inForce = Labels(en: "in force", kk: "күшінде", ru: "действует")
    private static let number = Labels(en: "number of", kk: "саны:", ru: "количество:")

    private static func ended(term days: Int) -> Labels {
        Labels(
            en: "Its deadline of \(days) working days has passed", kk: "Оның \(days) жұмыс күндік мерзімі өтті",
            ru: "Её срок истёк, рабочих дней: \(days)")
    }
}
