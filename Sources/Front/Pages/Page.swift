package import Contract
package import Law

/// Page of the site. A page asks the node only through `Visit.node`, so it can do nothing that `/v1` cannot.
///
/// Texts of a page are `Labels` in its file. The compiler refuses a text without Kazakh.
package protocol Page: Sendable {
    /// Path after the language, such as `records/{number}`. Empty for the desk. `{number}` takes all further slashes.
    var path: String { get }
    /// Operations that the page needs. Only an officer whose role may use all of them can open the page.
    var operations: [Contract.Operation] { get }
    /// Operations that the forms need which are sent to this page. A page declares them if they need the centre and
    /// the page itself does not, or if a territory forwards them for fewer roles.
    var formOperations: [Contract.Operation] { get }
    /// Entry of the main menu; nil for a page without one.
    var menu: MenuEntry? { get }
    /// Answers a GET.
    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply
    /// Answers a POST of a form on this page.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply
}

extension Page {
    package var formOperations: [Contract.Operation] { operations }
    package var menu: MenuEntry? { nil }

    package func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { try await show(visit) }
}

/// Entry of the main menu.
package struct MenuEntry: Hashable, Sendable {
    package var label: Labels
    /// Entries are in ascending order of this number. `MenuGroup` joins ranges of it in a long menu.
    package var place: Int

    package init(_ label: Labels, place: Int) {
        self.label = label
        self.place = place
    }
}

/// Answer of a page.
package enum PageReply: Hashable, Sendable {
    /// Content of `<main>`. `Frame` adds everything around it.
    case page(title: String, HTML, status: Int = 200)
    /// Path in the site, such as `/kk/records`. The browser asks for it with GET, so a reload repeats no act.
    case redirect(String)
    /// File to download.
    case file(name: String, type: String, [UInt8])

    /// Answer to the script, which has sent a form only to be kept.
    static let kept = PageReply.file(name: "kept.json", type: "application/json", Array("{}".utf8))

    static func workbook(name: String, _ bytes: [UInt8]) -> PageReply {
        .file(name: name, type: workbookType, bytes)
    }

    static let workbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
}
