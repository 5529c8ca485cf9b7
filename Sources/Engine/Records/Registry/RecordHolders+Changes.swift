/// Changes of a record's holders. The caller stores them.
extension RecordHolders {
    /// Changes of one record when a closed office passes on its records.
    package struct Handover: Hashable, Sendable {
        /// Dots by which the closed office held the record, in ascending order.
        package var releases: [LogAddress]
        /// Territory that holds the record from now on. Nil if there is no heir, or if the heir holds the record
        /// already.
        package var newHolder: String?
    }

    /// Returns what changes when a closed office passes this record on, or nil if the office does not hold the record.
    ///
    /// - Parameter heir: the territory that receives the record. Empty if there is none.
    package func handover(from closed: String, to heir: String) -> Handover? {
        let releases = holders.filter { $0.territory == closed }.map(\.dot)
        if releases.isEmpty { return nil }
        return Handover(releases: releases, newHolder: heir.isEmpty || territories.contains(heir) ? nil : heir)
    }

    /// Adds the holders of another record that this record names, and returns the new ones. A territory keeps the dot
    /// by which it holds the other record. If an order has released this dot here, the territory stays released.
    package mutating func join(_ other: RecordHolders, where isReachable: (String) -> Bool) -> [Holder] {
        var joined: [Holder] = []
        for holder in other.holders where isReachable(holder.territory) && !territories.contains(holder.territory) {
            add(holder.territory, dot: holder.dot)
            if territories.contains(holder.territory) { joined.append(holder) }
        }
        return joined
    }
}
