import AsyncHTTPClient
import Contract
import Foundation
import Law
import NIOCore
import NIOHTTP1
import Pages
@testable import NodeBase
@testable import Portal
import Synchronization
import TestSupport
import Testing

/// Tests of the web pages over loopback, as a browser asks for them: sessions, forms, and what other sites can do.
@Suite(.serialized) struct WebPagesTests {
    /// Page that notes each form that is carried out.
    private struct Notes: Page {
        let path = "notes"
        let operations: [Contract.Operation] = [.showStatus]
        let menu: MenuEntry? = MenuEntry(Labels(en: "Notes", kk: "Жазба", ru: "Заметки"), place: 1)
        let taken: Recorder

        func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
            .page(title: "Notes", visit.form(to: path, "<input name=\"text\">"))
        }

        func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
            taken.add("\(visit.visitor.login): \(visit.form.map { "\($0.name)=\($0.text)" }.joined(separator: "&"))")
            return .redirect(visit.link(path))
        }
    }

    /// Browser with the cookies of one officer.
    struct Browser {
        let origin: String
        var cookie: String?

        func get(_ path: String, _ fields: [String: String] = [:]) async throws -> Answer {
            try await send(.GET, path, nil, fields)
        }

        func post(_ path: String, _ form: String, _ fields: [String: String] = [:]) async throws -> Answer {
            let own = ["origin": origin, "content-type": "application/x-www-form-urlencoded"]
            return try await send(.POST, path, form, own.merging(fields) { $1 })
        }

        private func send(
            _ method: HTTPMethod, _ path: String, _ form: String?, _ fields: [String: String]
        ) async throws -> Answer {
            var request = HTTPClientRequest(url: origin + path)
            request.method = method
            for (name, value) in fields where !value.isEmpty { request.headers.add(name: name, value: value) }
            if let cookie { request.headers.add(name: "cookie", value: cookie) }
            if let form { request.body = .bytes(Array(form.utf8)) }
            // The shared client follows redirects, and these tests look at them.
            let client = HTTPClient(configuration: .init(redirectConfiguration: .disallow))
            do {
                let response = try await client.execute(request, timeout: .seconds(20))
                let body = String(buffer: try await response.body.collect(upTo: 1 << 24))
                try await client.shutdown()
                return Answer(status: Int(response.status.code), headers: response.headers, body: body)
            } catch {
                try await client.shutdown()
                throw error
            }
        }

        mutating func signIn(_ login: String, _ form: String = "") async throws -> Answer {
            let answer = try await post("/kk/sign-in", "login=\(login)&password=right" + form)
            if let field = answer.headers.first(name: "set-cookie") {
                cookie = String(field.prefix { $0 != ";" })
            }
            return answer
        }

        /// Signs the operator in, and returns the token of a page's form.
        mutating func openForm() async throws -> String {
            _ = try await signIn("operator")
            let page = try await get("/kk/notes")
            return try #require(page.hidden("form-token"))
        }
    }

    struct Answer {
        var status: Int
        var headers: HTTPHeaders
        var body: String

        var location: String? { headers.first(name: "location") }

        /// Returns the value of a hidden field, ready for a form.
        func hidden(_ name: String) -> String? {
            guard let start = body.range(of: "name=\"\(name)\" value=\"")?.upperBound else { return nil }
            return PercentCoding.encode(String(body[start...].prefix { $0 != "\"" }))
        }
    }

    /// Serves a fake node on loopback while `body` runs.
    func serving(
        hasOfficers: Bool = true, pages: [any Page] = [],
        _ body: @escaping @Sendable (Browser, Recorder) async throws -> Void
    ) async throws {
        let folder = try TemporaryFolder()
        let port = try Ports.free()
        let taken = Recorder()
        let node = try FakeNode(
            directory: folder.url.path, http: "127.0.0.1:\(port)",
            officers: FakeOfficers(areRequired: hasOfficers, exist: hasOfficers))
        try await node.serve(pages: [Notes(taken: taken)] + pages) { _ in
            try await body(Browser(origin: "http://127.0.0.1:\(port)"), taken)
        }
    }

    @Test func theFirstAddressLeadsToTheLanguageOfTheBrowser() async throws {
        try await serving { browser, _ in
            let wishes = [
                "": "kk", "ru-RU,ru;q=0.9,en;q=0.8": "ru", "de,en;q=0.5": "en", "fr": "kk", "en;q=0.3,kk;q=0.7": "kk",
            ]
            for (wish, language) in wishes {
                let answer = try await browser.get("/", ["accept-language": wish])
                #expect(answer.status == 303 && answer.location == "/\(language)/", "\(wish)")
            }
        }
    }

    @Test func withoutOfficersTheNodeSaysHowToAddTheFirst() async throws {
        try await serving(hasOfficers: false) { browser, _ in
            let answer = try await browser.get("/kk/")
            #expect(answer.status == 200 && answer.body.contains("esep officer add"))
            #expect(try await browser.get("/v1/catalogue").status == 200)
        }
    }

    @Test func anOfficerWhoseLoginEndsSoonSeesTheLastDayAndGoesOn() async throws {
        try await serving { browser, _ in
            var browser = browser
            let entered = try await browser.signIn("requester", "&next=%2Fru%2Fnotes")
            #expect(entered.status == 200 && entered.body.contains("09.03.2026"), "\(entered.body)")
            #expect(entered.body.contains("href=\"/ru/notes\"") && browser.cookie != nil)
        }
    }

    @Test func aSessionLivesInTheCookieFromSignInToSignOut() async throws {
        try await serving { browser, _ in
            var browser = browser
            #expect(try await browser.get("/kk/notes").status == 401)
            #expect(try await browser.post("/kk/sign-in", "login=operator&password=wrong").status == 401)
            let entered = try await browser.signIn("operator", "&next=%2Fru%2Fnotes%3Fa%3D1")
            #expect(entered.status == 303 && entered.location == "/ru/notes?a=1")
            let field = try #require(entered.headers.first(name: "set-cookie"))
            #expect(field.contains("; HttpOnly") && field.contains("; SameSite=Strict"))
            let page = try await browser.get("/kk/notes")
            #expect(page.status == 200 && page.body.contains("Жазба") && page.body.contains("Шығу"))
            #expect(try await browser.get("/v1/records").status == 401, "the API takes no cookie")
            #expect(try await browser.post("/kk/sign-out", "").status == 303)
            #expect(try await browser.get("/kk/notes").status == 401)
        }
    }

    @Test func everybodyChecksARegistrationByItsExactNumber() async throws {
        try await serving { browser, _ in
            #expect(try await browser.get("/en/sign-in").body.contains("href=\"/en/check\""))
            #expect(try await browser.get("/en/check").status == 200)
            let found = try await browser.get("/en/check?number=2026%2F00000007")
            #expect(found.status == 200 && found.body.contains("Registered") && found.body.contains("03.03.2026"))
            #expect(found.body.contains("&lt;City&gt;"))
            for number in ["2026/0000000", "2026/00000008", "7", "*", "2026/00000007/history"] {
                let other = try await browser.get("/en/check?number=" + PercentCoding.encode(number))
                #expect(other.body.contains("Nothing is registered") && !other.body.contains("City"), "\(number)")
            }
        }
    }

    @Test func aRoleWithoutADeskBeginsWithItsFirstPage() async throws {
        try await serving { browser, _ in
            var browser = browser
            _ = try await browser.signIn("operator")
            #expect(try await browser.get("/kk/").location == "/kk/notes")
        }
    }

    @Test func aLinkInALetterLeadsToThePageAndNotToTheSignIn() async throws {
        try await serving { browser, _ in
            let outside = try await browser.get("/kk/notes?a=1", ["sec-fetch-site": "cross-site"])
            #expect(outside.headers["refresh"] == ["0; url=/kk/notes?a=1"])
            let inside = try await browser.get("/kk/notes?a=1", ["sec-fetch-site": "same-origin"])
            #expect(inside.headers["refresh"] == [], "it must not repeat for ever")
        }
    }

    @Test(arguments: ["//example.org", "https://example.org/kk/", "/\\example.org", "//kk/notes", "/xx/", ""])
    func aSignInLeadsToNoOtherSite(next: String) async throws {
        try await serving { browser, _ in
            var browser = browser
            let entered = try await browser.signIn("operator", "&next=" + PercentCoding.encode(next))
            #expect(entered.location == "/kk/")
        }
    }

    @Test func anImportEndsWithTheRightOfItsOfficer() async throws {
        let folder = try TemporaryFolder()
        let answering = Answering(
            node: try FakeNode(directory: folder.url.path, officers: FakeOfficers(areRequired: true)))
        func ask(as login: String) async throws -> JSONValue {
            let officer = KnownOfficer(login: login, role: .registrar, territory: "KZ-75")
            let page = PageNode(answering: answering, officer: officer, language: .kk)
            return try await page.ask(.listCatalogue, names: [:], query: [:], body: nil)
        }
        #expect(try await ask(as: "registrar") != .null)
        let problem = try await #require(throws: ProblemAnswer.self) { try await ask(as: "dismissed") }
        #expect(problem.code == "not-signed-in")
    }

    /// The centre would take the forwarded path for that of `showHistory`, whose answer the page cannot read.
    @Test func aNumberWithOneMoreWordAsksForNothingElse() async throws {
        let centre = Answering(node: try FakeNode())
        let node = try FakeNode(role: .territory("KZ-75")) { question in
            await Forwarding.answer(question, from: .territory("KZ-75"), by: centre)
        }
        let page = PageNode(
            answering: Answering(node: node), officer: FakeOfficers.officer(.registrar), language: .en)
        func ask(_ number: String) async throws -> JSONValue {
            try await page.ask(.showRecord, names: ["number": number], query: ["purpose": "check"], body: nil)
        }
        #expect(try await ask("2026/00000001")["kind"] == .string("CR-1"))
        for number in ["2026/00000001/history", ""] {
            let problem = try await #require(throws: ProblemAnswer.self) { try await ask(number) }
            #expect(problem.status == 400, "\(number)")
        }
    }

    @Test func aRoleOpensOnlyPagesOfItsRights() async throws {
        try await serving { browser, _ in
            var browser = browser
            _ = try await browser.signIn("registrar")
            let refused = try await browser.get("/en/notes")
            #expect(refused.status == 403 && refused.body.contains("operator"))
            #expect(try await browser.get("/en/nothing").status == 404)
        }
    }

    @Test func pagesLoadNothingFromOutsideAndAreNotCached() async throws {
        try await serving { browser, _ in
            let page = try await browser.get("/kk/sign-in", ["accept-encoding": "gzip"])
            let policy = page.headers.first(name: "content-security-policy") ?? ""
            #expect(policy.hasPrefix("default-src 'none'") && !policy.contains("unsafe") && !policy.contains("http"))
            #expect(page.headers["cache-control"] == ["no-store"])
            #expect(page.headers["content-encoding"] == ["gzip"])
            let plain = try await browser.get("/kk/sign-in")
            let style = try #require(plain.body.firstMatch(of: /\/static\/[0-9a-f]+\/esep\.css/)).output
            let file = try await browser.get(String(style))
            #expect(file.status == 200 && file.headers["cache-control"].first?.contains("immutable") == true)
            #expect(try await browser.get("/static/0/esep.css").status == 404)
            let renamed = try await browser.get("/kk/sign-in", ["host": "example.org"])
            #expect(renamed.status == 403, "a name of another host may lead here")
        }
    }
}

/// Texts in the order in which they were added.
final class Recorder: Sendable {
    private let texts = Mutex<[String]>([])
    var all: [String] { texts.withLock { $0 } }
    func add(_ text: String) { texts.withLock { $0.append(text) } }
}
