import Contract
import Law

/// The public list as the next build writes it, for the officers who decide about it.
struct PublicListPage: Page {
    let path = "published"
    let operations: [Contract.Operation] = [.listPublished]
    let menu: MenuEntry? = MenuEntry(Labels(en: "Public list", kk: "Жария тізім", ru: "Публичный список"), place: 340)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let list = try await PublicList(from: visit.node, in: visit.language)
        guard let file = visit.query["file"].flatMap(PublicList.File.init) else {
            return .page(title: visit(PublicList.title), list.html(visit, files: visit.link(path) + "?file="))
        }
        let type = file == .csv ? "text/csv; charset=utf-8" : "application/json"
        return .file(name: "persons." + file.rawValue, type: type, list.bytes(file))
    }
}
