import CentreState
package import Contract
package import Law
package import NodeBase
package import Records
import Storage
package import Vault

/// Approval of a recovery by two operators, or by the only remaining one. The centre is stopped, so operators are
/// authenticated against the store and keyring of the surviving node.
package struct RecoveryApproval {
    /// Credentials of the operators who can sign in here, by login.
    private var credentials: [String: OfficerCredential] = [:]
    private let officers: OfficerRegister

    /// - Parameter credential: returns the credential with this id, or nil if the keyring does not hold it.
    package init(
        _ officers: OfficerRegister, on day: Day, credential: (_ id: [UInt8]) throws(NodeError) -> OfficerCredential?
    ) throws(NodeError) {
        self.officers = officers
        guard officers.areRequired else { return }
        for officer in officers.list
        where officer.role == OfficerRole.operator.rawValue && officer.isActive(on: day) && !officer.credential.isEmpty
        {
            credentials[officer.login] = try credential(officer.credential)
        }
    }

    /// Logins of the operators who can agree. Empty if officers are not required.
    package var operators: [String] { credentials.keys.sorted() }

    /// Number of logins that must agree.
    package var needed: Int { min(2, credentials.count) }

    /// True if the logins count as one officer, although two different operators can sign in.
    private func isRepeat(_ one: String, _ other: String) -> Bool {
        let logins = credentials.keys
        return officers.areOneOfficer(one, other)
            && logins.contains { first in logins.contains { !officers.areOneOfficer(first, $0) } }
    }

    /// Throws unless an operator who has not agreed yet signs in with password and TOTP code.
    package func check(
        _ request: SignInRequest, agreed: [String], atSeconds seconds: UInt64
    ) throws(NodeError) {
        guard !agreed.contains(request.login) else {
            throw NodeError(
                .refused, "\(request.login) has agreed already. Nothing was changed.",
                remedy: "Repeat the command, and let two different operators sign in.", field: "login")
        }
        guard let held = credentials[request.login], held.password.verifies(request.password),
            OneTimeCode.step(of: request.code ?? "", held.oneTimeSecret, atSeconds: seconds, after: nil) != nil
        else {
            throw NodeError(
                .notSignedIn, "Login, password or one-time code is wrong. Nothing was changed.",
                remedy: "Repeat the command. The code changes every 30 seconds, and this machine's clock must be right."
            )
        }
        if let other = agreed.first(where: { isRepeat($0, request.login) }) {
            throw NodeError(
                .refused, "\(other) and \(request.login) count as one officer. Nothing was changed.",
                remedy: "Repeat the command, and let another operator sign in.", field: "login")
        }
    }
}

extension RecoveryApproval {
    /// Reads the operators from the files of a stopped node.
    package init(_ files: OpenedFiles) throws(NodeError) {
        let officers = try NodeError.translating { () throws(StorageError) in
            let store = try StoppedCentreFiles(
                path: files.directory.store, log: files.directory.raftLog, owner: files.owner, isReadOnly: true)
            let officers = try store.officers()
            try store.close()
            return officers
        }
        try self.init(officers, on: SystemClock.today) { id throws(NodeError) in
            try NodeError.translated(
                files.keyring.secret(OfficerSecretName.credential(id)).flatMap(OfficerCredential.init(bytes:)))
        }
    }

    /// Lets the operators sign in, one after the other. Returns their names for the audit log, or nil if no approval is
    /// needed.
    package func obtained(
        _ signIn: (_ operators: [String]) async throws(NodeError) -> SignInRequest
    ) async throws(NodeError) -> String? {
        guard needed > 0 else { return nil }
        var agreed: [String] = []
        while agreed.count < needed {
            let request = try await signIn(operators.filter { !agreed.contains($0) })
            // Checked at once, because the TOTP code would expire while the second operator types.
            try check(request, agreed: agreed, atSeconds: SystemClock.wallMilliseconds / 1000)
            agreed.append(request.login)
        }
        return agreed.map { "officer:\($0)" }.joined(separator: " and ")
    }
}
