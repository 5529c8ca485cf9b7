/// Operations about what persons and the public may learn.
extension Operation {
    package static let disclosePerson = Operation(
        "disclosePerson",
        .post(
            "/v1/persons/disclose", .operatorCentre, .reads,
            "Write the response to a person's access request: their data, and who has read them. Audited, not stored.",
            example: DisclosureRequest(
                iin: "850707100017", basis: "request 4-12/119", purpose: "answer to the person", language: "kk"),
            answer: .one(DisclosureAnswer.self)))
    package static let certifyPerson = Operation(
        "certifyPerson",
        .post(
            "/v1/persons/certify", .operatorCentre, .reads,
            "Write a criminal record certificate, which lists convictions in force, if any. Audited, not stored.",
            example: CertificateRequest(
                iin: "850707100017", surname: "Ахметов", name: "Ержан", birth: "1985-07-07", basis: "request 4-12/120",
                purpose: "answer to the person", language: "kk"),
            answer: .one(DisclosureAnswer.self)))
    package static let listPublished = Operation(
        "listPublished",
        .get(
            "/v1/published", .centre, "List the persons whom the law makes public, and withdrawn entries by number.",
            traits: [.isLong],
            query: [
                .optional("after", "The value of next in the previous page."), .limit,
                .optional("language", "Language of names and values: en, kk or ru. Default: en."),
            ], answer: .one(PublishedListAnswer.self)))
    package static let listWithheld = Operation(
        "listWithheld",
        .get(
            "/v1/published/withheld", .centre, "List why the public list does not name approved persons. Audited.",
            traits: [.isLong],
            query: [
                .optional("after", "The value of next in the previous page."), .limit,
                .optional("language", "Language of the reasons: en, kk or ru. Default: en."),
            ], answer: .one(WithheldListAnswer.self)))

    static let rights = [disclosePerson, certifyPerson, listPublished, listWithheld]
}
