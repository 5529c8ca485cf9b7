package import Law

/// Request for a report: form, period, and optional limits to one figure or one territory.
package struct ReportQuestion: Hashable, Sendable {
    /// The form's key: `1-M`.
    package var form: String
    /// A period, a span of several (`2025-12..2026-11`), or a list (`2025-11M,2026-11M`).
    package var period: String
    /// Code of the only wanted figure; nil for all.
    package var indicator: String?
    /// Code of the only wanted territory; nil for all.
    package var territory: String?
    /// True if the report must fail while a territory may still hold documents of the period.
    package var whenComplete: Bool = false
    /// True if the figures are to be placed. All sections of the form are then counted.
    package var isToPlace: Bool = false
    /// Note for the placing. Territories named here need not be complete.
    package var note: String = ""
    /// Language of names and labels.
    package var language: Language = .en
    /// Code of a section to count, too; nil for none.
    package var section: String?
    /// True for figures that leave the body (`PublicRule`).
    package var isPublic = false
    /// True if several periods need their breakdowns, too. A single period always has them.
    package var hasCuts = false
}
