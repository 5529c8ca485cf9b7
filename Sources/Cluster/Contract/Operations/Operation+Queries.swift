/// Operations that count and list cards by their facts.
extension Operation {
    package static let runQuery = Operation(
        "runQuery",
        .post(
            "/v1/query", .centre, .reads,
            "Count cards by their facts. With local, a territory counts its own. Audited.",
            traits: [.isLong, .isCountedByFollowers, .hasLocalMode],
            query: [
                labelLanguage, .optional("basis", "A legal basis, for the audit log."),
                .optional("purpose", "A purpose, for the audit log."),
            ], example: exampleQuery(by: ["territory", "month"]), answer: .one(QueryAnswer.self)))
    package static let listQueryCards = Operation(
        "listQueryCards",
        .post(
            "/v1/query/cards", .centre, .reads,
            "List the cards behind a query or behind a figure of a report. Audited.",
            traits: [.isLong, .skipsDamage, .isCountedByFollowers, .hasLocalMode],
            query: [
                labelLanguage, .optional("after", "The value of next in the previous page."), .limit,
                .flag("about", "add the values that describe each card and name nobody."), .basis, .purpose,
            ], example: exampleQuery(by: []), answer: .one(QueryCardsAnswer.self)))

    static let queries = [runQuery, listQueryCards]

    private static let labelLanguage = OperationRow.Parameter.optional(
        "language", "Language of labels and notes: en, kk or ru. Default: en.")

    private static func exampleQuery(by groups: [String]) -> QueryRequest {
        var request = QueryRequest(kind: "KIND")
        (request.where, request.period, request.by) = (["articles.code=CC-188"], "2026", groups)
        return request
    }
}

/// Query over the cards of one kind. Each member is an option of `esep query`.
package struct QueryRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("QueryRequest", Self.self)
    package static let cellsMost = 10_000
    package static let conditionsMost = 32
    package static let groupsMost = 3
    package static let links = ["case", "person"]
    package static let orders = ["group", "value", "rate", "change", "percent"]

    /// Card kind, or a report form if `indicator` is given.
    package var kind: String
    /// True to count the cards of the territory whose node receives the request, without the centre.
    @OptionalMember package var local = false
    /// Texts of `QueryCondition`.
    @OptionalMember package var `where`: [String] = []
    @OptionalMember package var period: String? = nil
    /// Date that must lie in the period. Default: the accounting date.
    @OptionalMember package var date: String? = nil
    @OptionalMember package var with: [String] = []
    @OptionalMember package var without: [String] = []
    /// Key of the link, from `links`. Default: the link that forms use between the two kinds.
    @OptionalMember package var link: String? = nil
    @OptionalMember package var by: [String] = []
    @OptionalMember package var sum: String? = nil
    @OptionalMember package var persons = false
    @OptionalMember package var compare: String? = nil
    @OptionalMember package var rate = false
    @OptionalMember package var share = false
    @OptionalMember package var sort: String? = nil
    @OptionalMember package var ascending = false
    @OptionalMember package var top: UInt64? = nil
    /// Figure of a form whose cards are listed, and a part of it, such as `severity=GRAVE`.
    @OptionalMember package var indicator: String? = nil
    @OptionalMember package var cut: String? = nil

    package init(kind: String) { self.kind = kind }

    /// First member that only the centre can evaluate; nil if the query can be local.
    package var nationalMember: String? {
        let members = [
            ("persons", persons), ("with", !with.isEmpty), ("without", !without.isEmpty), ("link", link != nil),
            ("indicator", indicator != nil), ("cut", cut != nil),
        ]
        return members.first { $0.1 }?.0
    }

    /// The request without the members that only shape a count.
    package var selection: QueryRequest {
        var plain = QueryRequest(kind: kind)
        (plain.where, plain.period, plain.date, plain.link) = (self.where, period, date, link)
        (plain.with, plain.without, plain.indicator, plain.cut) = (with, without, indicator, cut)
        plain.local = local
        return plain
    }

    /// Returns the request for the cards behind a row of the result.
    package func cards(of row: QueryAnswer.Row, isCompared: Bool = false) -> QueryRequest {
        var request = selection
        let codes = isCompared && !row.comparedCodes.isEmpty ? row.comparedCodes : row.codes
        request.where += zip(by, codes).map { QueryCondition($0, is: $1).text }
        if isCompared { request.period = compare }
        return request
    }
}

/// Condition of a query, such as `marks=MINOR,GROUP` or `started<2025-12-28`.
package struct QueryCondition: Hashable, Sendable {
    package static let signs = ["=", "!=", "<", "<=", ">", ">="]

    package var field: String
    package var sign: String
    /// Alternatives with commas between them. A backslash makes the next character part of a value.
    package var value: String

    package init(_ field: String, is code: String) {
        (self.field, sign) = (field, "=")
        value = code.map { $0 == "," || $0 == "\\" ? "\\\($0)" : "\($0)" }.joined()
    }

    package init?(_ text: String) {
        let name = text.prefix { !"=!<>".contains($0) }
        let rest = text.dropFirst(name.count)
        guard let sign = Self.signs.last(where: { rest.hasPrefix($0) }) else { return nil }
        (field, self.sign, value) = (Self.bare(name), sign, Self.bare(rest.dropFirst(sign.count)))
    }

    package var text: String { field + sign + value }

    package var values: [String] {
        var (values, isEscaped) = ([""], false)
        for character in value {
            if isEscaped || (character != "," && character != "\\") { values[values.count - 1].append(character) }
            if !isEscaped, character == "," { values.append("") }
            isEscaped = !isEscaped && character == "\\"
        }
        return values.map { Self.bare($0[...]) }
    }

    private static func bare(_ text: Substring) -> String {
        String(text.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }
}
