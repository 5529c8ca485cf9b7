package import CentreState
package import Consensus
import Foundation
package import Logging
package import NodeBase
package import Records
import Roles
package import Storage
import Synchronization
package import Vault
package import Wire

/// Name in the keyring of the seed of a key tree whose author has no number yet. Two nodes can try one token, so the
/// name contains the hash of the token (or secret) and a number derived from the seed.
package struct SeedName: Hashable {
    static let mark = "seed "

    var tokenHash: [UInt8]
    /// Number derived from the seed. A stored seat can have 0.
    package var seed: UInt32

    package var text: String { Self.mark + Hex.encode(tokenHash) + (seed == 0 ? "" : " \(seed)") }

    /// Returns a number, never 0, that distinguishes the seeds of one token.
    package static func number(of seed: Secret) -> UInt32 {
        max(1, Digest.of(seed.bytes).bytes.prefix(4).reduce(0) { $0 << 8 | UInt32($1) })
    }

    package init(tokenHash: [UInt8], seed: UInt32) {
        self.tokenHash = tokenHash
        self.seed = seed
    }

    /// Names the seed that an entry of the centre needs. Returns nil for an entry that assigns no seat to a territory.
    init?(entry: [UInt8]) {
        switch (try? EntryCodec.decode(entry))?.body {
        case .control(.seated(let hash, _, "territory", _, _, let seed)),
            .control(.reseated(let hash, _, _, _, _, _, let seed)):
            self.init(tokenHash: hash, seed: seed)
        default: return nil
        }
    }
}

/// Keys that all members of the centre's group share:
///
/// - the key tree of each author, without destroyed keys,
/// - the CA's key, with which every leader can seat new nodes,
/// - the search key, because the store contains search tokens,
/// - the private keys of bundle epochs,
/// - officers' credentials, and requests that wait for a second officer.
///
/// A seed is on a quorum before the author gets a number (`spread`). A follower does not accept an entry that seats an
/// author while the seed is missing (`lacksSecret`). So every node that stores an entry can decrypt it. The same holds
/// for the other secrets that an entry names.
package final class CentreKeys: Sendable {
    let keyring: Keyring
    let opener: BlockOpener
    let store: CentreStore
    let logger: Logger
    let imports: KeyImport

    struct State {
        var next: UInt64 = 1
        /// Nodes that have stored the secret that was sent under each number.
        var storedBy: [UInt64: Set<ReplicaID>] = [:]
        /// Time of the last request for missing keys. Nil after an answer.
        var askedAt: ContinuousClock.Instant?
        /// Names of secrets that entries need and this node lacks.
        var needed: Set<String> = []
        /// Names in `needed` when their entries' sender was last asked for keys.
        var asked: Set<String> = []
        /// Names of secrets that the sender of such entries has deleted.
        var deleted: Set<String> = []
        /// For each officer's secret that no decision refers to, the time since which this has been so.
        var unnamedSince: [String: ContinuousClock.Instant] = [:]
    }

    let state = Mutex(State())
    /// Time limit for a quorum to store a secret. A request with a whole edition needs longer on a slow link.
    private static func patience(_ secret: [UInt8]) -> Duration { .seconds(5) + .milliseconds(secret.count / 256) }
    /// Time after which a secret without a decision is deleted. The decision that names a new secret follows within
    /// seconds, but a node applies it later if its disk is full or slow.
    private static let unnamedPatience = Duration.seconds(600)

    package init(keyring: Keyring, opener: BlockOpener, store: CentreStore, logger: Logger) {
        self.keyring = keyring
        self.opener = opener
        self.store = store
        self.logger = logger
        imports = KeyImport(keyring: keyring)
    }

    /// Returns the name of an epoch's private key in the keyring. The name contains the public key, because two leaders
    /// can draw different keys for the same epoch number.
    static func bundleName(_ epoch: BundleEpoch) -> String { bundleMark + Hex.encode(epoch.key) }
    private static let bundleMark = Keyring.bundlePrefix

    /// Returns the private key that decrypts bundles of this epoch, or nil if the epoch is closed.
    func bundleSecret(_ epoch: BundleEpoch) throws(StorageError) -> Secret? {
        try keyring.secret(Self.bundleName(epoch)).flatMap { Secret($0) }
    }

    /// Deletes the private keys of closed epochs. Call this at intervals, because another node can send such a key
    /// again.
    func dropClosed(_ epochs: [BundleEpoch]) throws(StorageError) {
        guard let openFrom = epochs.last?.openFrom else { return }
        for epoch in epochs where epoch.number < openFrom { try keyring.remove(Self.bundleName(epoch)) }
    }

    /// Returns all keys that another member of the group needs, in several parts: a stored request can almost fill a
    /// message. The part with the search key is the last one.
    func copies() throws(StorageError) -> [KeyringCopy] {
        var parts: [KeyringCopy] = []
        for name in try keyring.names(withPrefix: OfficerSecretName.requestMark) {
            guard let bytes = try keyring.secret(name) else { continue }
            parts.append(KeyringCopy(secrets: [.init(name: name, bytes: bytes)]))
        }
        let last = try keyring.copy { name in
            name.hasPrefix(CentreNode.authorityKeyName) || name == OpenedFiles.blindKeyName
                || name.hasPrefix(SeedName.mark) || name.hasPrefix(Self.bundleMark)
                || name.hasPrefix(OfficerSecretName.credentialMark) || name == LeafCounter.leastName
        }
        return parts + (try parted(last))
    }

    /// Returns the key trees of these authors without destroyed keys. A territory's node decrypts its own former logs
    /// with them.
    package func copy(of authors: Set<UInt32>) throws(StorageError) -> KeyringCopy {
        var copy = try keyring.copy { _ in false }
        copy.nodes.removeAll { !authors.contains($0.author) }
        copy.punctured.removeAll { !authors.contains($0.author) }
        return copy
    }

    /// Stores keys from another node of the centre. The keys are durable on return.
    func merge(_ copy: KeyringCopy) throws(StorageError) {
        let new = try imports.merge(copy)
        if !new.isEmpty {
            for (author, tree) in try keyring.trees() where new.contains(author) {
                opener.learn(author: author, tree: tree)
            }
        }
        guard copy.isLastPart else { return }
        let asked = state.withLock { state in
            defer { (state.askedAt, state.needed, state.asked) = (nil, [], []) }
            return state.asked
        }
        for name in asked where !name.hasPrefix(SeedName.mark) {
            if try keyring.secret(name) == nil { state.withLock { _ = $0.deleted.insert(name) } }
        }
    }

    package func secret(_ name: String) throws(StorageError) -> [UInt8]? { try keyring.secret(name) }

    // MARK: Seats

    /// Stores the key tree of an author that has just been seated. New nodes of the centre need none, because they
    /// write no log.
    package func plant(_ author: AuthorNumber) throws(StorageError) {
        guard try store.seat(of: author) != nil else { return }
        if try keyring.authors().contains(author.number) { return }
        guard let (hash, name) = try store.tokens.seed(of: author),
            let bytes = try keyring.secret(SeedName(tokenHash: hash, seed: name).text), let seed = Secret(bytes)
        else {
            throw .damaged(file: "keyring.sqlite", what: "the key tree of author \(author.number) is missing")
        }
        try keyring.plant(author: author.number, seed: seed)
        opener.learn(author: author.number, tree: KeyTree(seed: seed))
    }

    /// Stores missing key trees of seated authors. The process can end after it applied a seat and before it stored the
    /// tree.
    package func plantAll() throws(StorageError) {
        let planted = try keyring.authors()
        for seat in try store.seats() where !planted.contains(seat.author.number) { try plant(seat.author) }
    }

    /// Returns true if one of these entries needs a secret that this node does not have. Secrets other than seeds can
    /// be deleted after the entry, for example when a password was replaced. An entry whose secret the other nodes have
    /// deleted is accepted without it.
    func lacksSecret(_ entries: [RaftEntry]) -> Bool {
        for entry in entries {
            guard case .proposal(let payload) = entry.payload, let own = Proposal.ownEntries(in: payload) else {
                continue
            }
            for name in own.compactMap(Self.secretNeeded) {
                do throws(StorageError) {
                    guard try keyring.secret(name) == nil else { continue }
                    let isDeleted = state.withLock { state in
                        if !state.deleted.contains(name) { state.needed.insert(name) }
                        return state.deleted.contains(name)
                    }
                    if !isDeleted { return true }
                } catch {
                    logger.error("the keyring cannot be read: \(error)")
                    return true
                }
            }
        }
        return false
    }

    /// Returns the name of the secret that a node must have before it accepts this entry: the seed of a new author, the
    /// private key of a new bundle epoch, an officer's credential, a request that waits for a second officer, or the
    /// key of a new CA.
    static func secretNeeded(for entry: [UInt8]) -> String? {
        if let seed = SeedName(entry: entry) { return seed.text }
        guard let decoded = try? EntryCodec.decode(entry), case .control(let control) = decoded.body else { return nil }
        switch control {
        case .bundleEpoch(let epoch): return bundleName(epoch)
        case .decision(let decision):
            switch decision.matter {
            case .officer(let change) where change.officer.hasUsableCredential:
                return OfficerSecretName.credential(change.officer.credential)
            case .approval(.asked(let approval)): return OfficerSecretName.request(approval.request)
            case .authorityReplaced(let change): return AuthorityKeys.name(of: change.key)
            default: return nil
            }
        default: return nil
        }
    }

    // MARK: Officers' secrets

    /// Returns the ids of the officers' passwords in the keyring.
    package func credentials() throws(StorageError) -> Set<[UInt8]> {
        let mark = OfficerSecretName.credentialMark
        return Set(try keyring.names(withPrefix: mark).compactMap { Hex.decode($0.dropFirst(mark.count)) })
    }

    /// Deletes officers' secrets that have not been in `names` for a while. Returns true if this node lacks one of
    /// `names`.
    package func keepOnly(_ names: Set<String>) throws(StorageError) -> Bool {
        let held = Set(
            try keyring.names(withPrefix: OfficerSecretName.credentialMark)
                + keyring.names(withPrefix: OfficerSecretName.requestMark))
        let unnamed = held.subtracting(names)
        let now = ContinuousClock.now
        let ended = state.withLock { state in
            state.unnamedSince = state.unnamedSince.filter { unnamed.contains($0.key) }
            for name in unnamed where state.unnamedSince[name] == nil { state.unnamedSince[name] = now }
            return state.unnamedSince.filter { now - $0.value >= Self.unnamedPatience }.keys.sorted()
        }
        for name in ended { try keyring.remove(name) }
        return !names.isSubset(of: held)
    }

    /// Returns true if the caller should request keys now. A request without an answer is repeated after a second.
    ///
    /// - Parameter isSender: true if the request goes to the node that sent the present entries. Only that node surely
    ///   had their secrets, so only its answer shows which ones are deleted.
    package func mayAsk(isSender: Bool) -> Bool {
        state.withLock { state in
            if let askedAt = state.askedAt, .now - askedAt < .seconds(1) { return false }
            state.askedAt = .now
            state.asked = isSender ? state.needed : []
            return true
        }
    }

    // MARK: Storing on a quorum

    /// Stores a secret on this node and sends it to the other members. Returns false if no quorum has stored it in
    /// time. The caller must then not use the secret.
    package func spread(
        _ secret: [UInt8], named name: String, to membership: Membership, by peers: Peers
    ) async throws(StorageError) -> Bool {
        let named = KeyringCopy.Named(name: name, bytes: secret)
        try keyring.store(named.bytes, name: named.name)
        let number = state.withLock { state in
            defer { state.next += 1 }
            state.storedBy[state.next] = [peers.own.replica]
            return state.next
        }
        defer { state.withLock { _ = $0.storedBy.removeValue(forKey: number) } }
        let begun = ContinuousClock.now
        for member in membership.members where member != peers.own.replica {
            peers.post(.keys(number: number, KeyringCopy(secrets: [named])), to: member)
        }
        while ContinuousClock.now - begun < Self.patience(secret) {
            let nodes = state.withLock { $0.storedBy[number] ?? [] }
            if membership.isQuorum(nodes) { return true }
            do {
                try await Task.sleep(for: .milliseconds(10))
            } catch {
                return false
            }
        }
        return false
    }

    /// Records that a node has stored the secret that was sent under this number.
    func markStored(_ number: UInt64, by replica: ReplicaID) {
        state.withLock { state in
            if state.storedBy[number] != nil { state.storedBy[number]?.insert(replica) }
        }
    }
}

extension KeyringCopy {
    /// True for the last of the messages with which a node of the centre sends all its keys.
    var isLastPart: Bool { secrets.contains { $0.name == OpenedFiles.blindKeyName } }
}

extension Membership {
    /// Returns true if these nodes are a majority of the voters and, in a joint phase, also of the outgoing voters.
    func isQuorum(_ nodes: Set<ReplicaID>) -> Bool {
        func majority(_ voters: [ReplicaID]) -> Bool {
            voters.isEmpty || voters.count(where: nodes.contains) > voters.count / 2
        }
        return majority(voters) && majority(outgoing)
    }
}
