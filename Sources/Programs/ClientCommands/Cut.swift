import Terminal

/// Note under a list that may be incomplete because it reached its limit.
enum Cut {
    static func text(_ count: Int, _ limit: Int) -> String {
        guard count >= limit else { return "" }
        return "\nThe list ends at its limit of \(DisplayText.grouped(UInt64(limit))). For more, give a larger --limit."
    }

    /// Writes the note to standard error, beside JSON.
    static func warn(_ count: Int, _ limit: Int) {
        if count >= limit { Console.complain(String(text(count, limit).dropFirst())) }
    }
}
