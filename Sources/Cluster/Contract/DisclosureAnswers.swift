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

    package enum Kind: String, CaseIterable, MemberValue {
        /// Convictions in force.
        case convictions
        /// Corruption offences, also if the conviction has ended.
        case corruption
    }

    package var iin: String
    @OptionalMember package var subject: UInt64?
    package var surname: String
    package var name: String
    /// Day such as `1985-07-07`.
    package var birth: String
    package var basis: String
    package var purpose: String
    package var language: String?
    /// `-` if the person has none. Without this member, the paper has a blank, or a listed conviction's value.
    @OptionalMember package var patronymic: String? = nil
    @OptionalMember package var birthplace: String? = nil
    @OptionalMember package var kind: Kind = .convictions
    /// True to get the interim answer in place of a problem, if the certificate must wait for a check.
    @OptionalMember package var interim: Bool = false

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
    /// True if the text is an interim answer, and no certificate. `refusal` has the reason.
    @OptionalMember package var interim: Bool = false
    @OptionalMember package var refusal: ProblemAnswer? = nil
    @OptionalMember package var forOfficer: ApplicantRemarks? = nil
    /// True if the cluster is in setup. The text says so, too.
    @OptionalMember package var isUnofficial: Bool = false

    package init(text: String, digest: String, perhaps: [String] = []) {
        self.text = text
        self.digest = digest
        self.perhaps = perhaps
    }
}

/// Facts about the applicant for a certificate that only the officer sees. No paper has them.
package struct ApplicantRemarks: PlainAnswer, DescribedValue {
    package static let schema = Schema("ApplicantRemarks", Self.self)

    package struct Entry: PlainAnswer {
        package var type: String
        package var number: String
        /// State and substance in the language of the request.
        package var text: String
        /// The same text in each language, because the officer can read another one than the applicant.
        @OptionalMember package var textEn: String? = nil
        @OptionalMember package var textKk: String? = nil
        @OptionalMember package var textRu: String? = nil
        @OptionalMember package var missing: [StandingAnswer.Gap] = []
        /// True if no decision can settle the entry, so that a card must be corrected.
        @OptionalMember package var needsCorrection: Bool = false

        package init(type: String, number: String, text: String, missing: [StandingAnswer.Gap] = []) {
            self.type = type
            self.number = number
            self.text = text
            self.missing = missing
        }
    }

    /// Verdict of the watch list; nil if the applicant is not wanted.
    @OptionalMember package var wanted: WantedAnswer? = nil
    /// Entries whose standing an officer must decide before a certificate is issued.
    @OptionalMember package var undecided: [Entry] = []
    @OptionalMember package var foreignConvictions: [Entry] = []
    /// Members of the request that differ from the cards with the IIN: `patronymic`, `birth`.
    @OptionalMember package var differences: [String] = []

    package init() {}

    package var isEmpty: Bool {
        wanted == nil && undecided.isEmpty && foreignConvictions.isEmpty && differences.isEmpty
    }
}
