/// Rule that a decision of the centre switches on or off for the whole nation. The number is the kind of the decision
/// in entries.
package enum Setting: UInt32, Hashable, Sendable, CaseIterable {
    /// Documents of unregistered senders are accepted.
    case takesUnregisteredSenders = 6
    /// Personal data is shown without a stated basis and purpose.
    case answersLooksWithoutBasis = 8
    /// Every caller must be an officer.
    case requiresOfficers = 10
    /// Opening and closing the load of a legacy register needs a second supervisor.
    case requiresLoadApproval = 20
    /// A card must name the Code of an article if its dates allow both the former and the present Code.
    case requiresArticlePrefix = 21

    /// Name of the decision in the journal.
    package var action: String {
        switch self {
        case .takesUnregisteredSenders: "senders.unregistered"
        case .answersLooksWithoutBasis: "looks.basis"
        case .requiresOfficers: "officers.required"
        case .requiresLoadApproval: "loads.approval"
        case .requiresArticlePrefix: "articles.prefix"
        }
    }
}
