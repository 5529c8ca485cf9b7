import Vault

/// Schema of one database file. Steps are appended, never edited, because a file stores how many of them it has run.
package struct Schema: Sendable {
    /// Kind of the file: `territory`, `centre`, `keyring`, `index` or `forms`. It is stored in the file and compared at
    /// opening.
    package var kind: String
    /// SQL of each step, in order. Each step runs once, in its own transaction.
    package var steps: [String]

    package init(kind: String, steps: [String]) {
        self.kind = kind
        self.steps = steps
    }
}

extension Schema {
    /// Runs the steps that a file lacks, each in its own transaction. Refuses a file of another kind or owner.
    ///
    /// - Parameter admits: throws if this node must not use the file. Called before the first step.
    func migrate(_ connection: Connection, owner: FileOwner, _ admits: (Connection) throws -> Void) throws {
        let taken = try connection.row("PRAGMA user_version") { Int($0.integer(0)) } ?? 0
        guard taken <= steps.count + 1 else {
            throw StorageError.newer(file: connection.file, known: steps.count + 1, found: taken)
        }
        if taken == 0 {
            try inTransaction(connection) { connection in try sign(connection, owner: owner) }
        }
        try compare(connection, owner: owner)
        try admits(connection)
        for number in max(taken, 1)..<(steps.count + 1) {
            try inTransaction(connection) { connection in
                try connection.execute(steps[number - 1])
                try connection.execute("PRAGMA user_version=\(number + 1)")
            }
        }
    }

    /// Runs step 1 of every file: stores its kind and owner.
    private func sign(_ connection: Connection, owner: FileOwner) throws {
        try connection.execute("CREATE TABLE owner(kind TEXT NOT NULL, cluster BLOB NOT NULL, node TEXT NOT NULL)")
        let insert = try connection.statement("INSERT INTO owner(kind, cluster, node) VALUES(?, ?, ?)")
        try insert.run(kind, owner.cluster, owner.node)
        try connection.execute("PRAGMA user_version=1")
    }

    private func compare(_ connection: Connection, owner: FileOwner) throws {
        let path = connection.file
        let select = try connection.statement("SELECT kind, cluster, node FROM owner")
        guard try select.next() else {
            throw StorageError.damaged(file: path, what: "the row that names its owner is missing")
        }
        let stored = select.text(0)
        let found = FileOwner(cluster: select.bytes(1), node: select.text(2))
        select.reset()
        guard stored == kind else {
            throw StorageError.foreign(file: path, expected: "a \(kind) file", found: "a \(stored) file")
        }
        guard found == owner else {
            throw StorageError.foreign(file: path, expected: owner.sentence, found: found.sentence)
        }
    }
}

/// Owner of a file, compared at every opening, because one data directory serves one node of one cluster.
package struct FileOwner: Hashable, Sendable {
    /// Identifier of the cluster: 16 random bytes.
    package var cluster: [UInt8]
    /// Role and territory of the node, such as `territory KZ-75`.
    package var node: String

    package init(cluster: [UInt8], node: String) {
        self.cluster = cluster
        self.node = node
    }

    var sentence: String {
        "\(node) of cluster \(Hex.encode(cluster))"
    }
}
