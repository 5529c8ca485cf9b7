package import Law
import Records

extension WrittenNumbers {
    /// Returns the number of a record as the program prints it. People also type it with blanks, `№`, small letters or
    /// letters of another keyboard. Any other text stays as it is.
    package static func record(_ text: String) -> String {
        func isNumber(_ text: String) -> Bool { ConfirmedNumber(text) != nil || ProvisionalNumber(text) != nil }
        if isNumber(text) { return text }
        let printed = printed(text)
        return isNumber(printed) ? printed : text
    }
}
