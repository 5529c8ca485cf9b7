import Admin
import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault
import Wire

/// Messages of bundles at a territory (design, "Offline bundles").
extension TerritoryBundles {
    func requests(_ standing: TerritoryNode.Standing) -> BundleRequests {
        BundleRequests(seat: node.seat, state: standing.state, trust: standing.trust, told: node.store.toldIndex)
    }

    // MARK: Export

    /// Returns one part with messages. Part 1 has the requests. Each later part has one message of the report for a
    /// recovered centre, or entries of another node. A step names the part, the time of the export, which all parts
    /// share, the first of those entries (0 in a report), and the last own entry that precedes them.
    func messages(
        _ step: String, bytes: Int, _ standing: TerritoryNode.Standing
    ) throws(NodeError) -> BundlePartAnswer {
        let (author, state, requests) = (node.seat.author.number, standing.state, requests(standing))
        guard !state.isCloned else {
            return BundlePartAnswer(author: author, messages: [])
        }
        let confirmed = min(state.frontier, try notice()?.frontier ?? .max)
        let isFirst = step == BundlePartQuestion.firstStep
        let numbers =
            isFirst
            ? [1, SystemClock.wallMilliseconds, 0, confirmed] : step.split(separator: "-").compactMap { UInt64($0) }
        let wrongStep = NodeError(
            .invalid, "step is not that of a previous part.", remedy: "Start the export again.", field: "step")
        guard numbers.count == 4, numbers[0] >= (isFirst ? 1 : 2), numbers[0] < 1 << 40 else { throw wrongStep }
        let (part, time, own) = (numbers[0], numbers[1], numbers[3])
        // A report counts only after the node has discarded what the centre has lost.
        let notice = try notice().flatMap { state.downlink <= $0.downlink ? $0 : nil }
        let report = numbers[2] == 0 ? try report(answering: notice, standing) : []
        var uplink = notice.map { [UplinkMessage.recovered($0)] } ?? []
        var carried: LogAddress?
        if isFirst {
            let seed = requests.cause == nil ? nil : try NodeError.translated(reseating.seed(for: node.store))
            uplink += requests.messages(seed: seed, copies: standing.copyRequests, wallMilliseconds: time)
        } else if part <= report.count + 1 {
            uplink.append(.told(report[Int(part) - 2]))
        } else {
            let first = LogAddress(packed: Int64(clamping: numbers[2]))
            let before = requests.sendsEntries ? own : nil
            switch try NodeError.translated(self.part(from: first, after: before, bytes: bytes, state)) {
            case nil: throw wrongStep
            case .ownLog(let opening)?:
                let sent = try entries(after: own, until: opening, bytes: bytes, state)
                return BundlePartAnswer(
                    author: author, messages: sent.frame, step: "\(part)-\(time)-\(numbers[2])-\(sent.last)")
            case .entries(let piece)?:
                uplink.append(.carried(piece))
                carried = LogAddress(author: first.author, index: piece.last)
            }
        }
        let said = BundleMessages((isFirst ? link.reports(wallMilliseconds: time) : []) + uplink.map { .uplink($0) })
        let following = part <= report.count ? 0 : requests.nextCarried(after: carried)?.packed
        return BundlePartAnswer(
            author: author, messages: try sealed(.messages, said.encoded(), part, part, state, at: time),
            step: following.map { "\(part + 1)-\(time)-\($0)-\(own)" } ?? "", isFinal: !requests.sendsEntries,
            next: carried == nil ? Self.note(on: requests, state) : "The bundle carries entries of the partner, too.")
    }

    /// Returns what the operator must know about a bundle that is no ordinary one; empty for an ordinary one.
    private static func note(on requests: BundleRequests, _ state: TerritoryState) -> String {
        if let closure = state.closure, !closure.isResumable {
            let status = SeatingAnswer(closure, unconfirmed: state.unconfirmed)
            return "The centre refuses this bundle. \(status.sentence) \(status.next)"
        }
        guard requests.cause != nil else { return "" }
        guard state.closure == nil else { return "The bundle requests a new seat for the last entries of this office." }
        let next = "The bundle requests a new seat. The node registers documents again when it has the receipt."
        guard !requests.sendsEntries, state.unconfirmed > 0 else { return next }
        return next + " \(state.unconfirmed) unconfirmed entries wait for that seat, and travel in the next bundle."
    }

    /// Returns the messages with the numbers and decisions that the centre has lost.
    private func report(
        answering notice: RecoveryNotice?, _ standing: TerritoryNode.Standing
    ) throws(NodeError) -> [ReceivedNumbers] {
        guard let after = notice?.frontier ?? (standing.state.hasLostDecisions ? standing.state.last : nil) else {
            return []
        }
        return try NodeError.translating { () throws(StorageError) in
            try node.store.told(after: after) + (notice == nil ? [] : reportsForOthers(standing))
        }
    }

    // MARK: Import

    func take(_ said: BundleMessages, of frame: BundleFrame, isCheck: Bool, _ caller: Caller) async throws(NodeError) {
        for case .reseated(let seat) in said.uplink {
            // The receipt can come twice.
            if seat.author == node.seat.author.number { return }
            guard frame.author == node.seat.author.number else { throw foreign(frame) }
            let seed = try NodeError.translated(reseating.seed(for: node.store))
            guard said.request == JoinToken.hash(of: seed).bytes else {
                throw .foreignBundle("another copy of this node has requested the seat in it")
            }
        }
        guard frame.author == node.seat.author.number || frame.first > 1 else { throw foreign(frame) }
        if isCheck { return }
        try await begin(frame, frame.first == 1 ? "messages" : nil, at: 0, caller)
        for message in said.messages {
            if case .uplink(let uplink) = message { try await take(uplink) } else { try link.take(carried: message) }
        }
    }

    private func take(_ message: UplinkMessage) async throws(NodeError) {
        let state = await node.standing.state
        switch message {
        case .former(let batch):
            if let wanted = state.wanted(of: batch) { try await submit(.former(wanted)) }
        case .recovered(let notice):
            // The items of every earlier receipt can be among the lost ones. This receipt must not count twice either:
            // it would discard items of the recovered centre.
            try NodeError.translated(keys.dropAll())
            try NodeError.translated(
                files.keyring.store(Message.uplink(.recovered(notice)).encoded(), name: Self.noticeName))
            try await submit(message)
        case .welcome(let welcome):
            if let refusal = try await refusal(at: welcome.frontier) { return try await submit(.refused(refusal)) }
            if welcome.frontier.index >= state.frontier, try notice() != nil {
                try NodeError.translated(files.keyring.remove(Self.noticeName))
            }
            try await submit(message)
        case .reseated:
            try await submit(message)
            guard reseating.wantsRestart else { throw .receiptWithoutSpace }
        default: try await submit(message)
        }
    }

    func submit(_ message: UplinkMessage) async throws(NodeError) {
        if let fault = try await node.submitReceipt({ .carriedMessage($0, message) })() { throw .changedBundle(fault) }
    }

    private static let noticeName = "notice of a recovery"

    /// Returns the notice of a recovered centre from a receipt, until a receipt shows that the centre has all again.
    func notice() throws(NodeError) -> RecoveryNotice? {
        guard let bytes = try NodeError.translated(files.keyring.secret(Self.noticeName)) else { return nil }
        guard case .uplink(.recovered(let notice))? = try? Message(decoding: bytes) else {
            throw NodeError(StorageError.damaged(file: files.directory.keyring, what: "the \(Self.noticeName)"))
        }
        return notice.author == node.seat.author.number ? notice : nil
    }

    /// Returns why the node needs another exchange after a receipt; empty if it needs none.
    func advice(_ standing: TerritoryNode.Standing) throws(NodeError) -> String {
        let trip = "One more trip is needed: export a bundle, import it at the centre, and bring its receipt here."
        let state = standing.state
        if state.isCloned { return "Another copy of this node is in use. `esep node status` names the next step." }
        if let notice = try notice(), state.downlink <= notice.downlink {
            return "The centre has lost data, which the next bundle brings back. \(trip)"
        }
        if let closure = state.closure {
            let status = SeatingAnswer(closure, unconfirmed: state.unconfirmed)
            return status.sentence + " " + status.next
        }
        if requests(standing).cause != nil {
            return "This node needs a new seat before it registers documents. \(trip)"
        }
        guard state.awaitsDownlink else { return "" }
        return "New documents are registered, but earlier records are not complete yet. \(trip)"
    }
}
