import Contract
import Law

/// Query in the URL of a page, so that it can be bookmarked. The parameters are the controls of `QueryForm`.
extension QueryRequest {
    init(address query: [String: String]) throws(ProblemAnswer) {
        let given = query.mapValues(\.trimmed).filter { !$0.value.isEmpty }
        func numbered(_ name: String) -> [String] { (1...Self.conditionsMost).compactMap { given[name + "\($0)"] } }
        self.init(kind: given["kind"] ?? "")
        for place in 1...2 * Self.conditionsMost {
            let (field, value) = (given["field\(place)"] ?? "", given["value\(place)"] ?? "")
            if !(field + value).isEmpty { self.where.append(field + (given["sign\(place)"] ?? "=") + value) }
        }
        (by, with, without) = (numbered("by"), numbered("with"), numbered("without"))
        (period, date, compare, sort) = (given["period"], given["date"], given["compare"], given["sort"])
        (indicator, cut, link, share) = (given["indicator"], given["cut"], given["link"], given["share"] != nil)
        (persons, rate, ascending) = (given["measure"] == "persons", given["rate"] != nil, given["ascending"] != nil)
        local = given["local"] ?? "false" != "false"
        if !persons { sum = given["measure"] }
        guard let text = given["top"] else { return }
        top = UInt64(text)
        if top == nil { throw .invalid("\(text) is not valid for \("top"). Nothing was counted.", field: "top") }
    }

    /// Without a kind in the URL, the query is about the first of the cards that registrars use daily.
    init(for visit: Visit) throws(ProblemAnswer) {
        try self.init(address: visit.query)
        let daily = visit.catalogue.edition(on: visit.today).presentation.daily[OfficerRole.registrar.rawValue]
        if kind.isEmpty { kind = daily?.first ?? "" }
    }

    /// Returns a figure as a link to the cards of this request, if it has cards and the role may list them.
    func linked(_ figure: Amount?, _ visit: Visit) -> HTML {
        guard let address = address(ofCardsBehind: figure, visit) else { return "\(visit.amount(figure))" }
        return "<a href=\"\(address)\">\(visit.amount(figure))</a>"
    }

    func address(ofCardsBehind figure: Amount?, _ visit: Visit) -> String? {
        guard figure?.unscaled ?? 0 != 0, visit.may(.listQueryCards) else { return nil }
        var query = ["kind": kind]
        (query["link"], query["local"]) = (link, local ? "true" : nil)
        (query["period"], query["date"], query["indicator"], query["cut"]) = (period, date, indicator, cut)
        for (place, condition) in zip(1..., self.where.compactMap { QueryCondition($0) }) {
            (query["field\(place)"], query["value\(place)"]) = (condition.field, condition.value)
            if condition.sign != "=" { query["sign\(place)"] = condition.sign }
        }
        for (place, kind) in zip(1..., with) { query["with\(place)"] = kind }
        for (place, kind) in zip(1..., without) { query["without\(place)"] = kind }
        return visit.link(ClerkWords.path(QueryCardsPage.address, query))
    }

    /// Makes the request for the cards behind a figure of a form.
    init(form: String, period: String, indicator: String, territory: String, cut: String? = nil) {
        self.init(kind: form)
        (self.period, self.indicator, self.cut) = (period, indicator, cut)
        if territory != "KZ" { self.where = [QueryCondition("territory", is: territory).text] }
    }
}
