package import Contract
package import Law

/// Public list of persons as files of the public site. It is written apart from the figures, so that no problem with a
/// form keeps a withdrawn name in the list.
package struct OpenPersons: Sendable {
    package private(set) var files: [OpenSite.File] = []
    /// Nil if the node did not tell its position.
    package private(set) var stamp: Stamp?
    /// True if names are missing, because the registers are being derived again.
    package private(set) var isDeriving = false

    /// Position of the centre's log at which the list was read, and the day. Figures, filed forms and editions change
    /// only with these two, so an equal stamp means an equal site.
    package struct Stamp: Hashable, Sendable {
        var position: UInt64
        var day: Day
    }

    package init(node: any Asking, catalogue: Catalogue, now: UInt64) async throws(ProblemAnswer) {
        for language in Language.allCases {
            let list = try await PublicList(from: node, in: language)
            stamp = stamp ?? list.position.map { Stamp(position: $0, day: Day(milliseconds: now)) }
            isDeriving = isDeriving || list.isDeriving
            let visit = OpenSite.visit(language, node: node, catalogue: catalogue, now: now)
            files.append(Self.page(list.html(visit, files: Self.name + "."), visit))
            let path = language.rawValue + "/" + Self.name + "."
            for file in PublicList.File.allCases {
                files.append(.init(path: path + file.rawValue, bytes: list.bytes(file)))
            }
        }
    }

    /// Returns the pages that replace a list which cannot be tested. An empty data file would read as an empty list.
    package static func unavailable(catalogue: Catalogue, now: UInt64) -> [OpenSite.File] {
        Language.allCases.map { language in
            let visit = OpenSite.visit(language, node: NoNode(), catalogue: catalogue, now: now)
            let head: HTML = "<div class=\"head wide\"><h1>\(visit(PublicList.title))</h1></div>"
            return page("\(head)<p class=\"panel wide\">\(visit(PublicList.unavailable))</p>", visit)
        }
    }

    private static func page(_ content: HTML, _ visit: Visit) -> OpenSite.File {
        let page = OpenSite.document(visit(PublicList.title), content, name + ".html", visit, isIndexed: false)
        return .init(path: visit.language.rawValue + "/" + name + ".html", bytes: Array(page.text.utf8))
    }

    private struct NoNode: Asking {
        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue { .null }
    }

    /// Name of the list's files without their endings.
    package static let name = "persons"
}
