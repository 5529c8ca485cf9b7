import Law

extension ControlTotals {
    /// Reads totals in the spelling of people: `documents=5, persons=0`, `amount=1 576 701,25`, or one total a line.
    ///
    /// - Throws: `ContractError` with the part that cannot be read.
    package init(reading text: String) throws(ContractError) {
        var parts: [(name: String, value: String)] = []
        let pieces = text.split(separator: "=", omittingEmptySubsequences: false).map { Blanks.trimmed(String($0)) }
        guard pieces.count > 1 else { throw ContractError("«\(text)» contains no total.") }
        // Each piece except the first and the last is a value followed by the next name.
        for place in 1..<pieces.count {
            let before = pieces[place - 1]
            let name = String(before.reversed().prefix { $0.isLetter || $0 == "_" }.reversed())
            var value = pieces[place]
            if place < pieces.count - 1 { value = String(value.reversed().drop { $0.isLetter }.reversed()) }
            parts.append((name, Self.plain(value)))
            guard place > 1 || before == name else { throw ContractError("«\(before)» is not the name of a total.") }
        }
        self.init()
        for (name, value) in parts {
            guard try take(name, value) else {
                throw ContractError("\(name)=\(value) is not a valid total, or is given twice.")
            }
        }
    }

    /// Removes the separator after a value.
    private static func plain(_ value: String) -> String {
        Blanks.trimmed(String(value.reversed().drop { ",;".contains($0) || $0.isWhitespace }.reversed()))
    }

    private mutating func take(_ name: String, _ value: String) throws(ContractError) -> Bool {
        let number: String?
        do throws(Spelling.Doubt) {
            number = try Spelling.number(value)
        } catch {
            throw ContractError("\(name)=\(value): «\(value)», \(error.reason.en).")
        }
        guard let number else { return false }
        switch name.lowercased() {
        case "documents" where documents == nil: documents = Int(number).flatMap { $0 >= 0 ? $0 : nil }
        case "persons" where persons == nil: persons = Int(number).flatMap { $0 >= 0 ? $0 : nil }
        case "amount" where amount == nil: amount = Self.hundredths(number)
        default: return false
        }
        return switch name.lowercased() {
        case "documents": documents != nil
        case "persons": persons != nil
        default: amount != nil
        }
    }

    /// Totals in the spelling that nodes of all releases can read.
    package var text: String {
        [
            documents.map { "documents=\($0)" }, persons.map { "persons=\($0)" },
            amount.map { "amount=\(Self.text(hundredths: $0))" },
        ].compactMap { $0 }.joined(separator: ",")
    }
}
