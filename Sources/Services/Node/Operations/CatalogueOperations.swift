import Contract
import Law
import NodeBase

/// Operations that show the catalogue, and the description of `/v1` with its cards.
struct CatalogueOperations {
    let node: any NodeService

    func add(to handlers: inout Handlers) {
        handlers[.listCatalogue] = { call throws(NodeError) in .json(CatalogueViews.list(try edition(for: call))) }
        handlers[.showKind] = { call throws(NodeError) in
            let edition = try edition(for: call)
            return .json(CatalogueViews.kind(try kind(of: call, in: edition), in: edition))
        }
        handlers[.showSchema] = { call throws(NodeError) in
            let edition = try edition(for: call)
            let schema = edition.schema(of: try kind(of: call, in: edition))
            return .text(Array(schema.utf8) + [0x0A], type: "application/schema+json")
        }
        handlers[.showExample] = { call throws(NodeError) in
            let kind = try kind(of: call, in: try edition(for: call))
            return .text(Array(kind.example.utf8) + [0x0A], type: "application/json")
        }
        handlers[.listCodes] = { call throws(NodeError) in .json(try codes(for: call)) }
        handlers[.showContract] = { _ throws(NodeError) in
            .text(OpenAPI.bytes(for: node.catalogue.edition(on: SystemClock.today)), type: "application/json")
        }
    }

    private func edition(for call: ServiceCall) throws(NodeError) -> Edition {
        node.catalogue.edition(on: try call.day("at") ?? SystemClock.today)
    }

    private func codes(for call: ServiceCall) throws(NodeError) -> JSONValue {
        let edition = try edition(for: call)
        let name = call.name("list")
        guard let list = edition.codeList(name) else {
            let known = edition.codeLists.map(\.name).joined(separator: ", ")
            throw NodeError(
                .notFound, "The edition of \(edition.from.text) has no code list \(name).", remedy: "It has \(known).",
                field: "list")
        }
        let day = max(try call.day("at") ?? SystemClock.today, edition.from)
        let found = call.query["find"].map { list.codes(matching: Blanks.trimmed($0), on: day) } ?? list.codes
        let limit = call.query["limit"] == nil ? found.count : try call.limit()
        return CatalogueViews.codes(found.prefix(limit), of: list, in: edition)
    }

    private func kind(of call: ServiceCall, in edition: Edition) throws(NodeError) -> CardKind {
        let code = call.name("kind")
        guard let kind = edition.kind(code) else {
            let known = edition.kinds.map(\.code).joined(separator: ", ")
            throw NodeError(
                .notFound, "The edition of \(edition.from.text) has no card kind \(code).", remedy: "It has \(known).",
                field: "kind")
        }
        return kind
    }
}
