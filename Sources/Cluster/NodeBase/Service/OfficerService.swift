package import Contract

/// Officer or program that a node has identified.
package struct KnownOfficer: Hashable, Sendable {
    package var login: String
    package var role: OfficerRole
    /// Territory of the officer; empty for an officer of the centre.
    package var territory: String
    /// The only sender whose documents the caller may submit; empty for an analyst's token, and nil without a token.
    package var sender: String?
    /// Last day of the token or client certificate with which the caller asks, if it is near, such as `2027-06-30`.
    package var lastDay: String?
    /// Proof that the officer has signed in at the centre. A territory's node attaches it to forwarded requests. Nil if
    /// there was no line at the sign-in.
    package var pass: String?
    /// Mark of the person; empty if the centre does not know who has the login.
    package var person = ""

    package init(
        login: String, role: OfficerRole, territory: String, sender: String? = nil, lastDay: String? = nil,
        pass: String? = nil, person: String = ""
    ) {
        self.login = login
        self.role = role
        self.territory = territory
        self.sender = sender
        self.lastDay = lastDay
        self.pass = pass
        self.person = person
    }

    /// Name of the officer in the journal.
    package var journalName: String { "officer:\(login)" }
}

/// Officers as one node knows them. It signs them in and identifies callers. All errors about credentials have one
/// text, so that nobody learns which logins exist.
package protocol OfficerService: Sendable {
    /// True if every caller must be an officer. Until a decision says so, the system account on the node's own socket
    /// may use every operation.
    var areRequired: Bool { get }
    /// True until a decision ends the cluster's setup.
    var isInSetup: Bool { get }
    /// True if the system account may register documents here, because this territory has no registrar yet.
    var letsSystemAccountRegister: Bool { get }
    /// True if the nation has at least one officer.
    var exist: Bool { get }
    /// True if this node knows an officer by a client certificate. Only then are clients asked for one, because a
    /// browser passes the question on to its user.
    var haveCertificates: Bool { get }
    /// Checks password and one-time code, and begins a session. Journals a refusal.
    ///
    /// - Parameter address: address of the caller. After wrong passwords, only callers from this address must wait.
    func signIn(_ request: SignInRequest, from address: String) async throws(NodeError) -> SessionAnswer
    /// Ends a session. An unknown session is no error.
    func signOut(_ session: String) async
    /// Returns the holder of a session or of an agency's token, from `Authorization: Bearer`.
    func officer(bearing value: String) async throws(NodeError) -> KnownOfficer
    /// Returns the officer with this client certificate, by the SHA-256 of its public key. Nil if there is none.
    func officer(withCertificateKey key: [UInt8]) -> KnownOfficer?
    /// Identifies the officer on whose behalf another node forwards a request. Only for nodes of the centre.
    ///
    /// - Parameters:
    ///   - territory: territory of the other node by its certificate. Such a node speaks only for officers of its own
    ///     territory. Nil for a node of the centre, which has identified the officer itself.
    ///   - pass: proof that the officer has signed in at the centre. Rights beyond the territory need it.
    func officer(_ login: String, forwardedBy territory: String?, pass: String?) async throws(NodeError) -> KnownOfficer
    /// Throws unless the officer has a valid token for the program of this sender. Only for nodes of the centre: a
    /// territory's node could name any sender.
    func requireToken(of login: String, for sender: String) async throws(NodeError)
}
