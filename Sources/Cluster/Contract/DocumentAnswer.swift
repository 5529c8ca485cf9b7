import JSON

/// Line of the answer to a stream: the result for one document.
///
///     {"line":1,"number":"KZ-75/2026/CR-1/000123-P"}     registered; can have "warnings", a list like "problems"
///     {"line":2,"repeat":"KZ-75/2026/CR-1/000123-P"}     was registered before
///     {"line":2,"sound":true,"warnings":[…]}             valid, with warnings; only if the stream is not stored
///     {"line":3,"problems":[{"code":"V009","field":"region","message":"…","remedy":"…"}]}
///     {"line":0,"totals":{…}}       last line for a counted stream
///     {"line":4,"stopped":{…}}      problem that ended the stream before this line; always the last line
///
/// A node with a partner adds `"copies":2` to a number, or `"copies":1` if the partner may lack the document.
///
/// Released programs take each line with `number` for a new document. So a repeat has this member only for a caller who
/// asks with `numbers=all`.
///
/// Line numbers count all lines of the upload from 1. Empty lines are counted, but get no answer.
package enum DocumentAnswer: Hashable, Sendable {
    case registered(line: Int, number: String, warnings: [DocumentProblemAnswer] = [], copies: Int? = nil)
    case repeated(line: Int, number: String, copies: Int? = nil)
    case sound(line: Int, warnings: [DocumentProblemAnswer])
    case refused(line: Int, problems: [DocumentProblemAnswer])
    case stopped(line: Int, ProblemAnswer)
    case totals(BatchTotalsAnswer)

    /// Appends `{"line":N,"number":"…"}` and a line end, without creating a `JSONValue`.
    private static func append(
        line: Int, number: String, asRepeat: Bool, asNumber: Bool, copies: Int?, to output: inout [UInt8]
    ) {
        output.append(contentsOf: "{\"line\":".utf8)
        output.append(contentsOf: String(line).utf8)
        if asRepeat {
            output.append(contentsOf: ",\"repeat\":".utf8)
            JSONWriting.append(number, to: &output)
        }
        if asNumber {
            output.append(contentsOf: ",\"number\":".utf8)
            JSONWriting.append(number, to: &output)
        }
        if let copies { output.append(contentsOf: ",\"copies\":\(copies)".utf8) }
        output.append(UInt8(ascii: "}"))
        output.append(UInt8(ascii: "\n"))
    }

    package func append(to output: inout [UInt8], numbersRepeats: Bool = false) {
        let json: JSONValue
        switch self {
        case .registered(let line, let number, let warnings, let copies):
            guard !warnings.isEmpty else {
                return Self.append(
                    line: line, number: number, asRepeat: false, asNumber: true, copies: copies, to: &output)
            }
            json = .members(["line": .integer(Int64(line)), "number": .string(number)]).with(copies: copies).with(
                warnings: warnings)
        case .repeated(let line, let number, let copies):
            return Self.append(
                line: line, number: number, asRepeat: true, asNumber: numbersRepeats, copies: copies, to: &output)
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
        let copies = try fields.value("copies") == nil ? nil : Int(clamping: fields.count("copies"))
        if let number = try fields.optionalText("repeat") {
            self = .repeated(line: line, number: number, copies: copies)
        } else if let number = try fields.optionalText("number") {
            self = .registered(line: line, number: number, warnings: try fields.values("warnings"), copies: copies)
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
    private static func quick(_ whole: [UInt8]) -> DocumentAnswer? {
        let head = Array("{\"line\":".utf8)
        guard whole.count > head.count + 12, whole.starts(with: head), whole.last == UInt8(ascii: "}") else {
            return nil
        }
        var bytes = whole.dropLast()
        var copies: Int?
        let mark = ",\"copies\":".utf8
        if let digit = bytes.last, (0x31...0x39).contains(digit),
            bytes.dropLast().suffix(mark.count).elementsEqual(mark)
        {
            (bytes, copies) = (bytes.dropLast(mark.count + 1), Int(digit) - 0x30)
        }
        guard bytes.count > head.count + 11, bytes.last == UInt8(ascii: "\"") else { return nil }
        var position = head.count
        var line = 0
        while position < head.count + 12, case let digit = Int(bytes[position]) - 0x30, (0...9).contains(digit) {
            line = line * 10 + digit
            position += 1
        }
        let isNumber = bytes[position...].starts(with: ",\"number\":\"".utf8)
        guard isNumber || bytes[position...].starts(with: ",\"repeat\":\"".utf8) else { return nil }
        let text = bytes[(position + 11)...].prefix { $0 != UInt8(ascii: "\"") }
        // A repeat can continue with the same number. Any other line must end here.
        guard !text.contains(UInt8(ascii: "\\")), !isNumber || text.endIndex == bytes.count - 1 else { return nil }
        let number = String(decoding: text, as: UTF8.self)
        return isNumber
            ? .registered(line: line, number: number, copies: copies)
            : .repeated(line: line, number: number, copies: copies)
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
    /// Disks that have the document: 2, or 1 if the node's partner may lack it. Absent at a node without a partner.
    @OptionalMember package var copies: UInt64?

    package init(number: String, isRepeat: Bool, warnings: [DocumentProblemAnswer] = []) {
        self.number = number
        self.isRepeat = isRepeat
        self.warnings = warnings
    }
}

extension JSONValue {
    /// Returns this object with the member `copies`, or unchanged for nil.
    package func with(copies: Int?) -> JSONValue {
        guard let copies, case .object(let members) = self else { return self }
        return .object(members + [Member("copies", .integer(Int64(copies)))])
    }
}

extension DocumentAnswer: DescribedValue {
    package static let schema = Schema(
        "DocumentAnswer",
        .object(
            ["line": .count],
            optional: [
                "number": .string, "repeat": .string, "sound": .flag, "copies": .count,
                "warnings": .list(.reference(DocumentProblemAnswer.self)),
                "problems": .list(.reference(DocumentProblemAnswer.self)),
                "stopped": .reference(ProblemAnswer.self), "totals": .anyObject,
            ]))
}
