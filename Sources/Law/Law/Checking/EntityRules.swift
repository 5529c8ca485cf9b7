extension DocumentCheck {
    /// V112: the fifth digit of a BIN is not 4 to 6 (a warning). A BIN with other defects was refused when the value
    /// was read.
    func businessNumbers(_ values: Values, _ problems: inout [Problem]) {
        for (field, path) in plan.businessNumbers {
            guard let member = field.member else {
                if let number = values.text(field.field) { businessNumber(number, path, &problems) }
                continue
            }
            for element in values[field.field] {
                guard case .group(let members) = element.value else { continue }
                for case .text(let number) in members.lazy.filter({ $0.field == member }).map(\.value) {
                    businessNumber(number, path, &problems)
                }
            }
        }
    }

    private func businessNumber(_ number: String, _ path: String, _ problems: inout [Problem]) {
        guard !Identification.hasKnownKind(bin: number) else { return }
        problems.append(edition.problem("V112", path: path, severity: .warning))
    }
}
