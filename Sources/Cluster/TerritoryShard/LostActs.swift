import Records
import Storage
import Uplink
import Wire

/// Acts about personal data that the centre has lost. The node keeps them for its report to the recovered centre, which
/// otherwise would show destroyed data again.
///
/// They are rows of `decisions` under author 0, because an older program must still be able to read the shard. They
/// have no effect here.
enum LostActs {
    /// Address after the last one of author 0.
    static let end: Int64 = 1 << 40
    private static let author = AuthorNumber(0)

    /// Keeps the acts after an entry of the centre's log, in place of those of an earlier loss. Call this before the
    /// received decisions are deleted.
    static func keep(after last: LogAddress, _ connection: Connection) throws {
        let forget = try connection.statement("DELETE FROM decisions WHERE at < ?")
        try forget.run(end)
        let select = try connection.statement("SELECT at, bytes FROM decisions WHERE at > ? ORDER BY at")
        select.bind(last.packed)
        var lost: [(at: LogAddress, bytes: [UInt8])] = []
        while try select.next() {
            let bytes = select.bytes(1)
            guard case .control(.decision(let decision))? = (try? EntryCodec.decode(bytes))?.body,
                case .personal = decision.matter
            else { continue }
            lost.append((LogAddress(packed: select.integer(0)), bytes))
        }
        let insert = try connection.statement("INSERT INTO decisions(at, bytes, refused) VALUES(?, ?, 'lost')")
        for (at, bytes) in lost {
            try insert.run(LogAddress(author: author, index: at.index).packed, bytes)
        }
    }

    /// Returns the acts as items of a report, divided into messages, in the order in which the centre made them.
    static func messages(_ connection: Connection) throws -> [[[UInt8]]] {
        let select = try connection.statement("SELECT at, bytes FROM decisions WHERE at < ? ORDER BY at")
        select.bind(end)
        var messages: [[[UInt8]]] = []
        var size = UplinkLimits.toldBytes
        while try select.next() {
            let at = LogAddress(author: .centre, index: LogAddress(packed: select.integer(0)).index)
            let entry = ForeignEntry(at: at, bytes: select.bytes(1), nonceSalt: 0, granted: [])
            let item = DownlinkItem.entry(entry).encoded()
            if size >= UplinkLimits.toldBytes || messages.last?.count == UplinkLimits.downlinkItems {
                messages.append([])
                size = 0
            }
            messages[messages.count - 1].append(item)
            size += item.count
        }
        return messages
    }
}
