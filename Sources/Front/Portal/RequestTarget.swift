package import Contract

/// Path and query of an HTTP request, decoded.
package struct RequestTarget: Hashable, Sendable {
    /// Parts of the path between slashes.
    package var segments: [String] = []
    /// Query parameters. If one is given twice, the first counts.
    package var query: [String: String] = [:]

    /// Returns nil if an escape is invalid.
    package init?(_ text: String) {
        let parts = text.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        for segment in parts[0].split(separator: "/") {
            guard let decoded = PercentCoding.decode(segment) else { return nil }
            segments.append(contentsOf: decoded.split(separator: "/").map(String.init))
        }
        for pair in (parts.count > 1 ? parts[1] : "").split(separator: "&") {
            let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard let name = PercentCoding.decode(sides[0], plusIsSpace: true),
                let value = PercentCoding.decode(sides.count > 1 ? sides[1] : "", plusIsSpace: true)
            else { return nil }
            if query[name] == nil { query[name] = value }
        }
    }
}

extension ProblemAnswer {
    /// Problem of a request that has no operation.
    package init(_ mismatch: OperationMismatch, method: String, segments: [String]) {
        switch mismatch {
        case .noSuchPath: self = .noSuchPath("/" + segments.joined(separator: "/"))
        case .otherMethods(let methods): self = .otherMethod(method, methods)
        }
    }
}
