package import Uplink
package import Vault

/// Request of a new node for a seat. Sent only to a peer whose authority the token names.
package struct JoinRequest: Hashable, Sendable {
    package var cluster: [UInt8]
    /// The token's secret.
    package var secret: Secret
    /// Name that the node asks for; empty if the centre shall choose.
    package var name: String
    /// Certificate request (PKCS #10, DER) for the key that the node has just made.
    package var signingRequest: [UInt8]
    /// Seed of the node's key tree. The centre stores the seed on a quorum before it assigns the author number.
    package var treeSeed: Secret
    /// Address at which the node listens; empty if it does not listen.
    package var address: String
    package var wallMilliseconds: UInt64
    /// True if the territory's disk was lost. The node then restores the shard from the centre and replaces the lost
    /// node.
    package var isRebuild: Bool
    /// Names of the nodes that a rebuild may replace even if they are connected, separated by commas; empty for none.
    /// Without a rebuild: the only node to replace.
    package var replaces: String

    package init(
        cluster: [UInt8], secret: Secret, name: String, signingRequest: [UInt8], treeSeed: Secret, address: String,
        wallMilliseconds: UInt64, isRebuild: Bool = false, replaces: String = ""
    ) {
        self.isRebuild = isRebuild
        self.replaces = replaces
        self.cluster = cluster
        self.secret = secret
        self.name = name
        self.signingRequest = signingRequest
        self.treeSeed = treeSeed
        self.address = address
        self.wallMilliseconds = wallMilliseconds
    }
}

/// Answer to an accepted `join`: the node has a seat.
package struct JoinAnswer: Hashable, Sendable {
    /// Certificates in DER: the node's own, the authority's, and for each replacement of the authority the two that
    /// prove it.
    package var certificates: [[UInt8]]
    package var cluster: [UInt8]
    package var name: String
    /// `centre` or `territory`.
    package var role: String
    package var territory: String
    /// Author number of the node's log, assigned only once.
    package var author: UInt32
    /// Number of the seat, counted from 1 in each territory. Provisional numbers show it from the second seat on.
    package var seat: UInt32
    /// Cards with which the cluster began (`ReleasedLaw.Beginning`), in one byte; empty for the first cards.
    package var catalogue: [UInt8]
    package var peers: [Peer]
    /// Logs that the node continues. Their keys follow in the next message.
    package var formers: [FormerLog]
    /// The territory's logs that other nodes continue.
    package var others: [FormerLog] = []

    package struct Peer: Hashable, Sendable {
        package var name: String
        /// HOST:PORT.
        package var address: String

        package init(name: String, address: String) {
            self.name = name
            self.address = address
        }
    }

    package init(
        certificates: [[UInt8]], cluster: [UInt8], name: String, role: String, territory: String, author: UInt32,
        seat: UInt32, catalogue: [UInt8], peers: [Peer], formers: [FormerLog] = []
    ) {
        self.formers = formers
        self.certificates = certificates
        self.cluster = cluster
        self.name = name
        self.role = role
        self.territory = territory
        self.author = author
        self.seat = seat
        self.catalogue = catalogue
        self.peers = peers
    }
}

package struct JoinRefusal: Hashable, Sendable, Error {
    package enum Code: UInt8, Hashable, Sendable, CaseIterable {
        case wrongCluster = 1
        case unknownToken = 2
        case usedToken = 3
        case expiredToken = 4
        case nameTaken = 5
        case badRequest = 6
        case notLeader = 7
        case overloaded = 8
    }

    package var code: Code
    /// Sentence that says what is wrong and what to do next.
    package var reason: String

    package init(code: Code, reason: String) {
        self.code = code
        self.reason = reason
    }
}

/// Public key of the centre to which bundles of one epoch are sealed.
package struct BundleKey: Hashable, Sendable {
    package var number: UInt32
    /// X25519, 32 bytes.
    package var key: [UInt8]

    package init(number: UInt32, key: [UInt8]) {
        self.number = number
        self.key = key
    }
}

extension JoinRefusal.Code: NumberValue {}

extension JoinRequest: WireMessage {
    static var blank: JoinRequest {
        JoinRequest(
            cluster: [], secret: Secret(), name: "", signingRequest: [], treeSeed: Secret(), address: "",
            wallMilliseconds: 0)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &cluster, "cluster")
        try coder.required(2, &secret, "secret")
        try coder.value(3, &name, "name")
        try coder.value(4, &signingRequest, "signing request")
        try coder.required(5, &treeSeed, "seed")
        try coder.value(6, &address, "address")
        try coder.value(7, &wallMilliseconds, "time")
        try coder.value(8, &isRebuild, "rebuild")
        try coder.value(9, &replaces, "replaces")
    }
}

extension JoinAnswer: WireMessage {
    static var blank: JoinAnswer {
        JoinAnswer(
            certificates: [], cluster: [], name: "", role: "", territory: "", author: 0, seat: 0, catalogue: [],
            peers: [])
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.list(1, &certificates, "certificates")
        try coder.value(2, &cluster, "cluster")
        try coder.value(3, &name, "name")
        try coder.value(4, &role, "role")
        try coder.value(5, &territory, "territory")
        try coder.value(6, &author, "author")
        try coder.value(7, &seat, "seat")
        try coder.value(8, &catalogue, "catalogue")
        try coder.list(9, &peers, "peers")
        try coder.list(10, &formers, "former logs")
        try coder.list(11, &others, "other logs")
    }
}

extension JoinAnswer.Peer: WireMessage {
    static var blank: Self { Self(name: "", address: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &name, "name")
        try coder.value(2, &address, "address")
    }
}

extension JoinRefusal: WireMessage {
    static var blank: JoinRefusal { JoinRefusal(code: .badRequest, reason: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &code, "refusal")
        try coder.value(2, &reason, "reason")
    }
}

extension BundleKey: WireMessage {
    static var blank: BundleKey { BundleKey(number: 0, key: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &number, "number")
        try coder.value(2, &key, "key")
        try coder.check(number > 0 && key.count == Envelope.keyLength, .outOfRange("key"))
    }
}
