/// A card kind that a sender must submit: `CT-1` every month, `RF-1/quarter` every quarter.
package struct OwedKind: Hashable, Sendable {
    package var kind: String
    package var isQuarterly: Bool

    private static let quarterly = "/quarter"

    /// Reads an element of `SenderDuty.kinds`.
    package init(_ text: String) {
        isQuarterly = text.hasSuffix(Self.quarterly)
        kind = isQuarterly ? String(text.dropLast(Self.quarterly.count)) : text
    }
}
