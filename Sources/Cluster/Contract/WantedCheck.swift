/// `POST /v1/persons/wanted`.
package struct WantedCheckAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("WantedCheckAnswer", Self.self)

    package var wanted: WantedAnswer
    package var freshness: [FreshnessAnswer]

    package init(wanted: WantedAnswer, freshness: [FreshnessAnswer]) {
        self.wanted = wanted
        self.freshness = freshness
    }
}

/// `POST /v1/persons/wanted/list`: several wanted checks with one basis and one purpose.
package struct WantedListRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("WantedListRequest", Self.self)

    /// Largest number of rows. Clients send a longer list in several requests.
    package static let maxRows = 500

    /// The facts of a `PersonFindRequest`.
    package struct Row: PlainRequest {
        @OptionalMember package var iin: String?
        @OptionalMember package var bin: String?
        @OptionalMember package var organisation: String?
        @OptionalMember package var surname: String?
        @OptionalMember package var name: String?
        @OptionalMember package var patronymic: String?
        @OptionalMember package var birth: String?
        @OptionalMember package var document: String?

        /// Copies the facts of a request, without its basis and purpose.
        package init(_ request: PersonFindRequest) {
            (iin, bin, organisation) = (request.iin, request.bin, request.organisation)
            (birth, document) = (request.birth, request.document)
            (surname, name, patronymic) = (request.surname, request.name, request.patronymic)
        }
    }

    package var rows: [Row]
    package var basis: String
    package var purpose: String

    package init(rows: [Row], basis: String, purpose: String) {
        self.rows = rows
        self.basis = basis
        self.purpose = purpose
    }

    /// The rows as single requests.
    package var requests: [PersonFindRequest] {
        rows.map {
            PersonFindRequest(
                iin: $0.iin, bin: $0.bin, organisation: $0.organisation, surname: $0.surname, name: $0.name,
                patronymic: $0.patronymic, birth: $0.birth, document: $0.document, basis: basis, purpose: purpose)
        }
    }
}

/// Response to a `WantedListRequest`.
package struct WantedListAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("WantedListAnswer", Self.self)

    /// Result of one row. It has either `wanted` or `refusal`.
    package struct Row: PlainAnswer {
        @OptionalMember package var wanted: WantedAnswer?
        /// Reason why the row was not checked.
        @OptionalMember package var refusal: ProblemAnswer?
        /// Matching cards of a territory that could not reach the centre.
        @OptionalMember package var local: RecordListAnswer?

        package init(wanted: WantedAnswer? = nil, refusal: ProblemAnswer? = nil, local: RecordListAnswer? = nil) {
            self.local = local
            self.wanted = wanted
            self.refusal = refusal
        }
    }

    /// Results in the order of the request.
    package var rows: [Row]
    package var freshness: [FreshnessAnswer]

    package init(rows: [Row], freshness: [FreshnessAnswer]) {
        self.rows = rows
        self.freshness = freshness
    }
}

extension ProblemAnswer: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> Self { try Self(json: json ?? .null) }
    package var member: JSONValue? { json }
    package static var shape: Shape { .reference(Self.self) }
    package static var blank: Self { .invalid("") }

    // Any property of a `PlainValue` must be `Codable`. The coder does not call these.
    package init(from decoder: any Decoder) throws { throw ForeignCoding() }
    package func encode(to encoder: any Encoder) throws { throw ForeignCoding() }
}
