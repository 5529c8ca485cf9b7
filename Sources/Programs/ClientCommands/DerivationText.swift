import Client
import Contract

/// Note under an answer while the centre derives the accounts again, as after a raise of its level.
package enum DerivationText {
    /// - Parameter percent: part of the work that is done; nil if none is left.
    package static func note(_ percent: UInt64?) -> String {
        percent.map {
            "\nThe centre derives the accounts again by its present rules: \($0) % is done. "
                + "Until the end, entries can be missing or out of date."
        } ?? ""
    }

    /// - Parameter unread: number of records that the centre cannot read; nil if there are none.
    static func note(unread: UInt64?) -> String {
        unread.map {
            "\nINCOMPLETE: the centre cannot read \($0) records, so entries can be missing or out of date. "
                + "`esep node status` there names them."
        } ?? ""
    }
}
