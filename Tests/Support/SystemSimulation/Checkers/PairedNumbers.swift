import CentreState
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Vault

/// Checks the promises of partners.
///
/// - A paired node shows a number only after the partner's disk has its entry. So does a node that requires two copies.
/// - Such a number leads to its document after the loss of any one disk. The entry keeps its address, unless the log
///   was restored, ran twice, or was ended before its delivery.
/// - A copy is a prefix of one branch of its log.
/// - A node that runs answers every caller within three seconds, whatever its partner does.
struct PairedNumbers {
    struct Promise {
        var identity: RecordID
        var acknowledgement: ClientOracle.Acknowledgement
        var site: Site
        /// Time at which the second disk got the entry.
        var copiedAt: UInt64
    }

    /// Numbers that must not be lost, in the order of their answers.
    private(set) var promises: [Promise] = []
    /// Time at which a partner first synced each entry, by the digest of the log after it.
    private var copiedAt: [Digest: UInt64] = [:]
    /// Time at which each site last lost entries with a disk.
    private var lostAt: [Site: UInt64] = [:]
    /// Authors whose entries may have to move into another log.
    private var moving: Set<AuthorNumber> = []
    private var waiting: [UInt64: (machine: Int, run: Int, since: UInt64)] = [:]

    private static let answerLimit: UInt64 = 3_000_000

    // MARK: Copies

    /// Checks the copies that a committed turn has changed.
    mutating func committed(
        _ turn: TerritoryTurn, by host: TerritoryHost, before: TerritoryState, _ written: WrittenLogs, now: UInt64
    ) throws {
        for copy in turn.formers where copy.kind != .continued && copy.held > 0 {
            guard copy.digest != before.copy(of: copy.author)?.digest, let store = host.store else { continue }
            let stored = try store.entries(from: LogAddress(author: copy.author, index: 1), count: Int(copy.held))
            guard let branch = written.branch(to: copy.digest, of: copy.author.number),
                branch.map(\.appended.bytes) == stored
            else {
                throw Violation(
                    "copies", "\(host.label) has \(copy.held) entries of \(copy.author.number) that are no branch of it"
                )
            }
            guard turn.isDurable else { continue }
            for line in branch where copiedAt[line.after] == nil { copiedAt[line.after] = now }
        }
    }

    // MARK: Numbers

    /// Checks an answer, and notes the numbers that two disks must have.
    mutating func answered(_ outcomes: [SubmitOutcome], by host: TerritoryHost, _ archive: Archive) throws {
        guard host.role?.pairing?.phase == .paired || host.partnerSettings?.requiresCopy == true else { return }
        for outcome in outcomes {
            switch outcome {
            case .registered(let at, let number), .repeated(let at, let number):
                guard at.author == host.seat.author else { continue }
                try shows(number, at: at, by: host, archive)
            case .otherContent, .refused, .unreadable, .unavailable: continue
            }
        }
    }

    private mutating func shows(_ number: Serial, at: LogAddress, by host: TerritoryHost, _ archive: Archive) throws {
        let digest = host.shard.chain[Int(at.index)]
        guard let time = copiedAt[digest] else {
            guard !archive.holds(at, digest) else { return }
            throw Violation("second copy", "\(host.label) shows \(number), and no other disk has entry \(at.index)")
        }
        guard case .document(let document) = host.shard.appended[Int(at.index) - 1].entry.body else { return }
        promises.append(
            Promise(
                identity: SimulatedKeys.identity(document),
                acknowledgement: ClientOracle.Acknowledgement(at: at, number: number, digest: digest, answer: 0),
                site: host.site, copiedAt: time))
    }

    /// Notes that a machine has lost its disk, or has got an older one. Numbers may be lost once both sites have lost
    /// them.
    ///
    /// - Returns: the count of numbers of this site that only the partner has now.
    @discardableResult
    mutating func loses(_ site: Site, _ archive: Archive, now: UInt64) -> Int {
        lostAt[site] = now
        func isAtRisk(_ one: Promise) -> Bool {
            one.site.place == site.place && !archive.holds(one.acknowledgement.at, one.acknowledgement.digest)
        }
        if let other = lostAt[site.other] { promises.removeAll { isAtRisk($0) && $0.copiedAt <= other } }
        return promises.count { $0.site == site && isAtRisk($0) }
    }

    mutating func mayMove(_ author: AuthorNumber) { moving.insert(author) }

    /// Returns the present address of a promised entry.
    func address(of promise: Promise, in plain: PlainRecords) throws -> LogAddress {
        let given = promise.acknowledgement
        guard let at = plain.address(of: given.digest) else {
            throw Violation("second copy", "\(given.number) of entry \(given.at) is lost with one disk")
        }
        guard at == given.at || moving.contains(given.at.author) else {
            throw Violation("second copy", "\(given.number) of entry \(given.at) was moved to \(at)")
        }
        return at
    }

    // MARK: Callers

    mutating func asks(_ ticket: Ticket, at host: TerritoryHost, now: UInt64) {
        waiting[ticket.number] = (host.number, host.run, now)
    }

    mutating func isAnswered(_ ticket: Ticket) { waiting[ticket.number] = nil }

    mutating func callersAreAnswered(at host: TerritoryHost, now: UInt64) throws {
        for (ticket, caller) in waiting.sorted(by: { $0.key < $1.key })
        where caller.machine == host.number && caller.run == host.run {
            // The time does not count in which the node's own turns stand still.
            let isPaused = now < host.pausedUntil || host.isTurnPostponed
            if isPaused { waiting[ticket]?.since = now + PartnerLimits.tickMilliseconds * 1_000 }
            guard !isPaused, now > caller.since + Self.answerLimit else { continue }
            throw Violation("three seconds", "a caller has waited at \(host.label) since \(caller.since / 1_000) ms")
        }
    }
}

extension SystemWorld {
    func pairedNumbersHold(_ plain: PlainRecords, _ store: CentreStore) throws {
        guard hasPartners else { return }
        countWorkAtBoth()
        reach(.partners, if: !paired.promises.isEmpty)
        if !paired.promises.isEmpty { cases[.pairedNumber] = paired.promises.count }
        for promise in paired.promises {
            let at = try paired.address(of: promise, in: plain)
            guard let line = archive.logs[at.author.number]?[Int(at.index) - 1] else { continue }
            try numberLeads(promise.acknowledgement, to: line.appended.entry, promise.identity, store)
        }
    }
}
