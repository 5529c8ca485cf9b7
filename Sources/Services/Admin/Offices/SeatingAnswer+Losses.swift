import Contract
package import Records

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
    /// Answer of a node whose seat an act has closed. It never gets another one.
    package init(_ closure: SeatClosure) {
        switch closure {
        case .body(let territory, let act, let successor):
            self.init(state: "closed", sentence: "\(territory) was closed by \(act).")
            next = "Stop the node." + (successor.isEmpty ? "" : " \(successor) holds its records.")
        case .node(let territory, let act):
            self.init(state: "closed", sentence: "\(territory) goes on with another node by \(act).")
            next = """
                Stop the node. If it has entries that the centre lacks, bring its directory to the new node, and run \
                `esep node adopt DIR` there.
                """
        }
    }
}

extension LogAddress {
    /// Address as `AUTHOR/INDEX`.
    package var text: String { "\(author.number)/\(index)" }
}
