/// Session tokens (*passes*) of one author, which the centre stores to detect cloned data directories (design, "Link").
///
/// 1. At each accepted hello, the centre generates a new token and stores it before the welcome is sent.
/// 2. A hello with the latest token is accepted. A hello with the one before is accepted only while the latest is
///    unused, because the welcome with the latest may have been lost.
/// 3. The latest token counts as used after the next message, because the territory stores the token before it sends
///    one. Queries and reports of received numbers do not count: the territory can send them before the welcome
///    arrives.
/// 4. Any other token comes from a second copy of the directory, which is refused.
package struct SessionTokenRecord: Hashable, Sendable {
    package var current: [UInt8]
    /// Token in the hello for which the current token was issued; empty at the first hello.
    package var previous: [UInt8]
    package var isCurrentUsed: Bool

    package init(current: [UInt8], previous: [UInt8], isCurrentUsed: Bool) {
        self.current = current
        self.previous = previous
        self.isCurrentUsed = isCurrentUsed
    }

    /// Returns the record after accepting a hello that presents the token `shown`; `drawn` is the new token. Nil if the
    /// hello must be refused.
    package static func admit(_ record: SessionTokenRecord?, shown: [UInt8], drawn: [UInt8]) -> SessionTokenRecord? {
        precondition(
            drawn.count == UplinkLimits.sessionTokenBytes, "a pass has \(UplinkLimits.sessionTokenBytes) bytes")
        guard let record else {
            return shown.isEmpty ? SessionTokenRecord(current: drawn, previous: [], isCurrentUsed: false) : nil
        }
        let isKnown = shown == record.current || (shown == record.previous && !record.isCurrentUsed)
        return isKnown ? SessionTokenRecord(current: drawn, previous: shown, isCurrentUsed: false) : nil
    }
}
