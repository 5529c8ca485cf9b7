import Contract
import HTTPTypes
import HummingbirdCore

/// Check that refuses forms of other sites before they are read. Each form also proves its session (`FormSecret`).
enum PageGuard {
    /// Returns the reason for refusing a request, or nil.
    static func refusal(of request: Request) -> ProblemAnswer? {
        guard request.method != .get, request.method != .head else { return nil }
        guard request.method == .post else { return .otherMethod(request.method.rawValue, ["GET", "POST"]) }
        let site = site(of: request)
        let isOwn = request.headers[.origin].map(request.isOwn) ?? (site == "same-origin")
        // `none` means that the person has sent the form again from the browser itself.
        guard isOwn, [nil, "same-origin", "none"].contains(site) else { return .foreignForm }
        return nil
    }

    /// Returns the relation of the page that caused the request to this host, as the browser names it.
    static func site(of request: Request) -> String? {
        HTTPField.Name("Sec-Fetch-Site").flatMap { request.headers[$0] }
    }
}

extension ProblemAnswer {
    static let foreignForm = ProblemAnswer(
        code: "foreign-page", status: 403, title: "Not allowed.",
        detail: "The form does not come from a page of this node. Nothing was done.",
        remedy: "Open the page again, and send its form.")
}
