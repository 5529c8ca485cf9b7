/// English sentence for people that remembers its template and its values, so that it can be translated.
///
/// The literal `"There is no form \(form)."` has the template `There is no form {1}.` and one value. A value can be a
/// sentence of its own, for example the reason of a refusal.
package struct Sentence: Sendable {
    /// Words before, between and after the values: always one text more than there are values.
    package private(set) var words: [String]
    package private(set) var values: [Sentence]

    /// - Parameter text: text whose template is not known, such as the state of another node.
    package init(_ text: String) {
        words = [text]
        values = []
    }

    /// - Parameter template: text in which `{1}` stands for the first value. Values can be missing, change places, or
    ///   occur several times.
    package init(template: String, values known: [Sentence]) {
        words = [""]
        values = []
        for (place, piece) in template.split(separator: "{", omittingEmptySubsequences: false).enumerated() {
            if place > 0, let end = piece.firstIndex(of: "}"), let number = Int(piece[..<end]),
                known.indices.contains(number - 1)
            {
                values.append(known[number - 1])
                words.append(String(piece[piece.index(after: end)...]))
            } else {
                words[words.count - 1] += (place > 0 ? "{" : "") + piece
            }
        }
    }

    package var text: String {
        zip(values, words.dropFirst()).reduce(into: words[0]) { text, next in
            let (value, after) = (next.0.text, next.1)
            // A value such as the error of a full disk brings its own full stop.
            let hasStop = value.hasSuffix(".") && value.contains(" ") && (after == "." || after.hasPrefix(". "))
            text += value + after.dropFirst(hasStop ? 1 : 0)
        }
    }

    package var template: String {
        words.dropFirst().enumerated().reduce(into: words[0]) { text, next in
            text += "{\(next.offset + 1)}" + next.element
        }
    }

    package var isEmpty: Bool { text.isEmpty }

    package func contains(_ part: String) -> Bool { text.contains(part) }

    package static func + (left: Sentence, right: Sentence) -> Sentence {
        var sum = left
        sum += right
        return sum
    }

    package static func += (left: inout Sentence, right: Sentence) {
        left.words[left.words.count - 1] += right.words[0]
        left.words += right.words.dropFirst()
        left.values += right.values
    }
}

extension Sentence: ExpressibleByStringInterpolation {
    package init(stringLiteral text: String) { self.init(text) }

    package init(stringInterpolation parts: Interpolation) { self = parts.sentence }

    package struct Interpolation: StringInterpolationProtocol {
        fileprivate var sentence = Sentence("")

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ literal: String) { sentence += Sentence(literal) }

        package mutating func appendInterpolation(_ value: Sentence) {
            sentence.values.append(value)
            sentence.words.append("")
        }

        package mutating func appendInterpolation<Value>(_ value: Value) {
            appendInterpolation(Sentence(String(describing: value)))
        }
    }
}

/// Two sentences are equal if people read the same text.
extension Sentence: Hashable, CustomStringConvertible {
    package static func == (left: Sentence, right: Sentence) -> Bool { left.text == right.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }

    package var description: String { text }
}

/// JSON: the text, or an object with template and values if there are values.
extension Sentence: ContractValue {
    package init(json: JSONValue) throws(ContractError) {
        if case .string(let text) = json {
            self.init(text)
        } else {
            let members = try JSONFields(json)
            let values = try Sentence.list(.array(members.list("values")))
            self.init(template: try members.text("template"), values: values)
        }
    }

    package var json: JSONValue {
        values.isEmpty ? .string(text) : .members(["template": .string(template), "values": .values(values)])
    }
}
