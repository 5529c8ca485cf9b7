/// Element of `GET /v1/journal/heads`: a signed head of the tree over all logs.
package struct HeadAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("TreeHead", Self.self)

    /// Answer of a territory to a signed head.
    package struct Witness: PlainAnswer {
        package var territory: String
        package var at: String
        /// False if the territory found that the tree contradicts its own log or an earlier head.
        @DefaultedMember package var agrees: Bool

        package init(territory: String, at: String, agrees: Bool) {
            self.territory = territory
            self.at = at
            self.agrees = agrees
        }
    }

    /// Name of the tree. A recovery of the centre begins a new one.
    package var tree: String
    /// Number of entries in the tree.
    package var size: UInt64
    package var at: String
    package var witnesses: [Witness]
    /// The head with all signatures, as a C2SP checkpoint.
    package var note: String

    package init(tree: String, size: UInt64, at: String, witnesses: [Witness], note: String) {
        self.tree = tree
        self.size = size
        self.at = at
        self.witnesses = witnesses
        self.note = note
    }
}

/// Answer to `GET /v1/journal/proof`.
package struct ProofAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("EntryProof", Self.self)

    /// Territory or `centre`, and the number of the log's author.
    package var log: String
    package var author: UInt64
    /// Index of the entry that was asked for.
    package var index: UInt64
    /// Index of the entry that the proof names. It is a later one if the entry is older than the tree.
    package var provenIndex: UInt64
    /// Number of entries in the tree.
    package var size: UInt64
    /// Content of the file.
    package var proof: String

    package init(log: String, author: UInt64, index: UInt64, provenIndex: UInt64, size: UInt64, proof: String) {
        self.log = log
        self.author = author
        self.index = index
        self.provenIndex = provenIndex
        self.size = size
        self.proof = proof
    }
}
