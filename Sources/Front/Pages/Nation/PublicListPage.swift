package import Contract
package import Law

/// The public list as the next build writes it, for the officers who decide about it.
struct PublicListPage: Page {
    let path = "published"
    let operations: [Contract.Operation] = [.listPublished]
    let menu: MenuEntry? = MenuEntry(name, place: 340)

    static let name = Labels(en: "Public list", kk: "Жария тізім", ru: "Публичный список")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let list = try await PublicList(from: visit.node, in: visit.language)
        guard let file = visit.query["file"].flatMap(PublicList.File.init) else {
            let html = list.html(visit, files: visit.link(path) + "?file=")
            let explains = visit.may(.listWithheld) && list.entries.contains { $0.person == nil }
            let reasons = explains ? try await withheld(visit) : .empty
            return .page(title: visit(PublicList.title), "\(html)\(reasons)")
        }
        return .file(name: "persons." + file.rawValue, type: file.type, list.bytes(file))
    }

    /// Returns the reasons why approved persons are not named. The public site and the files never have them.
    private func withheld(_ visit: Visit) async throws(ProblemAnswer) -> HTML {
        let rows = try await WithheldPersons.all(from: visit.node, in: visit.language).map { entry -> HTML in
            let reasons: [HTML] = entry.reasons.map { "<p>\($0.text)</p>" }
            let address = ClerkWords(visit).address(ofRecord: entry.number)
            return "<li><a href=\"\(address)\">\(entry.number)</a>\(reasons)</li>"
        }
        return "<section class=\"panel wide\"><h2>\(visit(Self.reasons))</h2><ul>\(rows)</ul></section>"
    }

    private static let reasons = Labels(
        en: "Approved, but not shown (only for officers)",
        kk: "Мақұлданған, бірақ көрсетілмейді (тек қызметкерлер үшін)",
        ru: "Одобрены, но не показываются (только для сотрудников)")
}

/// Reads all pages of the reasons why the public list does not name approved persons.
package enum WithheldPersons {
    package static func all(
        from node: any Asking, in language: Language
    ) async throws(ProblemAnswer) -> [WithheldListAnswer.Entry] {
        var entries: [WithheldListAnswer.Entry] = []
        var query = ["language": language.rawValue, "limit": "500"]
        repeat {
            let page: WithheldListAnswer = try await node.ask(.listWithheld, query: query)
            entries += page.entries
            query["after"] = page.next
        } while query["after"] != nil
        return entries
    }
}
