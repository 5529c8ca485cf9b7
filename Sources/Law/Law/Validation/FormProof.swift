extension EditionValidator {
    /// Applies rule V901: a figure needs a unit and a period. The unit must be in the code list `unit` or in
    /// `Indicator.derivedUnits`; the period is that of the form. A new edition must pass before any of its forms is
    /// counted.
    func units(of edition: Edition) -> [CatalogueDefect] {
        let known = Set(edition.codeList("unit")?.codes.map(\.code) ?? []).union(Indicator.derivedUnits)
        return edition.forms.flatMap(\.indicators).filter { !known.contains($0.unit) }.map { indicator in
            CatalogueDefect(
                file: "forms.json", place: line(of: "\"code\":\"\(indicator.code)\"", in: "forms.json"),
                reason: "V901: \(indicator.code) counts in \(indicator.unit.isEmpty ? "no unit" : indicator.unit)",
                remedy:
                    "give a unit of the code list `unit`, or one of \(Indicator.derivedUnits.joined(separator: ", "))"
            )
        }
    }

    /// Finds forms that are kept from the public without a law. Figures of state bodies are open to everybody unless a
    /// law restricts them (Law 217, Art. 4(2)3, 14).
    func restrictions(in edition: Edition) -> [CatalogueDefect] {
        let list = edition.codeList(EditionLoader.indicatorList)
        return edition.forms.filter { form in
            let audience = form.indicators.first.flatMap { list?.code($0.code) }?.attribute("audience") ?? []
            return !audience.isEmpty && !audience.contains("PUBLIC") && (form.restrictingLaw ?? "").isEmpty
        }.map { form in
            CatalogueDefect(
                file: "forms.json", place: line(of: "\"key\":\"\(form.key)\"", in: "forms.json"),
                reason: "\(form.key) is kept from the public, and no law is named",
                remedy: "name the law and its article in `restricted_by`, or leave `audience` out")
        }
    }
}
