/// A part of an article, or a point of a part. Its attributes replace those of the article or part that contains it.
package struct Provision: Hashable, Sendable {
    package var number: String
    package var attributes: [Code.Attribute]
    /// The last day in force.
    package var to: Day?
    /// The points of a part that differ from it.
    package var points: [Provision]

    /// Returns nil if the provision leaves the attribute to the article or part that contains it.
    package func attribute(_ name: String) -> [String]? {
        attributes.first { $0.name == name }?.words
    }
}

/// The members of a set whose elements cite articles of a law.
package struct CitationPath: Hashable, Sendable {
    var set: FieldNumber
    var code: FieldNumber
    var part: FieldNumber?
    var point: FieldNumber?
    var edition: FieldNumber?
    var list: String
    var days: CitationDays

    /// Returns the citations of a card, in the document's order.
    ///
    /// - Parameter ignoresDates: true to read each article by its prefix alone. Stored values can be filled in so.
    func citations(in values: Values, of edition: Edition, ignoresDates: Bool = false) -> [Citation] {
        guard let list = edition.codeList(list) else { return [] }
        return values[set].compactMap { element in
            guard case .group(let members) = element.value else { return nil }
            func text(_ field: FieldNumber?) -> String? {
                for member in members where member.field == field {
                    if case .text(let text) = member.value { return text }
                }
                return nil
            }
            guard let cited = text(code) else { return nil }
            var article = list.code(cited)
            var source = Citation.Source.present
            if let former = list.former, list.isFormer(cited) {
                source = .former(
                    isListed: article != nil, isInForce: days.offenceDay(in: values) ?? former.to <= former.to)
                // A title alone does not say that the article belongs to no group.
                if article?.attributes.isEmpty == true, article?.parts == nil { article = nil }
            } else if !ignoresDates, MisdatedArticle(element.value, at: self, on: values, in: list) != nil {
                (article, source) = (nil, .misdated)
            }
            var citation = Citation(article: article, part: text(part), point: text(point))
            citation.source = source
            return citation
        }
    }
}

extension CitationPath {
    init?(among fields: [Field]) {
        guard let set = fields.first(where: { $0.path == "articles" }),
            let code = set.members.first(where: { $0.path == "code" }), let list = code.codeList
        else { return nil }
        func member(_ path: String) -> FieldNumber? { set.members.first { $0.path == path }?.number }
        self.init(
            set: set.number, code: code.number, part: member("part"), point: member("point"),
            edition: member("edition"), list: list,
            days: CitationDays { path in fields.first { $0.path == path }?.number })
    }
}

/// An article with part and point, as a card cites it.
package struct Citation: Sendable {
    /// A way in which a citation disagrees with the list of articles.
    package enum Flaw: String, Hashable, Sendable {
        /// Nothing follows from the article: it is unlisted, misdated, or listed only with a title.
        case unknownArticle = "unknown_article"
        /// The list lacks this number of the present Code.
        case unlisted
        case unlistedFormer = "unlisted_former"
        case formerCode = "former_code"
        /// The card cites the present Code, and its dates do not confirm that Code.
        case misdated
        /// The article or the part is not in force on a day.
        case notInForce = "not_in_force"
        case noPart = "no_part"
        case unknownPart = "unknown_part"
    }

    fileprivate enum Source: Equatable {
        case present
        case former(isListed: Bool, isInForce: Bool)
        case misdated
    }

    fileprivate var source = Source.present
    /// Nil if the list has no facts about the article.
    private let article: Code?
    private let part: String?
    private let points: [String]

    package init(article: Code?, part: String?, point: String?) {
        self.article = article
        self.part = part.map(Self.number)
        points = point.map(Self.numbers) ?? []
    }

    /// Returns the number in `2`, `ч. 2` or `02`. A text with several numbers or none stays as it is.
    private static func number(in text: String) -> String {
        if text.utf8.count == 1 { return text }
        let numbers = numbers(in: text)
        return numbers.count == 1 ? numbers[0] : text
    }

    private static func numbers(in text: String) -> [String] {
        let scalars: [Unicode.Scalar] = text.unicodeScalars.map { WrittenNumbers.isDash($0) ? "-" : $0 }
        return scalars.split { $0 != "-" && !("0"..."9").contains($0) }
            .map { $0.split(separator: "-").map { String(String.UnicodeScalarView($0.drop { $0 == "0" })) } }
            .filter { !$0.isEmpty }.map { $0.joined(separator: "-") }
    }

    private var provision: Provision? { article?.parts?.first { $0.number == part } }

    func has(_ flaw: Flaw, on day: Day?) -> Bool {
        switch (flaw, source) {
        case (.misdated, .misdated), (.notInForce, .misdated), (.formerCode, .former): return true
        case (.notInForce, .former(_, let isInForce)): return !isInForce
        case (.unlistedFormer, .former(let isListed, _)): return !isListed
        case (.unlisted, .present): return article == nil
        default: break
        }
        guard let article else { return flaw == .unknownArticle }
        switch flaw {
        case .unknownArticle, .unlisted, .unlistedFormer, .formerCode, .misdated: return false
        case .notInForce: return day.map { !article.isValid(on: $0) || $0 > provision?.to ?? $0 } ?? false
        case .noPart: return part == nil && article.parts?.isEmpty == false
        case .unknownPart: return part.map { !mayHave(part: $0, article) } ?? false
        }
    }

    private func mayHave(part: String, _ article: Code) -> Bool {
        // Many programs write part 1 for an article without parts.
        if let parts = article.parts { return parts.isEmpty ? part == "1" : provision != nil }
        guard let count = article.attribute("part_count").first.flatMap({ Int($0) }) else { return true }
        // Excluded parts keep their numbers and are not counted, so the last number can be greater than the count.
        return part.split(separator: "-").first.flatMap { Int($0) }.map { $0 >= 1 && $0 <= 2 * count } ?? false
    }

    /// Returns the words of an attribute for each provision that the citation can mean. A citation without a known part
    /// can mean every part, and one without a point every point. An unknown article has no provisions.
    package func readings(of name: String) -> [[String]] {
        guard let article else { return [] }
        let own = article.attribute(name)
        let parts = provision.map { [$0] } ?? article.parts?.filter { $0.to == nil } ?? []
        guard !parts.isEmpty else { return [own] }
        return parts.flatMap { part -> [[String]] in
            let words = part.attribute(name) ?? own
            let cited = part.points.filter { points.isEmpty || points.contains($0.number) }
            let ofPoints = cited.map { $0.attribute(name) ?? words }
            return points.isEmpty || cited.isEmpty ? [words] + ofPoints : ofPoints
        }
    }
}

/// Words that follow from the articles of a card, such as its severity.
package struct CitedFact: Hashable, Sendable {
    enum Choice: Hashable, Sendable {
        /// The word that comes last in `order`. There is none if another reading of a citation would give another word.
        case greatest(order: [String])
        /// The words that every reading of some citation has. A correction removes such a word once no reading has it
        /// in the attribute `allowed`.
        case certain(allowed: String)
        /// The words that any reading has, or `none` if there are no such words.
        case possible(none: String?)
    }

    var path: CitationPath
    var attribute: String
    var choice: Choice

    /// The set with the articles.
    package var field: FieldNumber { path.set }

    package func words(from values: Values, in edition: Edition, ignoresDates: Bool = false) -> [String] {
        let readings = path.citations(in: values, of: edition, ignoresDates: ignoresDates).map {
            $0.readings(of: attribute)
        }
        switch choice {
        case .greatest(let order): return Self.greatest(of: readings, by: order).map { [$0] } ?? []
        case .certain:
            return Self.distinct(
                readings.flatMap { one in (one.first ?? []).filter { word in one.allSatisfy { $0.contains(word) } } })
        case .possible(let none):
            let words = Self.distinct(readings.flatMap { $0.joined() })
            return words.isEmpty && !readings.isEmpty ? none.map { [$0] } ?? [] : words
        }
    }

    /// True if a correction moves a card from the present Code to the former one.
    func changesCode(from old: Values, to new: Values, in edition: Edition) -> Bool {
        func count(_ values: Values) -> (former: Int, others: Int) {
            let all = path.citations(in: values, of: edition)
            let former = all.count { $0.has(.formerCode, on: nil) }
            return (former, all.count - former)
        }
        let (before, after) = (count(old), count(new))
        return after.former > before.former && after.others < before.others
    }

    /// True if the articles of a card still allow a word that earlier articles gave.
    func allows(_ word: String, by values: Values, in edition: Edition) -> Bool {
        guard case .certain(let allowed) = choice else { return false }
        return path.citations(in: values, of: edition).map { $0.readings(of: allowed) }
            .contains { $0.isEmpty || $0.joined().contains(word) }
    }

    private static func greatest(of citations: [[[String]]], by order: [String]) -> String? {
        var (least, most) = (-1, -1)
        for readings in citations {
            let ranks = readings.compactMap { $0.first.flatMap(order.firstIndex) }
            let isKnown = !ranks.isEmpty && ranks.count == readings.count
            least = max(least, isKnown ? ranks.min() ?? -1 : -1)
            most = max(most, isKnown ? ranks.max() ?? -1 : order.count - 1)
        }
        return least == most && least >= 0 ? order[least] : nil
    }

    private static func distinct(_ words: [String]) -> [String] {
        words.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}

/// A condition over the articles of a card.
package enum CitationTest: Hashable, Sendable {
    /// Any citation has the flaw. Only `notInForce` needs the day.
    case flaw(CitationPath, Citation.Flaw, on: Operand?)
    /// The articles give one of these words.
    case gives(CitedFact, [String])
    /// The articles give a word that the field lacks.
    case lacks(FieldNumber, CitedFact)

    /// The set with the articles.
    package var field: FieldNumber {
        switch self {
        case .flaw(let path, _, _): path.set
        case .gives(let fact, _), .lacks(_, let fact): fact.field
        }
    }

    /// The fields that the test reads.
    var fields: [FieldNumber] {
        switch self {
        case .flaw(_, _, let on): [field] + (on?.fields ?? [])
        case .gives: [field]
        case .lacks(let other, _): [field, other]
        }
    }

    func holds(over values: Values, in context: ConditionContext) -> Bool {
        switch self {
        case .flaw(let path, let flaw, let on):
            let day = on?.day(over: values, in: context)
            return path.citations(in: values, of: context.edition).contains { $0.has(flaw, on: day) }
        case .gives(let fact, let words):
            return fact.words(from: values, in: context.edition).contains(where: words.contains)
        case .lacks(let field, let fact):
            return fact.words(from: values, in: context.edition).contains { word in
                !values[field].contains { $0.value == .text(word) }
            }
        }
    }
}
