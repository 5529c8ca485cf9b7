/// Finds entries of `term_starts` that have no effect. The loader skips them, so a deadline would run from another day.
struct TermStartValidator {
    let loader: EditionLoader
    let edition: Edition
    let base: Catalogue

    func defects() throws(CatalogueDefect) -> [CatalogueDefect] {
        var found: [CatalogueDefect] = []
        for (code, list) in try loader.root("envelope.json").member("term_starts")?.members() ?? [] {
            // An edition can inherit the entry of a card or field that it no longer has.
            let formers = base.editions.compactMap { $0.kind(code) }
            let inherited = formers.flatMap { kind in kind.termStarts.compactMap { kind.field($0)?.path } }
            guard let kind = edition.kind(code) else {
                let reason = "term_starts names the unknown card \(code)"
                if formers.isEmpty { found.append(defect(at: list, reason, code, among: edition.kinds.map(\.code))) }
                continue
            }
            let dates = kind.fields.filter { $0.placement == .clear && ($0.type == .day || $0.type == .time) }
            let paths = dates.map(\.path)
            for cell in try list.elements() {
                let path = try cell.text()
                guard !paths.contains(path), !inherited.contains(path) else { continue }
                found.append(defect(at: cell, "\(path) is no unencrypted date of \(code)", path, among: paths))
            }
        }
        return found
    }

    private func defect(at cell: Cell, _ reason: String, _ name: String, among known: [String]) -> CatalogueDefect {
        var defect = cell.defect(reason)
        let meant = NearestName.find(for: name, among: Set(known)).map { "did you mean \($0)?" }
        defect.remedy = meant ?? "write one of \(known.sorted().joined(separator: ", "))"
        return defect
    }
}
