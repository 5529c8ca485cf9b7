/// `POST /v1/sign-in`.
package struct SignInRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("SignInRequest", Self.self)

    package var login: String
    package var password: String
    /// Six digits of the authenticator. Roles that see other territories need it.
    @OptionalMember package var code: String?

    package init(login: String, password: String, code: String? = nil) {
        self.login = login
        self.password = password
        self.code = code
    }
}

/// `POST /v1/password`. The session alone does not prove who asks.
package struct OwnPasswordRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("OwnPasswordRequest", Self.self)

    /// The present password.
    package var password: String
    /// Code of the authenticator that was not used yet. Roles that sign in with a code need it.
    @OptionalMember package var code: String?

    package init(password: String, code: String? = nil) {
        self.password = password
        self.code = code
    }
}

/// Answer to a successful sign-in. Requests carry the session in `Authorization: Bearer SESSION`.
package struct SessionAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Session", Self.self)

    package var session: String
    package var login: String
    package var name: String
    package var role: String
    package var territory: String
    /// Seconds without a request after which the session ends.
    package var idleSeconds: UInt64
    /// Time at which the session ends in any case, in ISO 8601 (UTC).
    package var expires: String
    /// Number of wrong one-time codes that were given with the officer's password in the last day, if they were so many
    /// that the login had to wait. Somebody else may have the password.
    @OptionalMember package var wrongCodes: UInt64 = 0
    /// Last day of the login if it is near.
    @OptionalMember package var lastDay: String?

    package init(
        session: String, login: String, name: String, role: String, territory: String, idleSeconds: UInt64,
        expires: String
    ) {
        self.session = session
        self.login = login
        self.name = name
        self.role = role
        self.territory = territory
        self.idleSeconds = idleSeconds
        self.expires = expires
    }
}

/// Element of `GET /v1/approvals`: a request that needs a second officer.
package struct ApprovalAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("Approval", Self.self)

    package var number: UInt64
    /// The `operationId` of the request.
    package var operation: String
    package var role: String
    package var officer: String
    package var until: String
    /// `waiting`, `given`, `withdrawn` or `expired`.
    package var state: String
    /// Officer who agreed to the request or withdrew it; empty while it waits.
    package var decidedBy: String
    /// The request itself. Null if this node does not hold it, or holds it no longer.
    package var request: JSONValue
    /// Content of the request's web page. Only a response to `describe` has it.
    @OptionalMember package var description: [Block] = []
    /// Reason why a waiting request cannot be described now.
    @OptionalMember package var descriptionProblem: String? = nil
    @OptionalMember package var isRepeat: Bool = false

    /// Paragraph or table of a description.
    package struct Block: PlainAnswer {
        /// Empty for a table.
        package var text: String
        /// Cells of a table, headings first. A cell can have several lines.
        package var rows: [[String]]

        package init(text: String = "", rows: [[String]] = []) {
            self.text = text
            self.rows = rows
        }
    }

    package init(
        number: UInt64, operation: String, role: String, officer: String, until: String, state: String,
        decidedBy: String, request: JSONValue
    ) {
        self.number = number
        self.operation = operation
        self.role = role
        self.officer = officer
        self.until = until
        self.state = state
        self.decidedBy = decidedBy
        self.request = request
    }
}

/// `POST /v1/approvals/{approval}`.
package struct ApprovalRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ApprovalRequest", Self.self)

    /// `approve` or `withdraw`.
    package var verb: String
    /// Present password of the officer who agrees. Only consent to a change of an officer needs it.
    @OptionalMember package var password: String?
    /// Code of the same officer's authenticator that was not used yet.
    @OptionalMember package var code: String?

    package init(verb: String, password: String? = nil, code: String? = nil) {
        self.verb = verb
        self.password = password
        self.code = code
    }

    package func check() throws(ContractError) {
        guard ["approve", "withdraw"].contains(verb) else {
            throw ContractError(field: "verb", "approve or withdraw is expected.")
        }
    }
}

/// `GET /v1/territory`: the node of the caller's own territory.
package struct OwnTerritoryAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("OwnTerritory", Self.self)

    /// Cards that a sender owes for a period, as far as the centre knows them.
    package struct Owed: PlainAnswer {
        package var sender: String
        package var name: String
        package var kind: String
        package var period: String

        package init(sender: String, name: String, kind: String, period: String) {
            self.sender = sender
            self.name = name
            self.kind = kind
            self.period = period
        }
    }

    package var territory: String
    package var isConnected: Bool
    /// Time since which the line is up or down, in ISO 8601 (UTC); empty if unknown.
    package var since: String
    /// Number of entries that the centre has not received yet.
    package var waiting: UInt64
    /// Number of unsent documents, including the partner's. Only a territory's node knows it.
    @OptionalMember package var waitingDocuments: UInt64? = nil
    /// Nil if there is no line to the centre.
    package var owed: [Owed]?
    /// Addresses of the centre that give no line, while there is none.
    @OptionalMember package var lineFaults: [LineFaultAnswer] = []
    /// Limit for data on the line; nil if there is none.
    @OptionalMember package var cap: LineCapAnswer?
    /// Condition of the territory's node; nil if it is not known.
    @OptionalMember package var report: NodeReportAnswer?

    private enum CodingKeys: String, CodingKey {
        case territory, isConnected, since, waiting, owed, lineFaults, cap = "line_cap", report, waitingDocuments
    }

    package init(territory: String, isConnected: Bool, since: String, waiting: UInt64, owed: [Owed]?) {
        self.territory = territory
        self.isConnected = isConnected
        self.since = since
        self.waiting = waiting
        self.owed = owed
    }
}
