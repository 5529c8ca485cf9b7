/// Problem of one document: rule, field, message and remedy.
package struct DocumentProblemAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("DocumentProblem", Self.self)

    package var code: String
    package var field: String
    package var message: String
    package var remedy: String
    /// `value`, `reference` or `card`: the part of the stored card that does not count. Absent if everything counts.
    @OptionalMember package var holds: String?
    /// True if the document was accepted with this problem. It is not sent: the answer around the problem shows it.
    package var isAccepted = false

    private enum CodingKeys: String, CodingKey {
        case code, field, message, remedy, holds
    }

    package init(code: String, field: String, message: String, remedy: String, holds: String? = nil) {
        self.code = code
        self.field = field
        self.holds = holds
        self.message = message
        self.remedy = remedy
    }

    /// The same JSON as that of other answers. Many cards get a warning, and `Codable` takes many times as long.
    package var json: JSONValue {
        let members: [JSONValue.Member] = [
            .init("code", .string(code)), .init("field", .string(field)), .init("message", .string(message)),
            .init("remedy", .string(remedy)),
        ]
        return .object(holds.map { members + [.init("holds", .string($0))] } ?? members)
    }
}

/// RFC 9457 problem (`application/problem+json`), with additional members after the standard ones.
package struct ProblemAnswer: ContractValue, Error {
    /// Stable code for programs, such as `not-found` or `document-refused`.
    package var code: String
    /// HTTP status.
    package var status: Int
    /// Meaning of the code. It is the same for every problem with this code.
    package var title: String
    /// Sentence about this single case.
    package var detail: Sentence
    /// Next step for the caller; empty if there is none.
    package var remedy: Sentence
    /// Wrong member or parameter of the request; empty if there is none.
    package var field: String
    /// True if the request certainly changed nothing. False if the result is not known.
    package var isDefinite: Bool
    /// Problems of a refused document.
    package var problems: [DocumentProblemAnswer]
    /// The same for the web pages; nil if the pages have no own words for this case.
    package var words: ProblemWords?
    /// Officers of a list that waits for consent. Each `password` is a first half.
    package var firstHalves: [OfficerSecretsAnswer] = []
    /// Number of the stored request that waits for a second officer.
    package var approval: UInt64?
    /// Matching cards of the territory, if a person query could not reach the centre.
    package var local: RecordListAnswer?
    /// Facts about the applicant, if a certificate is refused.
    package var forOfficer: ApplicantRemarks?
    /// Stable code that narrows `code`, such as `office-closed`; nil for most problems.
    package var cause: String?

    package init(
        code: String, status: Int, title: String, detail: Sentence, remedy: Sentence = "", field: String = "",
        isDefinite: Bool = true, problems: [DocumentProblemAnswer] = [], words: ProblemWords? = nil
    ) {
        self.words = words
        self.code = code
        self.status = status
        self.title = title
        self.detail = detail
        self.remedy = remedy
        self.field = field
        self.isDefinite = isDefinite
        self.problems = problems
    }

    /// Returns the problem for a wrong request, such as an invalid field or period.
    package static func invalid(_ detail: Sentence, remedy: Sentence = "", field: String = "") -> ProblemAnswer {
        ProblemAnswer(
            code: "invalid", status: 400, title: wrongRequest, detail: detail, remedy: remedy, field: field)
    }

    /// Title of all problems with the code `invalid`.
    package static let wrongRequest = "The request is wrong."

    package static let contentType = "application/problem+json"
    private static let typePrefix = "urn:esep:problem:"
    /// Members with template and values of `detail` and `remedy`, for translations.
    private static let (detailTemplate, remedyTemplate) = ("detail_template", "remedy_template")

    package init(json: JSONValue) throws(ContractError) {
        let fields = try JSONFields(json)
        code = try fields.text("code")
        status = Int(try fields.count("status"))
        title = try fields.text("title")
        let texts = (detail: try fields.text("detail"), remedy: try fields.optionalText("remedy") ?? "")
        // The templates are optional members.
        detail = try fields.optionalValue(Self.detailTemplate) ?? Sentence(texts.detail)
        remedy = try fields.optionalValue(Self.remedyTemplate) ?? Sentence(texts.remedy)
        field = try fields.optionalText("field") ?? ""
        isDefinite = try fields.flag("definite")
        problems = try fields.values("problems")
        words = try fields.optionalValue("words")
        firstHalves = try fields.values("first_halves")
        approval = try fields.optionalCount("approval")
        local = try fields.optionalValue("local")
        forOfficer = try fields.optionalValue("for_officer")
        cause = try fields.optionalText("cause")
    }

    package var json: JSONValue {
        var members: [JSONValue.Member] = [
            .init("type", .string(Self.typePrefix + code)), .init("title", .string(title)),
            .init("status", .integer(Int64(status))), .init("detail", .string(detail.text)),
            .init("code", .string(code)), .init("remedy", .string(remedy.text)), .init("definite", .bool(isDefinite)),
        ]
        for (name, sentence) in [(Self.detailTemplate, detail), (Self.remedyTemplate, remedy)]
        where !sentence.values.isEmpty {
            members.append(.init(name, sentence.json))
        }
        if !field.isEmpty { members.append(.init("field", .string(field))) }
        if !problems.isEmpty { members.append(.init("problems", .values(problems))) }
        if let words { members.append(.init("words", words.json)) }
        if !firstHalves.isEmpty { members.append(.init("first_halves", .values(firstHalves))) }
        if let approval { members.append(.init("approval", .count(approval))) }
        if let local { members.append(.init("local", local.json)) }
        if let forOfficer { members.append(.init("for_officer", forOfficer.json)) }
        if let cause { members.append(.init("cause", .string(cause))) }
        return .object(members)
    }
}

extension ProblemAnswer: DescribedValue {
    package static let schema = Schema(
        "Problem",
        .object(
            [
                "type": .string, "title": .string, "status": .count, "detail": .string, "code": .string,
                "remedy": .string, "definite": .flag,
            ],
            optional: [
                "field": .string, "problems": .list(.reference(DocumentProblemAnswer.self)),
                "detail_template": .anyObject, "remedy_template": .anyObject, "words": .anyObject,
                "first_halves": .list(.reference(OfficerSecretsAnswer.self)), "approval": .count,
                "local": .reference(RecordListAnswer.self), "for_officer": .reference(ApplicantRemarks.self),
                "cause": .string,
            ]))
}

extension ProblemAnswer {
    /// Value of `cause` at a closed office.
    package static let officeClosed = "office-closed"

    /// True if the node's office is closed, so that no repetition helps there.
    package var isOfClosedOffice: Bool { cause == Self.officeClosed }
}
