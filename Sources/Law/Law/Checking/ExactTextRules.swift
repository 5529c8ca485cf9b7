extension DocumentCheck {
    /// D006: the number of an identity document has lost the zeros at its front. Spreadsheets drop them. Or the number
    /// of a case has no digit: all cards with `б/н` would be of one case, and its end would clear everybody in it.
    ///
    /// D007: a name or number contains characters that look like others, or has an unusual number of digits. The text
    /// is stored as written.
    func exactTexts(_ values: Values, _ problems: inout [Problem]) {
        for (field, path, isNumber) in plan.exactTexts {
            for case .text(let text) in values[field].lazy.map(\.value) where Self.hasLookAlikes(text, isNumber) {
                warn(text, path, &problems)
            }
        }
        for (field, path) in plan.caseNumbers {
            for case .text(let text) in field.values(in: values) where !WrittenNumbers.isNumber(text) {
                refuse(text, path, as: .noNumber, &problems)
            }
        }
        for number in plan.countedNumbers {
            guard let text = values.text(number.field.number), text.utf8.allSatisfy({ $0 &- 48 <= 9 }),
                let code = values.text(number.code).flatMap(edition.codeLists[number.list].code),
                let digits = code.attribute(number.attribute).first.flatMap({ Int($0) }), text.utf8.count != digits
            else { continue }
            guard number.mayBeginWithZero, text.utf8.count < digits else {
                warn(text, number.field.path, &problems)
                continue
            }
            refuse(text, number.field.path, as: .lostZeros(digits: digits), &problems)
        }
    }

    private func refuse(_ text: String, _ path: String, as damage: Damage, _ problems: inout [Problem]) {
        let value = RefusedValue(seen: text, form: .text(limit: 0, .number), doubt: .damage(damage))
        let found = DocumentReader.BrokenRule(code: "D006", path: path, value: value)
        problems.append(edition.problem(found, on: documentDay))
    }

    private func warn(_ text: String, _ path: String, _ problems: inout [Problem]) {
        var problem = edition.problem("D007", path: path, severity: .warning)
        let message = problem.message
        problem.message = Labels { message[$0] + ": «" + text + "»" }
        problems.append(problem)
    }

    /// Returns true if the text contains unusual blanks or letters of an old Kazakh font. In numbers, unusual dashes
    /// and a mix of alphabets count, too. Names that mix alphabets are reported by V107.
    private static func hasLookAlikes(_ text: String, _ isNumber: Bool) -> Bool {
        // ASCII has none of these characters.
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return false }
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x20...0x7E: continue
            case 0x2010...0x2015, 0x2212: if isNumber { return true }
            case 0x400...0x52F: if OldKazakhFonts.mayHaveDrawn(scalar) { return true }
            default: if Blanks.isBlank(scalar) { return true }
            }
        }
        return isNumber && LookAlikes.isMixed(text.unicodeScalars)
    }
}
