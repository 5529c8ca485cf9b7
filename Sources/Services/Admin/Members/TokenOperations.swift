package import CentreState
import Consensus
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
package import StoreBase
import TerritoryShard
package import Transport
import Vault
import Wire

/// Issue of tokens, with which new nodes join.
package struct TokenOperations {
    let store: CentreStore
    let law: LawInForce
    let node: CentreNode
    let acts: CentreActs
    let addresses: GroupAddresses
    let authority: Authority
    let overview: TerritoryOverview
    /// Number of replacements of the authority that the certificate of this node has followed.
    let replacements: Int

    package init(
        store: CentreStore, law: LawInForce, node: CentreNode, acts: CentreActs, addresses: GroupAddresses,
        authority: Authority, overview: TerritoryOverview, replacements: Int
    ) {
        self.store = store
        self.law = law
        self.node = node
        self.acts = acts
        self.addresses = addresses
        self.authority = authority
        self.overview = overview
        self.replacements = replacements
    }

    package func add(to handlers: inout Handlers) {
        handlers[.issueToken] = { call throws(NodeError) in
            let request: TokenIssueRequest = try call.request()
            var connected: [String] = []
            if request.role == "territory" {
                let territory = try knownSpelling(of: request.territory)
                connected = try overview.nodes(of: territory).connected
            }
            var issued = try await issue(request, caller: call.caller)
            issued.connected = connected
            return .value(issued)
        }
    }

    func issue(_ request: TokenIssueRequest, caller: Caller) async throws(NodeError) -> TokenAnswer {
        let place = request.role == "territory" ? try knownSpelling(of: request.territory) : AuthorName.centre.place
        guard
            let role = [JoinToken.Role.centre: "centre", .territory: "territory"].first(where: {
                $0.value == request.role
            })?.key
        else {
            throw NodeError(
                .invalid, "A token for the role \(request.role) cannot be issued.",
                remedy: "Give --role territory or --role centre.", field: "role")
        }
        let name = PeerName(
            cluster: authority.cluster, role: .territory, place: place, name: "node")
        guard name.isWellFormed, role == .centre || place != AuthorName.centre.place else {
            throw NodeError(
                .invalid, "\(request.territory) is not a territory's code.",
                remedy: "Give ISO 3166-2 (KZ-75), or the code of an equated body in ASCII letters.", field: "territory")
        }
        try requirePresentAuthority()
        let expires = SystemClock.wallMilliseconds + request.ttlSeconds * 1_000
        let token = JoinToken(
            cluster: authority.cluster, authority: authority.fingerprint,
            secret: SystemRandom.secret(), role: role, territory: role == .centre ? "" : place, name: "",
            expirySeconds: expires / 1_000,
            addresses: Array(addresses.map(node.published.standing).addresses.prefix(JoinToken.addressLimit)))
        let outcome = try await acts.commit([
            .control(
                .tokenIssued(
                    hash: JoinToken.hash(of: token.secret).bytes, role: request.role, territory: place,
                    expires: expires, officer: caller.officer))
        ])[0]
        guard case .recorded = outcome else {
            throw NodeError(
                .noLeader, "The token could not be written to the log, so none was issued.", remedy: "Try again.")
        }
        // The replacement can have been committed just before the token.
        try requirePresentAuthority()
        return TokenAnswer(token: token.word, expires: Moments.text(milliseconds: expires))
    }

    /// True from a replacement of the authority until this node restarts with the new one.
    private var hasFormerAuthority: Bool {
        guard let change = law.current.authority.last, change.number >= replacements else { return false }
        return !authority.signs(with: change.key)
    }

    /// A token names the authority, so no node could join with a token of the former one.
    private func requirePresentAuthority() throws(NodeError) {
        guard hasFormerAuthority else { return }
        throw NodeError(
            .starting, "The centre is changing to its new authority. No token was issued.",
            remedy: "Repeat the command in a few seconds.")
    }

    /// Returns true if a node that joins with such a token gets data that is already registered. This is so at the
    /// centre, and at a territory whose present node it can replace.
    func opensPresentData(_ request: TokenIssueRequest) throws(NodeError) -> Bool {
        guard request.role == "territory" else { return true }
        let territory = try knownSpelling(of: request.territory)
        return try NodeError.translated(store.seats().contains { $0.territory == territory })
    }

    /// Throws if the officer who issued the token has been disabled since. A dismissed officer could otherwise join a
    /// machine that reads the persons of a territory. Also throws for a token for the centre that outlived setup.
    package func requireIssuer(of token: StoredToken, hash: [UInt8]) throws {
        guard !hasFormerAuthority else {
            throw JoinRefusal(code: .unknownToken, reason: "the authority was replaced after this token was issued")
        }
        try requireIssueAfterSetup(of: token, hash: hash)
        // A day more than a token can be valid, because clocks differ.
        let life = (Contract.Limits.tokenSecondsMost + 24 * 3600) * 1_000
        let since = token.expiresMilliseconds - min(token.expiresMilliseconds, life)
        guard let issuer = try store.journal.issuer(ofToken: hash, since: since),
            let officer = law.current.officers.officer(named: issuer), officer.isDisabled
        else { return }
        throw JoinRefusal(
            code: .unknownToken, reason: "\(officer.login), who issued the token, has been disabled since")
    }

    /// Throws for an unused token for the centre that is older than the end of setup. Such a token needed no approval.
    private func requireIssueAfterSetup(of token: StoredToken, hash: [UInt8]) throws {
        guard token.role == "centre", token.user == nil, !law.current.isInSetup,
            let end = try store.decisions().first(where: { $0.decision.endsSetup }),
            try store.journal.issuer(ofToken: hash, since: end.stamp.milliseconds) == nil
        else { return }
        throw JoinRefusal(
            code: .unknownToken,
            reason: """
                this token was issued during setup, and ended with it. Two operators issue a new one: \
                `esep cluster token --role centre`
                """)
    }

    /// Returns the known spelling of a territory's code. Throws if the territory is unknown or closed.
    func knownSpelling(of code: String) throws(NodeError) -> String {
        try TerritoryCodes(store, law).spelling(of: code)
    }
}
