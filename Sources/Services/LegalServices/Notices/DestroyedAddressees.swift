import Synchronization

/// Addressees of the notices about destructions. No data lead to these persons any more, so the leader keeps name and
/// number in memory until the delivery is confirmed. They are stored nowhere, and a later leader does not know them.
package final class DestroyedAddressees: Sendable {
    private let known = Mutex<[UInt32: Addressees]>([:])

    package init() {}

    /// Returns the addressees of a matter; nobody if they are not known.
    func addressees(of matter: UInt32) -> Addressees { known.withLock { $0[matter] ?? Addressees() } }

    /// Keeps the addressees. Call this after the destruction is committed.
    func keep(_ addressees: Addressees, of matter: UInt32) { known.withLock { $0[matter] = addressees } }

    func forget(_ matter: UInt32) { known.withLock { $0[matter] = nil } }
}
