package import Vault

/// Keys on their way from the centre to another node. They travel only inside TLS, and the receiver encrypts them
/// again.
package struct KeyringCopy: Hashable, Sendable {
    package struct Node: Hashable, Sendable {
        package var author: UInt32
        package var depth: UInt8
        package var place: UInt64
        package var key: Secret

        package init(author: UInt32, depth: UInt8, place: UInt64, key: Secret) {
            self.author = author
            self.depth = depth
            self.place = place
            self.key = key
        }
    }

    package struct Leaf: Hashable, Sendable {
        package var author: UInt32
        package var leaf: UInt64

        package init(author: UInt32, leaf: UInt64) {
            self.author = author
            self.leaf = leaf
        }
    }

    package struct Named: Hashable, Sendable {
        package var name: String
        package var bytes: [UInt8]

        package init(name: String, bytes: [UInt8]) {
            self.name = name
            self.bytes = bytes
        }
    }

    /// Nodes of key trees. Either all nodes of an author are included or none.
    package var nodes: [Node]
    package var punctured: [Leaf]
    package var secrets: [Named]

    package init(nodes: [Node] = [], punctured: [Leaf] = [], secrets: [Named] = []) {
        self.nodes = nodes
        self.punctured = punctured
        self.secrets = secrets
    }
}

extension KeyringCopy: StrictMessage {
    static var blank: KeyringCopy { KeyringCopy() }

    func refusal(of field: Int) -> WireError? { .unknownField(field, of: "Keys") }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.list(1, &nodes, "keys", most: .max)
        try coder.list(2, &punctured, "keys", most: .max)
        try coder.list(3, &secrets, "keys", most: .max)
    }
}

extension KeyringCopy.Node: StrictMessage {
    static var blank: Self { Self(author: 0, depth: 0, place: 0, key: Secret()) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &author, "author")
        try coder.check(author > 0, .outOfRange("author"))
        try coder.value(2, &depth, "depth")
        try coder.value(3, &place, "place")
        try coder.required(4, &key, "key")
    }
}

extension KeyringCopy.Leaf: StrictMessage {
    static var blank: Self { Self(author: 0, leaf: 0) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &author, "author")
        try coder.value(2, &leaf, "leaf")
    }
}

extension KeyringCopy.Named: StrictMessage {
    static var blank: Self { Self(name: "", bytes: []) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.value(1, &name, "name")
        try coder.value(2, &bytes, "secret", limit: Limits.frameBytes)
    }
}
