package import Contract
package import Pages

/// Reader of submitted forms, in both encodings of HTML.
package enum FormReader {
    /// Limit for the fields of one form. The largest card has some hundred.
    package static let fieldsMost = 10_000

    /// - Parameter type: the `Content-Type` of the request.
    package static func fields(_ body: [UInt8], type: String) throws(ProblemAnswer) -> [FormField] {
        let parts = parameters(of: type)
        switch parts.value {
        case "application/x-www-form-urlencoded": return try encoded(body)
        case "multipart/form-data":
            guard let boundary = parts.others["boundary"], !boundary.isEmpty, boundary.utf8.count <= 70 else {
                throw unreadable
            }
            return try multipart(body, boundary: Array(boundary.utf8))
        default: throw unreadable
        }
    }

    private static let unreadable = ProblemAnswer.invalid(
        "The form cannot be read. Nothing was done.", remedy: "Open the page again and send its form.")

    // MARK: application/x-www-form-urlencoded

    private static func encoded(_ body: [UInt8]) throws(ProblemAnswer) -> [FormField] {
        var fields: [FormField] = []
        for pair in body.split(separator: UInt8(ascii: "&"), maxSplits: fieldsMost) {
            let sides = pair.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            guard fields.count < fieldsMost, let name = decoded(sides[0]),
                let text = decoded(sides.count > 1 ? sides[1] : [])
            else { throw unreadable }
            fields.append(FormField(name, text.withPlainLines))
        }
        return fields
    }

    private static func decoded(_ bytes: ArraySlice<UInt8>) -> String? {
        String(validating: bytes, as: UTF8.self).flatMap { PercentCoding.decode($0, plusIsSpace: true) }
    }

    // MARK: multipart/form-data

    private static func multipart(_ body: [UInt8], boundary: [UInt8]) throws(ProblemAnswer) -> [FormField] {
        let line = Array("\r\n--".utf8) + boundary
        // The first boundary has no line end before it.
        guard body.starts(with: line.dropFirst(2)) else { throw unreadable }
        var fields: [FormField] = []
        var rest = body[(line.count - 2)...]
        while !rest.starts(with: Array("--".utf8)) {
            guard fields.count < fieldsMost, rest.starts(with: lineEnd),
                let head = position(of: headEnd, in: rest),
                let end = position(of: line, in: rest[(head + 2)...]),
                let field = field(
                    head: rest[rest.startIndex..<head], content: rest[min(head + headEnd.count, end)..<end])
            else { throw unreadable }
            fields.append(field)
            rest = rest[(end + line.count)...]
        }
        return fields
    }

    private static let lineEnd = Array("\r\n".utf8)
    private static let headEnd = Array("\r\n\r\n".utf8)

    /// Returns the field of one part; nil if the part has no name.
    private static func field(head: ArraySlice<UInt8>, content: ArraySlice<UInt8>) -> FormField? {
        guard let head = String(validating: head, as: UTF8.self) else { return nil }
        for line in head.split(separator: "\r\n") {
            let sides = line.split(separator: ":", maxSplits: 1)
            guard sides.count == 2, sides[0].lowercased() == "content-disposition" else { continue }
            let disposition = parameters(of: String(sides[1]))
            guard disposition.value == "form-data", let name = disposition.others["name"] else { return nil }
            guard let file = disposition.others["filename"] else {
                return String(validating: content, as: UTF8.self).map { FormField(name, $0.withPlainLines) }
            }
            return FormField(name, "", file: FormField.File(name: file, bytes: Array(content)))
        }
        return nil
    }

    /// Returns the first position of a pattern, which must not be empty.
    private static func position(of pattern: [UInt8], in bytes: ArraySlice<UInt8>) -> Int? {
        guard bytes.count >= pattern.count else { return nil }
        return bytes.withUnsafeBufferPointer { room in
            pattern.withUnsafeBufferPointer { pattern in
                var start = 0
                while start <= room.count - pattern.count {
                    guard room[start] == pattern[0] else {
                        start += 1
                        continue
                    }
                    if (1..<pattern.count).allSatisfy({ room[start + $0] == pattern[$0] }) {
                        return start + bytes.startIndex
                    }
                    start += 1
                }
                return nil
            }
        }
    }

    /// Reads `form-data; name="a"; filename="b.csv"`. Browsers write a quotation mark in a name as `%22`.
    private static func parameters(of text: String) -> (value: String, others: [String: String]) {
        var parts: [String] = [""]
        var isQuoted = false
        // A name can begin with a combining mark. With it, the quotation mark before it is another `Character`.
        for sign in text.unicodeScalars {
            if sign == "\"" { isQuoted.toggle() }
            if sign == ";", !isQuoted { parts.append("") } else { parts[parts.count - 1].unicodeScalars.append(sign) }
        }
        var others: [String: String] = [:]
        for part in parts.dropFirst() {
            let sides = part.split(separator: "=", maxSplits: 1)
            guard sides.count == 2 else { continue }
            var value = String(sides[1]).trimmed
            let signs = value.unicodeScalars
            if signs.count >= 2, signs.first == "\"", signs.last == "\"" {
                let name = String.UnicodeScalarView(signs.dropFirst().dropLast())
                value = String(name.replacing("%22".unicodeScalars, with: "\"".unicodeScalars))
            }
            others[String(sides[0]).trimmed.lowercased()] = value
        }
        return (parts[0].trimmed.lowercased(), others)
    }
}

extension String {
    /// The text with `\n` between its lines. Browsers send `\r\n` from a text area.
    fileprivate var withPlainLines: String { replacing("\r\n", with: "\n") }
}
