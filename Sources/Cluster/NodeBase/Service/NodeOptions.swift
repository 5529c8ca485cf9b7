/// Options for joining a cluster.
package struct JoinOptions: Hashable, Sendable {
    package var directory: String
    package var token: String
    /// Name of the node; nil for the territory's code in lower case with its seat, such as `kz-75-1`.
    package var name: String?
    package var listen: String?
    package var http: String?
    /// Addresses of the centre to use instead of the token's, separated by commas.
    package var peer: String?
    package var secretFile: String?
    /// True if the territory's disk was lost. The node then fetches the shard from the centre and replaces the lost
    /// node.
    package var isRebuild: Bool
    /// Names of the connected nodes that the centre may fence in favour of this one, separated by commas; nil if it
    /// must fence none.
    package var replaces: String?
    /// Address of the territory's node that becomes the partner of this one.
    package var partner: String?

    package init(
        directory: String, token: String, name: String?, listen: String?, http: String?, peer: String?,
        secretFile: String?, isRebuild: Bool = false, replaces: String? = nil, partner: String? = nil
    ) {
        self.partner = partner
        self.replaces = replaces
        self.isRebuild = isRebuild
        self.directory = directory
        self.token = token
        self.name = name
        self.listen = listen
        self.http = http
        self.peer = peer
        self.secretFile = secretFile
    }
}

extension JoinOptions {
    package var peers: [String]? { peer.map { $0.split(separator: ",").map(String.init) } }
}

/// Authority that signs certificates for the network API of nodes.
package enum SigningAuthority: String, Codable, Sendable {
    /// Authority that is limited to the names in the certificate.
    case limited
    /// Authority of the cluster. Clients that trust it accept its certificates for every web site.
    case cluster
}

/// Options for opening a node's directory.
package struct OpenOptions: Hashable, Sendable {
    package var directory: String
    package var secretFile: String?
    /// Addresses of the centre to use instead of the stored ones, separated by commas.
    package var peer: String?
    /// Names for the certificate of the network API, in addition to the host of its address. Empty for the names of the
    /// last start that had some. Nil if the node must not sign such a certificate, because the operator gave one.
    package var httpNames: [String]?
    /// Authority that signs certificates for the network API. Nil for that of the last start.
    package var httpAuthority: SigningAuthority?
    /// False if a leader must propose no deferred work.
    package var doesOwnWork: Bool
    /// Disks that must have a number before a territory's node gives it: 1 or 2.
    package var copies: Int
    /// False if an upgraded member of the centre may campaign before all voters have greeted it.
    package var waitsForAbsentVoters: Bool

    package init(
        directory: String, secretFile: String? = nil, peer: String? = nil, httpNames: [String]? = nil,
        httpAuthority: SigningAuthority? = nil, doesOwnWork: Bool = true, copies: Int = 1,
        waitsForAbsentVoters: Bool = true
    ) {
        self.copies = copies
        self.doesOwnWork = doesOwnWork
        self.httpAuthority = httpAuthority
        self.waitsForAbsentVoters = waitsForAbsentVoters
        self.directory = directory
        self.secretFile = secretFile
        self.peer = peer
        self.httpNames = httpNames
    }
}
