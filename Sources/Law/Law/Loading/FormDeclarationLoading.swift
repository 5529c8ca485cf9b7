extension Form.Official {
    /// Reads the member `official`. A form that lacks one of the named sections must not claim them.
    init(_ cell: Cell, among known: [FormSection]) throws(CatalogueDefect) {
        var sections: [String] = []
        for part in try cell.elements("sections") {
            let code = try part.text()
            guard known.contains(where: { $0.code == code }) else {
                throw part.unresolved("the form has no section \(code)")
            }
            sections.append(code)
        }
        let total = Int(clamping: try cell.required("of").integer())
        guard !sections.isEmpty, sections.count <= total else {
            throw cell.defect("at least one section is expected, and not more than the report has tables")
        }
        self.init(act: try cell.labels("act"), names: try cell.labels("names"), sections: sections, total: total)
    }
}
