import Contract

/// Values of a document by dotted path, in the order of the document.
struct DocumentValues {
    private(set) var members: [JSONValue.Member] = []

    /// - Parameter json: a document with nested groups, or with dotted paths. Any other value has no members.
    init(_ json: JSONValue) { add(json, under: "") }

    private mutating func add(_ json: JSONValue, under path: String) {
        guard case .object(let inner) = json else { return }
        for member in inner {
            let name = path.isEmpty ? member.name : path + "." + member.name
            switch member.value {
            case .object: add(member.value, under: name)
            case .string(let text): members.append(.init(name, .string(Self.plain(text))))
            default: members.append(.init(name, member.value))
            }
        }
    }

    /// Returns `0123` for `="0123"`, which spreadsheets write to keep a text as it is.
    private static func plain(_ text: String) -> String {
        let bytes = text.utf8
        return bytes.starts(with: "=\"".utf8) && bytes.last == UInt8(ascii: "\"") && bytes.count > 3
            ? String(decoding: bytes.dropFirst(2).dropLast(), as: UTF8.self) : text
    }

    subscript(path: String) -> JSONValue? { members.first { $0.name == path }?.value }

    mutating func remove(_ paths: Set<String>) { members.removeAll { paths.contains($0.name) } }

    mutating func add(_ new: [JSONValue.Member]) { members += new }

    /// Returns the document with nested groups.
    func document() throws(ProblemAnswer) -> JSONValue { try Nesting.document(.object(members)) }
}
