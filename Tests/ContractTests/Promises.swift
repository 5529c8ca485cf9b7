import Contract

/// Interface that callers of a program rely on: commands with their options, operations of `/v1`, members of JSON
/// objects, codes of problems, and exit statuses.
///
/// In the text, each line has a subject, a verb and words: `esep node verify takes [--accounts] --data=`. Brackets mark
/// what can be absent.
struct Promises {
    enum Verb: String {
        /// The words are input: arguments, parameters, members of a request.
        case takes
        /// The words are output: members of an answer, codes.
        case gives
        /// The word is the exit status of the command.
        case ends
    }

    struct Line: Hashable {
        var subject: String
        var verb: Verb
    }

    var lines: [Line: Set<String>] = [:]

    init(text: String) {
        for line in text.split(separator: "\n") where !line.hasPrefix("#") {
            let words = line.split(separator: " ").map(String.init)
            guard let place = words.lastIndex(where: { Verb(rawValue: $0) != nil }),
                let verb = Verb(rawValue: words[place])
            else { continue }
            let subject = words[..<place].joined(separator: " ")
            lines[Line(subject: subject, verb: verb)] = Set(words[(place + 1)...])
        }
    }

    /// - Parameters:
    ///   - help: the root command in the output of `esep --experimental-dump-help`.
    ///   - api: the description at `/v1/openapi.json`.
    init(help: JSONValue, api: JSONValue) {
        add(help, named: help["commandName"].text)
        for path in api["paths"].members {
            for method in path.value.members { add(method.value, at: "\(method.name.uppercased()) \(path.name)") }
        }
        // Cards belong to the catalogue, which editions change.
        for (name, schema) in api["components"]["schemas"].members.map({ ($0.name, $0.value) })
        where ["$defs", "x-catalogue", "discriminator", "allOf"].allSatisfy({ schema[$0] == nil }) {
            let isRequest = schema["additionalProperties"] == .bool(false)
            // A named choice has the members of its choices, whether or not these have names.
            let choices = schema["oneOf"].elements.map { choice in
                api["components"]["schemas"][String(choice["$ref"].text.split(separator: "/").last ?? "")] ?? choice
            }
            let members = (choices.isEmpty ? [schema] : choices).flatMap { Self.members(of: $0) }
            lines[Line(subject: name, verb: isRequest ? .takes : .gives)] = Set(members)
        }
        let codes = api["components"]["responses"].members.flatMap { problem -> [String] in
            let own = problem.value["content"]["application/problem+json"]["schema"]
            let schema = api["components"]["schemas"][problem.name] ?? own
            return schema["allOf"].elements.flatMap { $0["properties"]["code"]["enum"].elements.map(\.text) }
        }
        lines[Line(subject: "Problem.code", verb: .gives)] = Set(codes)
    }

    var text: String {
        let texts = lines.map { line, words in
            ([line.subject, line.verb.rawValue] + words.sorted()).joined(separator: " ")
        }
        return texts.sorted().joined(separator: "\n") + "\n"
    }

    // MARK: Reading a program

    private mutating func add(_ command: JSONValue, named name: String) {
        var position = 0
        var words: Set<String> = []
        for argument in command["arguments"].elements {
            var names = argument["names"].elements.map { ($0["kind"].text == "short" ? "-" : "--") + $0["name"].text }
            if argument["kind"].text == "option" { names = names.map { $0 + "=" } }
            if names.isEmpty {
                position += 1
                names = ["<\(position)>"]
            }
            words.formUnion(argument["isOptional"] == .bool(true) ? names.map { "[\($0)]" } : names)
        }
        lines[Line(subject: name, verb: .takes)] = words
        for one in command["subcommands"].elements { add(one, named: "\(name) \(one["commandName"].text)") }
    }

    private mutating func add(_ operation: JSONValue, at place: String) {
        let parameters = operation["parameters"].elements.filter { $0["in"].text == "query" }.map { parameter in
            parameter["required"] == .bool(true) ? parameter["name"].text : "[\(parameter["name"].text)]"
        }
        let subject = "\(place) \(operation["operationId"].text)"
        lines[Line(subject: subject, verb: .takes)] = Set(parameters)
        let words = operation["responses"].members.filter { $0.name.hasPrefix("2") }.flatMap { answer in
            [answer.name] + answer.value["content"].members.flatMap { Self.members(of: $0.value["schema"] ?? .null) }
        }
        lines[Line(subject: subject, verb: .gives)] = Set(words)
    }

    /// Returns the members of a schema, with those of objects inside: `nodes*.name` for a list. A reference to another
    /// schema ends with its name: `before=Group`.
    private static func members(of schema: JSONValue, at path: String = "") -> [String] {
        if schema["$ref"] != nil { return ["\(path)=\(schema["$ref"].text.split(separator: "/").last ?? "")"] }
        if let element = schema["items"] { return members(of: element, at: path + "*") }
        let choices = schema["oneOf"].elements
        if !choices.isEmpty { return choices.flatMap { members(of: $0, at: path) } }
        guard let properties = schema["properties"] else { return path.isEmpty ? [] : [path] }
        let required = Set(schema["required"].elements.map(\.text))
        return properties.members.flatMap { member -> [String] in
            let words = members(of: member.value, at: path.isEmpty ? member.name : "\(path).\(member.name)")
            return required.contains(member.name) ? words : words.map { $0.hasPrefix("[") ? $0 : "[\($0)]" }
        }
    }

    // MARK: Comparison

    /// Returns a sentence for each promise that a newer program breaks.
    func broken(by newer: Promises) -> [String] {
        lines.sorted { $0.key.subject < $1.key.subject }.flatMap { line, words -> [String] in
            guard let now = newer.lines[line] else { return ["\(line.subject) is missing"] }
            // Input that was optional stays optional. Output that was always there stays so.
            let lost = words.filter { word in
                let isOptional = word.hasPrefix("[")
                let mayDiffer = line.verb == .takes ? !isOptional : isOptional
                return !now.contains(word) && !(mayDiffer && now.contains(isOptional ? Self.bare(word) : "[\(word)]"))
            }
            let known = Set(words.map(Self.bare))
            let demanded = line.verb == .takes ? now.filter { !$0.hasPrefix("[") && !known.contains($0) } : []
            return lost.sorted().map { "\(line.subject) no longer \(line.verb) \($0)" }
                + demanded.sorted().map { "\(line.subject) now demands \($0)" }
        }
    }

    private static func bare(_ word: String) -> String {
        word.hasPrefix("[") ? String(word.dropFirst().dropLast()) : word
    }
}

/// Reads JSON without errors: a missing or other value is empty.
extension JSONValue? {
    fileprivate subscript(name: String) -> JSONValue? { flatMap { $0[name] } }

    fileprivate var text: String { self?.text ?? "" }

    fileprivate var elements: [JSONValue] { if case .array(let elements)? = self { elements } else { [] } }

    fileprivate var members: [JSONValue.Member] { if case .object(let members)? = self { members } else { [] } }
}

extension JSONValue {
    fileprivate var text: String { if case .string(let text) = self { text } else { "" } }

    fileprivate var members: [Member] { if case .object(let members) = self { members } else { [] } }
}
