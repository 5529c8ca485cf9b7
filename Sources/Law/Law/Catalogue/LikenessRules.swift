/// Rules that find pairs of records which may describe one unnamed person. They are data of an edition.
///
/// Only open records of different kinds are compared. The result is a proposal to an official and changes nothing.
package struct LikenessRules: Hashable, Sendable {
    package enum Comparison: String, Hashable, Sendable, CaseIterable {
        /// Equal codes or numbers.
        case same
        /// Overlapping ranges. If the gap between them is at most the margin, the weight is halved.
        case range
        /// Two days. The weight falls with the distance and is zero from the margin on. A kind listed in `earlier` must
        /// not be later.
        case order
        /// Common words, as a share of the shorter text's words.
        case words
    }

    package struct Feature: Hashable, Sendable {
        package var name: String
        package var comparison: Comparison
        package var weight: Int32
        /// The margin, in the unit of the fields: years, centimetres or days.
        package var margin: Int32
        /// True if a contradiction in this feature excludes the pair.
        package var isVeto: Bool
        /// True for ages: the upper age in the earlier record grows by the years until the day of the later one. The
        /// days are those of the first feature with the comparison `order`.
        package var grows: Bool
        /// Codes that mean "unknown".
        package var unknown: Set<String>
        package var earlier: Set<String>
        /// The field of each card kind, or the two fields of a range.
        package var fields: [String: [FieldNumber]]
    }

    /// Account types whose open entries are compared.
    package var accounts: Set<String>
    package var features: [Feature]
    /// The lowest likeness, in hundredths, at which a pair is proposed.
    package var threshold: Int32
    /// The largest number of pairs proposed for one record.
    package var most: Int

    /// The finding about a proposed pair that no official has reviewed in time. Both records get it.
    package struct Review: Hashable, Sendable {
        package var rule: String
        package var severity: RuleSeverity
        /// The time for a review, in calendar days after the proposal. The finding appears on the day after.
        package var days: Int
        /// The path that the finding names on both cards.
        package var path: String
    }

    package var review: Review?

    /// The position of the feature with the days of the records.
    package var days: Int? { features.firstIndex { $0.comparison == .order } }

    /// Rules that compare nothing.
    package static let none = LikenessRules(accounts: [], features: [], threshold: 100, most: 0)

    /// Card kinds that are compared, in a fixed order.
    package var kinds: [String] { Set(features.flatMap(\.fields.keys)).sorted() }
}
