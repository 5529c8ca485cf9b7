package import Logging
import NodeBase
package import Records
package import Storage
package import StoreBase
import Synchronization
package import Wire

extension KeyringCopy {
    /// Collects the credentials of the officers of one territory.
    ///
    /// - Parameter secret: returns a secret of the keyring.
    package init(
        credentialsOf officers: [Officer], in territory: String, secret: (String) throws(StorageError) -> [UInt8]?
    ) throws(StorageError) {
        self.init()
        for officer in officers where officer.territory == territory && officer.hasUsableCredential {
            let name = OfficerSecretName.credential(officer.credential)
            // This node can lack a secret until another node of the centre sends it. The name alone makes the territory
            // keep the secret if it has it.
            secrets.append(.init(name: name, bytes: try secret(name) ?? []))
            // Shows the territory whose password this one replaces, before the decision arrives there.
            secrets.append(.init(name: OfficerSecretName.login(officer.credential), bytes: Array(officer.login.utf8)))
        }
    }
}

extension NationLaw {
    /// Names of the passwords that are in force here, of the officers in a list of the centre. The centre can have
    /// issued a new password. A disabled officer is not in the list.
    func credentialNames(ofOfficersIn copy: KeyringCopy) -> Set<String> {
        let logins = Set(copy.secrets.filter { $0.name.hasPrefix(OfficerSecretName.loginMark) }.map(\.bytes))
        let listed = officers.list.filter { $0.hasUsableCredential && logins.contains(Array($0.login.utf8)) }
        return Set(listed.map { OfficerSecretName.credential($0.credential) })
    }
}

/// Credentials of a territory's officers in the keyring of its node.
package final class ReceivedCredentials: Sendable {
    private struct State {
        /// Names of credentials that the centre has sent, but whose decisions have not arrived; nil before the
        /// connection's first list. A bandwidth cap can delay a decision for hours, but not the list.
        var awaited: Set<String>?
        /// Credentials of the last list that may not be stored yet. The centre sends a list only once on a connection,
        /// and a disk can be full.
        var unstored: [KeyringCopy.Named] = []
        /// `NationLaw.generation` when replaced credentials were last deleted.
        var tidied: Int?
        /// True if credentials could not be stored or deleted the last time.
        var hasFailed = false
    }

    private let keyring: Keyring
    private let logger: Logger
    private let state = Mutex(State())

    package init(keyring: Keyring, logger: Logger) {
        self.keyring = keyring
        self.logger = logger
    }

    /// Stores the credentials that the centre sent, and deletes those that it did not name.
    ///
    /// - Parameters:
    ///   - kept: names of credentials that stay in any case.
    ///   - isReceipt: true for the list in a receipt, which can be older than the last list of the connection.
    package func replace(with copy: KeyringCopy, keeping kept: Set<String> = [], isReceipt: Bool = false) {
        let credentials = copy.secrets.filter { $0.name.hasPrefix(OfficerSecretName.credentialMark) }
        let names = Set(credentials.map(\.name))
        state.withLock { state in
            let staying = names.union(kept).union(isReceipt ? state.awaited ?? [] : [])
            state.awaited = isReceipt ? state.awaited?.union(names) : names
            state.tidied = nil
            // Only credentials are stored: the centre sends no keys of blocks on this connection.
            state.unstored = (isReceipt ? state.unstored : []) + credentials.filter { !$0.bytes.isEmpty }
            do throws(StorageError) {
                let held = try store(&state)
                for name in held.subtracting(staying).sorted() { try keyring.remove(name) }
                state.hasFailed = false
            } catch {
                logger.error("the passwords of this territory's officers cannot be stored: \(error)")
                state.hasFailed = true
            }
        }
    }

    /// Stores the credentials of the last list. Returns the names of those that the keyring had before.
    private func store(_ state: inout State) throws(StorageError) -> Set<String> {
        let held = Set(try keyring.names(withPrefix: OfficerSecretName.credentialMark))
        let new = state.unstored.filter { !held.contains($0.name) }
        if !new.isEmpty { _ = try keyring.merge(KeyringCopy(secrets: new)) }
        state.unstored = []
        return held
    }

    /// Deletes the credentials that a decision has replaced since the last list, after those of the list are stored.
    package func dropReplaced(by law: LawInForce) {
        let law = law.current
        state.withLock { state in
            guard let awaited = state.awaited, state.tidied != law.generation || !state.unstored.isEmpty else { return }
            let named = law.secretNames(on: SystemClock.today)
            do throws(StorageError) {
                let held = try store(&state)
                for name in held.subtracting(named).subtracting(awaited).sorted() { try keyring.remove(name) }
                state.awaited = awaited.subtracting(named)
                state.tidied = law.generation
                state.hasFailed = false
            } catch {
                // This runs each second, and a disk can be full for days.
                if !state.hasFailed {
                    logger.error("replaced passwords of this territory's officers cannot be deleted: \(error)")
                }
                state.hasFailed = true
            }
        }
    }
}
