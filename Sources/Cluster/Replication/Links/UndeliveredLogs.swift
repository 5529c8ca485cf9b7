import CentreState
import NodeBase
import Records
package import Roles
package import Storage
import Uplink

/// Evidence that a replaced or closed node has entries that the centre lacks. `RefusedLogs` stores the gaps.
extension CentreNode {
    /// Notes the last entry that a node has shown in a hello or a bundle.
    nonisolated func noteShown(_ last: EntryIndex, by seat: CentreSeat) throws(StorageError) {
        guard let delivered = try store.lastDelivered(ofReplaced: seat), delivered < last else { return }
        refusedLogs.noteUndelivered(seat.author, first: delivered + 1)
    }

    /// Notes a hello, unless it comes from another node than that of its seat.
    nonisolated func note(_ hello: Hello, of peer: CentrePeer) throws(StorageError) {
        guard let seat = try store.seat(of: AuthorNumber(hello.author)), seat.territory == peer.territory,
            seat.name == peer.name, seat.key == nil || seat.key == peer.key
        else { return }
        try noteShown(hello.last, by: seat)
    }

    /// Returns all seats with the last entry that each node has reported to this member (`told`).
    package nonisolated func reportedSeats() throws(StorageError) -> [CentreSeat] { log.completed(try store.seats()) }

    /// Opens a gap for each known loss, and for each replaced node whose last report showed a backlog. Ends the gaps
    /// that are filled.
    ///
    /// - Parameter backlog: returns the entries that a node has reported and not sent.
    package nonisolated func updateUndeliveredLogs(backlog: (CentreSeat) -> UInt64) throws(StorageError) {
        var seats: [(seat: CentreSeat, delivered: EntryIndex?)] = []
        for seat in try reportedSeats() { seats.append((seat, try store.lastDelivered(ofReplaced: seat))) }
        // The losses are read last and stored first, so that an adoption never ends one gap before it opens the other.
        refusedLogs.setLosses(in: try store.territoriesWithLostEntries())
        for (seat, delivered) in seats {
            refusedLogs.endUndelivered(seat.author, delivered: delivered)
            // An adoption moves no control entry, so it can end before the reported index.
            guard delivered == seat.frontier, backlog(seat) > 0 else { continue }
            refusedLogs.noteUndelivered(seat.author, first: seat.frontier + 1)
        }
    }
}
