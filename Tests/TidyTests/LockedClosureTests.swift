import TestSupport
import Testing

/// Forbids a closure as the value of a lock. `Storage/Callback` gives the reason.
struct LockedClosureTests {
    /// Returns the text up to the bracket that ends it, without the arguments of generic types: their members are safe.
    /// `Optional` is the exception.
    private static func outerType(_ text: Substring) -> String {
        var (kept, isHidden) = ("", [Bool]())
        for character in String(text.prefix(400)).replacing("->", with: "→") {
            if character == "<" { isHidden.append(!kept.hasSuffix("Optional")) }
            if character == ">", isHidden.popLast() == nil { break }
            if !isHidden.contains(true) { kept.append(character) }
        }
        return kept
    }

    private static func isClosure(_ type: String, _ aliases: Set<String>) -> Bool {
        type.contains("→") || type.split { !$0.isLetter && !$0.isNumber }.contains { aliases.contains(String($0)) }
    }

    /// Returns the text after each occurrence of a word: the rest of its line, and two more lines.
    private static func texts(after word: String, in lines: [Substring]) -> [Substring] {
        lines.indices.filter { lines[$0].includes(word) }.compactMap { number in
            let text = lines[number...].prefix(3).joined(separator: "\n")
            return text.firstRange(of: word).map { text[$0.upperBound...] }
        }
    }

    private static func faults(in lines: [Substring]) -> [String] {
        let declared = texts(after: "typealias ", in: lines).map { text -> (name: String, type: String) in
            let type = text.drop { $0 != "=" }.dropFirst().drop { $0.isWhitespace }.prefix { $0 != "\n" }
            return (String(text.prefix { $0.isLetter || $0.isNumber }), outerType(type))
        }
        var aliases: Set<String> = []
        for _ in declared { aliases = Set(declared.filter { isClosure($0.type, aliases) }.map(\.name)) }
        return ["Mutex", "NIOLockedValueBox"].flatMap { lock in
            texts(after: lock, in: lines).filter { text in
                text.first == "<"
                    ? isClosure(outerType(text.dropFirst()), aliases) : text.hasPrefix("({") || text.hasPrefix(" {")
            }.map { lock + String($0.prefix { $0 != "\n" }) }
        }
    }

    @Test func noLockHoldsAClosureDirectly() throws {
        let lines = try TidinessTests.ours(under: "Sources").flatMap { try TidinessTests.lines(of: $0) }
        #expect(Self.faults(in: lines) == [], "wrap the closure in a Callback")
    }

    @Test(arguments: [
        "Mutex<() -> Bool>", "Mutex<(() -> Bool)?>", "Mutex<Optional<() -> Bool>>", "Mutex<(Int, () -> Bool)>",
        "Mutex({ false })", "typealias A =\n () -> Bool\ntypealias B = A?\nNIOLockedValueBox<B>",
        "typealias A<T> = (T) -> T\nMutex<\n A<Int>>",
    ])
    func aClosureIsFoundBehindAliasesOptionalsAndTuples(code: String) {
        #expect(Self.faults(in: code.split(separator: "\n")).count == 1)
    }
}
