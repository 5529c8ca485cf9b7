import Client
import Contract

/// Note under an answer while the centre derives the accounts again, as after a raise of its level.
package enum DerivationText {
    /// - Parameter percent: part of the work that is done; nil if none is left.
    package static func note(_ percent: UInt64?) -> String {
        percent.map {
            "\nThe centre derives the registers again by its present rules: \($0) % is done. "
                + "Until the end, entries can be missing or out of date."
        } ?? ""
    }
}
