import Law

/// Styles of an OpenDocument spreadsheet that strike text out, by themselves or through a parent style.
struct StruckStyles {
    private var styles: [String: (parent: String?, isStruck: Bool?)] = [:]
    /// Name of the style whose definition is being read.
    private var current: String?
    private(set) var isEmpty = true

    /// Limit for a chain of parents, which can be a cycle in a damaged file.
    private static let depthLimit = 32

    /// Reads an opening tag, and ignores it unless it belongs to a style.
    mutating func open(_ tag: MarkupReader, _ budget: inout MemoryBudget) throws(FileProblem) {
        if tag.isNamed("style"), let name = try tag.attribute("name") {
            let parent = try tag.attribute("parent-style-name")
            try budget.spend(128 + name.utf8.count + (parent?.utf8.count ?? 0))
            current = name
            styles[name] = (parent, nil)
        } else if let current, tag.isNamed("text-properties"), let line = try tag.attribute("text-line-through-style") {
            styles[current]?.isStruck = line != "none"
            if line != "none" { isEmpty = false }
        }
    }

    mutating func close(_ tag: MarkupReader) {
        if current != nil, tag.isNamed("style") { current = nil }
    }

    func contains(_ name: String?) -> Bool {
        var name = name
        for _ in 0..<Self.depthLimit {
            guard let style = name.flatMap({ styles[$0] }) else { break }
            if let isStruck = style.isStruck { return isStruck }
            name = style.parent
        }
        return false
    }
}
