import HTTPTypes
import HummingbirdCore

/// Cookie with the session of a browser. `/v1` does not read it, so no page of another site can use the API with it.
struct SessionCookie: Hashable, Sendable {
    var session: String
    var secret: FormSecret

    /// Name and attributes of the cookie at one address.
    struct Place: Hashable, Sendable {
        let name: String
        private let attributes: String

        init(hasTLS: Bool, port: Int) {
            // The prefix makes browsers refuse the cookie from other hosts, but only with TLS. Without it, the name has
            // the port: nodes on one machine share their cookies.
            name = hasTLS ? "__Host-esep" : "esep-\(port)"
            attributes = "; Path=/; HttpOnly; SameSite=Strict" + (hasTLS ? Self.secure : "")
        }

        private static let secure = "; Secure"

        /// Returns the cookie of the request; nil if there is none.
        func cookie(of request: Request) -> SessionCookie? {
            for field in request.headers[values: .cookie] {
                for pair in field.split(separator: ";") {
                    let sides = pair.split(separator: "=", maxSplits: 1)
                    guard sides.count == 2, sides[0].drop(while: { $0 == " " }) == name else { continue }
                    let parts = sides[1].split(separator: ".", maxSplits: 1)
                    guard parts.count == 2, let secret = FormSecret(text: parts[1]) else { return nil }
                    return SessionCookie(session: String(parts[0]), secret: secret)
                }
            }
            return nil
        }

        /// Returns the field that stores a cookie until the browser closes.
        func field(_ cookie: SessionCookie, to request: Request) -> HTTPField {
            // Behind a web server, only the origin shows that the browser uses TLS.
            let isSecure = request.headers[.origin]?.hasPrefix("https://") ?? false
            let ending = isSecure && !attributes.hasSuffix(Self.secure) ? Self.secure : ""
            return HTTPField(
                name: .setCookie, value: "\(name)=\(cookie.session).\(cookie.secret.text)\(attributes)\(ending)")
        }

        var deletion: HTTPField { HTTPField(name: .setCookie, value: "\(name)=\(attributes); Max-Age=0") }
    }
}
