/// `POST /v1/node/suspensions`: suspends a login at one node of a territory, or ends the suspension.
package struct SuspensionRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("SuspensionRequest", Self.self)

    package enum Verb: String, MemberValue, CaseIterable {
        case suspend, resume
    }

    package var verb: Verb
    package var login: String
    package var act: ActFields

    package init(verb: Verb, login: String, act: ActFields) {
        self.verb = verb
        self.login = login
        self.act = act
    }
}

/// State of a login at one node after a `SuspensionRequest`.
package struct SuspensionAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Suspension", Self.self)

    package var login: String
    package var isSuspended: Bool
    /// True if this node knows that the centre has disabled the officer.
    package var isDisabled: Bool
    /// Other nodes of the territory. The request has changed nothing there.
    package var otherNodes: [String]
    @OptionalMember package var isRepeat: Bool = false

    package init(login: String, isSuspended: Bool, isDisabled: Bool, otherNodes: [String]) {
        self.login = login
        self.isSuspended = isSuspended
        self.isDisabled = isDisabled
        self.otherNodes = otherNodes
    }
}
