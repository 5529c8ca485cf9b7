/// Finds duplicates in lists whose names must be unique. The loader would silently use one of the two.
struct DuplicatesValidator {
    let loader: EditionLoader

    func defects() throws(CatalogueDefect) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        try look(in: loader.root("blocks.json").elements("blocks"), by: "name", &found)
        try look(in: loader.root("regions.json").elements("regions"), by: "code", &found)
        try look(in: loader.root("examples.json").elements("examples"), by: "form_code", &found)
        try look(in: loader.root("likeness.json").elements("features"), by: "name", &found)
        let lists = try loader.root("code_lists.json").elements("lists")
        try look(in: lists, by: "name", &found)
        for list in lists { try look(in: list.elements("codes"), by: "code", &found) }
        let forms = try loader.root("forms.json").elements("forms")
        try look(in: forms, by: "key", &found)
        for form in forms { try look(in: form.elements("indicators"), by: "code", &found) }
        try lookAtRows(of: loader.root("settlements.json").elements("settlements"), &found)
        try lookAtRows(of: loader.root("calendar.json").elements("days"), &found)
        return found
    }

    private func look(
        in cells: [Cell], by name: StaticString, _ found: inout [CatalogueDefect]
    ) throws(CatalogueDefect) {
        var seen: Set<String> = []
        for cell in cells {
            let name = try cell.required(name)
            if !seen.insert(name.written).inserted { found.append(Self.double(name)) }
        }
    }

    /// Looks for duplicates in the first column, which identifies a row.
    private func lookAtRows(of cells: [Cell], _ found: inout [CatalogueDefect]) throws(CatalogueDefect) {
        var seen: Set<String> = []
        for cell in cells {
            guard let name = try cell.elements().first else { continue }
            if !seen.insert(name.written).inserted { found.append(Self.double(name)) }
        }
    }

    private static func double(_ name: Cell) -> CatalogueDefect {
        CatalogueDefect(
            file: name.file.name, place: name.place, reason: "\(name.written) occurs twice",
            remedy: "keep one of the two")
    }
}
