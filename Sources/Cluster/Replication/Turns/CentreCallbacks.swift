package import Consensus
package import Records
package import Roles
package import Storage
package import Uplink

/// Calls from the event loop of `CentreNode` into the rest of the node. Each call runs on the thread of the event loop
/// and returns at once. Only `plant` runs on the applier's thread; its effect is durable when it returns.
package struct CentreCallbacks: Sendable {
    /// Name for the error of a closure. The compiler does not count such an error as a use of its import.
    package typealias Failure = StorageError

    var send: @Sendable (RaftMessage) -> Void
    var refused: @Sendable (ReplicaID, String) -> Void
    var copyNeeded: @Sendable (ReplicaID) -> Void
    /// Installs the complete snapshot in the node's directory in place of the store, as the write describes.
    var install: @Sendable (LogWrite) -> Void
    /// Derives and stores the keys of an author that was just seated.
    var plant: @Sendable (AuthorNumber) throws(Failure) -> Void
    /// Assigns a new seat to the node of a territory and gives the answer to the role.
    var reseat: @Sendable (Session, CentrePeer, Reseat) -> Void
    /// Adds the keys to the logs that are marked with `hasKeys`.
    var addKeys: @Sendable ([TerritoryLog]) -> [TerritoryLog]
    /// Returns the checkpoint of the store. Runs outside the event loop.
    var checkpoint: @Sendable () throws(Failure) -> [UInt8]
    var became: @Sendable (Replica.RoleStatus) -> Void
    /// Called once this leader's start entry is applied. From then on, every centre node can decrypt what this one
    /// encrypts.
    var opened: @Sendable () -> Void

    package init(
        send: @escaping @Sendable (RaftMessage) -> Void, refused: @escaping @Sendable (ReplicaID, String) -> Void,
        copyNeeded: @escaping @Sendable (ReplicaID) -> Void, install: @escaping @Sendable (LogWrite) -> Void,
        plant: @escaping @Sendable (AuthorNumber) throws(Failure) -> Void,
        reseat: @escaping @Sendable (Session, CentrePeer, Reseat) -> Void,
        addKeys: @escaping @Sendable ([TerritoryLog]) -> [TerritoryLog],
        checkpoint: @escaping @Sendable () throws(Failure) -> [UInt8],
        became: @escaping @Sendable (Replica.RoleStatus) -> Void, opened: @escaping @Sendable () -> Void
    ) {
        self.send = send
        self.refused = refused
        self.copyNeeded = copyNeeded
        self.install = install
        self.plant = plant
        self.reseat = reseat
        self.addKeys = addKeys
        self.checkpoint = checkpoint
        self.became = became
        self.opened = opened
    }
}
