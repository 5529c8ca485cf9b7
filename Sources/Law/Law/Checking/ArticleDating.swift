/// Assigns the articles of an incoming document to the Code that its dates allow.
struct ArticleDating {
    let kind: CardKind
    let edition: Edition
    /// The values of the whole card. For a correction, these are the values after it.
    let card: Values
    /// Elements that the sender wrote without the prefix of a Code.
    let bare: [Value]
    var problems: [Problem] = []

    /// Returns the value to store, and adds a problem if the sender must name the Code.
    mutating func dated(_ value: FieldValue) -> Value {
        guard let article = kind.misdatedArticle(value, on: card, in: edition) else { return value.value }
        switch (article.applicable, bare.contains(value.value)) {
        case (.former, true): return article.inFormerCode
        case (.former, false), (.either, true): problems.append(problem(article, in: value.field))
        default: break
        }
        return value.value
    }

    private func problem(_ article: MisdatedArticle, in set: FieldNumber) -> Problem {
        var problem = edition.problem("V010", path: (kind.field(set)?.path ?? "") + ".code")
        let (prefix, number) = (article.former.prefix, article.number)
        let (old, new, law) = (prefix + number, article.presentPrefix + number, article.former.labels)
        let day = article.former.to.adding(days: 1).text
        if article.applicable == .former {
            problem.message = Labels(
                en: "\(new) is in the Code that applies from \(day), and this card cites an earlier law",
                kk: "\(new) \(day) бастап қолданылатын кодекске жатады, ал карточка бұрынғы заңға сілтейді",
                ru: "\(new) относится к кодексу, действующему с \(day), а карточка ссылается на прежний закон")
            problem.remedy = Labels(
                en: "write \(prefix) and the number on the paper (\(law.en)), or check the dates",
                kk: "\(prefix) және құжаттағы нөмірді жазыңыз (\(law.kk)) немесе күндерді тексеріңіз",
                ru: "напишите \(prefix) и номер из документа (\(law.ru)) или проверьте даты")
        } else {
            problem.severity = .warning
            problem.message = Labels(
                en: "the offence was before \(day), so article \(number) can belong to either of two Codes",
                kk: "әрекет \(day) дейін жасалған, сондықтан \(number)-бап екі кодекстің біріне жатуы мүмкін",
                ru: "деяние совершено до \(day), поэтому статья \(number) может относиться к любому из двух кодексов")
            problem.remedy = Labels(
                en: "write \(old) (\(law.en)) or \(new) (the present Code)",
                kk: "\(old) (\(law.kk)) немесе \(new) (қолданыстағы кодекс) деп жазыңыз",
                ru: "напишите \(old) (\(law.ru)) или \(new) (действующий кодекс)")
        }
        return problem
    }
}

extension DocumentCheck {
    /// Returns the values that were read, with the articles of a new card in their Code.
    func datedValues(of reading: DocumentReader, _ problems: inout [Problem]) -> Values {
        let card = Values(reading.values)
        guard act == .new, let set = plan.kind.citationPath?.set,
            card[set].contains(where: { plan.kind.misdatedArticle($0, on: card, in: edition) != nil })
        else { return card }
        var dating = ArticleDating(kind: plan.kind, edition: edition, card: card, bare: reading.bareArticles)
        let values = card.all.map { FieldValue(field: $0.field, value: dating.dated($0)) }
        problems += dating.problems
        return Values(values)
    }
}

extension CheckedDocument {
    /// The warning about an article that can belong to either Code. `Setting.requiresArticlePrefix` makes it an error.
    package var ambiguousArticle: Problem? { warnings.first { $0.code == "V010" && $0.path == "articles.code" } }

    /// Returns the correction with its articles in the Code that the record's dates allow, and their errors and
    /// warnings. A correction that only repeats a stored article is never refused.
    package func datingArticles(correcting before: [FieldValue]) -> (document: CheckedDocument, problems: [Problem]) {
        guard let set = kind.citationPath?.set, changes.contains(where: { $0.field == set }) else { return (self, []) }
        var dating = ArticleDating(kind: kind, edition: edition, card: Values(applied(to: before)), bare: bareArticles)
        var dated = self
        dated.changes = changes.map { change in
            switch change {
            case .add(set, let element):
                let (value, known) = (FieldValue(field: set, value: element), dating.problems)
                let stored = dating.dated(value)
                if before.contains(value) { dating.problems = known }
                return .add(set, stored)
            case .remove(set, let element) where bareArticles.contains(element):
                let value = FieldValue(field: set, value: element)
                let article =
                    before.contains(value) ? nil : kind.misdatedArticle(value, on: Values(before), in: edition)
                return .remove(set, article?.inFormerCode ?? element)
            default: return change
            }
        }
        return (dated, dating.problems)
    }
}
