import CentreState
import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault

/// Restores without a line. Bundles carry requests, and receipts a new seat and former logs, as
/// `TerritoryBundles.messages` and `BundleImports.messages` write them. Each part travels by itself: late, twice or
/// never.
extension SystemWorld {
    /// Seeds with these events. In all else they are like the seeds from `withAllEvents` on.
    package static let withSticks: Range<UInt64> = 50_000_000_000..<60_000_000_000

    struct StickRequests {
        let from: TerritoryHost
        let author: AuthorNumber
        let asked: ParsedBundleRequests
    }

    enum StickEvent {
        /// Exports of all offline nodes. Mixed seeds have more of them, so that a restore can finish in a short run.
        case round
        case requests(StickRequests)
        /// - Parameter seed: seed of the request that the message answers.
        case answer(TerritoryHost, author: AuthorNumber, UplinkMessage, seed: Secret?)
    }

    struct Sticks {
        /// Requests for a new seat that a role of the centre decides, by their sessions.
        var seatings: [Session: (centre: CentreHost, requests: StickRequests)] = [:]
        var nextSession: UInt64 = 1 << 60
    }

    func execute(_ event: StickEvent) throws {
        switch event {
        case .round:
            try tendSticks()
            if !isHealing { agenda.add(.stick(.round), after: 2_000_000) }
        case .requests(let requests): try answer(requests)
        case .answer(let host, let author, let message, let seed):
            if host.seat.author == author { try take(message, answering: seed, at: host) }
        }
    }

    // MARK: - At the territory

    /// Lets each node without a line export a bundle.
    func tendSticks() throws {
        guard sticks != nil, !isHealing, !isQuiet else { return }
        for host in active {
            guard let role = host.role, let store = host.store, host.identity.seat == host.seat else { continue }
            let requests = BundleRequests(seat: host.seat, state: role.state, trust: role.trust, told: store.toldIndex)
            guard !role.status().isConnected else { continue }
            if requests.sendsEntries { try export(host) }
            let messages = requests.messages(
                seed: requests.cause == nil ? nil : seatSeed(of: host), wallMilliseconds: Papers.noon)
            let sent = StickRequests(from: host, author: host.seat.author, asked: ParsedBundleRequests(messages))
            carry(.stick(.requests(sent)))
        }
    }

    private func take(_ message: UplinkMessage, answering seed: Secret?, at host: TerritoryHost) throws {
        guard let state = host.role?.state, let store = host.store else { return }
        var message = message
        switch message {
        case .reseated:
            guard seed == seatSeed(of: host) else { return }
            reach(.sticks)
        case .former(let batch):
            guard let wanted = state.wanted(of: batch) else { return }
            message = .former(wanted)
        case .welcome(let welcome):
            let own = try store.digest(at: min(welcome.frontier.index, state.last))?.digest
            let comparison = FrontierComparison(welcome.frontier, last: state.last, own: own)
            if let refusal = comparison.refusal(at: welcome.frontier.index, last: state.last) {
                message = .refused(refusal)
            }
        default: break
        }
        say("\(host.label) imports \(String("\(message)".prefix { $0 != "(" })) from a receipt")
        nextTicket += 1
        give(.carriedMessage(Ticket(nextTicket), message), to: host)
    }

    // MARK: - At the centre

    private func answer(_ requests: StickRequests) throws {
        guard let centre = leader, let seat = try centre.store?.seat(of: requests.author), seat.closed.isEmpty
        else { return }
        guard let reseat = requests.asked.reseat, seat.mayEnd(after: requests.asked.hello) else {
            return try sendLogs(of: requests.author, requests, from: centre)
        }
        sticks?.nextSession += 1
        let session = Session(sticks?.nextSession ?? 0)
        sticks?.seatings[session] = (centre, requests)
        let peer = CentrePeer(name: seat.name, territory: seat.territory)
        give(.linkUp(session, peer, pass: [UInt8](repeating: 0, count: UplinkLimits.sessionTokenBytes)), to: centre)
        give(.received(session, .reseat(reseat)), to: centre)
    }

    /// Writes the role's answer to a request for a new seat into a receipt.
    func seatedByStick(_ session: Session, _ message: UplinkMessage) throws {
        guard let (centre, requests) = sticks?.seatings.removeValue(forKey: session) else { return }
        let event = StickEvent.answer(
            requests.from, author: requests.author, message, seed: requests.asked.reseat?.treeSeed)
        switch message {
        case .reseated(let seat):
            guard archive.last(of: seat.author) == 0 else {
                throw Violation("seats", "a receipt assigns author \(seat.author), whose log has entries")
            }
            carry(.stick(event))
            try sendLogs(of: AuthorNumber(seat.author), requests, from: centre)
        case .refused(let refusal):
            let hasEnded = try centre.store?.seat(of: requests.author)?.successor != nil
            if refusal.code.isLasting, hasEnded { carry(.stick(event)) }
        default: throw Violation("seats", "a request for a seat in a bundle is answered by \(message)")
        }
    }

    /// Writes the first batch of each former log that the node lacks, and the answer to its hello.
    private func sendLogs(of author: AuthorNumber, _ requests: StickRequests, from centre: CentreHost) throws {
        guard let store = centre.store, let seat = try store.seat(of: author) else { return }
        let seats = try store.seats()
        let logs = requests.asked.lackingLogs(of: seat, among: seats, cluster: CentreHost.cluster)
        var messages = try logs.map { UplinkMessage.former(try store.former($0.ask)) }
        if let verdict = CentreSeats.answer(toBundleOf: author, among: seats, wallMilliseconds: Papers.noon) {
            messages.append(verdict)
        }
        for message in messages { carry(.stick(.answer(requests.from, author: author, message, seed: nil))) }
    }
}

extension SystemMix {
    /// Draws two territories that lose their lines for good, and are then restored or copied.
    func drawSticks(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        var faults: [SystemFault] = []
        for _ in 0..<2 {
            let place = dice.next(below: territories)
            let later: [SystemFault.Kind] = [.putBackDirectory, .putBackDirectory, .putBackMachine, .copiedTwice]
            let kinds = [.copyDirectory, .territoryAway, .carryBundle, dice.pick(later), .carryBundle]
            let times = kinds.map { _ in dice.next(in: 2_500_000...max(2_500_000, duration / 3)) }.sorted()
            for (kind, time) in zip(kinds, times) {
                faults.append(
                    SystemFault(
                        number: count + faults.count, time: UInt64(time), kind: kind, place: place,
                        dice: SplitMix(seed: dice.next())))
            }
        }
        return faults
    }
}
