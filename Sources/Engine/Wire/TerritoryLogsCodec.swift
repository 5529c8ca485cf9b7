import Uplink
import Vault

// Fields of the messages about the other logs of a territory (`Schema/message.proto`).

extension TerritoryLog.State: NumberValue {}

extension TerritoryLog: WireMessage {
    static var blank: TerritoryLog { TerritoryLog(frontier: .blank, seat: 0, name: "", key: nil, state: .connected) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.required(1, &frontier, "frontier")
        try coder.value(2, &seat, "seat")
        try coder.check(seat > 0, .outOfRange("seat"))
        try coder.value(3, &name, "name")
        try coder.value(4, &key, "key")
        try coder.required(5, &state, "state")
        try coder.value(6, &hasKeys, "has keys")
        try coder.list(7, &keys, "keys", most: Reseated.keysMost)
        try coder.check(keys.allSatisfy { $0.author == frontier.author }, .outOfRange("keys"))
    }
}

extension LogCopy: WireMessage {
    static var blank: LogCopy { LogCopy(author: 0, last: 0, isDelivered: false) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.lastIndex(2, &last)
        try coder.value(3, &isDelivered, "delivered")
    }
}

extension BundledBatch: WireMessage {
    static var blank: BundledBatch {
        BundledBatch(author: 0, first: 0, previous: Digest(), digest: Digest(), entries: [])
    }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.author(1, &author)
        try coder.index(2, &first)
        try coder.required(3, &digest, "digest")
        try coder.entries(4, &entries)
        try coder.required(5, &previous, "previous digest")
    }
}
