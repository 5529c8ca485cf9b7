/// Actions of audit log entries about heads of the Merkle tree over all logs. `AccessEntry.position` is the size of the
/// tree.
package enum TreeHeadAction {
    /// The centre signed a head.
    package static let signed = "head.signed"
    /// A territory found its own log in the tree and countersigned the head.
    package static let cosigned = "head.cosigned"
    /// A territory found that the tree contradicts its own log or an earlier head.
    package static let refused = "head.refused"

    package static let answers: Set<String> = [cosigned, refused]
}
