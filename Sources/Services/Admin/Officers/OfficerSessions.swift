import Contract
import Vault

/// State of a session, as one member of the centre sends it to another. It contains no credential.
package struct SessionUpdate: Hashable, Sendable {
    var hash: Digest
    var login: String
    var revision: UInt32
    /// Milliseconds since the sign-in and since the last request. Durations need no synchronised clocks.
    var age: UInt64
    var idle: UInt64
    var isClosed: Bool
}

/// Sessions of officers at this node. They are in memory only, under the SHA-256 of their random values. Times are in
/// milliseconds of a clock that never jumps.
///
/// Members of the centre merge each other's sessions: the latest request counts, and a sign-out is final.
struct OfficerSessions {
    struct Session {
        var login: String
        /// `Officer.revision` at the sign-in. The next change of the officer ends the session.
        var revision: UInt32
        var pass: String?
        fileprivate var end: UInt64
        fileprivate var idleEnd: UInt64
        /// A closed session stays until `end`, so that a late update cannot reopen it.
        fileprivate var isClosed = false
        /// Value of `version` at the last change that other members must receive.
        fileprivate var version: UInt64 = 0

        fileprivate func isOpen(at now: UInt64) -> Bool { !isClosed && now < min(idleEnd, end) }
        fileprivate func isKept(at now: UInt64) -> Bool { now < end && (isClosed || now < idleEnd) }
    }

    /// Time without a request after which a session ends.
    static let idle: UInt64 = 30 * 60_000
    /// Time after which a session ends in any case.
    static let total: UInt64 = 12 * 60 * 60_000
    /// Number of sessions of one officer, and of the node. A new session ends the one that was unused longest.
    static let mostOfOfficer = 20
    static let most = 10_000
    private static let updatesPerMessage = 200

    /// Hashed with each session. The centre uses its CA certificate, so that no session outlives a rekey.
    var salt: [UInt8] = []
    private var sessions: [Digest: Session] = [:]
    private var version: UInt64 = 0

    static func hash(of value: String) -> Digest { .of(Array(value.utf8)) }

    private func key(_ value: String) -> Digest { .of(salt + Array(value.utf8)) }

    mutating func open(_ value: String, login: String, revision: UInt32, pass: String?, at now: UInt64) {
        prune(at: now)
        close(beyond: Self.mostOfOfficer - 1) { $0.login == login }
        store(
            Session(login: login, revision: revision, pass: pass, end: now + Self.total, idleEnd: now + Self.idle),
            as: key(value))
    }

    /// Returns an open session, and counts this as a request.
    mutating func use(_ value: String, at now: UInt64) -> Session? {
        let hash = key(value)
        guard var session = sessions[hash], session.isOpen(at: now) else { return nil }
        session.idleEnd = now + Self.idle
        store(session, as: hash)
        return session
    }

    mutating func close(_ value: String) { close(hash: key(value)) }

    mutating func close(of login: String) { close(beyond: 0) { $0.login == login } }

    // MARK: Replication

    /// Returns the next changes after a cursor, and the cursor after them. Cursor 0 starts with all sessions.
    func updates(after cursor: UInt64, at now: UInt64) -> (updates: [SessionUpdate], cursor: UInt64) {
        guard cursor < version else { return ([], cursor) }
        let changed = sessions.filter { $0.value.version > cursor && $0.value.isKept(at: now) }
            .sorted { $0.value.version < $1.value.version }.prefix(Self.updatesPerMessage)
        let updates = changed.map { hash, session in
            SessionUpdate(
                hash: hash, login: session.login, revision: session.revision,
                age: max(now + Self.total, session.end) - session.end,
                idle: max(now + Self.idle, session.idleEnd) - session.idleEnd, isClosed: session.isClosed)
        }
        return (updates, changed.last?.value.version ?? version)
    }

    mutating func merge(_ updates: [SessionUpdate], at now: UInt64) {
        let count = sessions.count
        for update in updates where update.age < Self.total {
            let idleEnd = now + Self.idle - min(update.idle, Self.idle)
            if let known = sessions[update.hash] {
                sessions[update.hash]?.idleEnd = max(known.idleEnd, idleEnd)
            } else {
                let end = now + Self.total - update.age
                store(
                    Session(login: update.login, revision: update.revision, end: end, idleEnd: idleEnd), as: update.hash
                )
            }
            if update.isClosed { close(hash: update.hash) }
        }
        if sessions.count > count { prune(at: now) }
    }

    // MARK: Table

    private mutating func store(_ session: Session, as hash: Digest) {
        version += 1
        var session = session
        session.version = version
        sessions[hash] = session
    }

    private mutating func close(hash: Digest) {
        guard var session = sessions[hash], !session.isClosed else { return }
        (session.isClosed, session.pass) = (true, nil)
        store(session, as: hash)
    }

    private mutating func close(beyond most: Int, _ isCounted: (Session) -> Bool) {
        for hash in oldest(beyond: most, { !$0.isClosed && isCounted($0) }) { close(hash: hash) }
    }

    /// Removes expired sessions, and leaves room for one more.
    private mutating func prune(at now: UInt64) {
        sessions = sessions.filter { $0.value.isKept(at: now) }
        close(beyond: Self.most - 1) { _ in true }
        for hash in oldest(beyond: Self.most, \.isClosed) { sessions[hash] = nil }
    }

    private func oldest(beyond most: Int, _ isCounted: (Session) -> Bool) -> [Digest] {
        let counted = sessions.filter { isCounted($0.value) }
        guard counted.count > most else { return [] }
        return counted.sorted { $0.value.idleEnd < $1.value.idleEnd }.prefix(counted.count - most).map(\.key)
    }
}

extension SessionUpdate {
    var json: JSONValue {
        .members([
            "hash": .string(Hex.encode(hash.bytes)), "login": .string(login), "revision": .count(UInt64(revision)),
            "age": .count(age), "idle": .count(idle), "closed": .bool(isClosed),
        ])
    }

    init?(json: JSONValue) {
        guard let fields = try? JSONFields(json), let bytes = (try? fields.text("hash")).flatMap(Hex.decode),
            let hash = Digest(bytes), let login = try? fields.text("login"),
            let revision = try? UInt32(exactly: fields.count("revision")), let age = try? fields.count("age"),
            let idle = try? fields.count("idle"), let isClosed = try? fields.flag("closed")
        else { return nil }
        self.init(hash: hash, login: login, revision: revision, age: age, idle: idle, isClosed: isClosed)
    }
}
