package import Records

/// The numbers of a record that the centre has transferred to a territory. Sent after the record's entries.
package struct TransferredRecord: Hashable, Sendable {
    package var opening: LogAddress
    /// Territory that opened the record, and the number of the seat that did so.
    package var territory: String
    package var seat: UInt32
    package var kind: String
    package var provisional: Serial
    package var confirmed: Serial

    package init(
        opening: LogAddress, territory: String, seat: UInt32, kind: String, provisional: Serial, confirmed: Serial
    ) {
        self.opening = opening
        self.territory = territory
        self.seat = seat
        self.kind = kind
        self.provisional = provisional
        self.confirmed = confirmed
    }
}

extension TransferredRecord: WireMessage {
    static var blank: TransferredRecord {
        TransferredRecord(
            opening: LogAddress(packed: 0), territory: "", seat: 0, kind: "", provisional: Serial(year: 0, serial: 0),
            confirmed: Serial(year: 0, serial: 0))
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.address(1, &opening)
        try coder.value(3, &territory, "territory")
        try coder.value(4, &seat, "seat")
        try coder.value(5, &kind, "kind")
        try coder.serial(6, &provisional)
        try coder.serial(8, &confirmed)
    }
}
