import Records
import Storage
import Wire

/// Packs the downlink items that releases before 4 have stored.
extension DownlinkPacking {
    func begin() throws {
        let long = try connection.statement("SELECT territory FROM downlink_end WHERE last >= ? ORDER BY territory")
        long.bind(Int64(2 * Self.span))
        while try long.next() { try apply.deferredTasks.put(off: .packing, on: 1, long.text(0)) }
    }

    /// Packs one span, and schedules the next one. A span can have thousands of cards, and many at once would delay the
    /// registrations behind the proposal.
    func pack(former span: Int64, of territory: String) throws {
        let span = DownlinkPosition(span)
        guard try span < apply.downlinks.end(of: territory) / Self.span else { return }
        try pack(span, of: territory)
        try apply.deferredTasks.put(off: .packing, on: Int64(span) + 1, territory)
    }
}
