package import Contract
import Law

/// Person or program that makes a request, as the journal names it.
package struct Caller: Hashable, Sendable {
    /// System account of the operator on this machine (`root@socket`), or the identity that the network API determined.
    package var officer: String
    /// Territory that forwarded the query; nil for a request to this node.
    package var territory: String?
    /// Legal basis and purpose of a query about persons; empty if none was given.
    package var basis: String
    package var purpose: String
    /// Records, persons and figures that the caller may see.
    package var reach: Reach
    /// The only sender whose documents the caller may submit; nil if every sender is allowed.
    package var sender: String?
    /// Role of the officer; nil for a caller who has not signed in.
    package var role: OfficerRole?
    /// True if the officer has typed the request into a page of this node, and sees its refusal at once.
    package var isTyping = false

    /// Role by which a proceeding judges a step of this caller; nil for a system account, which may take every step.
    package var stepRole: String? { sender == nil ? role?.rawValue : Proceeding.sender }

    /// Extent of what a caller may see.
    package enum Reach: Hashable, Sendable {
        case nation
        /// Records that this territory holds, and its figures. The code is empty for the centre, which holds none.
        case territory(String)
        /// Records and accounts of persons that the caller has searched for in the last 30 days.
        case found
        /// Letters and answers of proceedings in which officers of the caller's role take steps.
        case decided
    }

    package init(
        officer: String, territory: String? = nil, basis: String = "", purpose: String = "", reach: Reach = .nation,
        sender: String? = nil, role: OfficerRole? = nil
    ) {
        self.role = role
        self.officer = officer
        self.territory = territory
        self.basis = basis
        self.purpose = purpose
        self.reach = reach
        self.sender = sender
    }
}
