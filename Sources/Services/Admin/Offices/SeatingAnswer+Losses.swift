import Contract
package import Records
import Roles

extension SeatingAnswer {
    /// Largest number of moved entries that an answer lists.
    package static let movedLimit = 1_000

    /// Adds moved entries, missing entries and open discrepancies to the sentence, and what the operator should do
    /// next.
    package mutating func addLosses() {
        if movedCount > 0 { sentence += " \(movedCount) entries that only the old log had were moved to the new one." }
        if missing > 0 {
            sentence += """
                 At least \(missing) entries that the former node had reported are missing, at the territory and at \
                the centre.
                """
            next = "Ask the senders of those days to submit again every document that has no number at the centre."
        }
        if !discrepancies.isEmpty {
            sentence += " \(discrepancies.count) records now have discrepancies."
            next = (next.isEmpty ? "" : next + " ") + "Resolve the discrepancies: `esep discrepancy list`."
        }
    }
}

extension SeatingAnswer {
    /// Answer of a node whose seat or office an act has closed.
    ///
    /// - Parameter unconfirmed: entries of its log that the centre has not confirmed to it.
    package init(_ closure: SeatClosure, unconfirmed: UInt64) {
        switch closure {
        case .body(let territory, let act, let successor):
            let order = act.dropLast(closure.ending?.rawValue.count ?? 0)
            self.init(state: "closed", sentence: "\(territory) was closed by \(String(order)).")
            next = "Stop the node." + (successor.isEmpty ? "" : " \(successor) holds its records.")
            if closure.ending == nil, unconfirmed > 0 {
                state = "closing"
                self.next = """
                    Keep the node running, or carry a bundle to the centre: `esep bundle export`. If the centre \
                    refuses the connection, repeat `esep territory retire` there.
                    """
            } else if closure.ending == nil {
                self.next = """
                    Stop the node when `esep territory list` at the centre shows it as closed. Without a connection, \
                    carry one more bundle there.
                    """
            } else if closure.ending == .abandoned, unconfirmed > 0 {
                self.next = "An order has abandoned these entries. Register their cards again at another office."
            }
        case .node(let territory, let act):
            self.init(state: "closed", sentence: "\(territory) goes on with another node by \(act).")
            next = """
                Stop the node. If it has entries that the centre lacks, bring its directory to the new node, and run \
                `esep node adopt DIR` there.
                """
        }
        guard unconfirmed > 0, closure.ending != .drained else { return }
        self.sentence += " The centre has not confirmed \(unconfirmed) entries of this node."
        if state == "closing" { waiting = unconfirmed } else { missing = unconfirmed }
    }

    /// The centre's answer about a node of a closed office; nil if nothing is outstanding.
    init?(closing seat: CentreSeat, backlog: UInt64?) {
        let known = backlog ?? seat.told - min(seat.told, seat.frontier)
        if seat.isClosing {
            self.init(
                state: "closing",
                sentence: """
                    \(seat.territory) is being closed, and the centre accepts the log of \(seat.name) until the node \
                    has acknowledged that. National results name the office as a gap.
                    """)
            waiting = known
            self.next = """
                Let the node connect, or exchange bundles with it. If it is lost for good, repeat \
                `esep territory retire` with --force-unsafe.
                """
        } else if SeatClosure(seat.closed)?.ending == .abandoned {
            self.init(state: "closed", sentence: "An order has abandoned the undelivered entries of \(seat.name).")
            missing = known
            self.next = "Register their cards again at another office."
            if known > 0 { self.sentence += " The centre has not confirmed \(known) entries of this node." }
            return
        } else if seat.officeClosure != nil, known > 0, SeatClosure(seat.closed)?.ending != .drained {
            self.init(state: "closed", sentence: "The log of \(seat.name) was closed before its end.")
            missing = known
            if seat.isCutOff { self.next = "To accept its entries again, repeat `esep territory retire`." }
        } else {
            return nil
        }
        if known > 0 { self.sentence += " \(seat.name) still has to send \(known) entries." }
    }
}

extension LogAddress {
    /// Address as `AUTHOR/INDEX`.
    package var text: String { "\(author.number)/\(index)" }
}
