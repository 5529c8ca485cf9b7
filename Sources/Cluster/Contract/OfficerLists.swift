/// `POST /v1/officer-lists`: adds officers, or gives them new passwords, by one act. One wrong officer refuses all.
package struct OfficerListRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("OfficerListRequest", Self.self)
    /// Largest number of officers. Each password costs the leader a tenth of a second.
    package static let most = 1_000

    /// Change of one officer, with the members of `OfficerChangeRequest` that belong to the verb.
    package struct Row: PlainRequest {
        package var login: String
        @OptionalMember package var name: String?
        @OptionalMember package var post: String?
        @OptionalMember package var body: String?
        @OptionalMember package var role: String?
        @OptionalMember package var territory: String?
        @OptionalMember package var deputyFor: String?
        @OptionalMember package var from: String?
        @OptionalMember package var to: String?
        @OptionalMember package var iin: String?

        package init(
            login: String, name: String? = nil, post: String? = nil, body: String? = nil, role: String? = nil,
            territory: String? = nil, deputyFor: String? = nil, from: String? = nil, to: String? = nil,
            iin: String? = nil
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
            self.iin = iin
        }
    }

    /// `add` or `reset`. The reset of a list leaves certificates and tokens in force, and enables nobody.
    package var verb: String
    package var officers: [Row]
    /// Present password and unused one-time code of the officer who asks.
    @OptionalMember package var password: String?
    @OptionalMember package var code: String?
    package var act: ActFields

    package init(verb: String, officers: [Row], act: ActFields) {
        self.verb = verb
        self.officers = officers
        self.act = act
    }

    /// The same changes as single requests.
    package var changes: [OfficerChangeRequest] {
        officers.map { row in
            OfficerChangeRequest(
                verb: verb, login: row.login, name: row.name, post: row.post, body: row.body, role: row.role,
                territory: row.territory, deputyFor: row.deputyFor, from: row.from, to: row.to, iin: row.iin, act: act)
        }
    }
}

/// Answer to a list of officers, in the order of the request.
package struct OfficerListAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("OfficerList", Self.self)

    package var officers: [OfficerSecretsAnswer]
    /// True if this request has ended the cluster's setup.
    @OptionalMember package var endsSetup: Bool = false
    @OptionalMember package var isRepeat: Bool = false

    package init(officers: [OfficerSecretsAnswer]) { self.officers = officers }
}

extension Operation {
    /// True if the request changes one officer or a list. Asking and agreeing then need the operator's password.
    package var changesOfficers: Bool { self == .changeOfficer || self == .changeOfficers }
}

extension ApprovalAnswer {
    /// Operation of the request; nil if this program does not know it.
    package var known: Operation? { Operation.all.first { $0.id == operation } }
}
