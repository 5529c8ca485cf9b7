package import Records
package import Uplink
import Vault

/// Decisions about the messages of a bundle.
extension CentreSeats {
    /// Returns the response that this author's hello would get online: a refusal, the notice of a recovery, or a
    /// welcome.
    ///
    /// A bundle can be weeks old, so its hello cannot show whether the node was restored. The node itself compares the
    /// welcome's frontier with its log. No session token is checked or issued.
    package static func answer(
        toBundleOf author: AuthorNumber, among seats: [CentreSeat], wallMilliseconds: UInt64
    ) -> UplinkMessage? {
        let all = CentreSeats(seats)
        guard let seat = all[author] else { return nil }
        let compared = ComparedHello(session: Session(0), author: author, index: seat.frontier, digest: seat.digest)
        var knowledge = all.knowledge(of: compared, shown: [])
        knowledge?.pass = nil
        let hello = Hello(
            cluster: [], version: UplinkLimits.version, author: author.number, last: seat.frontier, digest: seat.digest,
            pass: [], downlink: UplinkLimits.noDownlink, wallMilliseconds: wallMilliseconds)
        var receiver = UplinkReceiver(cluster: [], territory: seat.territory, now: 0)
        _ = receiver.received(.hello(hello), now: 0)
        let pass = [UInt8](repeating: 0, count: UplinkLimits.sessionTokenBytes)
        for action in receiver.judge(knowledge, drawn: pass, wallMilliseconds: wallMilliseconds, now: 0) {
            switch action {
            case .refused(let refusal): return .refused(refusal)
            case .sendNotice(let notice): return .recovered(notice)
            case .welcome(let welcome, _): return .welcome(welcome)
            default: continue
            }
        }
        return nil
    }
}

extension CentreSeat {
    /// True if the centre was recovered, and this node has not reported its received numbers since.
    package var owesReport: Bool { gathering.map { $0.told == nil } ?? false }

    /// Returns true if a report from a bundle may be proposed. A report that is owed counts only if it answers the
    /// present notice, because the node has then discarded what the centre has lost.
    ///
    /// - Parameter notice: notice that the report answers; nil for lost decisions that the centre did not request.
    package func accepts(reportAnswering notice: RecoveryNotice?) -> Bool {
        guard let gathering, owesReport else { return notice == nil }
        return notice.map {
            ($0.generation, $0.downlink, $0.own) == (gathering.generation, gathering.downlink, gathering.own)
        } ?? false
    }

    /// Returns true if a bundle's request for a new seat is due. A node on copied files first delivers its report and
    /// its entries, because their numbers are already issued.
    ///
    /// - Parameter hello: hello of the same bundle; nil if the node's log cannot continue this one.
    package func mayEnd(after hello: Hello?) -> Bool {
        guard let hello, successor == nil else { return true }
        return !owesReport && frontier >= hello.last
    }
}

/// Requests in the messages of one bundle.
package struct ParsedBundleRequests: Sendable {
    package private(set) var hello: Hello?
    package private(set) var reseat: Reseat?
    /// Notice that the node repeats with its report.
    package private(set) var notice: RecoveryNotice?
    package private(set) var copies: [LogCopy] = []
    private var asks: [FormerLogRequest] = []
    private var hasStopped = false

    package init(_ messages: [UplinkMessage]) {
        for message in messages {
            switch message {
            case .hello(let hello): self.hello = hello
            case .reseat(let reseat): self.reseat = reseat
            case .recovered(let notice): self.notice = notice
            case .formerAsked(let ask): asks.append(ask)
            case .copies(let copies): self.copies = copies
            case .keepAlive(_, _, _, let hasStopped): self.hasStopped = hasStopped
            default: continue
            }
        }
    }

    /// Returns true if the node has stopped for the closure of its office, and the centre has its last entry.
    package func acknowledgesClosure(of seat: CentreSeat) -> Bool {
        seat.isClosing && hasStopped && hello?.last == seat.frontier && hello?.digest == seat.digest
    }

    /// Returns a request for each log of a seat's territory that the node lacks, with the last entry of that log. The
    /// node can know nothing of a log that a new seat continues, or that a new partner writes.
    package func lackingLogs(
        of seat: CentreSeat, among seats: [CentreSeat], cluster: [UInt8]
    ) -> [(ask: FormerLogRequest, goal: EntryIndex)] {
        let formers = seat.isInUse ? seats.succeeded(by: seat.author) : []
        let others = seat.isInUse ? seats.others(beside: seat.author) : []
        let unknown = (formers + others).map(\.author.number).filter { author in !asks.contains { $0.author == author }
        }.map {
            Frontier(author: $0, index: 0, digest: LogChain.genesis(cluster: cluster, author: $0).digest)
        }
        return (asks + unknown.map(FormerLogRequest.init)).compactMap { ask in
            if let other = others.first(where: { $0.author.number == ask.author }) {
                return ask.after < other.frontier ? (ask, other.frontier) : nil
            }
            let goal = formers.first { $0.author.number == ask.author }?.frontier ?? 0
            return goal > 0 && ask.after != goal ? (ask, goal) : nil
        }
    }
}
