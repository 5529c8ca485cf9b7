import Contract
import StoreBase
import TerritoryShard

extension UnreadableData {
    /// Warning of a node of the centre; nil if it can read everything.
    var centreWarning: String? {
        guard count > 0 else { return nil }
        return "Answers about persons are incomplete: \(count) records cannot be read, and no act has closed them "
            + "(\(list)). " + Self.remedy
    }

    fileprivate static let remedy = "See “Data that cannot be read” in the manual."
}

extension NodeStatusAnswer {
    mutating func add(atCentre unread: UnreadableData) {
        guard let warning = unread.centreWarning else { return }
        unreadRecords = UInt64(unread.count)
        warnings.append(warning)
    }

    /// - Parameter aside: entries that cannot be moved into the log.
    mutating func add(inShard unread: UnreadableData, aside: UnreadableData) {
        if unread.count > 0 {
            warnings.append(
                "Records are incomplete here: \(unread.count) entries cannot be read, and no act has closed them "
                    + "(\(unread.list)). " + UnreadableData.remedy)
        }
        if aside.count > 0 {
            warnings.append(
                "\(aside.count) entries of earlier logs cannot be read, so they stay in quarantine and the "
                    + "centre lacks them (\(aside.list)). " + UnreadableData.remedy)
        }
        if unread.count + aside.count > 0 { unreadRecords = UInt64(unread.count + aside.count) }
    }
}
