import Contract

/// Released figures or data before they become a paper. They stay lines until `OfficialPaper` escapes and joins them.
struct ReleaseDraft {
    var lines: [String]
    /// Log position at which the answer was computed.
    var position: UInt64
    var content: JSONValue
}

extension ReleaseDraft {
    /// The answer with the member that tells a program that entries can be missing.
    var markedIncomplete: ReleaseDraft {
        guard case .object(let members) = content, content["incomplete"] == nil else { return self }
        var answer = self
        answer.content = .object(members + [.init("incomplete", .bool(true))])
        return answer
    }
}
