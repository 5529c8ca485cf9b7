import Contract
import Foundation
import TestSupport

/// Texts in quotation marks in the sources of the program.
struct SourceSentences {
    struct Found {
        var sentence: Sentence
        var file: String
        /// True if people read the sentence on a page or from a command with `--language`.
        var needsTranslation: Bool
    }

    /// Folders and files whose sentences appear only at a start, in a log, or in commands without `--language`.
    private static let englishOnly =
        [
            "Cluster/NodeBase/Directory", "Cluster/Replication/Backup", "Cluster/Replication/Bundles",
            "Cluster/Replication/Links", "Cluster/Replication/Recovery", "Engine/Roles/Centre", "Engine/Transport",
            "Engine/Uplink", "Law/Generator", "Law/Law", "Programs/Bench", "Programs/esep", "Services/Admin/Proofs",
            "Services/Node/Factory",
        ].map { "Sources/\($0)/" } + ["Sources/Services/Node/Territory/TerritoryBundles"]

    static func all() throws -> [Found] {
        try Repository.files(under: "Sources", suffix: ".swift").filter { !$0.hasSuffix(".pb.swift") }.flatMap { file in
            let isEnglish = englishOnly.contains { file.hasPrefix($0) }
            return sentences(in: Array(try Repository.text(of: file).utf8)).map { sentence, isForPeople in
                Found(sentence: sentence, file: file, needsTranslation: isForPeople && !isEnglish)
            }
        }
    }

    static func sentences(in source: [UInt8]) -> [(sentence: Sentence, isForPeople: Bool)] {
        var reader = LiteralReader(source: source)
        reader.read()
        return reader.found.map { ($0.sentence, $0.isForPeople) }
    }
}

/// Reader for the string literals of a source file. Literals that are joined by `+` are one text.
private struct LiteralReader {
    struct Literal {
        var sentence: Sentence
        var isForPeople: Bool
        var end: Int
    }

    /// Open bracket, with the name in front of it and the label of the present argument.
    private struct Call {
        var name: String
        var label = ""
        var start: Int
    }

    /// Functions that take sentences for people, and the labels of these arguments.
    private static let calls: Set<String> = [
        "ContractError", "NodeError", "ProblemAnswer", "Refusal", "SeatingAnswer", "exhausted", "foreign", "init",
        "invalid", "readOnly", "refuted", "sentence", "verdict", "wrong",
    ]
    private static let labels: Set<String> = ["", "detail", "none", "reason", "remedy", "sentence", "why"]
    /// Ends of the code before a sentence that is assigned.
    private static let assignments: [String] =
        ["Sentence=", "Sentence?=", "Sentence{"]
        + ["detail", "next", "remedy", "sentence"].flatMap { [".\($0)=", ".\($0)+="] }
    private static let quote = UInt8(ascii: "\"")
    private static let stops: [Bool] = (0...255).map { "\"()[]{},:/".utf8.contains(UInt8($0)) }

    let source: [UInt8]
    private(set) var found: [Literal] = []
    private var place = 0
    private var calls: [Call] = []

    init(source: [UInt8]) { self.source = source }

    mutating func read() {
        while place < source.count {
            let byte = source[place]
            guard Self.stops[Int(byte)] else {
                place += 1
                continue
            }
            if byte == Self.quote {
                readSentence()
                continue
            }
            place += 1
            switch Character(UnicodeScalar(byte)) {
            case "/" where place < source.count && source[place] == byte:
                place = source[place...].firstIndex(of: UInt8(ascii: "\n")) ?? source.count
            case "(": calls.append(Call(name: word(before: place - 1), start: place))
            case "[", "{": calls.append(Call(name: "", start: place))
            case ")", "]", "}": _ = calls.popLast()
            case "," where !calls.isEmpty: calls[calls.count - 1].label = ""
            case ":" where calls.last?.label == "": calls[calls.count - 1].label = word(before: place - 1)
            default: break
            }
        }
    }

    private func word(before end: Int) -> String {
        let isLetter = { (byte: UInt8) in Character(UnicodeScalar(byte)).isLetter }
        return String(decoding: source[..<end].suffix(40).reversed().prefix(while: isLetter).reversed(), as: UTF8.self)
    }

    private mutating func readSentence() {
        let start = place
        let sentence = literal()
        if let last = found.last, start - last.end < 80,
            String(decoding: source[last.end..<start], as: UTF8.self).filter({ !$0.isWhitespace }) == "+"
        {
            found[found.count - 1].sentence += sentence
            found[found.count - 1].end = place
        } else {
            found.append(Literal(sentence: sentence, isForPeople: isForPeople(at: start), end: place))
        }
    }

    private func isForPeople(at start: Int) -> Bool {
        let before = String(decoding: source[..<start].suffix(60), as: UTF8.self).filter { !$0.isWhitespace }
        if Self.assignments.contains(where: before.hasSuffix) { return true }
        guard let call = calls.last, Self.calls.contains(call.name), Self.labels.contains(call.label) else {
            return false
        }
        let first = String(decoding: source[call.start...].prefix(40), as: UTF8.self).drop(while: \.isWhitespace)
        // The details of a fault stay English, because an engineer needs them. Other types take no code first.
        return !first.hasPrefix(".inner") && !first.hasPrefix(".damaged") && (call.name != "init" || first.first == ".")
    }

    /// Reads a literal from its first quotation mark to the last one.
    private mutating func literal() -> Sentence {
        let hashes = source[..<place].reversed().prefix { $0 == UInt8(ascii: "#") }
        let marks = Array(repeating: Self.quote, count: source[place...].starts(with: "\"\"\"".utf8) ? 3 : 1)
        place += marks.count
        var text: [UInt8] = []
        var values: [Sentence] = []
        while source[place] != Self.quote || !source[place...].starts(with: marks + hashes) {
            guard source[place] == UInt8(ascii: "\\"), source[(place + 1)...].starts(with: hashes) else {
                text.append(source[place])
                place += 1
                continue
            }
            place += hashes.count + 2
            switch source[place - 1] {
            case UInt8(ascii: "("):
                skipValue()
                values.append("KZ-75")
                text += "{\(values.count)}".utf8
            case UInt8(ascii: "\n"), UInt8(ascii: "n"): text.append(UInt8(ascii: " "))
            case let escaped: text.append(escaped)
            }
        }
        place += marks.count + hashes.count
        return Sentence(template: String(decoding: text, as: UTF8.self), values: values)
    }

    /// Goes behind the parenthesis that ends the value of an interpolation.
    private mutating func skipValue() {
        var depth = 1
        while depth > 0 {
            switch source[place] {
            case Self.quote:
                _ = literal()
                continue
            case UInt8(ascii: "("): depth += 1
            case UInt8(ascii: ")"): depth -= 1
            default: break
            }
            place += 1
        }
    }
}
