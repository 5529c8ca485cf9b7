extension HoldDeclaration {
    /// Reads the member `holds` of a rule or of one of its conditions.
    ///
    /// Returns nil if it is missing or malformed. A stored edition must load, so only `HoldValidator` refuses that.
    init?(of owner: Cell) {
        guard let cell = owner.member("holds") else { return nil }
        if cell.isArray, let elements = try? cell.elements() {
            let fields = elements.compactMap(HeldField.init)
            guard !fields.isEmpty, fields.count == elements.count else { return nil }
            self = .fields(fields)
            return
        }
        switch try? cell.text() {
        case "nothing": self = .nothing
        case "reference": self = .reference
        case "card": self = .card
        default: return nil
        }
    }

    /// Reads the declaration of a rule. A stored edition can say `contradicts` in place of `"holds":"reference"`.
    init?(ofRule rule: Cell) {
        let contradicts = rule.flag("contradicts")
        guard let declared = HoldDeclaration(of: rule) ?? (contradicts ? .reference : nil) else { return nil }
        self = declared
    }

    /// Reads the declaration of a condition or national test. Without one of its own, it has that of its rule.
    init(of condition: Cell, in rule: Cell) {
        self = HoldDeclaration(of: condition) ?? HoldDeclaration(ofRule: rule) ?? .nothing
    }
}

extension HeldField {
    /// Reads `PATH` or `[PATH, CODE…]`.
    fileprivate init?(_ cell: Cell) {
        guard let texts = try? cell.isArray ? NationLoader.texts(cell) : [cell.text()], let path = texts.first else {
            return nil
        }
        self.init(path: path, codes: cell.isArray ? Array(texts.dropFirst()) : nil)
    }
}
