import Contract
import Law
import NodeBase
import Reports

/// Fields of one card kind, as far as a caller may use them in a query.
struct QueryFields {
    let kind: CardKind
    let edition: Edition
    let all: [QueryField]
    /// False for a role that can open no record. It gets the columns of the feed, at their precision.
    let seesPersons: Bool

    init(
        _ code: String, date: String? = nil, in catalogue: Catalogue, on day: Day, seesPersons: Bool
    ) throws(NodeError) {
        let found = catalogue.find(on: day) { edition in
            (edition.kind(code) ?? edition.kind(WrittenNumbers.printed(code))).map { ($0, edition) }
        }
        guard let found else { throw .unknown(code, for: "kind", among: catalogue.allKinds.map(\.code)) }
        (kind, edition) = found
        all = QueryField.all(of: kind, date: date) + QueryField.derived(of: kind, in: edition, on: day)
        self.seesPersons = seesPersons
    }

    /// - Parameter member: member of the request that names the field.
    func field(
        _ name: String, for member: String, fitting fits: (QueryField) -> Bool = { _ in true }
    ) throws(NodeError) -> QueryField {
        guard let field = all.first(where: { $0.name == name && fits($0) }) else {
            if !all.contains(where: { $0.name == name }),
                let stored = kind.field(path: name) ?? kind.member(path: name)?.set,
                kind.isSealed(stored.number)
            {
                throw NodeError(
                    .invalid, "\(name) is encrypted, so a query cannot use it. Nothing was counted.",
                    remedy: "Find persons with `esep person find`, and numbers with `esep record list`.", field: member)
            }
            throw .unknown(name, for: member, among: all.filter(fits).map(\.name))
        }
        guard seesPersons || !field.isFreeText(of: kind, in: edition) else {
            throw .revealsPerson(name, field: member)
        }
        return field
    }
}

extension NodeError {
    /// Returns the error for an unknown name, with the most similar valid ones.
    static func unknown(
        _ name: String, for field: String, among known: [String], first: [String] = [],
        label: (String) -> String = { $0 }
    ) -> NodeError {
        guard !known.isEmpty else {
            return NodeError(.invalid, "\(name) is not valid for \(field). Nothing was counted.", field: field)
        }
        let nearest = first + NearestName.ranked(for: name, among: known).filter { !first.contains($0) }
        return NodeError(
            .invalid, "\(name) is not valid for \(field). Nothing was counted.",
            remedy: "The nearest valid names are: \(nearest.prefix(5).map(label).joined(separator: ", ")).",
            field: field)
    }

    static func revealsPerson(_ name: String, field: String) -> NodeError {
        NodeError(
            .forbidden, "\(name) can identify a person, and your role sees no persons. Nothing was counted.",
            remedy: "Remove it from the query, or ask a supervisor.", field: field)
    }
}
