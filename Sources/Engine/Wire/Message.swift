package import Consensus
package import Uplink

/// A message that travels between two nodes in one frame.
///
/// Each side sends a `greeting` first. A peer without a certificate may then send one `join` and nothing else.
package enum Message: Hashable, Sendable {
    case greeting(Greeting)
    case uplink(UplinkMessage)
    case partner(PartnerMessage)
    case consensus(RaftMessage)
    case join(JoinRequest)
    case joined(JoinAnswer)
    /// Refusal of a `join`, with a sentence for the operator.
    case joinRefused(JoinRefusal)
    /// Message between two nodes of the centre. A node that joins can also get its keys in such a message.
    case peer(PeerMessage)
    /// Addresses of the centre, sent to a territory.
    case centre(CentreMap)
    /// Key for sealing bundles, sent by the centre to a joining territory before the answer.
    case bundleKey(BundleKey)
    /// Limit for data on the line, sent by the centre to a territory before its welcome.
    case lineCap(BandwidthCap)
    /// Sent by the centre: the renewed certificate (DER) of the territory's node, for the same name and key.
    case certificate([UInt8])
    /// Condition of a territory's node.
    case nodeReport(NodeReport)
    /// Certificate of a territory's network API, in PEM form. The territory sends one that is due. The centre
    /// answers with the next one, followed by the certificate of its authority.
    case webCertificate([UInt8])
}

/// Each message is one field of `Schema/message.proto`, and the only field of its frame. The cases of a territory's
/// session are in `UplinkCodec.swift`.
extension Message {
    package func encoded() -> [UInt8] {
        var writer = ProtoWriter(reserving: 256)
        switch self {
        case .greeting(let greeting): writer.present(1, greeting)
        case .consensus(let raft): writer.present(Self.consensusField, raft)
        case .join(let request): writer.present(11, request)
        case .joined(let answer): writer.present(12, answer)
        case .joinRefused(let refusal): writer.present(13, refusal)
        case .peer(let peer): writer.nested(18) { peer.put(into: &$0) }
        case .centre(let map): writer.present(19, map)
        case .bundleKey(let key): writer.present(22, key)
        case .lineCap(let cap): writer.present(23, cap)
        case .certificate(let bytes): writer.present(31, Certificate(bytes: bytes))
        case .nodeReport(let report): writer.present(32, report)
        case .webCertificate(let bytes): writer.present(33, Certificate(bytes: bytes))
        case .uplink(let message): message.put(into: &writer)
        case .partner(let message): message.put(into: &writer)
        }
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(WireError) {
        guard bytes.count <= Limits.frameBytes else { throw .tooLarge("message", limit: Limits.frameBytes) }
        self = try ProtoReader.reading(bytes) { (reader: inout ProtoReader) throws(WireError) in
            guard let tag = try reader.next(), tag.form == ProtoWriter.lengthForm else { throw .missing("message") }
            let message = try Message(tag, reading: &reader)
            guard reader.isAtEnd else { throw .unknownField(0, of: "message") }
            return message
        }
    }

    private init(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch tag.field {
        case 1: self = .greeting(try reader.value("greeting"))
        case Self.consensusField: self = .consensus(try reader.value("Raft message"))
        case 11: self = .join(try reader.value("request"))
        case 12: self = .joined(try reader.value("answer"))
        case 13: self = .joinRefused(try reader.value("refusal"))
        case 18: self = .peer(try reader.nested(PeerMessage.init(reading:)))
        case 19: self = .centre(try reader.value("addresses"))
        case 22: self = .bundleKey(try reader.value("key"))
        case 23: self = .lineCap(try reader.value("cap"))
        case 31: self = .certificate(try (reader.value("certificate") as Certificate).bytes)
        case 32: self = .nodeReport(try reader.value("report"))
        case 33: self = .webCertificate(try (reader.value("certificate") as Certificate).bytes)
        default:
            if let message = try PartnerMessage(tag, reading: &reader) {
                self = .partner(message)
                return
            }
            guard let message = try UplinkMessage(tag, reading: &reader) else {
                throw .unknownField(tag.field, of: "message")
            }
            self = .uplink(message)
        }
    }

    private static let consensusField = 10

    /// True if a frame made by `encoded` holds a Raft message. The first byte of a frame is the tag of its only field.
    package static func isConsensus(_ frame: [UInt8]) -> Bool {
        frame.first == UInt8(consensusField) << 3 | UInt8(ProtoWriter.lengthForm)
    }
}

private struct Certificate: WireMessage {
    var bytes: [UInt8]

    static var blank: Certificate { Certificate(bytes: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &bytes, "certificate")
    }
}
