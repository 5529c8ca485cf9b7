import JSON

/// Line of the answer to a stream: the result for one document.
///
///     {"line":1,"number":"KZ-75/2026/CR-1/000123-P"}     registered; can have "warnings", a list like "problems"
///     {"line":2,"repeat":"KZ-75/…","number":"KZ-75/…"}   was registered before; both members have the number
///     {"line":2,"sound":true,"warnings":[…]}             valid, with warnings; only if the stream is not stored
///     {"line":3,"problems":[{"code":"V009","field":"region","message":"…","remedy":"…"}]}
///     {"line":0,"totals":{…}}       last line for a counted stream
///     {"line":4,"stopped":{…}}      problem that ended the stream before this line; always the last line
///
/// Line numbers count all lines of the upload from 1. Empty lines are counted, but get no answer.
package enum DocumentAnswer: Hashable, Sendable {
    case registered(line: Int, number: String, warnings: [DocumentProblemAnswer] = [])
    case repeated(line: Int, number: String)
    case sound(line: Int, warnings: [DocumentProblemAnswer])
    case refused(line: Int, problems: [DocumentProblemAnswer])
    case stopped(line: Int, ProblemAnswer)
    case totals(BatchTotalsAnswer)

    /// Appends `{"line":N,"number":"…"}` and a line end, without creating a `JSONValue`.
    package static func append(line: Int, number: String, isRepeat: Bool, to output: inout [UInt8]) {
        output.append(contentsOf: "{\"line\":".utf8)
        output.append(contentsOf: String(line).utf8)
        if isRepeat {
            output.append(contentsOf: ",\"repeat\":".utf8)
            JSONWriting.append(number, to: &output)
        }
        output.append(contentsOf: ",\"number\":".utf8)
        JSONWriting.append(number, to: &output)
        output.append(UInt8(ascii: "}"))
        output.append(UInt8(ascii: "\n"))
    }

    package func append(to output: inout [UInt8]) {
        let json: JSONValue
        switch self {
        case .registered(let line, let number, let warnings):
            guard !warnings.isEmpty else {
                return Self.append(line: line, number: number, isRepeat: false, to: &output)
            }
            json = .members(["line": .integer(Int64(line)), "number": .string(number)]).with(warnings: warnings)
        case .repeated(let line, let number):
            return Self.append(line: line, number: number, isRepeat: true, to: &output)
        case .sound(let line, let warnings):
            json = .members(["line": .integer(Int64(line)), "sound": .bool(true)]).with(warnings: warnings)
        case .refused(let line, let problems):
            json = .members(["line": .integer(Int64(line)), "problems": .values(problems)])
        case .stopped(let line, let problem):
            json = .members(["line": .integer(Int64(line)), "stopped": problem.json])
        case .totals(let totals): json = .members(["line": .integer(0), "totals": totals.json])
        }
        json.append(to: &output)
        output.append(UInt8(ascii: "\n"))
    }

    /// Reads one line of the answer, without its line end.
    package init(line bytes: [UInt8]) throws(ContractError) {
        if let quick = Self.quick(bytes) {
            self = quick
            return
        }
        let json = try JSONReader.read(bytes)
        let fields = try JSONFields(json)
        let line = Int(try fields.count("line"))
        if let number = try fields.optionalText("repeat") {
            self = .repeated(line: line, number: number)
        } else if let number = try fields.optionalText("number") {
            self = .registered(line: line, number: number, warnings: try fields.values("warnings"))
        } else if fields.value("sound") != nil {
            self = .sound(line: line, warnings: try fields.values("warnings"))
        } else if let totals = fields.value("totals") {
            self = .totals(try BatchTotalsAnswer(json: totals))
        } else if let problem = fields.value("stopped") {
            self = .stopped(line: line, try ProblemAnswer(json: problem))
        } else {
            self = .refused(line: line, problems: try fields.values("problems"))
        }
    }

    /// Parses the two most frequent forms without creating a `JSONValue`. Returns nil for other lines.
    private static func quick(_ bytes: [UInt8]) -> DocumentAnswer? {
        let head = Array("{\"line\":".utf8)
        guard bytes.count > head.count + 12, bytes.starts(with: head), bytes.suffix(2) == [0x22, 0x7D] else {
            return nil
        }
        var position = head.count
        var line = 0
        while position < head.count + 12, case let digit = Int(bytes[position]) - 0x30, (0...9).contains(digit) {
            line = line * 10 + digit
            position += 1
        }
        let isNumber = bytes[position...].starts(with: ",\"number\":\"".utf8)
        guard isNumber || bytes[position...].starts(with: ",\"repeat\":\"".utf8) else { return nil }
        let text = bytes[(position + 11)...].prefix { $0 != UInt8(ascii: "\"") }
        // A repeat continues with the same number. Any other line must end here.
        guard !text.contains(UInt8(ascii: "\\")), !isNumber || text.endIndex == bytes.count - 2 else { return nil }
        let number = String(decoding: text, as: UTF8.self)
        return isNumber ? .registered(line: line, number: number) : .repeated(line: line, number: number)
    }
}

/// Answer to a single document, correction or cancellation, with its provisional number.
package struct AcknowledgementAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Acknowledgement", Self.self)

    package var number: String
    /// True if a document with the same id and content was registered before.
    package var isRepeat: Bool
    /// Doubtful values of the accepted document.
    @OptionalMember package var warnings: [DocumentProblemAnswer]

    package init(number: String, isRepeat: Bool, warnings: [DocumentProblemAnswer] = []) {
        self.number = number
        self.isRepeat = isRepeat
        self.warnings = warnings
    }
}

extension DocumentAnswer: DescribedValue {
    package static let schema = Schema(
        "DocumentAnswer",
        .object(
            ["line": .count],
            optional: [
                "number": .string, "repeat": .string, "sound": .flag,
                "warnings": .list(.reference(DocumentProblemAnswer.self)),
                "problems": .list(.reference(DocumentProblemAnswer.self)),
                "stopped": .reference(ProblemAnswer.self), "totals": .anyObject,
            ]))
}
