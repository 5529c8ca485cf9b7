import Consensus
import Contract
import Law
import NodeBase
package import Replication
import Storage
package import StoreBase
import TerritoryShard
package import Vault
import Wire

/// Credentials that a change of an officer has issued. They are shown once.
struct IssuedCredential: Sendable {
    /// Value for `Officer.credential`.
    var id: [UInt8]
    /// The password, or its second half if somebody else has the first one.
    var password: String
    /// `otpauth:` address of the new secret for one-time codes; nil if the officer keeps the present one.
    var oneTimeSecret: String?
}

/// Passwords, one-time secrets, and requests that wait for a second officer. They are secrets of the keyring and never
/// part of a log. A quorum stores each one before a decision names its id.
package struct OfficerSecrets: Sendable {
    let keys: CentreKeys
    let law: LawInForce
    let node: CentreNode
    let peers: Peers
    var cost = EpochSlot.Cost.standard

    package init(
        keys: CentreKeys, law: LawInForce, node: CentreNode, peers: Peers,
        cost: EpochSlot.Cost = .ofNewKeys
    ) {
        self.keys = keys
        self.law = law
        self.node = node
        self.peers = peers
        self.cost = cost
    }

    /// Draws a password and a one-time secret for an officer and stores them on a quorum. They are in force when a
    /// decision names their id as `Officer.credential`.
    ///
    /// - Parameters:
    ///   - kept: one-time secret that the officer keeps; nil for a new one.
    ///   - firstHalf: first half of the password, which somebody else has; nil if the caller gets the whole one.
    func issue(
        to login: String, keeping kept: [UInt8]? = nil, after firstHalf: String? = nil
    ) async throws(NodeError) -> IssuedCredential {
        let drawn = GeneratedPassword.draw(SystemRandom.bytes)
        let shown = firstHalf == nil ? drawn : GeneratedPassword.secondHalf(of: drawn)
        let password = (firstHalf ?? "") + shown
        let oneTimeSecret = kept ?? SystemRandom.bytes(OneTimeCode.secretLength)
        let (salt, cost) = (SystemRandom.bytes(PasswordHash.saltLength), cost)
        let hash = try await PasswordThreads.shared.run { PasswordHash(of: password, salt: salt, cost: cost) }
        let id = SystemRandom.bytes(OfficerSecretName.idLength)
        let credential = OfficerCredential(password: hash, oneTimeSecret: oneTimeSecret)
        try await spread(credential.bytes, named: OfficerSecretName.credential(id))
        return IssuedCredential(
            id: id, password: shown,
            oneTimeSecret: kept == nil ? OneTimeCode.address(oneTimeSecret, login: login) : nil)
    }

    /// Returns the one-time secret of a credential, or nil if this node does not hold it.
    func oneTimeSecret(of credential: [UInt8]) throws(NodeError) -> [UInt8]? {
        let bytes = try NodeError.translated(keys.secret(OfficerSecretName.credential(credential)))
        return bytes.flatMap { OfficerCredential(bytes: $0) }?.oneTimeSecret
    }

    /// Stores the body of a request that waits for a second officer. Returns its id, for `Approval.request`.
    func keep(request: [UInt8]) async throws(NodeError) -> [UInt8] {
        let id = SystemRandom.bytes(OfficerSecretName.idLength)
        try await spread(request, named: OfficerSecretName.request(id))
        return id
    }

    /// Returns the body of a stored request, or nil if this node does not hold it.
    func request(_ id: [UInt8]) throws(NodeError) -> [UInt8]? {
        try NodeError.translated(keys.secret(OfficerSecretName.request(id)))
    }

    /// Deletes secrets that no decision names any more, and asks another node for those that are missing here.
    func tidy() throws(NodeError) {
        let named = law.current.secretNames(on: SystemClock.today)
        let missing = try NodeError.translated(keys.keepOnly(named))
        guard missing, keys.mayAsk(isSender: false) else { return }
        let leader = node.published.standing?.leader
        let others = peers.connected().filter(node.published.isMember)
        if let other = others.first(where: { $0 == leader }) ?? others.first { peers.post(.keysWanted, to: other) }
    }

    /// Stores a secret on a quorum.
    func spread(_ secret: [UInt8], named name: String) async throws(NodeError) {
        let isKept: Bool
        do throws(StorageError) {
            isKept = try await keys.spread(secret, named: name, to: node.published.membership ?? .empty, by: peers)
        } catch {
            throw NodeError(error)
        }
        guard isKept else {
            throw NodeError(
                .noLeader, "Too few nodes of the centre have stored the secret. Nothing else was done.",
                remedy: "Try again. `esep cluster status` shows which nodes are connected.")
        }
    }
}
