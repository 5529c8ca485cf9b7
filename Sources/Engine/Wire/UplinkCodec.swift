import Records
import Uplink
import Vault

// Fields of the messages of a territory's session (`Schema/message.proto`).

extension Refusal.Code: NumberValue {}
extension Reseat.Cause: NumberValue {}

extension UplinkMessage: FieldChoice {
    func put(into writer: inout ProtoWriter) {
        switch self {
        case .hello(let hello): writer.present(2, hello)
        case .welcome(let welcome): writer.present(3, welcome)
        case .refused(let refusal): writer.present(4, refusal)
        case .batch(let batch):
            if batch.isSlim, let slim = SlimEntry.slim(batch) {
                writer.present(30, slim)
            } else {
                writer.present(5, batch)
            }
        case .frontier(let frontier): writer.present(6, frontier)
        case .downlink(let downlink): writer.present(7, downlink)
        case .downlinkTaken: writer.message(8, self)
        case .keepAlive: writer.message(9, self)
        case .question: writer.message(16, self)
        case .answer: writer.message(17, self)
        case .reseat(let reseat): writer.present(24, reseat)
        case .reseated(let answer): writer.present(25, answer)
        case .formerAsked(let request): writer.present(26, request)
        case .former(let batch): writer.present(27, batch)
        case .recovered(let notice): writer.present(28, notice)
        case .told(let numbers): writer.present(29, numbers)
        case .logs: writer.message(40, self)
        case .copies: writer.message(41, self)
        case .carried(let piece): writer.present(42, piece)
        }
    }

    init?(_ tag: ProtoReader.Tag, reading reader: inout ProtoReader) throws(WireError) {
        switch tag.field {
        case 2: self = .hello(try reader.value("hello"))
        case 3: self = .welcome(try reader.value("welcome"))
        case 4: self = .refused(try reader.value("refusal"))
        case 5: self = .batch(try reader.value("batch"))
        case 6: self = .frontier(try reader.value("frontier"))
        case 7: self = .downlink(try reader.value("downlink"))
        case 8: self = try reader.fill(.downlinkTaken(position: 0))
        case 9: self = try reader.fill(.keepAlive(wallMilliseconds: 0, backlog: 0))
        case 16: self = try reader.fill(.question(number: 0, bytes: []))
        case 17: self = try reader.fill(.answer(number: 0, bytes: []))
        case 24: self = .reseat(try reader.value("reseat"))
        case 25: self = .reseated(try reader.value("reseated"))
        case 26: self = .formerAsked(try reader.value("request"))
        case 27: self = .former(try reader.value("batch"))
        case 28: self = .recovered(try reader.value("notice"))
        case 29: self = .told(try reader.value("numbers"))
        case 30: self = .batch(SlimEntry.whole(try reader.value("batch")))
        case 40: self = try reader.fill(.logs([]))
        case 41: self = try reader.fill(.copies([]))
        case 42: self = .carried(try reader.value("batch"))
        default: return nil
        }
    }
}

/// Fields of the cases with plain values.
extension UplinkMessage: FieldList {
    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        switch self {
        case .downlinkTaken(var position):
            try coder.value(1, &position, "position")
            self = .downlinkTaken(position: position)
        case .keepAlive(var wallMilliseconds, var backlog, var isRestoring, var hasStopped):
            try coder.value(1, &wallMilliseconds, "time")
            try coder.value(2, &backlog, "backlog")
            try coder.value(3, &isRestoring, "restoring")
            try coder.value(4, &hasStopped, "stopped")
            self = .keepAlive(
                wallMilliseconds: wallMilliseconds, backlog: backlog, isRestoring: isRestoring, hasStopped: hasStopped)
        case .question(var number, var bytes):
            try coder.numbered(&number, &bytes)
            self = .question(number: number, bytes: bytes)
        case .answer(var number, var bytes):
            try coder.numbered(&number, &bytes)
            self = .answer(number: number, bytes: bytes)
        case .logs(var logs):
            try coder.list(1, &logs, "logs")
            self = .logs(logs)
        case .copies(var copies):
            try coder.list(1, &copies, "copies")
            self = .copies(copies)
        default: return
        }
    }
}

extension FieldCoder {
    fileprivate mutating func numbered(_ number: inout UInt64, _ bytes: inout [UInt8]) throws(WireError) {
        try value(1, &number, "number")
        try value(2, &bytes, "bytes", limit: Limits.frameBytes)
    }
}

extension Hello: WireMessage {
    static var blank: Hello {
        Hello(
            cluster: [], version: 0, author: 0, last: 0, digest: Digest(), pass: [], downlink: 0, wallMilliseconds: 0)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &cluster, "cluster")
        try coder.value(2, &version, "version")
        try coder.author(3, &author)
        try coder.lastIndex(4, &last)
        try coder.required(5, &digest, "digest")
        try coder.value(6, &pass, "pass")
        try coder.value(7, &downlink, "downlink")
        try coder.value(8, &wallMilliseconds, "time")
        try coder.value(9, &checkpoint, "checkpoint")
    }
}

extension Welcome: WireMessage {
    static var blank: Welcome {
        Welcome(frontier: .blank, pass: [], wallMilliseconds: 0, windowBytes: 0, downlinkLast: 0)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &frontier, "frontier")
        try coder.value(2, &pass, "pass")
        try coder.value(3, &wallMilliseconds, "time")
        try coder.value(4, &windowBytes, "window")
        try coder.value(5, &downlinkLast, "downlink")
        try coder.value(6, &takesSlimBatches, "slim batches")
        try coder.value(7, &logRefusal, "refusal")
        try coder.value(8, &closure, "closure")
    }
}

extension Refusal: WireMessage {
    static var blank: Refusal { Refusal(code: .badMessage, reason: "") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &code, "refusal")
        try coder.value(2, &reason, "reason")
    }
}

extension Batch: WireMessage {
    static var blank: Batch { Batch(author: 0, first: 0, entries: [], digest: Digest()) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.index(2, &first)
        try coder.required(3, &digest, "digest")
        try coder.entries(4, &entries)
    }
}

/// Index 0 is valid: the centre has received nothing of the author.
extension Frontier: WireMessage {
    static var blank: Frontier { Frontier(author: 0, index: 0, digest: Digest()) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.lastIndex(2, &index)
        try coder.required(3, &digest, "digest")
    }
}

extension Downlink: WireMessage {
    static var blank: Downlink { Downlink(first: 0, items: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.index(1, &first)
        try coder.list(2, &items, "downlink", most: Limits.downlinkItems, limit: Limits.frameBytes)
        try coder.value(3, &checkpoint, "checkpoint")
    }
}

extension BandwidthCap: WireMessage {
    static var blank: BandwidthCap { .none }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &bytesPerSecond, "rate")
        try coder.value(2, &from, "from")
        try coder.value(3, &to, "to")
        try coder.check(isWellFormed, .outOfRange("cap"))
    }
}

// After a loss: a territory continues under a new author, and a recovered centre asks its territories for numbers.

extension Reseat: WireMessage {
    static var blank: Reseat {
        Reseat(
            cluster: [], version: 0, author: 0, last: 0, cause: .behind, treeSeed: Secret(), wallMilliseconds: 0)
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &cluster, "cluster")
        try coder.value(2, &version, "version")
        try coder.author(3, &author)
        try coder.lastIndex(4, &last)
        try coder.required(5, &cause, "cause")
        try coder.required(6, &treeSeed, "seed")
        try coder.value(7, &wallMilliseconds, "time")
        try coder.value(8, &pass, "pass")
    }
}

extension Reseated: WireMessage {
    static var blank: Reseated { Reseated(author: 0, seat: 0, formers: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.value(2, &seat, "seat")
        try coder.check(seat > 0, .outOfRange("seat"))
        try coder.list(3, &formers, "former logs")
        try coder.list(4, &keys, "keys", most: Self.keysMost)
    }
}

extension Reseated.Key: WireMessage {
    static var blank: Self { Self(author: 0, node: KeyNode(depth: 0, place: 0, key: Secret())) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.value(2, &node.depth, "depth")
        try coder.value(3, &node.place, "place")
        try coder.required(4, &node.key, "key")
        try coder.check(KeyTree(nodes: [node]) != nil, .outOfRange("key"))
    }
}

extension FormerLog: WireMessage {
    static var blank: FormerLog { FormerLog(author: 0, seat: 0, last: 0, told: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.value(2, &seat, "seat")
        try coder.check(seat > 0, .outOfRange("seat"))
        try coder.lastIndex(3, &last)
        try coder.lastIndex(4, &told)
    }
}

extension FormerLogRequest: WireMessage {
    static var blank: FormerLogRequest { FormerLogRequest(author: 0, after: 0, digest: Digest(), maximumBytes: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.lastIndex(2, &after)
        try coder.required(3, &digest, "digest")
        try coder.value(4, &maximumBytes, "bytes")
    }
}

extension RecoveryNotice: WireMessage {
    static var blank: RecoveryNotice { RecoveryNotice(generation: 0, author: 0, frontier: 0, downlink: 0, own: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &generation, "generation")
        try coder.author(2, &author)
        try coder.lastIndex(3, &frontier)
        try coder.value(4, &downlink, "downlink")
        try coder.lastIndex(5, &own)
    }
}

extension ReceivedNumbers: WireMessage {
    static var blank: ReceivedNumbers { ReceivedNumbers(author: 0, through: 0, items: [], isLast: false) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.lastIndex(2, &through)
        try coder.list(3, &items, "told", most: Limits.downlinkItems, limit: Limits.frameBytes)
        try coder.value(4, &isLast, "last")
        try coder.value(5, &isByPartner, "by partner")
    }
}
