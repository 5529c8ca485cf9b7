import Records
import Storage
import Wire

/// Takes out of the downlinks what the territories have stored: the confirmed numbers, which the records have, too.
///
/// A span of 64 items becomes one row when the next span is complete, because a territory has usually stored them then.
/// A new seat and a restored node read the downlink again, and still get each item as it was.
struct DownlinkPacking: ApplyComponent {
    let apply: CentreApply

    /// Number of items that become one row. Spans are numbered from 1.
    static let span = DownlinkPosition(PackedItems.most)

    /// Packs the spans before those that are complete since the last call.
    func packNext() throws {
        let full = apply.downlinks.full
        apply.downlinks.full = []
        for (territory, span) in full where span > 1 { try pack(span - 1, of: territory) }
    }

    func pack(_ span: DownlinkPosition, of territory: String) throws {
        let select = try connection.statement(
            """
            SELECT position, bytes FROM downlink WHERE territory = ? AND position > ? AND position <= ? AND at IS NULL
            ORDER BY position
            """)
        select.bind(territory, Int64((span - 1) * Self.span), Int64(span * Self.span))
        var runs: [(last: Int64, items: [[UInt8]])] = []
        while try select.next() {
            let position = select.integer(0)
            if let last = runs.indices.last, runs[last].last + 1 == position {
                runs[last].items.append(select.bytes(1))
                runs[last].last = position
            } else {
                runs.append((position, [select.bytes(1)]))
            }
        }
        for run in runs where run.items.count > 1 {
            guard let packed = try PackedItems(run.items, numbers: apply.reading.numbers) else { continue }
            let delete = try connection.statement(
                "DELETE FROM downlink WHERE territory = ? AND position > ? AND position <= ?")
            try delete.run(territory, run.last - Int64(run.items.count), run.last)
            let insert = try statements[.insertDownlink]
            try insert.run(territory, run.last, packed.first.packed, packed.encoded())
        }
    }
}
