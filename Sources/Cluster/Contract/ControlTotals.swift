/// Control totals that a sender declares for a batch: `documents=1000,persons=800,amount=125000.50`, or some of them
/// (V014).
package struct ControlTotals: Hashable, Sendable {
    package var documents: Int?
    package var persons: Int?
    /// Amount in hundredths.
    package var amount: Int64?

    init() {}

    /// Returns nil if the text contains no total, a total twice, or an invalid number.
    package init?(_ text: String) {
        guard let totals = try? ControlTotals(reading: text) else { return nil }
        self = totals
    }

    /// Returns the hundredths of a text such as `12`, `12.5` or `-12.50`.
    static func hundredths(_ text: String) -> Int64? {
        let isNegative = text.hasPrefix("-")
        let parts = text.dropFirst(isNegative ? 1 : 0).split(separator: ".", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), !parts[0].isEmpty, parts.allSatisfy({ $0.utf8.allSatisfy(isDigit) }),
            let whole = Int64(parts[0])
        else { return nil }
        let fraction = parts.count == 2 ? String(parts[1]) : "0"
        guard (1...2).contains(fraction.utf8.count),
            let rest = Int64(fraction.utf8.count == 1 ? fraction + "0" : fraction)
        else { return nil }
        let (scaled, overflow) = whole.multipliedReportingOverflow(by: 100)
        guard !overflow else { return nil }
        return isNegative ? -(scaled + rest) : scaled + rest
    }

    private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

    /// Returns a text such as `-12.50`.
    package static func text(hundredths: Int64) -> String {
        let rest = String(hundredths.magnitude % 100)
        return "\(hundredths < 0 ? "-" : "")\(hundredths.magnitude / 100).\(rest.count == 1 ? "0" : "")\(rest)"
    }
}

/// Last line of the answer to a counted stream: the counted totals, and the problem V014 if they differ from the
/// declared ones.
package struct BatchTotalsAnswer: ContractValue {
    package var documents: UInt64
    package var persons: UInt64
    /// Amount in hundredths. The JSON has a decimal number.
    package var amount: Int64
    /// Number of documents of this stream that the node has stored, including repeats.
    package var stored: UInt64
    package var problem: DocumentProblemAnswer?

    package init(documents: UInt64, persons: UInt64, amount: Int64, stored: UInt64) {
        self.documents = documents
        self.persons = persons
        self.amount = amount
        self.stored = stored
    }

    package init(json: JSONValue) throws(ContractError) {
        let fields = try JSONFields(json)
        documents = try fields.count("documents")
        persons = try fields.count("persons")
        amount = ControlTotals.hundredths(try fields.text("amount")) ?? 0
        stored = try fields.count("stored")
        problem = try fields.optionalValue("problem")
    }

    package var json: JSONValue {
        .members([
            "documents": .count(documents), "persons": .count(persons),
            "amount": .string(ControlTotals.text(hundredths: amount)), "stored": .count(stored),
            "problem": problem?.json ?? .null,
        ])
    }

    /// Returns a text such as `documents: 10 declared, 9 counted` for each total that differs.
    package func differences(from control: ControlTotals) -> [String] {
        var found: [String] = []
        if let declared = control.documents, UInt64(declared) != documents {
            found.append("documents: \(declared) declared, \(documents) counted")
        }
        if let declared = control.persons, UInt64(declared) != persons {
            found.append("persons: \(declared) declared, \(persons) counted")
        }
        if let declared = control.amount, declared != amount {
            let texts = (ControlTotals.text(hundredths: declared), ControlTotals.text(hundredths: amount))
            found.append("amount: \(texts.0) declared, \(texts.1) counted")
        }
        return found
    }
}
