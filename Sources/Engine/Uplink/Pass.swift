/// Passes of one author, as the centre stores them (design, "Link").
///
/// 1. At each accepted hello, the centre draws a new pass and stores it before the welcome leaves.
/// 2. A hello with the latest pass is accepted. A hello with the one before is accepted only while the latest is
///    unused, because the welcome with the latest may have been lost.
/// 3. The latest pass counts as used after the next message, because the territory stores the pass before it sends one.
///    Questions and reports of received numbers do not count: the territory can send them before the welcome arrives.
/// 4. Any other pass comes from a second copy of the directory, which is refused.
package struct PassRecord: Hashable, Sendable {
    package var current: [UInt8]
    /// Pass of the hello at which the current one was drawn; empty at the first hello.
    package var previous: [UInt8]
    package var isCurrentUsed: Bool

    package init(current: [UInt8], previous: [UInt8], isCurrentUsed: Bool) {
        self.current = current
        self.previous = previous
        self.isCurrentUsed = isCurrentUsed
    }

    /// Returns the record after an accepted hello with the pass `shown`, for which the pass `drawn` was drawn. Nil if
    /// the hello must be refused.
    package static func admit(_ record: PassRecord?, shown: [UInt8], drawn: [UInt8]) -> PassRecord? {
        precondition(drawn.count == UplinkLimits.passBytes, "a pass has \(UplinkLimits.passBytes) bytes")
        guard let record else {
            return shown.isEmpty ? PassRecord(current: drawn, previous: [], isCurrentUsed: false) : nil
        }
        let isKnown = shown == record.current || (shown == record.previous && !record.isCurrentUsed)
        return isKnown ? PassRecord(current: drawn, previous: shown, isCurrentUsed: false) : nil
    }
}
