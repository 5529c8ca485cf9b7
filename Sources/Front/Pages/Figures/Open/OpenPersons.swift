package import Contract
package import Law

/// Public list of persons as files of the public site. It is written apart from the figures, so that no problem with a
/// form keeps a withdrawn name in the list.
package struct OpenPersons: Sendable {
    package private(set) var files: [OpenSite.File] = []
    /// Nil if the node did not tell its position.
    package private(set) var stamp: Stamp?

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
            let visit = OpenSite.visit(language, node: node, catalogue: catalogue, now: now)
            let page = OpenSite.document(
                visit(PublicList.title), list.html(visit, files: Self.name + "."), Self.name + ".html", visit,
                isIndexed: false)
            let path = language.rawValue + "/" + Self.name + "."
            files.append(.init(path: path + "html", bytes: Array(page.text.utf8)))
            for file in PublicList.File.allCases {
                files.append(.init(path: path + file.rawValue, bytes: list.bytes(file)))
            }
        }
    }

    static let name = "persons"
}
