import Consensus
import Storage
import Synchronization
import Vault
import Wire

/// Stores the keys that other members of the centre send. It needs no store, so a member under repair uses it, too.
final class KeyImport: Sendable {
    private typealias Erased = CentreKeys.Erased

    private struct State {
        /// Parts of a keyring copy whose last part has not arrived.
        var parts: [KeyringCopy] = []
        /// Result of `missingBefore`, after the first call.
        var missingBefore: LogIndex?
    }

    /// Name of the log index up to which the sender of a copy had deleted keys.
    static let asOf = "keys as of"
    /// Name of the item that holds a part's number and the total number of parts.
    static let part = "part"

    private let keyring: Keyring
    private let state = Mutex(State())

    init(keyring: Keyring) { self.keyring = keyring }

    /// Returns the whole copy after its last part; nil before, and if a part is missing. The node then asks again.
    func gathered(_ copy: KeyringCopy) -> KeyringCopy? {
        guard let note = copy.secrets.first(where: { $0.name == Self.part }) else { return copy }
        let (place, count) = (Erased(bytes: note.bytes).number, Erased(bytes: note.bytes).index.number)
        var own = copy
        own.secrets.removeAll { $0.name == Self.part }
        return state.withLock { state in
            if place == 0 { state.parts = [] }
            guard place == UInt64(state.parts.count) else {
                state.parts = []
                return nil
            }
            state.parts.append(own)
            guard place + 1 == count else { return nil }
            defer { state.parts = [] }
            return KeyringCopy(joining: state.parts)
        }
    }

    /// Stores a whole copy durably, and returns the authors that have new keys.
    func merge(_ received: KeyringCopy) throws(StorageError) -> [UInt32] {
        var copy = received
        copy.secrets.removeAll { $0.name == Self.asOf }
        let asOf = received.secrets.first { $0.name == Self.asOf }.map { Erased(bytes: $0.bytes).index } ?? 0
        // Record the index first: an interruption must not leave key trees stored without it.
        if try lacksTree(of: copy) { try noteReceived(asOf: asOf) }
        return try keyring.merge(copy)
    }

    /// Returns true if a copy has the tree of an author whose tree is missing here.
    private func lacksTree(of copy: KeyringCopy) throws(StorageError) -> Bool {
        guard !copy.nodes.isEmpty else { return false }
        return !Set(copy.nodes.map(\.author)).isSubset(of: try keyring.authors())
    }

    private func noteReceived(asOf index: LogIndex) throws(StorageError) {
        guard index > (try missingBefore()) else { return }
        try keyring.store(Erased(index: index).bytes, name: Self.asOf)
        state.withLock { $0.missingBefore = index }
    }

    /// Log index before which this node cannot decrypt all data that the entries there describe. It must not apply
    /// them, because its rows would differ from those of the others, and needs a Raft snapshot instead.
    func missingBefore() throws(StorageError) -> LogIndex {
        if let known = state.withLock({ $0.missingBefore }) { return known }
        let index = try storedIndex(Self.asOf)
        state.withLock { $0.missingBefore = index }
        return index
    }

    /// Lowest index after which this node can apply the log again: it has also deleted keys of earlier entries itself.
    func firstReplayable() throws(StorageError) -> LogIndex {
        max(try missingBefore(), try storedIndex(Erased.name))
    }

    private func storedIndex(_ name: String) throws(StorageError) -> LogIndex {
        try keyring.secret(name).map { Erased(bytes: $0).index } ?? 0
    }
}
