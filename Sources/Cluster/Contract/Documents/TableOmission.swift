/// Kind of content that the import of a table skips. Nothing is registered until the user accepts each kind that the
/// file has. Titles above the header and the example of a template need no consent, because they cannot be cards.
package enum TableOmission: String, CaseIterable, Sendable {
    case hiddenRows = "hidden-rows"
    case hiddenColumns = "hidden-columns"
    /// Filled columns without a heading, or with one that names no field.
    case unknownColumns = "unknown-columns"
    /// Sheets that are hidden or have no header.
    case sheets
    /// Rows with totals, notes or signatures.
    case notes
}
