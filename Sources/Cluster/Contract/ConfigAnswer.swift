package import Law

/// `GET /v1/config`: the cluster's settings.
package struct ConfigAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Config", Self.self)

    /// True if documents of unregistered senders are accepted.
    package var takesUnregisteredSenders: Bool
    /// True if personal data can be read without a basis and a purpose.
    package var answersLooksWithoutBasis: Bool
    /// True if every caller must be an officer.
    package var requiresOfficers: Bool
    /// True if opening and closing the load of a legacy register needs a second supervisor.
    @OptionalMember package var requiresLoadApproval: Bool = false
    /// True if an article that can belong to either of two Codes is rejected.
    @OptionalMember package var requiresArticlePrefix: Bool = false
    /// True until the cluster's setup has ended.
    @OptionalMember package var isInSetup: Bool = false
    /// True if this request has ended the setup.
    @OptionalMember package var endsSetup: Bool = false
    @OptionalMember package var isRepeat: Bool = false

    package init(takesUnregisteredSenders: Bool, answersLooksWithoutBasis: Bool, requiresOfficers: Bool = false) {
        self.takesUnregisteredSenders = takesUnregisteredSenders
        self.answersLooksWithoutBasis = answersLooksWithoutBasis
        self.requiresOfficers = requiresOfficers
    }
}

/// `POST /v1/config`: changes settings by one act. A nil value changes nothing.
package struct ConfigRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ConfigRequest", Self.self)

    @OptionalMember package var takesUnregisteredSenders: Bool?
    @OptionalMember package var answersLooksWithoutBasis: Bool?
    @OptionalMember package var requiresOfficers: Bool?
    @OptionalMember package var requiresLoadApproval: Bool?
    @OptionalMember package var requiresArticlePrefix: Bool?
    @OptionalMember package var isDryRun: Bool = false
    package var act: ActFields

    package init(
        takesUnregisteredSenders: Bool? = nil, answersLooksWithoutBasis: Bool? = nil, requiresOfficers: Bool? = nil,
        requiresLoadApproval: Bool? = nil, requiresArticlePrefix: Bool? = nil, act: ActFields
    ) {
        self.requiresLoadApproval = requiresLoadApproval
        self.requiresArticlePrefix = requiresArticlePrefix
        self.takesUnregisteredSenders = takesUnregisteredSenders
        self.answersLooksWithoutBasis = answersLooksWithoutBasis
        self.requiresOfficers = requiresOfficers
        self.act = act
    }

    package func check() throws(ContractError) {
        guard !settings.isEmpty else {
            throw ContractError(
                field: "takes_unregistered_senders",
                "Missing; give this member, answers_looks_without_basis or requires_officers.")
        }
    }
}

extension ConfigAnswer {
    package init(isInSetup: Bool, isOn: (Setting) -> Bool) {
        self.init(
            takesUnregisteredSenders: isOn(.takesUnregisteredSenders),
            answersLooksWithoutBasis: isOn(.answersLooksWithoutBasis), requiresOfficers: isOn(.requiresOfficers))
        self.isInSetup = isInSetup
        requiresLoadApproval = isOn(.requiresLoadApproval)
        requiresArticlePrefix = isOn(.requiresArticlePrefix)
    }
}

extension ConfigRequest {
    /// Settings that the request changes.
    package var settings: [Setting: Bool] {
        let changes: [Setting: Bool?] = [
            .takesUnregisteredSenders: takesUnregisteredSenders, .answersLooksWithoutBasis: answersLooksWithoutBasis,
            .requiresOfficers: requiresOfficers, .requiresLoadApproval: requiresLoadApproval,
            .requiresArticlePrefix: requiresArticlePrefix,
        ]
        return changes.compactMapValues(\.self)
    }
}
