import Law

/// Decides what a cell gives to a field, for each pair of their types. A pair without a rule is a refusal.
enum CellRule {
    /// The types of fields that differ in the cells that they take.
    enum Target: Hashable, Sendable {
        /// Surnames, given names and patronymics.
        case name
        /// Other texts, codes, references, and numbers that identify something.
        case text
        case quantity(places: Int)
        case day, moment, flag

        /// - Parameter field: nil for a column that the card does not have. The node refuses such a column.
        init(_ field: Field?) {
            switch field?.type {
            case .text:
                switch field?.role {
                case .surname, .name, .patronymic, .previousSurname, .previousName, .previousPatronymic: self = .name
                default: self = .text
                }
            case .code, .iin, .bin, .settlement, .reference, .group, nil: self = .text
            case .integer: self = .quantity(places: 0)
            case .decimal(let scale): self = .quantity(places: Int(scale))
            case .day: self = .day
            case .time: self = .moment
            case .flag: self = .flag
            }
        }
    }

    /// Returns the text that `Law` reads by the type of the field.
    ///
    /// - Parameter currency: returns the code of the currency that the card gives to a sum.
    static func text(of cell: SheetCell, for target: Target, currency: () -> String? = { nil }) throws(CellFault)
        -> String
    {
        switch (cell.content, target) {
        case (.text, _): return cell.text

        case (.number, .name), (.formattedNumber, .name): throw .numberForName
        // `Law` reads `1` as a flag and `20261202` as a day. It refuses a count of days, and names that day.
        case (.number, _): return cell.text
        case (.formattedNumber(let shown), .quantity(let places)):
            guard let number = ShownNumber(cell.text, shown: shown), let text = number.quantity(places: places) else {
                throw .otherValue
            }
            if let shown = number.currency, let stated = currency(), shown != stated { throw .otherCurrency(stated) }
            return text
        case (.formattedNumber(let shown), _):
            guard let text = ShownNumber(cell.text, shown: shown)?.text else { throw .otherValue }
            return text

        case (.day, .day), (.moment, .day), (.moment, .moment): return cell.text
        case (.day, .moment): throw .noClock
        case (.partOfDate, .day), (.partOfDate, .moment), (.clock, .day), (.clock, .moment): throw .incompleteDate
        case (.numberAsDate, .day), (.numberAsDate, .moment): throw .numberAsDate
        case (.day, _), (.moment, _), (.partOfDate, _), (.clock, _), (.numberAsDate, _): throw .dateForOther

        case (.flag, .flag): return cell.text
        case (.flag, _): throw .flagForOther

        case (.struck, _): throw .struck
        case (.error, _): throw .error
        case (.uncalculated, _): throw .uncalculated
        case (.unreadable, _): throw .unreadable
        }
    }
}
