import Law
import Testing

/// Editions as release 0.1.0 exports them.
enum FirstRelease {
    /// Members that release 0.1.0 did not have.
    private static let laterMembers: Set<String> = ["rules_2", "added", "nation_2", "intake"]

    /// The beginnings of elements that it did not have.
    private static let laterElements = [
        #"{"code":"D006""#, #"{"code":"D007""#, #"{"code":"D008""#, #"{"code":"D009""#, #"{"case_digits":"#,
        #"{"digits":"#, #"["REHAB""#, #"["QUASHED""#,
        #"["OTHER","convicted"#, #"{"code":"R301""#, #"{"code":"R302""#, #"{"code":"R303""#, #"{"code":"R802""#,
        #"["REPLACED""#,
    ]

    private static func isKnown(_ value: JSONValue) -> Bool { !laterElements.contains(where: value.text.hasPrefix) }

    /// Returns the value without these parts.
    private static func reading(_ value: JSONValue) -> JSONValue {
        switch value {
        case .object(let members):
            .object(
                members.filter { !laterMembers.contains($0.name) && isKnown($0.value) }
                    .map { ($0.name, reading($0.value)) })
        case .array(let elements): .array(elements.filter(isKnown).map(reading))
        default: value
        }
    }

    static func edition(from day: Day) throws -> EditionSource {
        var source = try #require(ReleasedLaw.sources(at: 3, of: .first).first)
        source.from = day
        for (name, bytes) in source.files {
            source.files[name] = Array(
                reading(try JSONValue(parsing: String(decoding: bytes, as: UTF8.self))).text.utf8)
        }
        return source
    }
}
