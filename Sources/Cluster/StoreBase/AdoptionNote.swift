package import Records

/// Result of `esep node adopt` that the centre must learn. The node appends it to its log as an audit log entry, which
/// arrives by connection or bundle.
package struct AdoptionNote: Hashable, Sendable {
    /// The raw value is the action in the audit log.
    package enum Kind: String, Sendable {
        /// Damage has destroyed entries that the centre may lack.
        case lost = "entries.lost"
        /// The node has moved all readable entries of the other directory into its log.
        case adopted = "entries.adopted"
    }

    /// Action of the centre's entry that gives up the lost entries of a territory. Its position is an author there.
    package static let givenUpAction = "entries.given-up"

    package var kind: Kind
    /// Last entry concerned; nil if the entries have no known address in a log of the centre.
    package var last: LogAddress?

    package init(_ kind: Kind, last: LogAddress?) {
        self.kind = kind
        self.last = last
    }

    /// Returns nil for the action of any other audit log entry.
    package init?(action: String, position: UInt64) {
        guard let kind = Kind(rawValue: action) else { return nil }
        let packed = Int64(exactly: position) ?? 0
        self.init(kind, last: packed > 0 ? LogAddress(packed: packed) : nil)
    }

    package var position: UInt64 { UInt64(last?.packed ?? 0) }
}
