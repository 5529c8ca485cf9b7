import Contract
import Foundation
import HTTPTypes
import HummingbirdCore
import Law
import NodeBase
import Pages
import Synchronization

/// Serves the web pages: turns HTTP into visits, and replies of pages into HTTP.
///
/// A session is in a cookie here, and in `Authorization` at `/v1`. Neither address reads the field of the other.
struct PageServer: Sendable {
    let node: any NodeService
    let answering: Answering
    let doorkeeper: EarlyRequestCheck
    let cookies: SessionCookie.Place
    let pages: [any Page]
    let names = OfficerNames()
    let unsent: UnsentForms
    let imports = Imports()
    let answers = KeptAnswers()
    let seal = KeptForm.Seal()
    let key: FormKey
    let uploads = Self.uploadRoom
    let lateForms = Self.lateFormRoom

    init(
        answering: Answering, doorkeeper: EarlyRequestCheck, cookies: SessionCookie.Place,
        pages: [any Page] = Site.pages
    ) {
        node = answering.node
        self.answering = answering
        self.doorkeeper = doorkeeper
        self.cookies = cookies
        self.pages = pages
        key = FormKey(of: answering.node.identity)
        unsent = UnsentForms(NodeForms(node: answering.node))
    }

    /// Officer with the session of the request.
    struct Session: Sendable {
        var officer: KnownOfficer
        var cookie: SessionCookie
        /// Words above the page that answers a form which was sent by the sign-in.
        var notice = HTML.empty
    }

    /// Returns nil if the address belongs to the API.
    func answer(_ request: Request, _ context: PortalContext) async -> Response? {
        let target = request.head.path ?? "/"
        guard target.utf8.count <= Limits.targetBytes else { return nil }
        let parts = target.prefix { $0 != "?" }.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        if parts == ["", ""] {
            let language = Language(preferredBy: request)
            if let refusal = doorkeeper.refusal(of: request) { return problem(refusal, language, request) }
            return Response(redirectTo: "/\(language.rawValue)/")
        }
        if parts.count == 4, parts[1] == "static" {
            return PageFile.find(hash: parts[2], name: parts[3]).map { Response($0, to: request) }
        }
        guard let address = PageAddress(target: target) else { return nil }
        if let refusal = doorkeeper.refusal(of: request) ?? PageGuard.refusal(of: request) {
            return problem(refusal, address.language, request)
        }
        let operations = PageMatch.find(address.segments, in: pages)?.page.operations ?? []
        // A page below that of a check, such as `persons/list`, can parse a large file.
        let isCheck = address.segments.count == 1 && operations.first?.workload == .checks
        // A form can need a list to find duplicates, so only the forms of lists are interrupted.
        let mayStop = request.method != .post || !operations.isEmpty && operations.allSatisfy(\.isInterruptible)
        let client = mayStop && !isCheck ? await DisconnectWatch.client(of: context.channel) : nil
        let pool = isCheck ? QuestionThreads.of(.findPersons) : .pages
        return await ClientPresence.$current.withValue(client) {
            await withTaskExecutorPreference(pool.threads) { () async -> Response in
                do throws(ProblemAnswer) {
                    return try await page(address, request, context)
                } catch {
                    return problem(error, address.language, request)
                }
            }
        }
    }

    private func page(
        _ address: PageAddress, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> Response {
        guard node.officers.exist else {
            let content = FirstOfficerPage.content(in: address.language)
            return plain(FirstOfficerPage.title, content, address, request)
        }
        let isPost = request.method == .post
        switch address.segments {
        case ["sign-in"] where isPost:
            return try await holdingRoom(for: request) { () async throws(ProblemAnswer) in
                try await signIn(address, request, context)
            }
        case ["sign-in"]:
            let reason: SignInPage.Reason = address.query["signed-out"] == nil ? .first : .signedOut
            return signInPage(SignInPage(language: address.language, reason: reason, next: ""), address, request)
        case ["sign-out"] where isPost: return await signOut(address, request)
        case [CheckPage.path] where !isPost:
            let node = PageNode(answering: answering, officer: nil, language: address.language)
            let page = CheckPage(query: address.query, language: address.language)
            let (title, content) = await page.content(asking: node)
            return plain(Labels(en: title, kk: title, ru: title), content, address, request)
        default: break
        }
        guard let session = await session(of: request) else {
            return try await holdingRoom(for: request) { () async throws(ProblemAnswer) in
                try await notSignedIn(address, request)
            }
        }
        guard isPost else { return await visit(address, session, form: nil, request) }
        return try await submit(address, session, request)
    }

    /// Returns the session of the request; nil if there is none, or if it has ended.
    private func session(of request: Request) async -> Session? {
        guard let cookie = cookies.cookie(of: request),
            let officer = try? await node.officers.officer(bearing: cookie.session), officer.sender == nil
        else { return nil }
        return Session(officer: officer, cookie: cookie)
    }

    // MARK: Pages

    /// Shows a page, or carries out its form.
    ///
    /// - Parameter form: fields of the submitted form; nil for a GET.
    func visit(_ address: PageAddress, _ session: Session, form: [FormField]?, _ request: Request) async -> Response {
        let (reply, visit, asked) = await reply(at: address, session, form: form)
        switch reply {
        case .redirect(let path): return Response(redirectTo: path)
        case .file(let name, let type, let bytes):
            let mark = asked.answers.unreadable.withLock { $0.isEmpty } ? "" : "INCOMPLETE-"
            return Response(download: mark + name, type: type, bytes, to: request)
        case .page(let title, let content, let status):
            var frame = await frame(address, visit)
            frame.unreadable = asked.answers.unreadable.withLock { $0.sorted() }
            frame.isIncomplete = asked.answers.areIncomplete.load(ordering: .relaxed)
            return Response(
                frame.document(title: title, session.notice + content, status: status), status: status, to: request)
        }
    }

    /// Returns the reply of the page, or a page about the reason why there is none.
    func reply(
        at address: PageAddress, _ session: Session, form: [FormField]?
    ) async -> (reply: PageReply, visit: Visit, asked: PageNode) {
        let match = PageMatch.find(address.segments, in: pages)
        let asked = PageNode(answering: answering, officer: session.officer, language: address.language)
        var visit = self.visit(address, session, match?.names ?? [:], form ?? [], asking: asked)
        if form == nil, let own = await answering.ownTerritory() {
            visit.centre = CentreAccess(own, hasPass: session.officer.pass != nil)
        }
        return (await reply(of: match?.page, to: visit, isForm: form != nil), visit, asked)
    }

    private func reply(of page: (any Page)?, to visit: Visit, isForm: Bool) async -> PageReply {
        let language = visit.language
        if visit.path.isEmpty, page.map({ $0.missingRight(of: visit.visitor.role) != nil }) ?? true,
            let first = MenuItem.menu(for: visit.visitor, at: "", of: pages).first
        {
            // The desk is for some roles. Others begin with their first page.
            return .redirect(visit.link(first.path))
        }
        guard let page else {
            let problem = ProblemAnswer.noSuchPath(visit.path)
            let text = ProblemText.page(problem, in: language)
            return .page(title: ProblemText(problem).title[language], text, status: problem.status)
        }
        if let operation = page.missingRight(of: visit.visitor.role) {
            await node.noteRefusal(of: operation, Caller(officer: "officer:" + visit.visitor.login))
            let text = ProblemText.page(withoutRightTo: operation, and: page.operations, in: language)
            return .page(title: ProblemText.noRight[language], text, status: 403)
        }
        return await page.reply(to: visit, isForm: isForm)
    }

    private func visit(
        _ address: PageAddress, _ session: Session, _ names: [String: String], _ form: [FormField],
        asking asked: PageNode
    ) -> Visit {
        let officer = session.officer
        var visitor = Visitor(
            login: officer.login, name: self.names[officer.login], role: officer.role,
            territory: officer.territory.isEmpty ? nil : officer.territory, place: territory)
        visitor.person = officer.person
        var visit = Visit(
            language: address.language, path: address.path, names: names, query: address.query, form: form,
            visitor: visitor, formToken: session.cookie.secret.token, node: asked, catalogue: node.catalogue,
            now: Self.now)
        answering.addNamesAndSettings(to: &visit)
        visit.session = session.cookie.secret.name
        (visit.unsent, visit.imports, visit.answers) = (unsent, imports, answers)
        return visit
    }

    static var now: UInt64 { UInt64(max(0, Date().timeIntervalSince1970) * 1000) }

    // MARK: Frames

    private var territory: String? { answering.territory }

    private var place: Labels {
        territory.map { code in
            node.catalogue.newest.region(code)?.labels ?? Labels(en: code, kk: code, ru: code)
        } ?? Labels(en: "Centre", kk: "Орталық", ru: "Центр")
    }

    private func emptyFrame(in language: Language, address: String) -> Frame {
        var frame = Frame(language: language, address: address, place: place)
        frame.isInSetup = node.officers.isInSetup
        return frame
    }

    private func frame(_ address: PageAddress, _ visit: Visit) async -> Frame {
        var frame = emptyFrame(in: address.language, address: address.rest)
        frame.visitor = visit.visitor
        frame.formToken = visit.formToken
        frame.menu = MenuItem.menu(for: visit.visitor, at: address.path, of: pages)
        if let own = await answering.ownTerritory() { frame.cut = Frame.LineCut(own, visit) }
        frame.isRebuilding = territory != nil && node.condition.lacksRecords
        return frame
    }

    /// Answers with a page for callers who have not signed in.
    func plain(
        _ title: Labels, _ content: HTML, _ address: PageAddress, status: Int = 200, _ request: Request
    ) -> Response {
        let frame = emptyFrame(in: address.language, address: address.rest)
        return Response(
            frame.document(title: title[address.language], content, status: status), status: status, to: request)
    }

    private func problem(_ problem: ProblemAnswer, _ language: Language, _ request: Request) -> Response {
        let frame = emptyFrame(in: language, address: "")
        let document = frame.document(
            title: ProblemText(problem).title[language], ProblemText.page(problem, in: language), status: problem.status
        )
        return Response(document, status: problem.status, to: request)
    }
}
