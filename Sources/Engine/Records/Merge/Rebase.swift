/// The new addresses of entries that were moved from a diverged log (design, "Lost data"). References to these entries
/// are rewritten; all others stay.
///
/// An entry names only dots that its author saw. So after the move it replaces no more than before. A value that
/// arrived from elsewhere in the meantime becomes a discrepancy.
package struct Rebase: Hashable, Sendable {
    /// New addresses by old addresses, for all entries that were quarantined together.
    package var places: [LogAddress: LogAddress]

    package init(places: [LogAddress: LogAddress]) {
        self.places = places
    }

    package func moved(_ writes: [Write]) -> [Write] {
        writes.map { write in
            var write = write
            // The dots of a write are ascending. A new author can change their order.
            write.replaces = write.replaces.map { dot in
                places[dot.at].map { Dot(at: $0, place: dot.place) } ?? dot
            }.sorted()
            return write
        }
    }
}
