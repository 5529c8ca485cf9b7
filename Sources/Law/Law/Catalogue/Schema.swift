import JSON

extension Edition {
    /// Returns the JSON Schema 2020-12 of documents of a kind: one schema for each act, selected by `kind`.
    ///
    /// The schema accepts more than the checker. It does not express rules over several fields, check digits, or
    /// impossible dates such as 30 February.
    package func schema(of kind: CardKind) -> String {
        let act = kind.field(role: .act)?.path ?? "kind"
        func branch(_ acts: String, _ name: String) -> String {
            ##"{"if":{"properties":{"\##(act)":{"enum":[\##(acts)]}}},"then":{"$ref":"#/$defs/\##(name)"}}"##
        }
        let writer = SchemaWriter(edition: self, kind: kind)
        return #"{"$schema":"https://json-schema.org/draft/2020-12/schema","#
            + #""title":\#(JSONWriting.quoted(kind.code + " — " + kind.labels.en)),"type":"object","#
            + #""required":[\#(JSONWriting.quoted(act))],"#
            + #""allOf":[\#(branch(#""NEW""#, "new")),\#(branch(#""COR""#, "correction")),"#
            + #"\#(branch(#""CAN","ZERO""#, "notice"))],"#
            + #""$defs":{"new":\#(writer.object(.new)),"correction":\#(writer.object(.correction)),"#
            + #""notice":\#(writer.object(.cancellation))}}"#
    }

    /// Returns named schemas for generators of code, which ignore `if` and `then`. Each kind has one object with the
    /// fields of all acts, under its code. Code lists and elements of sets have names of their own, so that a generator
    /// makes one type for each of them.
    ///
    /// - Parameter prefix: the part of a reference before the name.
    package func plainSchemas(prefix: String) -> [(name: String, schema: String)] {
        let parts = NamedSchemas(prefix: prefix)
        let cards = kinds.map { ($0.code, SchemaWriter(edition: self, kind: $0, parts: parts).plainObject()) }
        return cards + parts.all
    }
}

/// Schemas to which those of the cards refer.
private final class NamedSchemas {
    private let prefix: String
    private(set) var all: [(name: String, schema: String)] = []
    private var schemas: [String: String] = [:]

    init(prefix: String) {
        self.prefix = prefix
    }

    /// Returns a reference to the schema under the first name that no other schema has. Returns the schema itself if
    /// there is no such name.
    func reference(to schema: String, names: [String]) -> String {
        guard let name = names.first(where: { schemas[$0] == nil || schemas[$0] == schema }) else { return schema }
        if schemas.updateValue(schema, forKey: name) == nil { all.append((name, schema)) }
        return #"{"$ref":\#(JSONWriting.quoted(prefix + name))}"#
    }
}

/// Writes the schemas of one kind.
private struct SchemaWriter {
    let edition: Edition
    let kind: CardKind
    /// Receives code lists and elements of sets; nil if the schema must contain them.
    var parts: NamedSchemas?

    /// A JSON object under construction. Names are in the order of the fields.
    private final class Node {
        var schema: String?
        var children: [(name: String, node: Node)] = []
        var required: [String] = []

        func child(_ name: Substring) -> Node {
            if let found = children.first(where: { $0.name == name }) { return found.node }
            let node = Node()
            children.append((String(name), node))
            return node
        }
    }

    func object(_ act: DocumentKind) -> String { text(tree(act)) }

    /// Returns one schema for all acts. A correction allows the most, so its fields are the properties.
    func plainObject() -> String {
        let root = tree(.correction)
        let code = JSONWriting.quoted(kind.code)
        if let form = kind.field(role: .form) {
            root.child(form.path[...]).schema = #"{"type":"string","const":\#(code)}"#
        }
        let act = JSONWriting.quoted(kind.field(role: .act)?.path ?? "kind")
        return #"{"description":\#(JSONWriting.quoted(kind.labels.en)),\#(text(root).dropFirst().dropLast()),"#
            + #""if":{"properties":{\#(act):{"const":"NEW"}}},"then":\#(requirements(tree(.new)))}"#
    }

    /// Returns a schema that only says which members an object and its groups must have.
    private func requirements(_ node: Node) -> String {
        let names = node.required.map(JSONWriting.quoted).joined(separator: ",")
        let groups = node.children.filter { !$0.node.required.isEmpty }
            .map { JSONWriting.quoted($0.name) + ":" + requirements($0.node) }
        return #"{"required":[\#(names)],"properties":{\#(groups.joined(separator: ","))}}"#
    }

    private func tree(_ act: DocumentKind) -> Node {
        let root = Node()
        for field in kind.fields where field.requirement != .computed && field.requirement != .assigned {
            var node = root
            let parts = field.path.split(separator: ".")
            for part in parts.dropLast() { node = node.child(part) }
            guard let name = parts.last else { continue }
            node.child(name).schema = schema(field, isChange: act == .correction && !field.isOfAct)
            if act == .new ? kind.demands(field) : field.requirement == .required && field.isOfAct {
                node.required.append(String(name))
            }
        }
        if act == .new { requireBlocks(root) }
        return root
    }

    /// Marks a group as required if one of its fields is required.
    private func requireBlocks(_ node: Node) {
        for (name, child) in node.children where child.schema == nil && !child.required.isEmpty {
            requireBlocks(child)
            node.required.append(name)
        }
    }

    private func text(_ node: Node) -> String {
        if let schema = node.schema { return schema }
        let properties = node.children.map { JSONWriting.quoted($0.name) + ":" + text($0.node) }
        var parts = [#""type":"object","additionalProperties":false"#]
        if !node.required.isEmpty {
            parts.append(#""required":["# + node.required.map(JSONWriting.quoted).joined(separator: ",") + "]")
        }
        parts.append(#""properties":{"# + properties.joined(separator: ",") + "}")
        return "{" + parts.joined(separator: ",") + "}"
    }

    private func schema(_ field: Field, isChange: Bool) -> String {
        let one = named(element(field), of: field)
        let described = #","description":"# + JSONWriting.quoted(field.labels.en)
        guard field.isSet else {
            let body = isChange ? #"{"anyOf":[\#(one),{"type":"null"}]"# : String(one.dropLast())
            return body + described + "}"
        }
        let array = #"{"type":"array","maxItems":256,"items":"# + one + "}"
        if !isChange { return String(array.dropLast()) + described + "}" }
        let change =
            parts?.reference(to: Self.change(#"{"type":"array","items":{}}"#), names: ["Card.list_change"])
            ?? Self.change(array)
        return #"{"anyOf":[\#(array),\#(change),{"type":"null"}]"# + described + "}"
    }

    /// Returns the schema of single elements that a correction adds to a set or removes from it.
    private static func change(_ array: String) -> String {
        #"{"type":"object","additionalProperties":false,"properties":{"add":\#(array),"remove":\#(array)}}"#
    }

    /// Returns a reference in place of the schema of a code or of a set's element, if these have names.
    private func named(_ schema: String, of field: Field) -> String {
        guard let parts else { return schema }
        if let list = field.codeList {
            return parts.reference(to: schema, names: ["Code." + list + (field.unknownAllowed ? "_or_unknown" : "")])
        }
        guard field.type == .group else { return schema }
        // Lower numbers belong to the fields that all cards share.
        let shared = field.number < 100 ? ["Card." + field.path] : []
        return parts.reference(to: schema, names: shared + [kind.code + "." + field.path])
    }

    private func element(_ field: Field) -> String {
        let body: String
        switch field.type {
        case .text(let limit):
            let least = field.requirement == .required ? #","minLength":1"# : ""
            body = #"{"type":"string","maxLength":\#(limit)\#(least)}"#
        case .code(let list) where edition.codeList(list).map { $0.isOpen && !$0.numberPrefix.isEmpty } == true:
            let pattern = (edition.codeList(list)?.prefixes ?? []).map { "^\($0)[0-9]" }.joined(separator: "|")
            body = #"{"type":"string","pattern":\#(JSONWriting.quoted(pattern))}"#
        case .code(let list):
            let codes = (edition.codeList(list)?.codes ?? []).map { JSONWriting.quoted($0.code) }
            body = #"{"enum":["# + codes.joined(separator: ",") + "]}"
        case .integer(let least, let most): body = #"{"type":"integer","minimum":\#(least),"maximum":\#(most)}"#
        case .decimal(let scale):
            let pattern = scale == 0 ? "^-?[0-9]{1,17}$" : "^-?[0-9]{1,17}([.][0-9]{1,\(scale)})?$"
            body = #"{"type":["string","number"],"pattern":"\#(pattern)"}"#
        case .day: body = #"{"type":"string","pattern":"^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}"#
        case .time:
            body =
                #"{"type":"string","pattern":"^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}"#
                + #"([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"}"#
        case .flag: body = #"{"type":"boolean"}"#
        case .iin, .bin: body = #"{"type":"string","pattern":"^[0-9]{12}$"}"#
        case .settlement: body = #"{"type":"integer"}"#
        case .reference: body = #"{"type":"string","pattern":"^([A-Za-z0-9._:-]+/){0,3}[A-Za-z0-9._:-]+$"}"#
        case .group:
            let root = Node()
            for member in field.members where member.requirement != .computed {
                root.child(member.path[...]).schema = schema(member, isChange: false)
                if member.requirement == .required { root.required.append(member.path) }
            }
            body = text(root)
        }
        guard field.unknownAllowed else { return body }
        // Generated code refuses every other value of a choice that has a `const`.
        let unknown = parts?.reference(to: #"{"type":"string","enum":["unknown"]}"#, names: ["Card.unknown"])
        return #"{"anyOf":[\#(body),\#(unknown ?? #"{"const":"unknown"}"#)]}"#
    }
}
