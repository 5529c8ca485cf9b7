/// A part of an article, or a point of a part. Its attributes replace those of the article or part that contains it.
package struct Provision: Hashable, Sendable {
    package var number: String
    package var attributes: [Code.Attribute]
    package var dated: [DatedAttributes]
    /// The first day in force.
    package var from: Day?
    /// The last day in force.
    package var to: Day?
    /// The points of a part that differ from it.
    package var points: [Provision]

    /// Returns nil if the provision leaves the attribute to the article or part that contains it.
    package func attribute(_ name: String) -> [String]? {
        attributes.first { $0.name == name }?.words
    }

    fileprivate func attribute(_ name: String, on day: Day) -> [String]? {
        dated.words(name, on: day) ?? attribute(name)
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
        let sanctionDays = days.sanctionDays(in: values)
        return offences(in: values, of: edition).compactMap { element in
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
            (citation.source, citation.days) = (source, sanctionDays)
            return citation
        }
    }
}

extension CitationPath {
    /// Returns the elements that name an offence. Beside them, the article on attempts has no severity of its own.
    fileprivate func offences(in values: Values, of edition: Edition) -> ArraySlice<FieldValue> {
        let all = values[set]
        guard all.count > 1, let attempts = edition.offences?.articles.attempts else { return all }
        let others = all.filter { element in
            guard case .group(let members) = element.value else { return true }
            return !members.contains { member in member.field == code && attempts.contains { member.value == .text($0) }
            }
        }
        return others.isEmpty ? all : others[...]
    }

    /// Returns the smallest of the articles' lower limits, or the sum of their upper limits. Returns nil if an article
    /// has no such limit.
    func limit(_ name: String, _ aggregation: Aggregation, in values: Values, of edition: Edition) -> Int64? {
        var found: Int64?
        for citation in citations(in: values, of: edition) {
            guard let limit = aggregation == .least ? citation.lowerLimit(name) : citation.upperLimit(name) else {
                return nil
            }
            found = found.map { aggregation == .least ? min($0, limit) : $0 &+ limit } ?? limit
        }
        return found
    }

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

extension CardKind {
    /// Returns each element of a card's articles with its citation.
    package func citations(in values: Values, of edition: Edition) -> [(element: Value, citation: Citation)] {
        guard let path = citationPath else { return [] }
        return path.offences(in: values, of: edition).map { element in
            let alone = Values(values.all.filter { $0.field != path.set } + [element])
            let unknown = Citation(article: nil, part: nil, point: nil)
            return (element.value, path.citations(in: alone, of: edition).first ?? unknown)
        }
    }
}

/// An article with part and point, as a card cites it.
package struct Citation: Sendable {
    /// A way in which a citation disagrees with the list of articles.
    package enum Flaw: String, Hashable, Sendable {
        /// Nothing follows from the article: it is unlisted, misdated, or listed only with a title.
        case unknownArticle = "unknown_article"
        /// The list has the article, and says that its text is unknown.
        case unknownText = "unknown_text"
        /// The list lacks this number of the present Code.
        case unlisted
        case unlistedFormer = "unlisted_former"
        case formerCode = "former_code"
        /// The card cites the present Code, and its dates do not confirm that Code.
        case misdated
        /// The article or the part has ended before a day, or the article began after the act.
        case notInForce = "not_in_force"
        case noPart = "no_part"
        /// The article had no such part on the day of the act.
        case unknownPart = "unknown_part"
    }

    fileprivate enum Source: Equatable {
        case present
        case former(isListed: Bool, isInForce: Bool)
        case misdated
    }

    fileprivate var source = Source.present
    fileprivate var days = SanctionDays()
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

    private var isTextUnknown: Bool { article?.attribute("text") == ["unknown"] }

    private func beginsAfterAct(_ from: Day?) -> Bool { from.map { $0 > days.latest } ?? false }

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
        case .unlisted, .unlistedFormer, .formerCode, .misdated: return false
        case .unknownArticle, .unknownText: return isTextUnknown
        case .notInForce:
            return beginsAfterAct(article.from)
                || day.map { $0 > article.to ?? $0 || $0 > provision?.to ?? $0 } ?? false
        case .noPart: return part == nil && article.parts?.isEmpty == false
        case .unknownPart: return part.map { !mayHave(part: $0, article) } ?? false
        }
    }

    private func mayHave(part: String, _ article: Code) -> Bool {
        // Many programs write part 1 for an article without parts.
        if let parts = article.parts {
            return parts.isEmpty ? part == "1" : provision.map { !beginsAfterAct($0.from) } ?? false
        }
        let counts = article.dated.words("part_count", on: days.latest) ?? article.attribute("part_count")
        guard let count = counts.first.flatMap({ Int($0) }) else { return true }
        // Excluded parts keep their numbers and are not counted, so the last number can be greater than the count.
        return part.split(separator: "-").first.flatMap { Int($0) }.map { $0 >= 1 && $0 - count <= count } ?? false
    }

    /// Returns the words of an attribute for each provision that the citation can mean. A citation without a known part
    /// can mean every part, and one without a point every point. An unknown article has no provisions. A dated
    /// attribute gives each value that can apply.
    package func readings(of name: String) -> [[String]] {
        readings(of: name, on: days.earliest) + amendments(after: days.earliest).flatMap { readings(of: name, on: $0) }
    }

    /// The provisions and their order are the same for every day.
    private func readings(of name: String, on day: Day) -> [[String]] {
        guard let article else { return [] }
        // A provision sets no sanction for an act from before its first day.
        func applies(_ from: Day?) -> Bool { !beginsAfterAct(from) || !DatedAttributes.names.contains(name) }
        let own = article.dated.words(name, on: day) ?? article.attribute(name)
        guard applies(article.from), applies(provision?.from) else { return [] }
        let parts = provision.map { [$0] } ?? article.parts?.filter { $0.to == nil && applies($0.from) } ?? []
        guard !parts.isEmpty else { return own.isEmpty && isTextUnknown ? [] : [own] }
        return parts.flatMap { part -> [[String]] in
            let words = part.attribute(name, on: day) ?? own
            let cited = part.points.filter { (points.isEmpty || points.contains($0.number)) && applies($0.from) }
            let ofPoints = cited.map { $0.attribute(name, on: day) ?? words }
            return points.isEmpty || cited.isEmpty ? [words] + ofPoints : ofPoints
        }
    }

    private func amendments(after act: Day) -> [Day] {
        guard let article, article.hasDatedValues else { return [] }
        return article.amendmentDays.filter { act < $0 && $0 <= days.judged }
    }

    /// Returns a number for each provision: that of the day of the act, combined with those of all later amendments.
    private func numbers(
        of name: String, since act: Day, reading number: (String) -> Int64?, milder: (Int64?, Int64?) -> Int64?
    ) -> [Int64?] {
        func read(on day: Day) -> [Int64?] { readings(of: name, on: day).map { $0.first.flatMap(number) } }
        return amendments(after: act).reduce(read(on: act)) { zip($0, read(on: $1)).map(milder) }
    }

    /// Returns each provision's mildest position in `order` since the act. It is nil if that of the act is unknown.
    fileprivate func ranks(of name: String, in order: [String], isLatestAct: Bool) -> [Int64?] {
        numbers(
            of: name, since: isLatestAct ? days.latest : days.earliest,
            reading: { order.firstIndex(of: $0).map(Int64.init) },
            milder: { known, later in known.map { min($0, later ?? $0) } })
    }

    /// Returns every position in `order` that the offence can have; nil if the list does not tell.
    ///
    /// - Parameter judged: a day after the decision, to apply the milder laws up to that day.
    package func possibleRanks(of name: String, in order: [String], judged: Day? = nil) -> Set<Int>? {
        var citation = self
        citation.days.judged = max(days.judged, judged ?? days.judged)
        let ranks = [false, true].flatMap { citation.ranks(of: name, in: order, isLatestAct: $0) }
        return ranks.isEmpty || ranks.contains(nil) ? nil : Set(ranks.compactMap { $0.map(Int.init) })
    }

    /// An unknown limit can be the milder one, so it removes the lower limit.
    fileprivate func lowerLimit(_ name: String) -> Int64? {
        let limits = numbers(of: name, since: days.earliest, reading: { Int64($0) }) { known, later in
            known.flatMap { known in later.map { min(known, $0) } }
        }
        return limits.contains(nil) ? nil : limits.compactMap(\.self).min()
    }

    /// Each known upper limit since the act binds, whatever the other laws say.
    fileprivate func upperLimit(_ name: String) -> Int64? {
        let limits = numbers(of: name, since: days.latest, reading: { Int64($0) }) {
            [$0, $1].compactMap(\.self).min()
        }
        return limits.contains(nil) ? nil : limits.compactMap(\.self).max()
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

    /// The fields on which the words depend: the articles, and the days that choose among dated values.
    package var inputs: [FieldNumber] { [field] + (DatedAttributes.names.contains(attribute) ? path.days.fields : []) }

    /// - Parameter isLatestAct: true to assume the latest possible day of an act whose day is unknown. The earliest
    ///   one never gives a harsher word.
    package func words(from values: Values, in edition: Edition, ignoresDates: Bool = false, isLatestAct: Bool = false)
        -> [String]
    {
        let citations = path.citations(in: values, of: edition, ignoresDates: ignoresDates)
        switch choice {
        case .greatest(let order):
            let ranks = citations.map { $0.ranks(of: attribute, in: order, isLatestAct: isLatestAct) }
            return Self.greatest(of: ranks, by: order).map { [$0] } ?? []
        case .certain:
            let readings = citations.map { $0.readings(of: attribute) }
            return Self.distinct(
                readings.flatMap { one in (one.first ?? []).filter { word in one.allSatisfy { $0.contains(word) } } })
        case .possible(let none):
            let words = Self.distinct(citations.flatMap { $0.readings(of: attribute).joined() })
            return words.isEmpty && !citations.isEmpty ? none.map { [$0] } ?? [] : words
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

    private static func greatest(of citations: [[Int64?]], by order: [String]) -> String? {
        var (least, most) = (-1, -1)
        for readings in citations {
            let ranks = readings.compactMap { $0.map(Int.init) }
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
    /// The articles give a word that the field lacks, both for the earliest and for the latest possible day of the act.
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
            func lacks(isLatestAct: Bool) -> Bool {
                fact.words(from: values, in: context.edition, isLatestAct: isLatestAct).contains { word in
                    !values[field].contains { $0.value == .text(word) }
                }
            }
            return lacks(isLatestAct: false) && lacks(isLatestAct: true)
        }
    }
}
