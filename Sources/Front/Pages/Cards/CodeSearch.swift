import Law

/// Finds the codes of a list that a clerk can mean by a word, and the numbers by which people know codes.
struct CodeSearch {
    let list: CodeList
    let day: Day

    /// Returns the code that a text means at every door of the node; nil for a part of a name.
    func code(for typed: String) -> Code? {
        list.code(typed) ?? list.code(list.numberPrefix + typed)
            ?? list.position(reading: typed, on: day).map { list.codes[$0] }
    }

    /// Returns the codes to choose from: one for an exact text, else all whose names have its words.
    func codes(for typed: String) -> [Code] {
        if let code = code(for: typed) { return [code] }
        return typed.count > 1 ? list.codes(matching: typed, on: day) : []
    }

    /// Returns the only code whose number or name a wrong text nearly has.
    func code(near typed: String) -> Code? {
        let found = list.codes.filter { code in
            let names = [short(code.code)] + Language.allCases.map { code.labels[$0] }
            return code.isValid(on: day) && names.contains { LookAlikes.areNear(typed, $0) }
        }
        return found.count == 1 ? found[0] : nil
    }

    /// Returns the code without the letters that all codes of the list begin with: the number of an article.
    func short(_ code: String) -> String { list.short(code) }

    /// Returns the text for a control: a short code for a full one, and any other text unchanged.
    func shown(_ typed: String) -> String { list.code(typed).map { short($0.code) } ?? typed }

    /// True if people know the codes by their numbers, such as articles of a law.
    var isNumbered: Bool { !list.numberPrefix.isEmpty }
}
