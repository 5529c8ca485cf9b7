package import Contract
package import Law

/// Page of an address, with the values from its path.
package struct PageMatch: Sendable {
    package var page: any Page
    package var names: [String: String]

    /// Finds the page for a path after the language. Of several pages, the one with the most fixed parts is taken.
    ///
    /// - Parameter segments: decoded parts of the path between slashes.
    package static func find(_ segments: [String], in pages: [any Page] = Site.pages) -> PageMatch? {
        var best: (match: PageMatch, fixed: Int)?
        for page in pages {
            let template = page.path.split(separator: "/").map(String.init)
            guard let names = names(template[...], segments[...]) else { continue }
            let fixed = template.count { !$0.hasPrefix("{") }
            if best.map({ $0.fixed < fixed }) ?? true { best = (PageMatch(page: page, names: names), fixed) }
        }
        return best?.match
    }

    private static func names(_ template: ArraySlice<String>, _ segments: ArraySlice<String>) -> [String: String]? {
        guard let part = template.first else { return segments.isEmpty ? [:] : nil }
        guard let segment = segments.first, !segment.isEmpty else { return nil }
        guard part.hasPrefix("{") else {
            return part == segment ? names(template.dropFirst(), segments.dropFirst()) : nil
        }
        let name = String(part.dropFirst().dropLast())
        // Numbers contain slashes, so a number takes all segments that the rest of the template does not need.
        let taken = name == "number" ? segments.count - (template.count - 1) : 1
        guard taken >= 1, taken <= segments.count,
            var rest = names(template.dropFirst(), segments.dropFirst(taken))
        else { return nil }
        rest[name] = segments.prefix(taken).joined(separator: "/")
        return rest
    }
}

extension Page {
    /// Returns the first operation of the page that the role may not use; nil if the officer may open the page.
    package func missingRight(of role: OfficerRole) -> Contract.Operation? {
        operations.first { AccessTable.grant(of: $0, for: role) == nil }
    }
}

/// Entry of the menu in the frame.
package struct MenuItem: Hashable, Sendable {
    package var label: Labels
    package var path: String
    /// True if the present page is this entry's page, or one below it.
    package var isCurrent: Bool
    /// Group that the entry joins in a long menu; nil for an entry that is always visible.
    var group: MenuGroup?

    /// Returns the menu for an officer.
    ///
    /// - Parameter path: path of the present page after the language.
    package static func menu(
        for visitor: Visitor, at path: String, of pages: [any Page] = Site.pages
    ) -> [MenuItem] {
        let entries = pages.compactMap { page -> (path: String, entry: MenuEntry)? in
            guard let entry = page.menu, page.missingRight(of: visitor.role) == nil,
                FormObstacle(lastingFor: page.operations, visitor) == nil
            else { return nil }
            return (page.path, entry)
        }
        let current = entries.map(\.path).filter { entry in
            entry == path || (!entry.isEmpty && path.hasPrefix(entry + "/"))
        }.max { $0.count < $1.count }
        return entries.sorted { $0.entry.place < $1.entry.place }.map {
            MenuItem(
                label: $0.entry.label, path: $0.path, isCurrent: $0.path == current,
                group: MenuGroup(place: $0.entry.place))
        }
    }
}
