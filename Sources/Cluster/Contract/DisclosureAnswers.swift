/// `POST /v1/persons/disclose`: the request of a person to see the own data.
package struct DisclosureRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("DisclosureRequest", Self.self)

    package var iin: String
    /// Subject of the person, needed if several have this number. `esep personal plan` lists them.
    @OptionalMember package var subject: UInt64?
    package var basis: String
    package var purpose: String
    package var language: String?

    package init(iin: String, subject: UInt64? = nil, basis: String, purpose: String, language: String? = nil) {
        self.iin = iin
        self.subject = subject
        self.basis = basis
        self.purpose = purpose
        self.language = language
    }
}

/// `POST /v1/persons/certify`: the person as the identity document states it.
package struct CertificateRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CertificateRequest", Self.self)

    package var iin: String
    @OptionalMember package var subject: UInt64?
    package var surname: String
    package var name: String
    /// Day such as `1985-07-07`.
    package var birth: String
    package var basis: String
    package var purpose: String
    package var language: String?

    package init(
        iin: String, subject: UInt64? = nil, surname: String, name: String, birth: String, basis: String,
        purpose: String, language: String? = nil
    ) {
        self.iin = iin
        self.subject = subject
        self.surname = surname
        self.name = name
        self.birth = birth
        self.basis = basis
        self.purpose = purpose
        self.language = language
    }
}

/// Answer sheet or certificate for a person. No node stores it.
package struct DisclosureAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Disclosure", Self.self)

    package var text: String
    /// SHA-256 of the text in UTF-8, as the journal has it.
    package var digest: String
    /// Subjects that are perhaps the same person. The paper has none of their data.
    @OptionalMember package var perhaps: [String]
    /// Doubts about the person in the request, for the officer.
    @OptionalMember package var warnings: [DocumentProblemAnswer] = []
    /// Territories that the centre has not heard from in the last hour. The paper can lack their newest cards.
    @OptionalMember package var silentTerritories: [FreshnessAnswer] = []

    package init(text: String, digest: String, perhaps: [String] = []) {
        self.text = text
        self.digest = digest
        self.perhaps = perhaps
    }
}
