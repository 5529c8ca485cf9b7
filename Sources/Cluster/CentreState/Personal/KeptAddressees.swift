import Records
import Storage

/// Audit entries that keep the addressees of a destruction's notice until its delivery. Their `position` is the number
/// of the matter. Each has a key of its own, like every block.
package enum KeptAddressees {
    package static let (keeping, dropping) = ("outbox.addressees.keep", "outbox.addressees.drop")

    /// Returns the matter whose addressees an entry drops; nil for any other entry.
    static func dropped(by access: AccessEntry) -> UInt32? {
        access.action == dropping ? UInt32(clamping: access.position) : nil
    }
}

extension PersonalDataErasure {
    /// Orders the deletion of the keys of a matter's addressees.
    func dropAddressees(of matter: UInt32) throws {
        let kept = try connection.rows(
            "SELECT at FROM journal WHERE \(CentreOutbox.isMessage) AND +action = ? ORDER BY at", KeptAddressees.keeping
        ) { LogAddress(packed: $0.integer(0)) }
        for at in kept where at.author == .centre {
            guard case .access(let access) = try apply.reading.entry(at).body, access.position == UInt64(matter)
            else { continue }
            // The matter's own keys can be gone for weeks, so its progress must not count these.
            try eraseNotes(ofLook: at, Erasure(matter: 0, index: apply.index))
        }
    }
}
