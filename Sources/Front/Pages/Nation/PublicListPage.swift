import Contract
import Law

/// The public list as the next build writes it, for the officers who decide about it.
struct PublicListPage: Page {
    let path = "published"
    let operations: [Contract.Operation] = [.listPublished]
    let menu: MenuEntry? = MenuEntry(name, place: 340)

    static let name = Labels(en: "Public list", kk: "Жария тізім", ru: "Публичный список")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let list = try await PublicList(from: visit.node, in: visit.language)
        guard let file = visit.query["file"].flatMap(PublicList.File.init) else {
            return .page(title: visit(PublicList.title), list.html(visit, files: visit.link(path) + "?file="))
        }
        return .file(name: "persons." + file.rawValue, type: file.type, list.bytes(file))
    }
}
