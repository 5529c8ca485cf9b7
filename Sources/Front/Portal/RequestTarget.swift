package import Contract

/// Path and query of an HTTP request, decoded.
package struct RequestTarget: Hashable, Sendable {
    /// Parts of the path between slashes.
    package var segments: [String] = []
    /// Query parameters. If one is given twice, the first counts.
    package var query: [String: String] = [:]
    /// Names of the parameters that were given again with another value.
    private var repeated: Set<String> = []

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
            if query[name] == nil { query[name] = value } else if query[name] != value { repeated.insert(name) }
        }
    }

    /// Returns the value of a `Warning` header that names the parameters which an operation ignores; nil without any.
    /// It repeats no value, because a value can be personal data.
    package func warning(for row: OperationRow) -> String? {
        let faults = query.sorted { $0.key < $1.key }.compactMap { name, value -> String? in
            guard let known = row.query.first(where: { $0.name == name }) else {
                return "unknown query parameter \(PercentCoding.encode(name).prefix(Self.nameBytes))"
            }
            if !known.choices.isEmpty, !known.choices.contains(value) {
                return "\(name), which must be \(known.choices.joined(separator: " or "))"
            }
            return repeated.contains(name) ? "every \(name) after the first" : nil
        }
        guard !faults.isEmpty else { return nil }
        let rest = faults.count > Self.namedFaults ? ["\(faults.count - Self.namedFaults) more"] : []
        return "299 - \"Ignored: \((faults.prefix(Self.namedFaults) + rest).joined(separator: "; "))\""
    }

    /// Limits of a warning. Proxies refuse a response with more than 4 KiB of headers.
    private static let (namedFaults, nameBytes) = (20, 64)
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
