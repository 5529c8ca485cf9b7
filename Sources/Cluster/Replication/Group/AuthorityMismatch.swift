package import Records
package import Storage
package import Transport

/// Comparison of the CA in a centre's log with the keys and the certificate of a node. They differ after a restore of
/// data and keys from different days.
package struct AuthorityMismatch {
    /// Warning if the log names a CA whose key this node lacks; otherwise nil.
    package private(set) var olderKeys: String?
    /// Warning if the log lacks a CA rotation that the certificate shows; otherwise nil. This is normal for a member
    /// that is still catching up.
    package private(set) var olderData: String?

    package init(_ register: AuthorityRegister, _ identity: Transport.Identity, _ keyring: Keyring) throws(StorageError)
    {
        let known = Int(register.next) - 1
        if known < identity.replacements {
            olderData = """
                The data of this node are older than the replacement of the authority, so the centre can decide \
                nothing. Connect a territory that knows the replacement, or restore later data: `esep backup restore`.
                """
        }
        guard let last = register.last, known > identity.replacements,
            try keyring.secret(AuthorityKeys.name(of: last.key)) == nil
        else { return }
        olderKeys = """
            The keys of this node are older than the replacement of the authority. Other nodes refuse its \
            certificate, it can decide nothing, and later cards do not open. Restore it with a later backup of the \
            keys: `esep backup restore`. If other voters run, replace it: `esep centre member replace`.
            """
    }
}
