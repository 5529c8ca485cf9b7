import Law

/// OpenAPI descriptions of documents: a schema and an example for each card kind of an edition.
struct OpenAPICards {
    let edition: Edition

    private static let prefix = "#/components/schemas/"

    /// Schema of any document, the schema of each card kind under the code of the kind, and the parts that kinds share.
    var schemas: [JSONValue.Member] {
        let references = edition.kinds.map { (code: $0.code, place: JSONValue.string(Self.prefix + $0.code)) }
        let document = JSONValue.members([
            "type": .string("object"), "required": .texts([Self.selector]),
            "properties": .object([.init(Self.selector, Shape.string.json)]),
            "discriminator": .members([
                "propertyName": .string(Self.selector), "mapping": .object(references.map { .init($0.code, $0.place) }),
            ]),
            "oneOf": .array(references.map { .members(["$ref": $0.place]) }),
        ])
        return [.init("Document", document)]
            + edition.plainSchemas(prefix: Self.prefix).map { .init($0.name, Self.marked($0.schema)) }
    }

    /// Member of a document that names its card kind.
    private static let selector = "form_code"

    /// Text about the acts of a document.
    static let acts = """
        `kind` says what a document does. NEW opens a record. COR corrects a record, and CAN cancels a record: both \
        have a `doc_id` of their own, and name the earlier document in `supersedes` by its `doc_id` or by the number \
        that the node gave. A correction can be the whole card again. A list in a correction is the whole list, a \
        field that is left out stays, and null removes the value of a field. ZERO reports that a period had no cases. \
        A document that is sent again with the same `doc_id` and content is a repeat, and keeps its number.
        """

    /// A valid document of each card kind, and of each act that opens no record.
    var examples: JSONValue {
        let cards = edition.kinds.compactMap { kind in
            (try? JSONReader.read(Array(kind.example.utf8))).map { Self.example(kind.code, kind.labels.en, $0) }
        }
        return .object(cards + examplesOfActs)
    }

    /// A correction, a cancellation and a zero report for the example of the first kind that requires a list.
    private var examplesOfActs: [JSONValue.Member] {
        let listed = edition.kinds.first { $0.fields.contains { $0.isSet && $0.requirement == .required } }
        guard let kind = listed ?? edition.kinds.first, let card = try? JSONReader.read(Array(kind.example.utf8)),
            case .object(let all) = card, case .string(let id)? = card["doc_id"],
            case .string(let day)? = card["doc_date"],
            let reason = kind.field(role: .correctionReason)?.codeList.flatMap(edition.codeList)?.codes.first?.code
        else { return [] }
        func document(
            _ act: DocumentKind, _ summary: String, _ members: [JSONValue.Member], _ own: [JSONValue.Member]
        ) -> JSONValue.Member {
            let name = id + "-" + act.rawValue.lowercased()
            let head = [.init("doc_id", .string(name)), .init("kind", .string(act.rawValue))] + own
            let rest = members.filter { member in !head.contains { $0.name == member.name } }
            return Self.example(act.rawValue, summary, .object(head + rest))
        }
        let envelope = all.filter { kind.field(path: $0.name)?.isOfAct == true }
        let amendment: [JSONValue.Member] = [
            .init("supersedes", .string(id)), .init("correction_reason", .string(reason)),
        ]
        return [
            document(.correction, "Correction: the whole card as it should be", all, amendment),
            document(.cancellation, "Cancellation", envelope, amendment),
            document(.zero, "Zero report", envelope, [.init("period", .string(String(day.prefix(7))))]),
        ]
    }

    private static func example(_ name: String, _ summary: String, _ value: JSONValue) -> JSONValue.Member {
        .init(name, .members(["summary": .string(summary), "value": value]))
    }

    /// Request for a step of the edition's first proceeding, from the example of the step's card. Only the catalogue
    /// names proceedings and their fields.
    var step: StepRequest {
        guard let step = edition.proceedings.flatMap(\.steps).first(where: { $0.reference != nil }),
            let kind = edition.kind(step.kind),
            case .object(let members)? = try? JSONReader.read(Array(kind.example.utf8))
        else { return StepRequest(fields: .members([:])) }
        // Lower numbers belong to the fields that all cards share.
        let own = kind.fields.filter { $0.number >= 100 && $0.number != step.reference }.map(\.path)
        return StepRequest(fields: .object(members.filter { own.contains($0.name) }))
    }

    /// Returns a schema with the mark that it belongs to the catalogue, which editions change.
    private static func marked(_ schema: String) -> JSONValue {
        guard case .object(let members)? = try? JSONReader.read(Array(schema.utf8)) else { return Shape.anyObject.json }
        return .object(members + [.init("x-catalogue", .bool(true))])
    }
}
