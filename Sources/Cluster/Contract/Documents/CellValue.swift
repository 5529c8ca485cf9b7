package import Law

extension JSONValue {
    /// Returns a JSON number or Boolean for text that JSON would write the same way. Any other text stays text: the
    /// node reads it by the type of the field, or answers which form it expects.
    package init(cell text: String, of field: Field?) {
        switch field?.type {
        case .integer, .settlement:
            if let integer = Int64(text), String(integer) == text {
                self = .integer(integer)
                return
            }
        case .flag where text == "true" || text == "false":
            self = .bool(text == "true")
            return
        default: break
        }
        self = .string(text)
    }
}
