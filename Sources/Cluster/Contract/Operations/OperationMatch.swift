/// Operation of a request, with the values from its path.
package struct OperationMatch: Hashable, Sendable {
    package var operation: Operation
    /// Decoded values of the names in the path, such as `number`.
    package var names: [String: String]

    package var row: OperationRow { operation.row }

    /// Finds the operation for a method and a path.
    ///
    /// - Parameter segments: the decoded parts of the path between slashes.
    package static func find(method: String, segments: [String]) -> Result<OperationMatch, OperationMismatch> {
        var methods: [String] = []
        for (operation, template) in templates {
            guard let names = names(template: template[...], segments: segments[...]) else { continue }
            let row = operation.row
            if row.method.rawValue == method { return .success(OperationMatch(operation: operation, names: names)) }
            methods.append(row.method.rawValue)
        }
        return .failure(methods.isEmpty ? .noSuchPath : .otherMethods(methods))
    }

    private static let templates = Operation.all.map { ($0, $0.row.path.split(separator: "/").map(String.init)) }

    /// Last words of the paths that continue after a number, such as `history`.
    private static let endsAfterNumber = Set(
        templates.compactMap { _, parts -> String? in
            guard let place = parts.firstIndex(of: "{number}"), place + 1 < parts.count else { return nil }
            return parts[place + 1]
        })

    private static func names(
        template: ArraySlice<String>, segments: ArraySlice<String>
    ) -> [String: String]? {
        guard let part = template.first else { return segments.isEmpty ? [:] : nil }
        guard let segment = segments.first, !segment.isEmpty else { return nil }
        guard part.hasPrefix("{") else {
            return part == segment ? names(template: template.dropFirst(), segments: segments.dropFirst()) : nil
        }
        let name = String(part.dropFirst().dropLast())
        // Numbers contain slashes, so a number takes all segments that the rest of the template does not need.
        let taken = name == "number" ? segments.count - (template.count - 1) : 1
        guard taken >= 1, taken <= segments.count,
            var rest = names(template: template.dropFirst(), segments: segments.dropFirst(taken))
        else { return nil }
        // If the last segment is the end of another operation's path, this template does not match.
        if name == "number", endsAfterNumber.contains(segments[segments.startIndex + taken - 1]) {
            return nil
        }
        rest[name] = segments.prefix(taken).joined(separator: "/")
        return rest
    }
}

package enum OperationMismatch: Error, Hashable, Sendable {
    case noSuchPath
    case otherMethods([String])

    /// Methods that the path supports.
    package var methods: [String] { if case .otherMethods(let methods) = self { methods } else { [] } }
}
