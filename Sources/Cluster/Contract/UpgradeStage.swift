/// Member `upgrade` of a status: how a member's store relates to the last upgrade of the centre.
package enum UpgradeStage: String, MemberValue, CaseIterable {
    /// The store equals the leader's. A new cluster starts in this stage.
    case current
    /// The store is migrated, and the member has not applied the upgrade entry yet.
    case pending
    /// The store was migrated at another index than the leader's. The member votes, but needs a snapshot to serve
    /// reads or to lead.
    case behind
}
