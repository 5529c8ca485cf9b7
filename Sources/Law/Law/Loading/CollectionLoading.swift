/// Reads the file of electronic collections. An edition can lack it.
struct CollectionLoader {
    static let file = "collections.json"
    private static let periods: Set = ["Q1", "Q2", "Q3", "Q4", "H1", "H2", "year"]

    let forms: [Form]

    /// Reads the collections. A stored edition can have a defect in this file, so a defect refuses no edition.
    func collections(_ file: SourceFile?) -> ElectronicCollections {
        guard let file else { return .none }
        do throws(CatalogueDefect) {
            var recipients: [Code] = []
            for cell in try file.root.required("recipients").elements() {
                recipients.append(Code(code: try name(cell, "code"), labels: try cell.labels("labels")))
            }
            let known = Set(recipients.map(\.code))
            var list: [ElectronicCollection] = []
            for cell in try file.root.required("collections").elements() {
                let collection = try collection(cell, known)
                guard !list.contains(where: { $0.key == collection.key }) else {
                    throw cell.defect("there is another collection \(collection.key)")
                }
                list.append(collection)
            }
            return ElectronicCollections(list: list, recipients: recipients, defect: nil)
        } catch {
            return ElectronicCollections(list: [], recipients: [], defect: error)
        }
    }

    private func collection(_ cell: Cell, _ recipients: Set<String>) throws(CatalogueDefect) -> ElectronicCollection {
        func recipient(_ code: String, _ cell: Cell) throws(CatalogueDefect) -> String {
            guard recipients.contains(code) else { throw cell.unresolved("there is no recipient \(code)") }
            return code
        }
        var periods: [String] = []
        for period in try cell.required("periods").elements() {
            let text = try period.text()
            guard Self.periods.contains(text) else { throw period.defect("a period is Q1 to Q4, H1, H2 or year") }
            periods.append(text)
        }
        let due = try cell.required("due")
        guard (1...31).contains(try due.integer()) else { throw due.defect("a day from 1 to 31 is expected") }
        var copies: [String: Int] = [:]
        for (code, count) in try cell.required("copies").members() {
            copies[try recipient(code, count)] = Int(clamping: try count.integer())
        }
        var unclear: [ElectronicCollection.Unclear] = []
        for group in try cell.elements("unclear") {
            var among: [String] = []
            for code in try group.required("among").elements() { among.append(try recipient(code.text(), code)) }
            guard !among.isEmpty else { throw group.defect("at least one recipient is expected") }
            unclear.append(.init(among: among, copies: Int(clamping: try group.required("copies").integer())))
        }
        var sections: [ElectronicCollection.Section] = []
        for section in try cell.required("sections").elements() { sections.append(try self.section(section)) }
        return ElectronicCollection(
            key: try name(cell, "key"), labels: try cell.labels("labels"), periods: periods,
            dueDay: Int(try due.integer()), copies: copies, unclear: unclear, sections: sections)
    }

    /// Reads the form, and its figures as `[INDICATOR, BREAKDOWN, …]`.
    private func section(_ cell: Cell) throws(CatalogueDefect) -> ElectronicCollection.Section {
        let key = try cell.required("form")
        let name = try key.text()
        guard let form = forms.first(where: { $0.key == name }) else {
            throw key.unresolved("there is no form \(name)")
        }
        var figures: [ElectronicCollection.Figure] = []
        for row in try cell.required("figures").elements() {
            var words: [String] = []
            for word in try row.elements() { words.append(try word.text()) }
            guard let code = words.first, let indicator = form.indicators.first(where: { $0.code == code }) else {
                throw row.unresolved("the form \(name) has no indicator \(words.first ?? "")")
            }
            let known = Set(indicator.sources.flatMap(\.cuts).map(\.name))
            if let cut = words.dropFirst().first(where: { !known.contains($0) }) {
                throw row.unresolved("\(code) has no breakdown \(cut)")
            }
            figures.append(.init(indicator: code, cuts: Array(words.dropFirst())))
        }
        return .init(form: name, labels: try cell.labels("labels"), figures: figures)
    }

    /// Reads a name that can be a part of a file's name.
    private func name(_ cell: Cell, _ member: StaticString) throws(CatalogueDefect) -> String {
        let name = try cell.required(member)
        let text = try name.text()
        guard !text.isEmpty, text.utf8.allSatisfy({ (65...90).contains($0) || (48...57).contains($0) || $0 == 45 })
        else { throw name.defect("a name of capital Latin letters, digits and dashes is expected") }
        return text
    }
}
