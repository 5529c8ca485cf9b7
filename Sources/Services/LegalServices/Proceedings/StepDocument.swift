package import Contract
package import Law
package import NodeBase
import Vault

/// Document that an officer's step becomes. The officer gives the fields of the decision. Everything else follows from
/// the opening card and from the officer.
package struct StepDocument {
    let found: FoundProceeding
    let request: StepRequest
    /// Body of the officer: the code of the territory, or `centre`.
    let body: String
    let officer: String
    let today: Day

    package init(found: FoundProceeding, request: StepRequest, body: String, officer: String, today: Day) {
        self.found = found
        self.request = request
        self.body = body
        self.officer = officer
        self.today = today
    }

    package func bytes() throws(NodeError) -> [UInt8] {
        let kind = try chosenKind()
        let name = found.state.opening.name
        guard RecordName.plain(name) == name else {
            throw NodeError(
                .conflict,
                "Another office has a card with the same sender and document id, so a step of the centre would count "
                    + "for that one. Nothing was registered.",
                remedy: "Let the territory that holds the card take the step, or join the two: `esep record join`.")
        }
        var fields = Fields()
        var own: [(FieldRole, String)] = [
            (.form, kind.code), (.act, DocumentKind.new.rawValue), (.documentID, "act-" + Amendment.drawnWord()),
            (.sender, body), (.official, officer), (.documentDay, today.text), (.eventDay, today.text),
        ]
        // A territory accepts events of its own region only, and can hold the opening card of another.
        if found.edition.region(body) != nil { own.append((.region, body)) }
        for (role, text) in own { fields.set(kind.field(role: role)?.path, .string(text)) }
        let reference = found.state.proceeding.steps.first { $0.kind == kind.code }?.reference
        fields.set(reference.flatMap(kind.field)?.path, .string(found.opening.sharesID ? found.opening.number : name))
        if case .object(let given) = request.fields {
            for member in given { fields.set(member.name, member.value) }
        }
        if let site = found.state.proceeding.site, isNeeded(site.field, of: kind) {
            fields.set(site.field, found.published.map { .string($0) })
        }
        // Only the envelope is inherited. An officer who forgets a field of the decision must get an error.
        for field in kind.fields
        where !field.isOwn && (kind.demands(field) || field.role == .caseNumber) {
            fields.set(field.path, inherited(field))
        }
        return try Nesting.bytes(of: .object(fields.members))
    }

    /// Returns true if the given fields decide that this one must be there.
    private func isNeeded(_ path: String, of kind: CardKind) -> Bool {
        guard case .requiredWhen(let condition)? = kind.field(path: path)?.requirement,
            case .object(let given) = request.fields
        else { return false }
        let values = given.compactMap { member -> FieldValue? in
            guard case .string(let text) = member.value, let field = kind.field(path: member.name) else { return nil }
            return FieldValue(field: field.number, value: .text(text))
        }
        return condition.holds(
            over: Values(values), in: ConditionContext(edition: found.edition, received: today))
    }

    /// Returns the value of the opening card for a field that the officer left out. A step belongs to the same branch
    /// of law, region and case as the card on which it decides.
    private func inherited(_ field: Field) -> JSONValue? {
        let opening = found.opening
        if let same = opening.kind.field(path: field.path), let value = opening.values.first(same.number) {
            return try? JSONReader.read(Array(value.json.utf8))
        }
        guard field.isOfAct, case .text = field.type else { return nil }
        return .string(body)
    }

    /// Members of the document. The first value of a field counts.
    private struct Fields {
        var members: [JSONValue.Member] = []

        mutating func set(_ path: String?, _ value: JSONValue?) {
            guard let path, let value, !members.contains(where: { $0.name == path }) else { return }
            members.append(JSONValue.Member(path, value))
        }
    }

    /// Returns the card kind that the request names, or the only one that has all the given fields.
    private func chosenKind() throws(NodeError) -> CardKind {
        let possible = possibleKinds
        if possible.count == 1 { return possible[0] }
        guard possible.isEmpty else {
            throw NodeError(
                .invalid, "Several kinds of steps have these fields. Nothing was registered.",
                remedy: "Name the kind with --kind: \(possible.map(\.code).joined(separator: ", ")).", field: "kind")
        }
        throw NodeError(
            .invalid, "No step of this proceeding has these fields. Nothing was registered.",
            remedy: "Fields of steps: \(knownFields.joined(separator: ", ")).", field: "fields")
    }

    private var stepKinds: [CardKind] { found.state.proceeding.stepKinds.compactMap { found.edition.kind($0) } }

    private var possibleKinds: [CardKind] {
        var paths: [String] = []
        if case .object(let given) = request.fields { paths = given.map(\.name) }
        return stepKinds.filter { kind in
            if let wanted = request.kind { return wanted == kind.code }
            return paths.allSatisfy { path in kind.fields.contains { $0.path == path || $0.path.hasPrefix(path + ".") }
            }
        }
    }

    /// Paths of the fields that belong to the steps alone.
    private var knownFields: [String] {
        stepKinds.flatMap(\.fields).filter { $0.isOwn && $0.requirement != .assigned }.map(\.path)
    }
}
