package import Records
package import Uplink
package import Vault

/// Requests of a territory's node in a bundle. A connection would carry them one after another, each after an answer. A
/// bundle has them all, so that one receipt can bring a new seat together with its former logs.
package struct BundleRequests: Sendable {
    private let seat: TerritorySeat
    private let state: TerritoryState
    private let told: EntryIndex
    /// Reason why the node needs a new seat; nil if it needs none, or is a clone that gets none.
    package let cause: Reseat.Cause?
    /// False if the log cannot continue the centre's, so that only the request for a new seat travels.
    package let sendsEntries: Bool
    /// True if the node is read-only because its office was closed. Its log is intact, so its entries travel.
    package let hasStopped: Bool

    /// - Parameter told: the last reported index of this log.
    package init(seat: TerritorySeat, state: TerritoryState, trust: DirectoryTrust, told: EntryIndex) {
        (self.seat, self.state, self.told) = (seat, state, told)
        hasStopped = state.fence.flatMap { SeatClosure($0) }?.isOfOffice ?? false
        sendsEntries = state.isCloned || (state.fence == nil || hasStopped) && told <= state.last
        if state.isCloned || sendsEntries && trust != .copied {
            cause = nil
        } else {
            // The code of a refusal is not stored. Entries that the centre has not confirmed can differ from its own.
            cause = state.fence != nil && state.last > state.frontier ? .diverged : .behind
        }
    }

    /// Returns the messages. After a hello, the centre assigns a seat only when it has all entries of the hello.
    ///
    /// - Parameter seed: seed of the new author's key tree; needed only with a `cause`.
    /// - Parameter copies: value of `Territory.copyRequests`.
    package func messages(seed: Secret?, copies: [Frontier] = [], wallMilliseconds: UInt64) -> [UplinkMessage] {
        let hello = Hello(
            cluster: seat.cluster, version: UplinkLimits.version, author: seat.author.number, last: state.last,
            digest: state.digest, pass: [], downlink: state.downlink, wallMilliseconds: wallMilliseconds,
            checkpoint: state.checkpoint)
        var messages: [UplinkMessage] = sendsEntries ? [.hello(hello)] : []
        if hasStopped, cause == nil, !state.isRestoring {
            let backlog = state.last - min(state.last, state.frontier)
            messages.append(.keepAlive(wallMilliseconds: wallMilliseconds, backlog: backlog, hasStopped: true))
        }
        // New entries of a former log are stored only after all logs are compared.
        let formers = state.formers.filter { $0.kind == .continued }
        let logs = formers.filter { !$0.isCompared } + formers.filter(\.isCompared)
        var held = logs.map { Frontier(author: $0.author.number, index: $0.held, digest: $0.digest) }
        if let cause, let seed {
            messages.append(
                .reseat(
                    Reseat(
                        cluster: seat.cluster, version: UplinkLimits.version, author: seat.author.number,
                        last: max(state.last, told), cause: cause, treeSeed: seed, wallMilliseconds: wallMilliseconds)))
            held.insert(
                Frontier(author: seat.author.number, index: state.frontier, digest: state.frontierDigest), at: 0)
        }
        let others = state.formers.filter { $0.kind != .continued }
        if !others.isEmpty {
            messages.append(
                .copies(others.map { LogCopy(author: $0.author.number, last: $0.held, isDelivered: false) }))
        }
        return messages + (held + copies).map { .formerAsked(FormerLogRequest(after: $0)) }
    }

    /// Returns the first entry that a bundle delivers for another node; nil if there is none.
    ///
    /// - Parameter last: last entry that the bundle has delivered so far.
    package func nextCarried(after last: LogAddress?) -> LogAddress? {
        for log in state.formers where log.kind == .partner && log.author >= last?.author ?? log.author {
            let sent = log.author == last?.author ? last?.index : log.frontier?.index
            if sent ?? 0 < log.held { return LogAddress(author: log.author, index: (sent ?? 0) + 1) }
        }
        return nil
    }
}

extension FormerLogRequest {
    /// Creates a request for as many entries as one batch holds.
    package init(after held: Frontier) {
        self.init(
            author: held.author, after: held.index, digest: held.digest, maximumBytes: UInt32(UplinkLimits.batchBytes))
    }
}

extension TerritoryState {
    /// Returns the part of a former log's batch that the node needs next; nil if there is none. A receipt can come
    /// twice, or after a connection has brought some of its entries.
    package func wanted(of batch: Batch) -> Batch? {
        // The role compares a batch of another node's log with its copy.
        if formers.contains(where: { $0.author.number == batch.author && $0.kind != .continued }) { return batch }
        guard let log = formers.first(where: { $0.author.number == batch.author }), log.held < log.goal,
            batch.first <= log.held + 1
        else { return nil }
        let known = Int(clamping: log.held + 1 - batch.first)
        let rest = Array(batch.entries.dropFirst(known))
        guard rest.reduce(log.digest, { LogChain.digest(after: $0, $1) }) == batch.digest else {
            // The centre starts at the first entry if it does not know the node's digest.
            return batch.first == 1 ? batch : nil
        }
        return rest.isEmpty
            ? nil : Batch(author: batch.author, first: log.held + 1, entries: rest, digest: batch.digest)
    }
}
