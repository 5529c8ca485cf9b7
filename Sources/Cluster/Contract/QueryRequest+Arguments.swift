/// Count as one line of text, with the arguments of `esep query`. An answer to a request encloses such a query.
extension QueryRequest {
    package struct BadArgument: Error {
        package var text: String
    }

    private static var lists: [(String, WritableKeyPath<Self, [String]>)] {
        [("--with", \.with), ("--without", \.without), ("--where", \.where), ("--by", \.by)]
    }

    private static var texts: [(String, WritableKeyPath<Self, String?>)] {
        [
            ("--link", \.link), ("--period", \.period), ("--date", \.date), ("--sum", \.sum),
            ("--compare", \.compare), ("--sort", \.sort),
        ]
    }

    private static var flags: [(String, WritableKeyPath<Self, Bool>)] {
        [("--persons", \.persons), ("--rate", \.rate), ("--share", \.share), ("--ascending", \.ascending)]
    }

    package init(arguments line: String) throws(BadArgument) {
        var words = try Self.words(in: line).drop { $0 == "esep" || $0 == "query" }
        self.init(kind: words.popFirst() ?? "")
        while let word = words.popFirst() {
            if let path = Self.flags.first(where: { $0.0 == word })?.1 {
                self[keyPath: path] = true
            } else if let path = Self.lists.first(where: { $0.0 == word })?.1, let value = words.popFirst() {
                self[keyPath: path].append(value)
            } else if let path = Self.texts.first(where: { $0.0 == word })?.1, self[keyPath: path] == nil,
                !words.isEmpty
            {
                self[keyPath: path] = words.popFirst()
            } else if word == "--top", top == nil, let rows = words.popFirst().flatMap({ UInt64($0) }) {
                top = rows
            } else {
                throw BadArgument(text: word)
            }
        }
    }

    /// The line is also safe in a shell.
    package var arguments: String {
        var words = [kind]
        for (name, path) in Self.lists { words += self[keyPath: path].flatMap { [name, $0] } }
        for (name, path) in Self.texts { words += self[keyPath: path].map { [name, $0] } ?? [] }
        words += Self.flags.filter { self[keyPath: $0.1] }.map(\.0)
        if let top { words += ["--top", String(top)] }
        return words.map { word in
            if !word.isEmpty, word.allSatisfy({ $0.isLetter || $0.isNumber || "-_.,=".contains($0) }) { return word }
            return "'" + word.unicodeScalars.map { $0 == "'" ? #"'"'"'"# : String($0) }.joined() + "'"
        }.joined(separator: " ")
    }

    private static func words(in line: String) throws(BadArgument) -> [String] {
        var (words, quote): ([String], Unicode.Scalar?) = ([""], nil)
        for scalar in line.unicodeScalars {
            if scalar == quote || quote == nil && (scalar == "'" || scalar == "\"") {
                quote = quote == nil ? scalar : nil
            } else if quote == nil, scalar.properties.isWhitespace {
                words.append("")
            } else {
                words[words.count - 1].unicodeScalars.append(scalar)
            }
        }
        if let quote { throw BadArgument(text: String(quote) + (words.last ?? "")) }
        return words.filter { !$0.isEmpty }
    }
}
