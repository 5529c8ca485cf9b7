import CentreState
import Consensus
package import Contract
import Foundation
package import NodeBase
import Records
package import Replication
import Storage
import Transport
import Vault
import Wire

/// Recovery of a centre that has lost its quorum: the centre continues from one node (design, "Centre behind"). The
/// recovery appends to the node's log a control entry that records the recovery, and a group of this node alone, under
/// a number above all earlier ones. The numbers of the other nodes are retired. Such a node can only join again as a
/// new one, with a token. The log is rewritten only to leave out an entry that cannot be applied (`SkippedRaftEntry`).
extension LocalNodeFactory {
    /// Examines the remains of a centre that has lost its quorum. Returns their summaries, and a plan if a node of the
    /// centre is among them. Changes nothing.
    package func planRecovery(_ options: RecoveryOptions, at now: UInt64 = SystemClock.wallMilliseconds)
        async throws(NodeError) -> RecoveryAnswer
    {
        var remains: [StoppedNodeSummary] = []
        for directory in options.directories { remains.append(try .read(directory, whole: options.isWhole)) }
        // The manual lets the operator bring the summaries of all machines together, that of this one included.
        for summary in options.summaries where !remains.contains(where: { $0.covers(summary) }) {
            remains.append(summary)
        }
        // On the machine of a territory, the summary is all that the operator needs.
        if !remains.isEmpty, remains.allSatisfy({ $0.centre == nil }) {
            return RecoveryAnswer(plan: nil, remains: remains)
        }
        var differences = try Self.differences(remains, local: options.directories)
        let local = remains.prefix(options.directories.count).filter { $0.centre != nil }
        let asked = try await Self.askVoters(local, secretFile: options.secretFile, notes: &differences)
        let plan = try RecoveryPlan(
            remains, going: options.going, differences: differences, asked: asked, wallMilliseconds: now)
        if let chosen = local.first(where: { $0.number == plan.chosen.number }),
            let end = NodeDirectory(chosen.directory).end
        {
            throw end
        }
        return RecoveryAnswer(plan: plan, remains: remains)
    }

    /// Asks the last known voters in the name of each node here. Throws if the centre runs without that node. Returns
    /// nil if no node here can ask.
    ///
    /// - Parameter notes: receives the reason for each node that cannot ask.
    private static func askVoters(
        _ nodes: [StoppedNodeSummary], secretFile: String?, notes: inout [String]
    ) async throws(NodeError) -> AskedVoters? {
        var asked: AskedVoters?
        for node in nodes {
            let identity: Transport.Identity
            do throws(NodeError) {
                identity = try NodeCertificates.identity(ofStopped: node.directory, secretFile: secretFile)
            } catch {
                notes.append("\(node.name) cannot ask the other voters. \(error.sentence) \(error.remedy)")
                continue
            }
            guard let answers = await VoterInquiry.ask(as: node, identity) else { continue }
            if let refusal = answers.refusal(of: node) { throw refusal }
            asked = asked ?? answers
        }
        return asked
    }

    /// Compares each log that two nodes hold, at the end of the shorter copy. The archive of the longer copy has the
    /// digest.
    private static func differences(_ all: [StoppedNodeSummary], local: [String]) throws(NodeError) -> [String] {
        var differences: [String] = []
        for (node, directory) in zip(all, local) where node.centre != nil {
            let store = try NodeError.translating { () throws(StorageError) in
                let directory = NodeDirectory(directory)
                return try StoppedCentreFiles(
                    path: directory.store, log: directory.raftLog, owner: node.owner, isReadOnly: true)
            }
            for other in all where other != node {
                for (author, last, digest) in other.ends {
                    guard let own = node.centre?.authors.first(where: { $0.number == author }), own.frontier > last,
                        last > 0
                    else { continue }
                    let held = try NodeError.translated(store.digest(of: AuthorNumber(author), at: last))
                    guard held?.hex != digest else { continue }
                    differences.append(
                        "author \(author): \(node.name) and \(other.name) hold different entries up to \(last)")
                }
            }
            try NodeError.translated(store.close())
        }
        return differences
    }

    // MARK: The first step

    /// Prepares the recovery: copies the files that will change, and writes the order beside them.
    package func prepareRecovery(
        _ options: RecoveryOptions, officer: String, at now: UInt64 = SystemClock.wallMilliseconds
    ) async throws(NodeError) -> RecoveryOrder {
        let answer = try await planRecovery(options, at: now)
        let plan = try answer.requiredPlan()
        guard !plan.quorum.stands || options.leftOut != nil else {
            throw NodeError(
                .refused,
                "\(plan.quorum.here) of \(plan.quorum.voters.count) voters are here, and \(plan.quorum.needed) are a "
                    + "quorum: nothing is lost, and nothing was changed.",
                remedy: """
                    Start these nodes; the centre then continues by itself. If one of them cannot start, repeat the \
                    command without it. If all stop at one entry of the log, add --leave-out with its number.
                    """)
        }
        // Summaries follow the nodes of this machine. Their paths mean nothing here: all machines can use the same one.
        let local = answer.remains.prefix(options.directories.count)
        guard let node = local.first(where: { $0.number == plan.chosen.number && $0.centre != nil }),
            let centre = node.centre
        else {
            throw NodeError(
                .refused, "\(plan.chosen.name) has the newest log, but its directory is not on this machine.",
                remedy: """
                    Repeat the command on its machine, with --summary for the nodes here. To continue from another \
                    node, add --node NAME.
                    """,
                field: "data")
        }
        let directory = NodeDirectory(node.directory)
        let leftOut = try options.leftOut.map { index throws(NodeError) in
            try Self.entry(toLeaveOut: index, at: node, plan, secretFile: options.secretFile)
        }
        var order = RecoveryOrder(
            node, centre, plan, officer: officer,
            sentence: plan.sentence + (leftOut.map { ", and entry \($0.index)" } ?? ""),
            copy: directory.root.appendingPathComponent("before-recovery-\(plan.generation)").path)
        order.leftOut = leftOut
        try RecoveryOrder.checkNoneBegun(directory)
        let lock = try NodeError.translated(DirectoryLock(directory: directory.root.path))
        try Self.copy(directory, node, to: order.copy)
        try order.save(directory)
        withExtendedLifetime(lock) {}
        return order
    }

    /// Returns the named entry if it stops this node and no examined node has applied it. So a wrong number never
    /// removes an entry that was acknowledged.
    private static func entry(
        toLeaveOut index: UInt64, at node: StoppedNodeSummary, _ plan: RecoveryPlan, secretFile: String?
    ) throws(NodeError) -> SkippedRaftEntry {
        if let other = plan.nodes.first(where: { $0.generation == plan.chosen.generation && $0.applied >= index }) {
            throw NodeError(
                .refused, "\(other.name) has applied entry \(index), so it cannot be left out. Nothing was changed.",
                remedy: "Give the number that `esep node verify` names. Replace a node that stops alone.",
                field: "leave-out")
        }
        let files = try OpenedFiles.open(
            OpenOptions(directory: node.directory, secretFile: secretFile), isReadOnly: true)
        defer { try? files.keyring.close() }
        let found = try CentreVerification(files: files, catalogue: try catalogue()).unapplicableEntry()
        guard let found, found.index == index else {
            throw NodeError(
                .refused, "Entry \(index) is not the one that stops \(node.name). Nothing was changed.",
                remedy: found.map { "The node stops at entry \($0.index): give this number." }
                    ?? "Start the node: it can apply its next entries.",
                field: "leave-out")
        }
        return found
    }

    /// Copies the store and the files that identify the node. The keyring, which holds the node's private key, stays
    /// unchanged and is never part of a copy.
    private static func copy(_ directory: NodeDirectory, _ node: StoppedNodeSummary, to folder: String)
        throws(NodeError)
    {
        let manager = FileManager.default
        do {
            let segments = try manager.contentsOfDirectory(atPath: directory.raftLog)
            let files = [directory.store, directory.store + "-wal"] + segments.map { directory.raftLog + "/" + $0 }
            let sizes = try files.filter(manager.fileExists).map {
                try manager.attributesOfItem(atPath: $0)[.size] as? UInt64 ?? 0
            }
            let needed = sizes.reduce(DiskSpace.needed, +)
            guard DiskSpace.free(at: directory.root.path) ?? 0 >= needed else {
                throw NodeError(
                    .readOnly,
                    "A Raft snapshot needs \(needed >> 20) MiB, and the disk has less. Nothing was changed.",
                    remedy: "Free space on this disk, then repeat the command.")
            }
            try manager.createDirectory(
                atPath: folder + "/tls", withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            for (name, path) in [
                ("node.json", directory.configuration), ("tls/cert.pem", directory.certificate),
                ("tls/authority.pem", directory.authority),
            ] {
                try directory.write(try directory.read(path), to: folder + "/" + name)
            }
            let store = try StoppedCentreFiles(
                path: directory.store, log: directory.raftLog, owner: node.owner, isReadOnly: true)
            try store.copy(to: folder + "/store.sqlite", log: folder + "/raft")
            try store.close()
        } catch let error as NodeError {
            throw error
        } catch let error as StorageError {
            throw NodeError(error)
        } catch {
            throw NodeError(.inner, "The store could not be copied to \(folder): \(error). The node was not changed.")
        }
    }

    // MARK: The second step

    /// Carries out the prepared recovery. If the call fails midway, a second call completes it.
    ///
    /// - Parameter signIn: asks one of these operators for login, password and one-time code. If officers are required,
    ///   it is called for two operators, or for the only one who can sign in at this node.
    package func carryOutRecovery(
        _ options: OpenOptions, sentence: String,
        signIn: (_ operators: [String]) async throws(NodeError) -> SignInRequest
    ) async throws(NodeError) -> RecoveryOrder {
        // Voters can have come back since the first step.
        if let order = try RecoveryOrder.load(NodeDirectory(options.directory)), !order.isBegun {
            _ = try await planRecovery(
                RecoveryOptions(
                    directories: [options.directory], summaries: [], going: nil, secretFile: options.secretFile,
                    isWhole: false))
        }
        var (order, files) = try prepared(options, sentence: sentence)
        if let officers = try await RecoveryApproval(files).obtained(signIn) { order.officer = officers }
        return try complete(order, files, at: SystemClock.wallMilliseconds)
    }

    /// Returns the recovery with this sentence if it is complete, and no other one is prepared.
    package func completedRecovery(in path: String, sentence: String) throws(NodeError) -> RecoveryOrder? {
        let directory = NodeDirectory(path)
        guard try RecoveryOrder.load(directory) == nil,
            let order = try RecoveryOrder.load(directory, from: directory.completedRecovery), order.sentence == sentence
        else { return nil }
        return order
    }

    /// Returns the prepared recovery and the opened files of the node. Throws unless the sentence is the right one.
    package func prepared(
        _ options: OpenOptions, sentence: String
    ) throws(NodeError) -> (RecoveryOrder, OpenedFiles) {
        let directory = NodeDirectory(options.directory)
        guard let order = try RecoveryOrder.load(directory) else {
            throw NodeError(
                .notFound, "No recovery of this node is prepared.",
                remedy:
                    "First run `esep centre recover apply` without --sentence: it copies the files that will change.")
        }
        guard sentence == order.sentence else {
            throw NodeError(
                .refused, "That is not the sentence. Nothing was changed.",
                remedy: "Type the sentence exactly: \"\(order.sentence)\".",
                field: "sentence")
        }
        return (order, try OpenedFiles.open(options))
    }

    /// Carries out the recovery. A second call completes one that failed midway.
    package func complete(_ prepared: RecoveryOrder, _ files: OpenedFiles, at now: UInt64) throws(NodeError)
        -> RecoveryOrder
    {
        let directory = files.directory
        var order = prepared
        try Self.append(prepared, files, begun: &order, at: now)
        let certificates = try Self.certificates(order, files)
        do {
            try NodeCertificates.save(directory, chain: certificates)
            var configuration = files.configuration
            configuration.author = order.number
            configuration.centre = configuration.listen.map { [HostAndPort.announced($0)] } ?? []
            try configuration.save(directory)
            // The new number has acknowledged nothing yet, so it does not matter whether the files are a copy.
            try CentreDirectoryTrust(directory: directory, configuration: configuration).take()
            try files.keyring.close()
            try order.save(directory, to: directory.completedRecovery)
            // Removed last: until then the operator can repeat this step.
            try FileManager.default.removeItem(atPath: directory.recoveryOrder)
        } catch {
            throw NodeError(
                .inner, "The recovery started, but is not complete: \(error).",
                remedy: "Repeat the command to complete it.")
        }
        return order
    }

    /// Appends the entries of the recovery, unless an earlier attempt did.
    private static func append(
        _ order: RecoveryOrder, _ files: OpenedFiles, begun: inout RecoveryOrder, at wall: UInt64
    ) throws(NodeError) {
        let store = try NodeError.translated(
            StoppedCentreFiles(
                path: files.directory.store, log: files.directory.raftLog, owner: files.owner, isReadOnly: false))
        let stored = try NodeError.translated(store.stored())
        let own = ReplicaID(UInt64(order.number))
        defer { try? store.close() }
        if stored.memberships.last?.membership.isSoleVoter(own) ?? false { return }
        guard stored.last.number == order.last, stored.applied.number == order.applied else {
            throw NodeError(
                .conflict,
                "The node ran after the recovery was prepared, and its log now ends at \(stored.last).",
                remedy: "Prepare the recovery again: `esep centre recover apply` without --sentence.")
        }
        begun.isBegun = true
        try begun.save(files.directory)
        try NodeError.translating { () throws(StorageError) in
            // The survivor's store defines the new group. If it stayed behind, the only voter could never lead.
            try store.adoptOwnState()
            let clock = try store.clock()
            let now = max(wall, clock.leaderMilliseconds)
            let recovery = Recovery(
                generation: order.generation, number: order.number, name: order.name,
                address: HostAndPort.announced(files.configuration.listen ?? ""), kept: order.last,
                officer: order.officer)
            let stamp = clock.stamp.next(now: now)
            // A centre that was reset has run since, so its last entry does not show the age of its data.
            let kept = min(clock.leaderMilliseconds, try store.rollback()?.milliseconds ?? .max)
            let skip = SkippedNumbers.entry(SkippedNumbers.count(ageMilliseconds: now - kept), after: recovery)
            let recovered = Entry(stamp: stamp.next(now: now), seen: 0, body: .control(.recovered(recovery)))
            let entries = [recovered, Entry(stamp: recovered.stamp.next(now: now), seen: 0, body: .control(skip))]
            let encoded: [[UInt8]]
            do throws(WireError) {
                encoded = try entries.map(EntryCodec.encodeVerified)
            } catch {
                throw .failed(file: files.directory.raftLog, code: 0, message: "the recovery is invalid: \(error)")
            }
            let proposal = Proposal(leaderMilliseconds: now, payload: .own(encoded))
            let term = Term(order.term)
            let first = stored.last.next
            let rewritten = try order.leftOut.map { left throws(StorageError) in
                try store.entries(leavingOut: left, officer: order.officer, stamp: stamp, term: term)
            }
            try store.append(
                (rewritten ?? []) + [
                    RaftEntry(index: first, term: term, payload: .proposal(proposal.encoded())),
                    RaftEntry(
                        index: first.next, term: term, payload: .membership(Membership(voters: [own], highest: own))),
                ], hardState: HardState(term: term, vote: nil, last: first.next))
        }
    }

    /// Returns a certificate for the new number, followed by that of the authority. The old certificate names a retired
    /// number. The key stays, so that the copied files still fit the keyring.
    private static func certificates(
        _ order: RecoveryOrder, _ files: OpenedFiles
    ) throws(NodeError) -> [[UInt8]] {
        let own = try NodeCertificates.identity(files)
        let authority = try Authority.held(by: files, own)
        do throws(TransportError) {
            let name = PeerName(
                cluster: files.configuration.clusterBytes, replica: ReplicaID(UInt64(order.number)), name: order.name)
            let next = try authority.renewed(try own.certificate, as: name, nowSeconds: SystemClock.wallSeconds)
            return [next] + own.certificates.dropFirst()
        } catch {
            throw NodeError(.inner, "No certificate could be made for the new number: \(error).")
        }
    }
}

extension RecoveryOrder {
    init(
        _ node: StoppedNodeSummary, _ centre: StoppedNodeSummary.Centre, _ plan: RecoveryPlan, officer: String,
        sentence: String,
        copy: String
    ) {
        self.init(
            cluster: node.cluster, name: node.name, formerNumber: node.number, number: plan.number,
            generation: plan.generation, term: plan.term, last: centre.last, lastTerm: centre.lastTerm,
            applied: centre.applied, officer: officer, sentence: sentence, copy: copy, isBegun: false)
    }

    static func checkNoneBegun(_ directory: NodeDirectory) throws(NodeError) {
        guard let held = try load(directory), held.isBegun else { return }
        throw NodeError(
            .conflict, "A recovery of this node has started and is not complete.",
            remedy: "Complete it: esep centre recover apply --sentence \"\(held.sentence)\" "
                + "--data \(directory.root.path.shellWord)")
    }

    /// Reads the prepared recovery of a node; nil if there is none.
    static func load(_ directory: NodeDirectory, from file: String? = nil) throws(NodeError) -> RecoveryOrder? {
        let file = file ?? directory.recoveryOrder
        guard FileManager.default.fileExists(atPath: file) else { return nil }
        do {
            return try JSONDecoder().decode(Self.self, from: Data(try directory.read(file)))
        } catch {
            throw NodeError(
                .damaged, "\(file) cannot be read: \(error).",
                remedy: "Remove the file and prepare the recovery again. The copy beside it holds the earlier files.")
        }
    }

    func save(_ directory: NodeDirectory, to file: String? = nil) throws(NodeError) {
        let file = file ?? directory.recoveryOrder
        do {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
            try directory.write([UInt8](try encoder.encode(self)), to: file)
        } catch {
            throw NodeError(.inner, "\(file) cannot be written: \(error).")
        }
    }
}

extension StoppedNodeSummary {
    fileprivate var owner: FileOwner {
        FileOwner(cluster: Hex.decode(cluster) ?? [], node: "centre \(place)")
    }

    /// Returns true if the other summary is of this node, and shows no entry that this one lacks.
    fileprivate func covers(_ other: StoppedNodeSummary) -> Bool {
        guard (cluster, place, number) == (other.cluster, other.place, other.number) else { return false }
        guard let centre, let theirs = other.centre else { return territory?.last ?? 0 >= other.territory?.last ?? 0 }
        return (centre.generation, centre.lastTerm, centre.last) >= (theirs.generation, theirs.lastTerm, theirs.last)
    }

    /// Last entry and digest of each author's log that this node can prove.
    fileprivate var ends: [(author: UInt32, last: UInt64, digest: String)] {
        if let territory { return [(number, territory.told, territory.toldDigest)] }
        return (centre?.authors ?? []).map { ($0.number, $0.frontier, $0.digest) }
    }
}

/// Check that keeps two kinds of nodes from starting: a node that the centre continues without, and one whose own
/// recovery is not complete.
enum RecoveryBar {
    static func check(_ directory: NodeDirectory) throws(NodeError) {
        if let order = try RecoveryOrder.load(directory), order.isBegun {
            throw NodeError(
                .refused, "A recovery of this node has started and is not complete.",
                remedy: "Complete it: esep centre recover apply --sentence \"\(order.sentence)\" "
                    + "--data \(directory.root.path)")
        }
        if let end = directory.end { throw end }
    }
}

extension NodeDirectory {
    /// Reason why the node never starts again, with the next step. Nil for other nodes.
    var end: NodeError? {
        guard FileManager.default.fileExists(atPath: givenUp) else { return nil }
        let why = (try? read(givenUp)).map { String(decoding: $0, as: UTF8.self) } ?? ""
        return NodeError(
            .refused, why.isEmpty ? "The centre was recovered without this node." : Sentence(why),
            remedy: EndMark.remedy)
    }
}
