import Contract
import Law
import Pages
import Testing

/// Session of one officer who opens pages and sends their forms, as a browser does.
struct NationSession {
    let node: PreparedNode
    var language = Language.kk
    var role = OfficerRole.supervisor
    /// Answers are limited for each officer, so each test has its own.
    var login: String
    var session = "first"
    var now: UInt64 = 1_797_854_400_000
    var unsent = UnsentForms()
    let kept = KeptAnswers()

    /// Sends a form and follows the redirect. Returns the last page and its address.
    func send(_ pattern: String, _ fields: [String: String], names: [String: String] = [:]) async throws -> Opened {
        let reply = try await page(pattern).act(try visit(pattern, names, form: fields))
        guard case .redirect(let address) = reply else { return try Opened(reply, address: "") }
        return try await open(pattern, address, names: names)
    }

    /// Opens the page at an address, with its query.
    func open(_ pattern: String, _ address: String = "", names: [String: String] = [:]) async throws -> Opened {
        let text = address.split(separator: "#").first.map(String.init) ?? ""
        let pairs = text.split(separator: "?").dropFirst().first?.split(separator: "&") ?? []
        var query: [String: String] = [:]
        for pair in pairs {
            let parts = pair.split(separator: "=", maxSplits: 1).map(String.init)
            query[parts[0]] = parts.last
        }
        return try Opened(try await page(pattern).show(try visit(pattern, names, query: query)), address: address)
    }

    /// Returns the reply to a query, or to a form. It can be a file.
    func reply(
        _ pattern: String, query: [String: String] = [:], form: [String: String]? = nil
    ) async throws -> PageReply {
        let visit = try visit(pattern, [:], query: query, form: form ?? [:])
        return try await form == nil ? page(pattern).show(visit) : page(pattern).act(visit)
    }

    private func page(_ pattern: String) throws -> any Page {
        try #require(Site.pages.first { $0.path == pattern })
    }

    private func visit(
        _ pattern: String, _ names: [String: String], query: [String: String] = [:], form: [String: String] = [:]
    ) throws -> Visit {
        let path = names.reduce(pattern) { $0.replacing("{\($1.key)}", with: $1.value) }
        var visit = Visit(
            language: language, path: path, names: names, query: query, form: form.map { FormField($0.key, $0.value) },
            visitor: Visitor(login: login, name: "С. Омарова", role: role, territory: nil, place: nil),
            formToken: "token", node: node, catalogue: try Catalogue.embedded(), now: now)
        visit.session = session
        (visit.unsent, visit.answers) = (unsent, kept)
        return visit
    }

    struct Opened {
        var html: String
        var status: Int
        var address: String

        init(_ reply: PageReply, address: String) throws {
            guard case .page(_, let html, let status) = reply else {
                throw ContractError("A page is expected, not \(reply).")
            }
            self.html = html.text
            self.status = status
            self.address = address
        }
    }
}
