import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
import Storage
import Synchronization

/// Suspends logins at one node of a territory, which can wait for months until the centre's decision arrives.
///
/// Only a request at this node ends a suspension. A decision of the centre does not, because it can be older than the
/// suspension, and a suspended officer can still get a new password from the centre.
package struct OfficerSuspension: Sendable {
    private let node: TerritoryNode
    private let desk: SignIns

    package init(node: TerritoryNode, desk: SignIns) {
        self.node = node
        self.desk = desk
    }

    /// Start of the name of a row in the keyring. The login follows.
    private static let prefix = "suspended "

    static func logins(in keyring: Keyring) throws(StorageError) -> Set<String> {
        Set(try keyring.names(withPrefix: prefix).map { String($0.dropFirst(prefix.count)) })
    }

    package func add(to handlers: inout Handlers) {
        handlers[.suspendOfficer] = { call throws(NodeError) in .value(try await change(call.request(), call.caller)) }
    }

    private func change(_ request: SuspensionRequest, _ caller: Caller) async throws(NodeError) -> SuspensionAnswer {
        let (act, login) = (try ActRequest(request.act), request.login)
        try act.requireJournalable()
        guard let officer = desk.register.officer(login), officer.territory == node.seat.territory else {
            throw NodeError(
                .notFound, "This node knows no officer \(login) of \(node.seat.territory). Nothing was changed.",
                remedy: "See `esep officer list`.", field: "login")
        }
        let what = "\(login), act \(act.number) of \(act.date.text)"
        let line = Caller(officer: caller.officer, basis: act.basis, purpose: what)
        try line.requireJournalable()
        var answer = SuspensionAnswer(
            login: login, isSuspended: request.verb == .suspend, isDisabled: officer.isDisabled,
            otherNodes: node.formers.filter { $0.kind == .partner }.map(\.name))
        switch request.verb {
        // A repeat writes the audit log entry that an interruption can have lost.
        case .suspend: try await suspend(login, line)
        case .resume where desk.suspended.contains(login): try await resume(login, line)
        case .resume: answer.isRepeat = true
        }
        return answer
    }

    /// Ends the access before it writes the journal, because a read-only node must shut an officer out, too.
    private func suspend(_ login: String, _ line: Caller) async throws(NodeError) {
        try desk.state.withLock { state throws(NodeError) in
            try NodeError.translated(node.keyring.store([1], name: Self.prefix + login))
            state.suspended.insert(login)
            state.sessions.close(of: login)
        }
        do {
            try await desk.parts.journal.write("officer.suspended", line)
        } catch {
            throw NodeError(
                error.code, "\(login) is suspended, but the audit log cannot store this now.",
                remedy: "Repeat the command when `esep node status` shows that the node accepts documents.",
                isDefinite: false)
        }
    }

    private func resume(_ login: String, _ line: Caller) async throws(NodeError) {
        try await desk.parts.journal.write("officer.resumed", line)
        try desk.state.withLock { state throws(NodeError) in
            try NodeError.translated(node.keyring.remove(Self.prefix + login))
            state.suspended.remove(login)
        }
    }
}

extension SignIns {
    /// Logins that are suspended at this node.
    package var suspended: Set<String> { state.withLock { $0.suspended } }

    /// Warnings about suspended officers whom other nodes accept, as far as this node knows.
    var suspensionWarnings: [String] {
        let register = register
        return suspended.sorted().filter { register.officer($0)?.isDisabled == false }.map { login in
            "\(login) is suspended at this node, but not disabled at the centre. "
                + "Run `esep officer disable \(login)` there, or `esep officer resume \(login)` here."
        }
    }
}
