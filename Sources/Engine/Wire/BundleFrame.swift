package import Uplink
package import Vault

/// A frame of a bundle. A bundle is a file that replaces the line: it carries a log to the centre, or a receipt back.
///
/// Each frame names its author, its cluster and its range of entries. So frames can arrive in any order and repeatedly.
///
/// The table marks with (1) what holds for a territory's frames and with (2) what holds for the centre's. Numbers are
/// big-endian. In a frame with messages, `first` and `last` are the number of the part, from 1.
///
///     offset  bytes  content
///          0      8  "esepbndl"
///          8      1  version: 1, or from 8 on the major version of the territory that wrote the frame
///          9      1  1 entries of a territory's log, 2 receipt of the centre, 3 messages of either
///         10     16  cluster id
///         26      4  author
///         30      8  first entry (1), or first downlink position (2)
///         38      8  last entry or position; first - 1 if the frame holds none
///         46      4  the centre's epoch whose key seals it (1), or the number of the territory's reply key (2)
///         50      4  length of the body before compression
///         54      8  clock of the node that wrote the frame, milliseconds since 1970
///         62      8  downlink position that the territory has reached (1); level of the centre (2)
///         70      4  `Reply.markedNumber` of the key to which the receipt is to be sealed (1); 0 (2)
///         74     32  reply key (1); zeros (2). In clear, so that a receipt is possible if the envelope does not open
///        106     32  key drawn for this envelope (see `Envelope`), whose head is bytes 0 to 105
///        138      2  length of the certificate
///        140      4  length of the sealed part
///        144      …  certificate of the node, DER (1); those by which authorities have named later ones, PEM (2)
///          …      …  sealed part: ciphertext and tag of the body, compressed with LZ4 if that makes it shorter
///          …      2  length of the signature
///          …      …  signature over `signed`, X9.62 DER: by the node (1), by the cluster's authority (2)
///
/// A frame is valid if its lengths are within the limits and end with the frame, the signature verifies, the envelope
/// opens and the body matches the head. Any other frame is refused as a whole.
package struct BundleFrame: Hashable, Sendable {
    package enum What: UInt8, Hashable, Sendable {
        case entries = 1
        case receipt = 2
        case messages = 3
    }

    package enum Failure: Error, Hashable, Sendable {
        /// The bytes do not begin like a frame.
        case notABundle
        /// The frame has a format of a later program.
        case unknownVersion(UInt8)
        /// The bytes end before the frame does.
        case truncated
        /// A length is over its limit, or a range is impossible.
        case malformed(String)
    }

    /// Downlink position after which a receipt continues, and the reply key to which it is sealed.
    package struct Reply: Hashable, Sendable {
        package var downlink: UInt64
        package var number: UInt32
        package var key: [UInt8]
        /// True if the territory can read credentials of officers in a receipt.
        package var takesCredentials: Bool

        package init(downlink: UInt64, number: UInt32, key: [UInt8], takesCredentials: Bool = false) {
            self.downlink = downlink
            self.number = number
            self.key = key
            self.takesCredentials = takesCredentials
        }

        /// Number of the key, with `takesCredentials` in the highest bit. A stored receipt can repeat the bit in
        /// `keyNumber`.
        package var markedNumber: UInt32 { takesCredentials ? number | Self.mark : number }

        package init(downlink: UInt64, markedNumber: UInt32, key: [UInt8]) {
            self.init(
                downlink: downlink, number: Self.number(markedNumber), key: key,
                takesCredentials: markedNumber & Self.mark != 0)
        }

        package static func number(_ marked: UInt32) -> UInt32 { marked & ~mark }
        private static let mark: UInt32 = 1 << 31

        /// Value in a receipt, which needs no reply.
        package static let none = Reply(downlink: 0, number: 0, key: [UInt8](repeating: 0, count: Envelope.keyLength))

        /// Value in a receipt. A territory of the previous release reads the centre's level from it.
        package static let ofReceipt = Reply(downlink: UInt64(Level.newest.number), number: 0, key: none.key)
    }

    package static let headLength = 144
    /// Limit for the body before compression: the largest batch of the line, and room for the other fields.
    package static let rawLimit = Limits.batchBytes + (64 << 10)
    package static let certificateLimit = 4 << 10
    package static let signatureLimit = 256
    /// Length of the longest valid frame.
    package static let limit = headLength + certificateLimit + rawLimit + Envelope.tagLength + 2 + signatureLimit
    private static let magic = Array("esepbndl".utf8)
    /// 1 in receipts. A territory writes its major version, so that an older centre refuses the frame.
    package var version: UInt8 = 1

    package var what: What
    package var cluster: [UInt8]
    package var author: UInt32
    package var first: UInt64
    package var last: UInt64
    package var keyNumber: UInt32
    package var rawLength: UInt32
    package var wallMilliseconds: UInt64
    package var reply: Reply
    package var key: [UInt8]
    package var certificate: [UInt8]
    package var sealed: [UInt8]
    package var signature: [UInt8]

    /// Creates a frame that is not yet sealed or signed.
    package init(
        _ what: What, cluster: [UInt8], author: UInt32, first: UInt64, last: UInt64, keyNumber: UInt32,
        rawLength: UInt32, wallMilliseconds: UInt64, reply: Reply, certificate: [UInt8]
    ) {
        precondition(cluster.count == JoinToken.clusterLength && certificate.count <= Self.certificateLimit)
        precondition(reply.key.count == Envelope.keyLength, "a reply key has \(Envelope.keyLength) bytes")
        self.wallMilliseconds = wallMilliseconds
        self.reply = reply
        self.what = what
        self.cluster = cluster
        self.author = author
        self.first = first
        self.last = last
        self.keyNumber = keyNumber
        self.rawLength = rawLength
        self.certificate = certificate
        key = []
        sealed = []
        signature = []
    }

    /// True if the centre has written the frame. Only a territory's frames have a reply key.
    package var isOfCentre: Bool { what == .receipt || what == .messages && reply.key == Reply.none.key }

    /// Bytes 0 to 105 of the frame. The envelope opens only with the same head.
    package var envelopeHead: [UInt8] {
        var bytes = Self.magic + [version, what.rawValue] + cluster
        bytes += bigEndianBytes(author)
        bytes += bigEndianBytes(first)
        bytes += bigEndianBytes(last)
        bytes += bigEndianBytes(keyNumber)
        bytes += bigEndianBytes(rawLength)
        bytes += bigEndianBytes(wallMilliseconds)
        bytes += bigEndianBytes(reply.downlink)
        bytes += bigEndianBytes(reply.markedNumber)
        return bytes + reply.key
    }

    private var unsigned: [UInt8] {
        var bytes = envelopeHead + key
        bytes += bigEndianBytes(UInt16(certificate.count))
        bytes += bigEndianBytes(UInt32(sealed.count))
        bytes += certificate
        bytes += sealed
        return bytes
    }

    /// Bytes to sign: a label for this use and the digest of all bytes before the signature.
    package var signed: [UInt8] { Array("esep bundle 1\n".utf8) + Digest.of(unsigned).bytes }

    package var bytes: [UInt8] { unsigned + bigEndianBytes(UInt16(signature.count)) + signature }

    package init(decoding bytes: [UInt8]) throws(Failure) {
        let ends = try Self.length(of: bytes)
        guard ends == bytes.count else { throw ends > bytes.count ? .truncated : .malformed("bytes follow the frame") }
        func number(_ at: Int, _ count: Int) -> UInt64 { bytes[at..<at + count].reduce(0) { $0 << 8 | UInt64($1) } }
        guard let what = What(rawValue: bytes[9]) else { throw .malformed("it is neither entries nor a receipt") }
        self.what = what
        version = bytes[8]
        cluster = Array(bytes[10..<26])
        author = UInt32(number(26, 4))
        first = number(30, 8)
        last = number(38, 8)
        keyNumber = UInt32(number(46, 4))
        rawLength = UInt32(number(50, 4))
        wallMilliseconds = number(54, 8)
        reply = Reply(downlink: number(62, 8), markedNumber: UInt32(number(70, 4)), key: Array(bytes[74..<106]))
        key = Array(bytes[106..<138])
        let certificateEnd = Self.headLength + Int(number(138, 2))
        let sealedEnd = certificateEnd + Int(number(140, 4))
        certificate = Array(bytes[Self.headLength..<certificateEnd])
        sealed = Array(bytes[certificateEnd..<sealedEnd])
        signature = Array(bytes[(sealedEnd + 2)...])
        guard first >= 1, first < 1 << 40, last < 1 << 40, last >= first - 1 else {
            throw .malformed("its range \(first) to \(last) is impossible")
        }
        guard author >= 1, author < 1 << 23 else { throw .malformed("no author has number \(author)") }
        guard rawLength <= Self.rawLimit, sealed.count >= Envelope.tagLength else {
            throw .malformed("its body of \(rawLength) bytes is over the limit, or cut short")
        }
    }

    /// Returns the length of the frame that begins here. Other bytes may follow the frame.
    ///
    /// - Throws: `truncated` if the bytes end before the length of the signature.
    package static func length(of bytes: some RandomAccessCollection<UInt8>) throws(Failure) -> Int {
        guard bytes.starts(with: magic.prefix(bytes.count)), !bytes.isEmpty else { throw .notABundle }
        guard bytes.count >= headLength else { throw .truncated }
        func number(_ at: Int, _ count: Int) -> Int {
            let start = bytes.index(bytes.startIndex, offsetBy: at)
            return bytes[start..<bytes.index(start, offsetBy: count)].reduce(0) { $0 << 8 | Int($1) }
        }
        let version = number(8, 1)
        guard version == 1 || (8...Int(Level.newest.number)).contains(version) else {
            throw .unknownVersion(UInt8(version))
        }
        let (certificate, sealed) = (number(138, 2), number(140, 4))
        guard certificate <= certificateLimit, sealed <= rawLimit + Envelope.tagLength else {
            throw .malformed("its lengths are over the limit")
        }
        let signatureAt = headLength + certificate + sealed
        guard bytes.count >= signatureAt + 2 else { throw .truncated }
        let signature = number(signatureAt, 2)
        guard signature <= signatureLimit else { throw .malformed("its signature is over the limit") }
        return signatureAt + 2 + signature
    }
}

/// The body of a frame with entries: consecutive entries of one log, and the digests of the chain at both ends.
package struct BundleEntries: Hashable, Sendable {
    package var previous: Digest
    package var digest: Digest
    /// True if the centre has refused this log. The centre refuses the bundle, too: such entries can only be adopted.
    package var isFenced: Bool
    package var entries: [[UInt8]]

    package init(previous: Digest, digest: Digest, isFenced: Bool, entries: [[UInt8]]) {
        self.previous = previous
        self.digest = digest
        self.isFenced = isFenced
        self.entries = entries
    }

    package func encoded() -> [UInt8] { encodedFields }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        self = try ProtoReader.reading(bytes, Self.init(reading:))
    }
}

extension BundleEntries: StrictMessage {
    static var blank: BundleEntries {
        BundleEntries(previous: Digest(), digest: Digest(), isFenced: false, entries: [])
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &previous, "digest")
        try coder.required(2, &digest, "digest")
        try coder.value(3, &isFenced, "fenced")
        try coder.list(4, &entries, "entries", most: Limits.batchEntries, limit: Limits.frameBytes)
    }
}

/// The body of a receipt: the frontier of the log at the centre, and the downlink items that the territory lacks.
package struct BundleReceipt: Hashable, Sendable {
    package var frontier: UInt64
    package var digest: Digest
    package var items: [[UInt8]]
    /// Credentials of all officers of the territory, in place of those that it has. Nil: it keeps them.
    package var credentials: KeyringCopy?
    /// As `Downlink.checkpoint`.
    package var checkpoint: [UInt8] = []

    package init(frontier: UInt64, digest: Digest, items: [[UInt8]], credentials: KeyringCopy? = nil) {
        self.frontier = frontier
        self.digest = digest
        self.items = items
        self.credentials = credentials
    }

    package func encoded() -> [UInt8] { encodedFields }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        self = try ProtoReader.reading(bytes, Self.init(reading:))
    }
}

extension BundleReceipt: StrictMessage {
    static var blank: BundleReceipt { BundleReceipt(frontier: 0, digest: Digest(), items: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.lastIndex(1, &frontier)
        try coder.required(2, &digest, "digest")
        try coder.list(3, &items, "items", most: Limits.downlinkItems, limit: Limits.frameBytes)
        try coder.value(4, &credentials, "credentials")
        try coder.value(5, &checkpoint, "checkpoint")
    }
}

/// The body of a frame with messages: what a line would carry beside entries and downlink items, in either direction.
package struct BundleMessages: Hashable, Sendable {
    package var messages: [Message]
    /// Hash of the seed in the request that a new seat answers; empty without a seat. Copies of a directory share their
    /// reply key, and only the one that has asked may take the seat.
    package var request: [UInt8]

    package init(_ messages: [Message], request: [UInt8] = []) {
        self.messages = messages
        self.request = request
    }

    package var uplink: [UplinkMessage] {
        messages.compactMap { if case .uplink(let message) = $0 { message } else { nil } }
    }

    package func encoded() -> [UInt8] {
        Fields(messages: messages.map { $0.encoded() }, request: request).encodedFields
    }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        let fields = try ProtoReader.reading(bytes, Fields.init(reading:))
        self.init(try fields.messages.map(Message.init(decoding:)), request: fields.request)
    }

    private struct Fields: StrictMessage {
        var messages: [[UInt8]] = []
        var request: [UInt8] = []

        static var blank: Fields { Fields() }

        mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
            try coder.list(1, &messages, "messages", limit: Limits.frameBytes)
            try coder.value(2, &request, "request")
        }
    }
}
