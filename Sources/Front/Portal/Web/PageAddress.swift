import Contract
import HTTPTypes
import HummingbirdCore
import Law

/// Address of a page: `/kk/records/2026/00000001?field=x`.
struct PageAddress: Hashable, Sendable {
    /// Path and query as the browser sent them.
    var target: String
    var language: Language
    /// Decoded parts of the path after the language.
    var segments: [String]
    var query: [String: String]

    /// Returns nil if the target does not begin with a language. So no accepted target leads to another host.
    init?(target: String) {
        let first = target.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false).dropFirst().first
        guard target.hasPrefix("/"), let code = first?.prefix(while: { $0 != "?" }),
            let language = Language(rawValue: String(code)),
            let read = RequestTarget(target)
        else { return nil }
        self.target = target
        self.language = language
        segments = Array(read.segments.dropFirst())
        query = read.query
    }

    /// The path after the language.
    var path: String { segments.joined(separator: "/") }

    /// Path and query after the language, as the browser sent them.
    var rest: String { String(target.dropFirst(language.rawValue.count + 2)) }
}

extension Language {
    /// The language that a browser prefers. Kazakh if it names none of the site's languages.
    init(preferredBy request: Request) {
        let wishes = (request.headers[.acceptLanguage] ?? "").split(separator: ",").compactMap { wish in
            let parts = wish.split(separator: ";")
            let code = (parts.first ?? "").drop { $0 == " " }.prefix { $0 != "-" && $0 != " " }.lowercased()
            let weight = parts.dropFirst().first.flatMap { Double($0.drop { $0 != "=" }.dropFirst()) } ?? 1
            return Language(rawValue: code).map { (language: $0, weight: weight) }
        }
        // `max` returns the first of equal wishes.
        self = wishes.max { $0.weight < $1.weight }.flatMap { $0.weight > 0 ? $0.language : nil } ?? .kk
    }
}
