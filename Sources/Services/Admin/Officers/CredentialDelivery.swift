import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Wire

/// Sends each territory's node the credentials of that territory's officers, so that they can sign in without a line to
/// the centre. The list is always complete. It is sent on each new connection and after each change.
package final class CredentialDelivery: Sendable {
    private struct State {
        /// Names that were sent on each connection. The value is false for a name without its secret.
        var sent: [Session: [String: Bool]] = [:]
        /// `NationLaw.generation` and connections of the last complete round.
        var done: (generation: Int, sessions: Set<Session>)?
    }

    private let state = Mutex(State())

    package init() {}

    /// Sends the lists that have changed since the last call.
    func deliver(
        _ law: LawInForce, to lines: [(session: Session, connection: Transport.Connection)],
        secret: (String) throws(StorageError) -> [UInt8]?
    ) throws(StorageError) {
        let generation = law.generation
        let sessions = Set(lines.map(\.session))
        let isDone = state.withLock { state in
            state.sent = state.sent.filter { sessions.contains($0.key) }
            return state.done.map { $0.generation == generation && $0.sessions == sessions } ?? false
        }
        let officers = isDone ? [] : law.current.officers.list
        guard !officers.isEmpty else { return }
        var isComplete = true
        for (session, connection) in lines {
            guard let territory = connection.peer?.place else { continue }
            let copy = try KeyringCopy(credentialsOf: officers, in: territory, secret: secret)
            if copy.secrets.contains(where: \.bytes.isEmpty) { isComplete = false }
            let names = Dictionary(copy.secrets.map { ($0.name, !$0.bytes.isEmpty) }) { first, _ in first }
            guard state.withLock({ $0.sent[session] }) != names else { continue }
            connection.post(.peer(.keys(number: 0, copy)), .control)
            state.withLock { $0.sent[session] = names }
        }
        state.withLock { $0.done = isComplete ? (generation, sessions) : nil }
    }
}
