package import Contract
package import Law

/// Public list of persons as files of the public site. It is written apart from the figures, so that no problem with a
/// form keeps a withdrawn name in the list.
package struct OpenPersons: Sendable {
    package private(set) var files: [OpenSite.File] = []
    /// Position of the centre's log at which the list was read; nil if the node did not tell it.
    package private(set) var position: UInt64?

    package init(node: any Asking, catalogue: Catalogue, now: UInt64) async throws(ProblemAnswer) {
        for language in Language.allCases {
            let list = try await PublicList(from: node, in: language)
            position = position ?? list.position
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
