/// Pauses after wrong one-time codes with the right password. They apply to the login at every address, because whoever
/// has the password can have many addresses. The wrong codes at all nodes count together. A new password begins without
/// pauses. Times are as in `SignInPauses`.
package struct CodePauses {
    /// Wrong codes that were given with one password, as nodes tell each other.
    package struct WrongCodes: Hashable, Sendable {
        var credential: [UInt8]
        /// Number of wrong codes that each node has counted, by `CodePauses.node`.
        var counts: [UInt64: Int]
        /// Milliseconds since the last wrong code. Two nodes have different clocks.
        var age: UInt64

        var total: Int { counts.values.reduce(0, +) }
    }

    private struct Record {
        /// As in `WrongCodes`.
        var counts: [UInt64: Int] = [:]
        /// Time of the last wrong code.
        var last: UInt64 = 0
    }

    /// Number of wrong codes that begins the first pause. Officers mistype a code sometimes.
    static let most = 5
    /// Limit for the nodes whose counts are kept with one password. A stolen node could invent any number of them.
    static let nodesMost = 100
    private static let shortest: UInt64 = 60_000
    private static let longest: UInt64 = 60 * 60_000
    /// Time after which wrong codes no longer count. The right code does not end the count: the officer's own sign-ins
    /// would give a stranger new attempts.
    private static let memory: UInt64 = 24 * 60 * 60_000

    /// Random number under which this node counts until it stops.
    private let node: UInt64
    /// Records by the id of the credential. Only the right password makes one, so there are few.
    private var records: [[UInt8]: Record] = [:]

    init(node: UInt64) { self.node = node }

    /// Returns the number of wrong codes if they were enough for a pause, otherwise 0.
    func wrong(with credential: [UInt8], at now: UInt64) -> Int {
        let total = known(with: credential, at: now).total
        return total >= Self.most ? total : 0
    }

    /// Returns the milliseconds in which no code is checked, or nil if there is no pause.
    func wait(with credential: [UInt8], at now: UInt64) -> UInt64? {
        let wrong = wrong(with: credential, at: now)
        guard wrong > 0, let last = records[credential]?.last else { return nil }
        let end = last + min(Self.longest, Self.shortest << UInt64(min(wrong - Self.most, 6)))
        return end > now ? end - now : nil
    }

    /// Counts a wrong code.
    mutating func add(with credential: [UInt8], at now: UInt64) {
        forgetExpired(at: now)
        var record = record(of: credential, at: now)
        record.counts[node, default: 0] += 1
        record.last = now
        records[credential] = record
    }

    /// Returns the wrong codes of all passwords that still count.
    func known(at now: UInt64) -> [WrongCodes] {
        records.keys.map { known(with: $0, at: now) }.filter { !$0.counts.isEmpty }
    }

    func known(with credential: [UInt8], at now: UInt64) -> WrongCodes {
        let record = record(of: credential, at: now)
        return WrongCodes(credential: credential, counts: record.counts, age: now - min(now, record.last))
    }

    /// Adds the wrong codes that another node knows. Repeated messages change nothing.
    mutating func take(_ codes: WrongCodes, at now: UInt64) {
        var record = record(of: codes.credential, at: now)
        let later = codes.counts.filter { node, count in count > record.counts[node, default: 0] }
        guard !later.isEmpty else { return }
        record.counts.merge(later) { _, later in later }
        guard record.counts.count <= Self.nodesMost else { return }
        record.last = max(record.last, now - min(now, codes.age))
        forgetExpired(at: now)
        records[codes.credential] = record
    }

    private mutating func forgetExpired(at now: UInt64) {
        records = records.filter { now < $0.value.last + Self.memory }
    }

    /// Returns an empty record if there is none, or if its codes no longer count.
    private func record(of credential: [UInt8], at now: UInt64) -> Record {
        guard let record = records[credential], now < record.last + Self.memory else { return Record() }
        return record
    }
}

/// Pauses after wrong passwords. They apply to one login from one address, so that nobody can keep the officers of
/// another office from signing in. Times are in milliseconds of a clock that never jumps.
struct SignInPauses {
    struct Attempt: Hashable {
        var login: String
        var address: String
    }

    private struct Record {
        var failures = 0
        /// Time before which no further attempt is checked.
        var until: UInt64 = 0
        /// Number of attempts whose passwords are being checked.
        var open = 0
    }

    /// Number of attempts whose records are kept.
    static let most = 10_000
    private static let longest: UInt64 = 60_000
    /// Time after which wrong passwords no longer count.
    private static let memory: UInt64 = 15 * 60_000
    /// Limit for simultaneous attempts. Without it, all of them would be checked before the first one counts.
    private static let openMost = 3
    /// Limit for simultaneous attempts from one address. Without it, one machine could occupy all threads that check
    /// passwords, and so keep every officer out.
    static let openMostOfAddress = 16

    private var records: [Attempt: Record] = [:]
    /// Number of attempts from each address whose passwords are being checked.
    private var openOfAddress: [String: Int] = [:]

    var count: Int { records.count }

    /// Begins an attempt. Returns the milliseconds to wait if the attempt must not be checked now, otherwise nil.
    mutating func begin(_ attempt: Attempt, at now: UInt64) -> UInt64? {
        var record = records[attempt] ?? Record()
        if record.open == 0, record.until + Self.memory < now { record = Record() }
        if record.until > now { return record.until - now }
        let openHere = openOfAddress[attempt.address, default: 0]
        if record.open >= Self.openMost || openHere >= Self.openMostOfAddress { return 1_000 }
        record.open += 1
        openOfAddress[attempt.address] = openHere + 1
        if records.count >= Self.most, records[attempt] == nil { makeRoom() }
        records[attempt] = record
        return nil
    }

    /// Ends an attempt.
    ///
    /// - Parameter isRight: nil if the password was not checked. Such an attempt does not count.
    mutating func end(_ attempt: Attempt, isRight: Bool?, at now: UInt64) {
        guard var record = records[attempt] else { return }
        record.open -= 1
        let openHere = openOfAddress[attempt.address, default: 1] - 1
        openOfAddress[attempt.address] = openHere > 0 ? openHere : nil
        switch isRight {
        case true?: (record.failures, record.until) = (0, 0)
        case false?:
            record.failures += 1
            record.until = now + min(Self.longest, 1_000 << UInt64(min(record.failures - 1, 6)))
        case nil: break
        }
        records[attempt] = record.open == 0 && record.failures == 0 ? nil : record
    }

    /// Deletes the records that ended first.
    private mutating func makeRoom() {
        let oldest = records.filter { $0.value.open == 0 }.sorted { $0.value.until < $1.value.until }
        for (attempt, _) in oldest.prefix(Self.most / 10) { records[attempt] = nil }
    }
}
