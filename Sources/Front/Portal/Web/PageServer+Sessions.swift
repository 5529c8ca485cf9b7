import Contract
import HTTPTypes
import HummingbirdCore
import Law
import NodeBase
import Pages

/// Signing in and out, and the forms of sessions that have ended.
extension PageServer {
    /// Limits for the body of a form, without and with files.
    private static let formBytes = 1024 * 1024
    private static let uploadBytes = 32 * 1024 * 1024

    /// Room for one largest file of an officer, and for four on the node. A file needs about three times its size.
    static var uploadRoom: UploadBudget { UploadBudget(ofOfficer: uploadBytes, ofNode: 4 * uploadBytes) }

    /// Room for the large forms of callers who have not signed in. The node needs about eight times their size.
    static var lateFormRoom: UploadBudget {
        let full = NodeError(
            .busy, "Too many others wait for the same. Nothing was done.", remedy: "Try again in a moment.")
        return UploadBudget(ofOfficer: .max, ofNode: 16 * 1024 * 1024, full: full.problem)
    }

    private static let tokenField = "form-token"

    // MARK: Forms

    /// Reads the body of a form.
    private func body(of request: Request, limit: Int? = nil) async throws(ProblemAnswer) -> (type: String, [UInt8]) {
        let hasFiles = Self.hasFiles(request)
        let bytes = try await Responder.collect(
            request.body, limit: limit ?? (hasFiles ? Self.uploadBytes : Self.formBytes), what: "The form")
        return (request.headers[.contentType] ?? "", bytes)
    }

    private static func hasFiles(_ request: Request) -> Bool {
        (request.headers[.contentType] ?? "").lowercased().hasPrefix("multipart/")
    }

    /// Carries out a form of an officer who has signed in.
    func submit(
        _ address: PageAddress, _ session: Session, _ request: Request
    ) async throws(ProblemAnswer) -> Response {
        guard Self.hasFiles(request) else { return try await submitted(address, session, request) }
        // Browsers always say how long a form is.
        let length = request.headers[.contentLength].flatMap { Int($0) } ?? Self.uploadBytes
        guard length <= Self.uploadBytes else { throw .tooLarge("The form", limit: Self.uploadBytes) }
        return try await uploads.hold(max(0, length), for: session.officer.login) { () async throws(ProblemAnswer) in
            try await submitted(address, session, request)
        }
    }

    private func submitted(
        _ address: PageAddress, _ session: Session, _ request: Request
    ) async throws(ProblemAnswer) -> Response {
        let (type, bytes) = try await body(of: request)
        let fields = try FormReader.fields(bytes, type: type)
        guard let secret = Self.secret(of: fields) else { throw .foreignForm }
        guard secret == session.cookie.secret else {
            // The officer has signed in again on another tab. Only a click proves that no other site sent the form.
            guard secret.belongs(to: session.officer.login, by: key) else { throw .foreignForm }
            // The answer must fit into a form again, with a third more bytes.
            guard bytes.count <= Self.formBytes / 2,
                let kept = seal.close(KeptForm(target: address.target, type: type, body: bytes))
            else { throw .oldForm }
            let content = KeptFormPage.content(kept, token: session.cookie.secret.token, in: address.language)
            return plain(KeptFormPage.title, content, address, request)
        }
        if address.segments == ["send"] {
            guard let kept = seal.open(Self.text("kept", of: fields)) else { throw .lostForm }
            guard let done = try await carryOut(kept, session, request) else { throw .foreignForm }
            return done
        }
        return await visit(address, session, form: fields.filter { $0.name != Self.tokenField }, request)
    }

    /// Carries out a kept form. Returns nil if another officer got the form.
    private func carryOut(
        _ kept: KeptForm, _ session: Session, _ request: Request
    ) async throws(ProblemAnswer) -> Response? {
        let fields = try FormReader.fields(kept.body, type: kept.type)
        guard let secret = Self.secret(of: fields), secret.belongs(to: session.officer.login, by: key) else {
            return nil
        }
        guard let address = PageAddress(target: kept.target) else { throw .lostForm }
        if address.segments == ["send"] {
            // The session ended once more before the officer sent the kept form.
            guard let inner = seal.open(Self.text("kept", of: fields)) else { throw .lostForm }
            return try await carryOut(inner, session, request)
        }
        return await visit(address, session, form: fields.filter { $0.name != Self.tokenField }, request)
    }

    private static func secret(of fields: [FormField]) -> FormSecret? {
        FormSecret(token: text(tokenField, of: fields))
    }

    private static func text(_ name: String, of fields: [FormField]) -> String {
        fields.first { $0.name == name }?.text ?? ""
    }

    // MARK: Sessions

    /// Does the work with the form of a caller who has not signed in. Anybody can send such forms on all connections,
    /// so those that are larger than other requests share a limited room.
    func holdingRoom(
        for request: Request, _ work: () async throws(ProblemAnswer) -> Response
    ) async throws(ProblemAnswer) -> Response {
        let most = 3 * KeptForm.bytesMost
        let length = min(request.headers[.contentLength].flatMap { Int($0) } ?? most, most)
        guard request.method == .post, length > Limits.requestBytes else { return try await work() }
        return try await lateForms.hold(length, for: "", work)
    }

    func signInPage(_ page: SignInPage, _ address: PageAddress, status: Int = 200, _ request: Request) -> Response {
        plain(SignInPage.title, page.content, address, status: status, request)
    }

    /// Shows the sign-in in place of the page. A form waits in it for the officer.
    func notSignedIn(_ address: PageAddress, _ request: Request) async throws(ProblemAnswer) -> Response {
        var page = SignInPage(language: address.language, reason: .first, next: address.target)
        if request.method == .post {
            page.reason = .ended
            do throws(ProblemAnswer) {
                let (type, bytes) = try await body(of: request, limit: KeptForm.bytesMost)
                page.kept = seal.close(KeptForm(target: address.target, type: type, body: bytes)) ?? ""
            } catch  where error.status == 413 {}
        }
        var response = signInPage(page, address, status: 401, request)
        if request.method != .post, PageGuard.site(of: request) == "cross-site",
            let refresh = HTTPField.Name("Refresh")
        {
            // Browsers send no strict cookie if a link elsewhere, such as in a letter, has led here. They do send it if
            // this page leads to itself.
            response.headers[refresh] = "0; url=\(address.target)"
        }
        return response
    }

    func signIn(
        _ address: PageAddress, _ request: Request, _ context: PortalContext
    ) async throws(ProblemAnswer) -> Response {
        // The kept form has a third more bytes in Base64, and some of them are escaped.
        let (type, bytes) = try await body(of: request, limit: 3 * KeptForm.bytesMost)
        let fields = try FormReader.fields(bytes, type: type)
        var page = SignInPage(
            language: address.language, reason: .refused, next: Self.text("next", of: fields),
            login: Self.text("login", of: fields).trimmed, kept: Self.text("kept", of: fields))
        let code = Self.text("code", of: fields).filter { !$0.isWhitespace }
        let answer: SessionAnswer
        do throws(NodeError) {
            answer = try await node.officers.signIn(
                SignInRequest(
                    login: page.login, password: Self.text("password", of: fields).trimmed,
                    code: code.isEmpty ? nil : code), from: doorkeeper.address(of: request, context))
        } catch {
            if error.code == .notSignedIn, error.field == "login" { throw error.problem }
            switch error.code {
            case .notSignedIn: page.reason = .refused
            case .slowedDown: page.reason = error.field == "code" ? .wrongCodes : .slowedDown
            default: throw error.problem
            }
            return signInPage(page, address, status: error.problem.status, request)
        }
        names[answer.login] = answer.name
        if let former = cookies.cookie(of: request), former.session != answer.session {
            await node.officers.signOut(former.session)
        }
        return try await begin(answer, page, address, request)
    }

    /// Opens the page that the officer asked for, or carries out the kept form.
    private func begin(
        _ answer: SessionAnswer, _ page: SignInPage, _ address: PageAddress, _ request: Request
    ) async throws(ProblemAnswer) -> Response {
        let cookie = SessionCookie(session: answer.session, secret: FormSecret(login: answer.login, key: key))
        let notice = Self.notice(answer, in: address.language, next: nil) ?? .empty
        var response: Response
        if page.kept.isEmpty {
            response = Response(
                redirectTo: PageAddress(target: page.next)?.target ?? "/\(address.language.rawValue)/")
        } else if let kept = seal.open(page.kept) {
            let officer: KnownOfficer
            do throws(NodeError) {
                officer = try await node.officers.officer(bearing: answer.session)
            } catch { throw error.problem }
            let session = Session(officer: officer, cookie: cookie, notice: notice)
            let reply: Response?
            do throws(ProblemAnswer) {
                reply = try await carryOut(kept, session, request)
            } catch {
                // The officer has signed in all the same, and has used a one-time code.
                reply = failed(error, notice, address, request)
            }
            guard let done = reply else {
                await node.officers.signOut(answer.session)
                var page = page
                page.reason = .otherOfficer
                return signInPage(page, address, status: 403, request)
            }
            response = done
        } else {
            response = failed(.lostForm, notice, address, request)
        }
        if let next = response.headers[.location], let notice = Self.notice(answer, in: address.language, next: next) {
            response = plain(SignInPage.title, notice, address, request)
        }
        response.headers.append(cookies.field(cookie, to: request))
        return response
    }

    /// Answers a sign-in whose kept form cannot be carried out.
    private func failed(
        _ problem: ProblemAnswer, _ notice: HTML, _ address: PageAddress, _ request: Request
    ) -> Response {
        plain(
            ProblemText(problem).title, notice + ProblemText.page(problem, in: address.language), address, request)
    }

    /// Returns what the officer must know before the next page; nil if there is nothing.
    ///
    /// - Parameter next: as in `SignInPage.warning`.
    private static func notice(_ answer: SessionAnswer, in language: Language, next: String?) -> HTML? {
        if answer.wrongCodes > 0 { return SignInPage.warning(in: language, next: next) }
        return answer.lastDay.flatMap { Day(text: $0) }.map { SignInPage.ending($0, in: language, next: next) }
    }

    func signOut(_ address: PageAddress, _ request: Request) async -> Response {
        if let cookie = cookies.cookie(of: request) { await node.officers.signOut(cookie.session) }
        var response = Response(redirectTo: "/\(address.language.rawValue)/sign-in?signed-out")
        response.headers.append(cookies.deletion)
        return response
    }
}

extension ProblemAnswer {
    fileprivate static let oldForm = ProblemAnswer(
        code: "old-form", status: 409, title: "The form is of an earlier session.",
        detail: "You have signed in again since you opened the page. Nothing was done.",
        remedy: "Open the page again, and send its form.")

    fileprivate static let lostForm = ProblemAnswer(
        code: "lost-form", status: 409, title: "The kept form is lost.",
        detail: "The node has restarted since it kept the form. Nothing was done.", remedy: "Type the form again.")
}
