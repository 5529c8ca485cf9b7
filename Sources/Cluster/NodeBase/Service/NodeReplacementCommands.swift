import Contract

/// Commands for replacing a centre node that is lost or must not vote again.
package struct NodeReplacementCommands {
    /// Name of the node that leaves.
    var former: String
    /// True if the former node votes. The new node then replaces it in one change of the group.
    var isVoter = true
    /// Address at which the new node listens.
    package var address: String
    /// Parent folder of the new directory; nil if only the operator knows it.
    var folder: String?
    /// Names that the new node cannot have.
    var taken: Set<String> = []

    package init(former: String, isVoter: Bool = true, address: String, folder: String? = nil, taken: Set<String> = [])
    {
        self.former = former
        self.isVoter = isVoter
        self.address = address
        self.folder = folder
        self.taken = taken
    }

    /// Name for the new node: the former name with the first free letter, such as centre-2b or centre-2c.
    package var name: String {
        var base = former
        if let last = base.last, ("b"..."z").contains(last), Self.endsPart(base.dropLast()) { base.removeLast() }
        if !Self.endsPart(base) { base += "-" }
        let names = "bcdefghijklmnopqrstuvwxyz".map { base + String($0) }
        return names.first { $0 != former && !taken.contains($0) && $0.utf8.count <= 64 } ?? "NEW-NAME"
    }

    private static func endsPart(_ name: some StringProtocol) -> Bool {
        name.last.map { $0.isNumber || $0 == "-" } ?? false
    }

    /// Commands for the operator, one on each line, indented. The operator replaces the words in capitals.
    package var commands: String {
        let directory = folder.map { "\($0)/\(name)".shellWord } ?? "DIRECTORY"
        let running = "--data DIRECTORY-OF-A-NODE-THAT-RUNS"
        let changes = isVoter ? ["replace \(former) \(name)"] : ["add \(name)", "remove \(former)"]
        let setup = [
            "cluster token --role centre \(running)",
            "node join --token TOKEN --name \(name) --listen \(address) --data \(directory)",
            "node start --data \(directory)",
        ]
        let all = setup + changes.map { "centre member \($0) \(running)" }
        return all.map { "    esep " + $0 }.joined(separator: "\n")
    }
}
