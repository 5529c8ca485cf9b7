/// Official act that justifies a decision of the centre: the members `act`, `date` and `basis` of other values.
package struct ActFields: PlainAnswer {
    package var number: String
    /// Day such as `2026-03-31`.
    package var date: String
    package var basis: String

    package init(number: String, date: String, basis: String) {
        self.number = number
        self.date = date
        self.basis = basis
    }

    private enum CodingKeys: String, CodingKey {
        case number = "act", date, basis
    }

    package static var presence: Presence { .merged }
}

/// `POST /v1/senders`: registers a sender, or changes its certificate or expected cards.
package struct SenderRegisterRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("SenderRegisterRequest", Self.self)

    package var code: String
    @OptionalMember package var name: String?
    /// X.509 certificate in PEM.
    @OptionalMember package var certificate: String?
    /// First and last day of the certificate's use, such as `2026-03-31`.
    @OptionalMember package var from: String?
    @OptionalMember package var to: String?
    /// Card kinds that the sender must submit every month; nil for no change.
    @OptionalMember package var owes: [String]?
    /// Territory for which these cards count.
    @OptionalMember package var territory: String?
    /// Day before which the sender's cards are dated that come from an earlier register.
    @OptionalMember package var before: String?
    package var act: ActFields

    package init(
        code: String, name: String? = nil, certificate: String? = nil, from: String? = nil, to: String? = nil,
        owes: [String]? = nil, territory: String? = nil, before: String? = nil, act: ActFields
    ) {
        self.territory = territory
        self.before = before
        self.code = code
        self.name = name
        self.certificate = certificate
        self.from = from
        self.to = to
        self.owes = owes
        self.act = act
    }
}

/// `POST /v1/senders/{code}/revoke`.
package struct SenderRevokeRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("SenderRevokeRequest", Self.self)

    /// Id of the certificate; nil for all certificates of the sender.
    @OptionalMember package var certificateID: String?
    /// True to withdraw the registration of a sender without certificates. After setup, its cards are then held.
    @OptionalMember package var registration: Bool?
    package var act: ActFields

    private enum CodingKeys: String, CodingKey {
        case certificateID = "cert_id", registration, act
    }

    package init(certificateID: String?, registration: Bool? = nil, act: ActFields) {
        self.certificateID = certificateID
        self.registration = registration
        self.act = act
    }
}

/// `POST /v1/editions`: enacts an edition of the catalogue.
package struct EditionEnactRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("EditionEnactRequest", Self.self)

    package var from: String
    package var files: [EditionFile]
    package var act: ActFields

    package init(from: String, files: [EditionFile], act: ActFields) {
        self.from = from
        self.files = files
        self.act = act
    }
}

/// File of an edition, with its content unchanged.
package struct EditionFile: PlainRequest {
    /// Answers have such files, too. They can get members later, so the schema does not forbid others.
    package static var shape: Shape { .object(["name": .string, "text": .string]) }

    package var name: String
    package var text: String

    package init(name: String, text: String) {
        self.name = name
        self.text = text
    }
}

/// `POST /v1/reports/{form}/place`.
package struct ReportPlaceRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("ReportPlaceRequest", Self.self)

    /// Period such as `2026-03`.
    package var period: String
    /// Reason for figures that differ from those filed before; empty the first time.
    @DefaultedMember package var note: String
    package var act: ActFields

    package init(period: String, note: String, act: ActFields) {
        self.period = period
        self.note = note
        self.act = act
    }
}
