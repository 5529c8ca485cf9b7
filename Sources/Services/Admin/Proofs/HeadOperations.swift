package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
import Storage
package import Transport
import Vault

/// Signs heads of the tree over all logs, and proves that entries are in it. Only the centre's leader does this.
package struct HeadOperations {
    let store: CentreStore
    let acts: CentreActs
    let authority: Authority
    let cluster: String

    package init(store: CentreStore, acts: CentreActs, authority: Authority, cluster: String) {
        self.store = store
        self.acts = acts
        self.authority = authority
        self.cluster = cluster
    }

    /// Time after which the leader signs the next head.
    static let periodMilliseconds: UInt64 = 60 * 60 * 1_000
    /// Newest heads among which a proof looks for one that a territory has countersigned.
    private static let headsLookedThrough = 48

    package func add(to handlers: inout Handlers) {
        handlers[.listHeads] = { call throws(NodeError) in
            let limit = try call.limit()
            _ = try await acts.confirmedReadIndex()
            let heads = try NodeError.translated(store.tree.heads(limit: limit))
            var answers: [HeadAnswer] = []
            for head in heads { if let answer = try answer(head) { answers.append(answer) } }
            return .list(answers)
        }
        handlers[.proveEntry] = { call throws(NodeError) in
            let entry = try call.required("entry", "the number of a document, or log and index such as KZ-75/12")
            return .value(try await prove(entry, since: try call.size("since")))
        }
    }

    // MARK: Heads

    func name() throws(NodeError) -> TreeName {
        let recoveries = try NodeError.translated(store.tree.recoveries())
        return TreeName(cluster: cluster, recovery: recoveries)
    }

    /// Signs the present head and writes it to the journal, so that every node of the centre has it.
    func sign() async throws(NodeError) -> TreeHead {
        try requireAgreement()
        let present = try NodeError.translated(store.tree.present())
        guard let present else { throw .noTree }
        var head = TreeHead(tree: try name(), size: present.size, root: present.root)
        do {
            try head.sign(by: try X509File(der: authority.certificate).signer) { try authority.signature(over: $0) }
        } catch {
            throw NodeError(.inner, "The head of the tree cannot be signed: \(error)")
        }
        let caller = Caller(officer: "", purpose: "\(head.size) entries")
        let entry = try acts.access(TreeHeadAction.signed, [], at: head.size, terms: head.text, caller)
        guard case .recorded = try await acts.commit([.access(entry)])[0] else { throw .noLeader }
        return head
    }

    /// Returns the time of the newest signed head, in Unix milliseconds. Nil if the present authority has signed none
    /// in this tree.
    func lastSigned() throws(NodeError) -> UInt64? {
        let isPresent = try presence()
        return try NodeError.translating { () throws(StorageError) in
            guard let newest = try store.tree.heads(limit: 1).first else { return nil }
            let row = try store.journal.row(at: newest.at)
            return SignedHeads.head(in: row).map(isPresent) == true ? row.stamp.milliseconds : nil
        }
    }

    /// Returns the test whether a head is of this tree and of the present authority.
    private func presence() throws(NodeError) -> (TreeHead) -> Bool {
        let name = try name()
        do {
            let signer = try X509File(der: authority.certificate).signer
            return { $0.tree == name && $0.isSigned(by: [signer]) }
        } catch {
            throw NodeError(.inner, "The authority's certificate cannot be read: \(error)")
        }
    }

    /// Throws if the tree contradicts one of the newest signed heads. The centre must then sign no other one.
    private func requireAgreement() throws(NodeError) {
        let compared = try NodeError.translated(SignedHeads(store: store).compare(limit: Self.headsLookedThrough))
        guard let head = compared.contradicted else { return }
        throw NodeError(
            .damaged,
            "The logs in this node's store were changed after the centre had signed the head of \(head.size) entries.",
            remedy: """
                Leave the files as they are, and tell an auditor. `esep node verify` compares the stores of the other \
                members.
                """)
    }

    private func answer(_ stored: CentreMerkleTree.Head) throws(NodeError) -> HeadAnswer? {
        guard let (row, head, witnesses) = try read(stored) else { return nil }
        return HeadAnswer(
            tree: head.tree.text, size: head.size, at: Moments.text(milliseconds: row.stamp.milliseconds),
            witnesses: witnesses, note: head.text)
    }

    /// Reads a head with all valid signatures of territories. Nil if the journal entry cannot be opened.
    private func read(
        _ stored: CentreMerkleTree.Head
    ) throws(NodeError) -> (row: CentreAuditLog.Row, head: TreeHead, witnesses: [HeadAnswer.Witness])? {
        let row = try NodeError.translated(store.journal.row(at: stored.at))
        guard var head = SignedHeads.head(in: row) else { return nil }
        var witnesses: [HeadAnswer.Witness] = []
        for at in stored.answers {
            let answer = try NodeError.translated(store.journal.row(at: at))
            let lines = AccessNote.text(AccessNote.terms, in: answer.opened).split(separator: "\n").map(String.init)
            let territory = answer.author?.territory ?? ""
            let agrees = answer.action == TreeHeadAction.cosigned
            if agrees {
                guard lines.count == 2, let cosigner = Cosigner(lines[0]), let line = NoteSignature(lines[1]),
                    cosigner.name == head.tree.cosigner(of: territory)
                else { continue }
                var signed = head
                signed.signatures = [line]
                guard cosigner.hasSigned(signed), head.signatures.count < TreeHead.signatureLimit else { continue }
                head.signatures.append(line)
            }
            witnesses.append(
                .init(
                    territory: territory, at: Moments.text(milliseconds: answer.stamp.milliseconds), agrees: agrees))
        }
        return (row, head, witnesses)
    }

    /// Returns the newest head of this tree and authority with at least `size` entries. A head that a territory has
    /// countersigned goes before newer ones.
    private func head(from size: UInt64) throws(NodeError) -> TreeHead? {
        let isPresent = try presence()
        let heads = try NodeError.translated(store.tree.heads(limit: Self.headsLookedThrough)).filter {
            $0.size >= size
        }
        for stored in heads.filter({ !$0.answers.isEmpty }) + heads {
            if let head = try read(stored)?.head, isPresent(head) { return head }
        }
        return nil
    }

    // MARK: Proofs

    /// - Parameter entry: number of a document, or log and index.
    private func prove(_ entry: String, since former: UInt64?) async throws(NodeError) -> ProofAnswer {
        _ = try await acts.confirmedReadIndex()
        let at = try address(of: entry)
        let (proven, leaf) = try leaf(of: at)
        try requireAgreement()
        var head = try head(from: max(leaf + 1, former ?? 0))
        if head == nil { head = try await sign() }
        guard let head, head.size >= former ?? 0 else {
            throw NodeError(
                .conflict, "The head that you kept has \(former ?? 0) entries, and the centre's tree has fewer.",
                remedy: "The centre has lost or removed entries since. Keep the head: it is the evidence.",
                field: "since")
        }
        let proof = try NodeError.translated(store.tree.proof(of: proven, in: head.size, since: former))
        let author = try NodeError.translated(store.author(at.author))
        guard let proof else { throw .noTree }
        return ProofAnswer(
            log: author?.territory ?? "", author: UInt64(at.author.number), index: at.index,
            provenIndex: proven.index, size: head.size, proof: EntryProof(proof, since: former, head: head).text)
    }

    /// Returns the leaf that covers an entry, and the entry to which it belongs.
    private func leaf(of at: LogAddress) throws(NodeError) -> (LogAddress, UInt64) {
        let place = try NodeError.translated(store.tree.place(of: at))
        switch place {
        case .leaf(let leaf)?: return (at, leaf)
        case .coveredBy(let later)?: return try leaf(of: later)
        case nil: throw .noTree
        }
    }

    private func address(of entry: String) throws(NodeError) -> LogAddress {
        if ProvisionalNumber(entry) != nil || ConfirmedNumber(entry)?.text == entry {
            let found = try NodeError.translated(store.records.address(of: entry))
            if let found { return found }
            throw NodeError(
                .notFound, "The centre has no document \(entry).",
                remedy: "If the document is new, it may not have arrived yet: see `esep cluster status`.",
                field: "entry")
        }
        let parts = entry.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let index = UInt64(parts[1]), (1..<1 << 40).contains(index) else {
            throw NodeError(
                .invalid, "\(entry) names no entry.",
                remedy: "Give the number of a document, or log and index as in `esep journal show`: KZ-75/12.",
                field: "entry")
        }
        if let author = UInt32(parts[0]) { return LogAddress(author: AuthorNumber(author), index: index) }
        let authors = try NodeError.translated(store.tree.authors(of: String(parts[0]), with: index))
        guard authors.count < 2 else {
            throw NodeError(
                .invalid, "\(parts[0]) has several logs with an entry \(index), because its node was replaced.",
                remedy: "Give one of \(authors.map { "\($0.number)/\(index)" }.joined(separator: ", ")).",
                field: "entry")
        }
        guard let author = authors.first else {
            throw NodeError(
                .notFound, "The centre has no entry \(entry).",
                remedy: "`esep journal show` names log and index. A new entry may not have arrived yet.",
                field: "entry")
        }
        return LogAddress(author: author, index: index)
    }

    // MARK: Territories

    /// Answers a territory that watches the tree: the newest head, with a proof for the last entry of its log.
    ///
    /// - Returns: text of a proof. Empty if the territory has seen the newest head or has no entry in the tree, or if
    ///   the centre has signed no head since its last recovery.
    package func answer(_ question: HeadQuestion, from territory: String) async throws(NodeError) -> [UInt8] {
        // A former leader, or one that has not applied all entries, would show an older head than before.
        _ = try await acts.confirmedReadIndex()
        let author = AuthorNumber(question.author)
        let name = try name()
        return try NodeError.translating { () throws(StorageError) -> [UInt8] in
            guard try store.author(author)?.territory == territory,
                let newest = try store.tree.heads(limit: 1).first,
                let head = SignedHeads.head(in: try store.journal.row(at: newest.at)),
                // A recovery can lose the newest heads. The territory would take an older one under the same name as
                // proof of a forgery.
                head.tree == name
            else { return [] }
            let isKnown = question.tree == head.tree.text
            guard !isKnown || question.size != head.size,
                let last = try store.tree.lastEntry(of: author, in: head.size)
            else { return [] }
            let former = isKnown && question.size < head.size ? question.size : nil
            guard let proof = try store.tree.proof(of: last, in: head.size, since: former) else { return [] }
            return Array(EntryProof(proof, since: former, head: head).text.utf8)
        }
    }
}

extension NodeError {
    fileprivate static let noTree = NodeError(
        .notFound, "The centre has no proof for this entry.",
        remedy: "The entry may not have arrived yet: see `esep cluster status`.", field: "entry")
}

extension ServiceCall {
    fileprivate func size(_ name: String) throws(NodeError) -> UInt64? {
        guard let text = query[name] else { return nil }
        guard let size = UInt64(text), size < 1 << 62 else {
            throw NodeError(.invalid, "\(name) is \(text).", remedy: "Give the size of a head.", field: name)
        }
        return size
    }
}
