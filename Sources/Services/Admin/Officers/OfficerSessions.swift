import Vault

/// Sessions of officers at this node. They are in memory only, under the SHA-256 of their random values. Times are in
/// milliseconds of a clock that never jumps.
struct OfficerSessions {
    struct Session {
        var login: String
        /// `Officer.revision` at the sign-in. The next change of the officer ends the session.
        var revision: UInt32
        var pass: String?
        fileprivate var begun: UInt64
        fileprivate var lastUse: UInt64

        fileprivate func isOpen(at now: UInt64) -> Bool {
            now < lastUse + idle && now < begun + total
        }
    }

    /// Time without a request after which a session ends.
    static let idle: UInt64 = 30 * 60_000
    /// Time after which a session ends in any case.
    static let total: UInt64 = 12 * 60 * 60_000
    /// Number of sessions of one officer, and of the node. A new session ends the one that was unused longest.
    static let mostOfOfficer = 20
    static let most = 10_000

    private var sessions: [Digest: Session] = [:]

    static func hash(of value: String) -> Digest { .of(Array(value.utf8)) }

    mutating func open(_ value: String, login: String, revision: UInt32, pass: String?, at now: UInt64) {
        sessions = sessions.filter { $0.value.isOpen(at: now) }
        drop(beyond: Self.mostOfOfficer - 1) { $0.login == login }
        drop(beyond: Self.most - 1) { _ in true }
        sessions[Self.hash(of: value)] = Session(
            login: login, revision: revision, pass: pass, begun: now, lastUse: now)
    }

    /// Returns an open session, and counts this as a request.
    mutating func use(_ value: String, at now: UInt64) -> Session? {
        let hash = Self.hash(of: value)
        guard let session = sessions[hash] else { return nil }
        guard session.isOpen(at: now) else {
            sessions[hash] = nil
            return nil
        }
        sessions[hash]?.lastUse = now
        return session
    }

    mutating func close(_ value: String) { sessions[Self.hash(of: value)] = nil }

    mutating func close(of login: String) { drop(beyond: 0) { $0.login == login } }

    private mutating func drop(beyond most: Int, _ isCounted: (Session) -> Bool) {
        let counted = sessions.filter { isCounted($0.value) }
        guard counted.count > most else { return }
        for (hash, _) in counted.sorted(by: { $0.value.lastUse < $1.value.lastUse }).prefix(counted.count - most) {
            sessions[hash] = nil
        }
    }
}
