package import Records
import Roles

/// Facts about a territory's seat that only this node of the centre knows: the passes it issued, the acknowledged
/// downlink position, and the last index that the territory's node has reported.
package struct OwnSeat: Hashable, Sendable {
    var author: AuthorNumber
    var pass: [UInt8]
    var previousPass: [UInt8]
    var passUsed: Bool
    var downlinkPosition: DownlinkPosition
    var reportedIndex: EntryIndex

    /// Returns this value with positions no lower than the former ones, because an older report can arrive later.
    func following(_ former: OwnSeat?) -> OwnSeat {
        guard let former else { return self }
        var seat = self
        seat.downlinkPosition = max(downlinkPosition, former.downlinkPosition)
        seat.reportedIndex = max(reportedIndex, former.reportedIndex)
        return seat
    }

    /// Adds these values to the seat from the centre's store.
    func completing(_ seat: CentreSeat) -> CentreSeat {
        var seat = seat
        seat.pass = pass
        seat.previousPass = previousPass
        seat.passUsed = passUsed
        seat.downlinkTaken = downlinkPosition
        seat.told = reportedIndex
        return seat
    }
}

extension OwnSeat {
    init(_ seat: CentreSeat) {
        self.init(
            author: seat.author, pass: seat.pass, previousPass: seat.previousPass, passUsed: seat.passUsed,
            downlinkPosition: seat.downlinkTaken, reportedIndex: seat.told)
    }

    /// Creates a seat that accepts any pass in the territory's next hello, because another leader has issued passes
    /// since.
    package init(forgetting author: AuthorNumber) {
        self.init(
            author: author, pass: CentreSeat.unknownPass, previousPass: [], passUsed: true, downlinkPosition: 0,
            reportedIndex: 0)
    }
}

/// Byte format in the log: u32 author, u8 whether the pass was used, u64 taken, u64 told, then both passes, each after
/// its length (u8).
extension OwnSeat {
    func write(to bytes: inout [UInt8]) {
        bytes.put(author.number)
        bytes.append(passUsed ? 1 : 0)
        bytes.put(UInt64(downlinkPosition))
        bytes.put(UInt64(reportedIndex))
        for pass in [pass, previousPass] {
            bytes.append(UInt8(pass.count))
            bytes.append(contentsOf: pass)
        }
    }

    init?(_ rest: inout ByteCursor) {
        guard let author: UInt32 = rest.number(), let used: UInt8 = rest.number(),
            let downlinkPosition: UInt64 = rest.number(),
            let reportedIndex: UInt64 = rest.number(), let length: UInt8 = rest.number(),
            let pass = rest.part(Int(length)),
            let formerLength: UInt8 = rest.number(), let former = rest.part(Int(formerLength))
        else { return nil }
        self.author = AuthorNumber(author)
        passUsed = used != 0
        self.downlinkPosition = DownlinkPosition(downlinkPosition)
        self.reportedIndex = EntryIndex(reportedIndex)
        self.pass = Array(pass)
        previousPass = Array(former)
    }
}
