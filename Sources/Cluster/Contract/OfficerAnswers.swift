/// Element of `GET /v1/officers`.
package struct OfficerAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Officer", Self.self)

    /// Token of an agency's program. Its text is shown only once, when it is made.
    package struct Token: PlainAnswer {
        /// Header field of answers to the program, with the last day of its token if that is near.
        package static let lastDayField = "Esep-Token-Last-Day"

        /// The only sender whose documents the program may submit; empty for an analyst's token.
        package var sender: String
        package var to: String

        package init(sender: String, to: String) {
            self.sender = sender
            self.to = to
        }
    }

    package var login: String
    package var name: String
    package var post: String
    package var body: String
    package var role: String
    /// Code of the officer's territory; empty for an officer of the centre.
    package var territory: String
    /// Login of the officer whom this one replaces during a leave; empty if there is none.
    package var deputyFor: String
    package var from: String
    /// Last day on which the officer may sign in; empty if there is none.
    package var to: String
    package var isDisabled: Bool
    /// True if the node that answers has suspended the login.
    @OptionalMember package var isSuspended = false
    package var hasPassword: Bool
    package var hasCertificate: Bool
    /// True if the officer was not reset since the authority was replaced, so a thief may have hash and secret.
    @OptionalMember package var isExposed = false
    package var tokens: [Token]
    /// Act of the last change.
    package var act: ActFields

    package init(
        login: String, name: String, post: String, body: String, role: String, territory: String, deputyFor: String,
        from: String, to: String, isDisabled: Bool, hasPassword: Bool, hasCertificate: Bool, tokens: [Token],
        act: ActFields
    ) {
        self.login = login
        self.name = name
        self.post = post
        self.body = body
        self.role = role
        self.territory = territory
        self.deputyFor = deputyFor
        self.from = from
        self.to = to
        self.isDisabled = isDisabled
        self.hasPassword = hasPassword
        self.hasCertificate = hasCertificate
        self.tokens = tokens
        self.act = act
    }
}

/// `POST /v1/officers`: adds an officer, or changes one. Members that do not belong to the verb must be absent.
package struct OfficerChangeRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("OfficerChangeRequest", Self.self)

    /// `add`, `disable`, `reset` or `token`.
    package var verb: String
    package var login: String
    @OptionalMember package var name: String?
    @OptionalMember package var post: String?
    @OptionalMember package var body: String?
    @OptionalMember package var role: String?
    @OptionalMember package var territory: String?
    @OptionalMember package var deputyFor: String?
    /// First and last day, such as `2026-03-31`. For a token, only the last day counts.
    @OptionalMember package var from: String?
    @OptionalMember package var to: String?
    /// Client certificate of the officer, X.509 in PEM.
    @OptionalMember package var certificate: String?
    /// Sender that a registrar's token is bound to. An analyst's token has none.
    @OptionalMember package var sender: String?
    /// The officer's IIN. After the change, nodes have only a keyed hash, by which two logins of one person are known.
    @OptionalMember package var iin: String?
    /// Present password of the officer who asks. Every officer who has signed in must give it.
    @OptionalMember package var password: String?
    /// Code of the same officer's authenticator that was not used yet.
    @OptionalMember package var code: String?
    package var act: ActFields

    package init(
        verb: String, login: String, name: String? = nil, post: String? = nil, body: String? = nil,
        role: String? = nil, territory: String? = nil, deputyFor: String? = nil, from: String? = nil,
        to: String? = nil, certificate: String? = nil, sender: String? = nil, iin: String? = nil,
        password: String? = nil, code: String? = nil, act: ActFields
    ) {
        self.verb = verb
        self.login = login
        self.name = name
        self.post = post
        self.body = body
        self.role = role
        self.territory = territory
        self.deputyFor = deputyFor
        self.from = from
        self.to = to
        self.certificate = certificate
        self.sender = sender
        self.iin = iin
        self.password = password
        self.code = code
        self.act = act
    }
}

/// Answer to a change of an officer. It shows secrets that no node shows again.
package struct OfficerSecretsAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("OfficerSecrets", Self.self)

    package var officer: OfficerAnswer
    package var password: String?
    /// Officer who has the first half of the password or token. Then `password` or `token` is only the second half.
    @OptionalMember package var firstHalfWith: String?
    /// `otpauth:` address of the secret for one-time codes, which authenticator programs read.
    package var oneTimeSecret: String?
    package var token: String?
    /// True if this request has ended the cluster's setup.
    @OptionalMember package var endsSetup: Bool = false
    @OptionalMember package var isRepeat: Bool = false

    package init(
        officer: OfficerAnswer, password: String? = nil, firstHalfWith: String? = nil, oneTimeSecret: String? = nil,
        token: String? = nil
    ) {
        self.officer = officer
        self.password = password
        self.firstHalfWith = firstHalfWith
        self.oneTimeSecret = oneTimeSecret
        self.token = token
    }
}
