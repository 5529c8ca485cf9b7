/// A day of the legal calendar: days since 1970-01-01 in UTC+5, the one offset of the country since 2024-03-01.
package struct Day: Hashable, Comparable, Sendable {
    package var number: Int32

    package init(_ number: Int32) {
        self.number = number
    }

    package static func < (left: Day, right: Day) -> Bool {
        left.number < right.number
    }
}

/// A typed value of a document's field, as the catalogue reads it.
///
/// Values compare by their bytes: texts that differ only in Unicode composition are different values. Swift's `String`
/// would call them equal and SQLite would not. So intake brings text to NFC.
package enum Value: Hashable, Sendable {
    /// A text, or a code of a code list.
    case text(String)
    case integer(Int64)
    /// `unscaled / 10^scale`: 12.50 is `(1250, 2)`.
    case decimal(unscaled: Int64, scale: UInt8)
    case day(Day)
    /// Milliseconds since 1970-01-01T00:00:00Z.
    case time(Int64)
    case flag(Bool)
    /// An element of a set whose elements have fields. Members are in ascending order of field numbers.
    case group([Member])
    /// The text `"unknown"`: the sender could not find out. Allowed where the catalogue says so
    /// (`Field.unknownAllowed`).
    case unknown

    package struct Member: Hashable, Sendable {
        package var field: FieldNumber
        package var value: Value

        package init(field: FieldNumber, value: Value) {
            self.field = field
            self.value = value
        }
    }
}

/// The number of a field within its card kind. It is the same in all editions and never reused.
package typealias FieldNumber = UInt16

/// A field with one of its values. A set is stored as several of these with the same field number.
package struct FieldValue: Hashable, Sendable {
    package var field: FieldNumber
    package var value: Value

    package init(field: FieldNumber, value: Value) {
        self.field = field
        self.value = value
    }
}
