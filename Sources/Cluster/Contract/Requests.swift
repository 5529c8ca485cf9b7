/// `POST /v1/persons/find`: the BIN or name of an organisation, or facts about a person, with the reasons for the query
/// (Law 510 Art. 9.4). Any two facts are enough, and so is an IIN or the number of a passport or identity card. All
/// facts can be given together.
package struct PersonFindRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("PersonFindRequest", Self.self)

    @OptionalMember package var iin: String?
    @OptionalMember package var bin: String?
    /// Name of an organisation, with or without its legal form. Only `bin` can accompany it.
    @OptionalMember package var organisation: String?
    @OptionalMember package var surname: String?
    /// First name, or its initial.
    @OptionalMember package var name: String?
    /// Father's name, or its initial.
    @OptionalMember package var patronymic: String?
    /// Day such as `2001-05-31`, or a year.
    @OptionalMember package var birth: String?
    /// Number of a passport or identity card.
    @OptionalMember package var document: String?
    package var basis: String
    package var purpose: String

    package init(
        iin: String? = nil, bin: String? = nil, organisation: String? = nil, surname: String? = nil,
        name: String? = nil,
        patronymic: String? = nil, birth: String? = nil, document: String? = nil, basis: String, purpose: String
    ) {
        self.patronymic = patronymic
        self.document = document
        self.iin = iin
        self.bin = bin
        self.organisation = organisation
        self.surname = surname
        self.name = name
        self.birth = birth
        self.basis = basis
        self.purpose = purpose
    }
}

/// `POST /v1/journal/search`.
package struct JournalSearchRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("JournalSearchRequest", Self.self)

    /// IIN or BIN of the person or organisation.
    package var iin: String
    /// Reasons of the search itself. Officers must give them.
    @DefaultedMember package var basis: String
    @DefaultedMember package var purpose: String

    package init(iin: String, basis: String, purpose: String) {
        self.iin = iin
        self.basis = basis
        self.purpose = purpose
    }
}

/// `POST /v1/records/{number}/corrections`: contains only the changed fields.
package struct CorrectionRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CorrectionRequest", Self.self)

    package var reason: String
    /// New values, nested as in a document or by dotted path. A set is the whole list, or
    /// `{"add":[…],"remove":[…]}`. Null removes a value.
    @ObjectMember package var fields: JSONValue

    package init(reason: String, fields: JSONValue) {
        self.reason = reason
        self.fields = fields
    }

    package func check() throws(ContractError) {
        guard fields != .object([]) else {
            throw ContractError(field: "fields", "An object with at least one changed field is expected.")
        }
    }
}

/// `POST /v1/records/{number}/cancel`.
package struct CancelRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CancelRequest", Self.self)

    package var reason: String

    package init(reason: String) {
        self.reason = reason
    }
}

/// `POST /v1/records/{number}/restore`.
package struct RestoreRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("RestoreRequest", Self.self)

    package var reason: String

    package init(reason: String) {
        self.reason = reason
    }
}

/// `POST /v1/discrepancies/{number}/resolve`: chooses one of the values, or gives a new one.
package struct ResolveRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ResolveRequest", Self.self)

    package var field: String
    /// Number of the chosen value, from 1, in the order of `DiscrepancyAnswer.values`.
    @OptionalMember package var candidate: UInt64?
    @OptionalMember package var value: JSONValue?
    package var reason: String

    package init(field: String, candidate: UInt64? = nil, value: JSONValue? = nil, reason: String) {
        self.field = field
        self.candidate = candidate
        self.value = value
        self.reason = reason
    }

    package func check() throws(ContractError) {
        guard (candidate == nil) != (value == nil) else {
            throw ContractError(field: "candidate", "Exactly one of candidate and value is expected.")
        }
    }
}

/// `POST /v1/tokens`: issues a token with which one node can join.
package struct TokenIssueRequest: ContractValue {
    package var role: String
    package var territory: String
    package var ttlSeconds: UInt64

    package init(role: String, territory: String, ttlSeconds: UInt64) {
        self.role = role
        self.territory = territory
        self.ttlSeconds = ttlSeconds
    }

    package init(json: JSONValue) throws(ContractError) {
        let fields = try JSONFields(json)
        try fields.refuseOthers(than: "role", "territory", "ttl_seconds")
        role = try fields.optionalText("role") ?? "territory"
        territory = role == "centre" ? try fields.optionalText("territory") ?? "" : try fields.text("territory")
        ttlSeconds = try fields.optionalCount("ttl_seconds") ?? Limits.tokenSeconds
        guard (1...Limits.tokenSecondsMost).contains(ttlSeconds) else {
            throw ContractError(field: "ttl_seconds", "From 1 to \(Limits.tokenSecondsMost) seconds are expected.")
        }
    }

    package var json: JSONValue {
        .members(["role": .string(role), "territory": .string(territory), "ttl_seconds": .count(ttlSeconds)])
    }
}

package struct TokenAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Token", Self.self)

    package var token: String
    /// Time in ISO 8601 (UTC).
    package var expires: String
    /// Names of the territory's connected nodes. A node that joins with `--rebuild` replaces all of them.
    package var connected: [String]

    package init(token: String, expires: String, connected: [String] = []) {
        self.token = token
        self.expires = expires
        self.connected = connected
    }
}

extension TokenIssueRequest: DescribedValue {
    package static let schema = Schema(
        "TokenIssueRequest",
        .request(required: ["territory"], ["role": .string, "territory": .string, "ttl_seconds": .count]))
}
