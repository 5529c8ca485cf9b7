package import Uplink

/// Message between the two nodes of a territory.
///
/// Each side sends `hello`, and then `asked` for the other's log. Both logs travel on the same connection.
package enum PartnerMessage: Hashable, Sendable {
    case hello(PartnerHello)
    /// Ends the session, with a sentence for the operator.
    case refused(String)
    /// Request for the entries after this one. It is sent after a synced commit, so it also acknowledges the entry.
    case asked(FormerLogRequest)
    case entries(Batch)
    /// Sent at intervals, with the sender's clock.
    case alive(wallMilliseconds: UInt64)
}

/// First message of each partner in a session.
package struct PartnerHello: Hashable, Sendable {
    package var cluster: [UInt8]
    package var territory: String
    package var author: UInt32
    /// Last entry of the sender's log.
    package var last: UInt64
    /// Number drawn at each start of the process. It tells a second connection from a second process.
    package var life: UInt64

    package init(cluster: [UInt8], territory: String, author: UInt32, last: UInt64, life: UInt64) {
        self.cluster = cluster
        self.territory = territory
        self.author = author
        self.last = last
        self.life = life
    }
}

extension PartnerHello: WireMessage {
    static var blank: PartnerHello { PartnerHello(cluster: [], territory: "", author: 0, last: 0, life: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &cluster, "cluster")
        try coder.value(2, &territory, "territory")
        try coder.author(3, &author)
        try coder.lastIndex(4, &last)
        try coder.fixed(5, &life, "life")
    }
}

extension PartnerMessage: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .hello(let hello): writer.present(50, hello)
        case .refused: writer.message(51, self)
        case .asked(let request): writer.present(52, request)
        case .entries(let batch): writer.present(53, batch)
        case .alive: writer.message(54, self)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch tag.field {
        case 50: self = .hello(try reader.value("hello"))
        case 51: self = try reader.fill(.refused(""))
        case 52: self = .asked(try reader.value("request"))
        case 53: self = .entries(try reader.value("batch"))
        case 54: self = try reader.fill(.alive(wallMilliseconds: 0))
        default: return nil
        }
    }
}

/// Fields of the cases with plain values.
extension PartnerMessage: FieldList {
    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        switch self {
        case .refused(var reason):
            try coder.value(1, &reason, "reason")
            self = .refused(reason)
        case .alive(var wallMilliseconds):
            try coder.value(1, &wallMilliseconds, "time")
            self = .alive(wallMilliseconds: wallMilliseconds)
        case .hello, .asked, .entries: return
        }
    }
}
