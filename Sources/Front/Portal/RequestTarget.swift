package import Contract

/// Path and query of an HTTP request, decoded.
package struct RequestTarget: Hashable, Sendable {
    /// Parts of the path between slashes.
    package var segments: [String] = []
    /// Query parameters. If one is given twice, the first counts.
    package var query: [String: String] = [:]
    /// Names of the parameters that were given more than once.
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
            if query[name] == nil { query[name] = value } else { repeated.insert(name) }
        }
    }

    /// Reason why an operation would ignore a parameter.
    enum Fault {
        case unknown, repeated
        /// The value is none of these.
        case outside(String)
    }

    /// Returns the parameters that an operation would ignore, without their values, which can be personal data.
    ///
    /// - Parameter others: names that are known, although the row does not declare them.
    func faults(for row: OperationRow, beside others: [String] = []) -> [(name: String, fault: Fault)] {
        query.sorted { $0.key < $1.key }.compactMap { name, value in
            let known = row.query.first { $0.name == name }
            guard known != nil || others.contains(name) else {
                return (String(PercentCoding.encode(name).prefix(Self.nameBytes)), .unknown)
            }
            if let choices = known?.choices, !choices.isEmpty, !choices.contains(value) {
                return (name, .outside(choices.joined(separator: ", ")))
            }
            return repeated.contains(name) ? (name, .repeated) : nil
        }
    }

    /// Returns the value of a `Warning` header that names the parameters which a read ignores; nil without any.
    package func warning(for row: OperationRow) -> String? {
        guard row.effect == .reads else { return nil }
        let faults = faults(for: row).map { name, fault in
            switch fault {
            case .unknown: "unknown query parameter \(name)"
            case .repeated: "every \(name) after the first"
            case .outside(let choices): "\(name), which must be \(choices.replacing(", ", with: " or "))"
            }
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
