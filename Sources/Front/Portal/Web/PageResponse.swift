import Contract
import HTTPTypes
import HummingbirdCore
import NIOCore
import Pages

extension Response {
    /// Headers of every page. Nothing loads from another host, no other site can frame a page, and no cache keeps it.
    ///
    /// With a stricter `Referrer-Policy`, browsers would send `Origin: null` with forms.
    private static let careful: HTTPFields = {
        var fields: HTTPFields = [
            .contentSecurityPolicy: """
            default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; \
            form-action 'self'; frame-ancestors 'none'; base-uri 'none'
            """, .cacheControl: "no-store", .xContentTypeOptions: "nosniff",
        ]
        for (name, value) in [
            ("Referrer-Policy", "same-origin"), ("Cross-Origin-Opener-Policy", "same-origin"),
            ("Cross-Origin-Resource-Policy", "same-origin"),
        ] {
            if let name = HTTPField.Name(name) { fields[name] = value }
        }
        return fields
    }()

    /// Answers with a whole document.
    init(_ document: HTML, status: Int, to request: Request) {
        self.init(
            Array(document.text.utf8), type: "text/html; charset=utf-8", status: status, Self.careful, to: request)
    }

    /// Answers with a file to download.
    init(download name: String, type: String, _ bytes: [UInt8], to request: Request) {
        var headers = Self.careful
        headers[.contentDisposition] = "attachment; filename*=UTF-8''\(PercentCoding.encode(name))"
        self.init(bytes, type: type, status: 200, headers, to: request)
    }

    /// Sends the browser to another path in the site by GET.
    init(redirectTo path: String) {
        var headers = Self.careful
        headers[.location] = path
        self.init(status: .seeOther, headers: headers)
    }

    /// Answers with a file of the program. Its address changes with its bytes, so browsers may keep it.
    init(_ file: PageFile, to request: Request) {
        var headers = Self.careful
        headers[.cacheControl] = "public, max-age=31536000, immutable"
        self.init(file.bytes, type: file.type, status: 200, headers, to: request)
    }

    private init(_ bytes: [UInt8], type: String, status: Int, _ headers: HTTPFields, to request: Request) {
        var headers = headers
        headers[.contentType] = type
        headers[.vary] = "Accept-Encoding"
        var body = bytes
        if Self.takesGzip(request), let packed = Gzip.pack(bytes) {
            headers[.contentEncoding] = "gzip"
            body = packed
        }
        self.init(
            status: .init(code: status), headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: body)))
    }

    private static func takesGzip(_ request: Request) -> Bool {
        (request.headers[.acceptEncoding] ?? "").split(separator: ",").contains { coding in
            let parts = coding.lowercased().filter { $0 != " " }.split(separator: ";")
            return parts.first == "gzip" && !parts.dropFirst().contains { Double($0.dropFirst(2)) == 0 }
        }
    }
}
