/// Officer as an access entry names them: `officer:a.serikova`, or `officer:a.serikova at KZ-75` if the node of that
/// territory forwarded the request to the centre.
package struct AuditedOfficer: Hashable, Sendable {
    package var officer: String
    package var territory: String?

    private static let separator = " at "
    /// Prefix of officers' names. Other names, such as `system:root`, are known only on one machine.
    private static let prefix = "officer:"

    package init(officer: String, territory: String?) {
        self.officer = officer
        self.territory = territory
    }

    package init(_ text: String) {
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        let isForwarded = words.count > 2 && words[words.count - 2] == "at"
        officer = isForwarded ? words.dropLast(2).joined(separator: " ") : text
        territory = isForwarded ? words.last.map(String.init) : nil
    }

    /// The login of the officer; nil for names that are known only on one machine.
    package var login: String? {
        officer.hasPrefix(Self.prefix) ? String(officer.dropFirst(Self.prefix.count)) : nil
    }

    package var text: String { territory.map { officer + Self.separator + $0 } ?? officer }

    /// Returns true if a search for this name or login matches the officer.
    package func matches(_ wanted: String) -> Bool {
        wanted == text || wanted == officer || Self.prefix + wanted == officer
    }

    /// Returns the values that `officer` can have in a name that `matches` this search.
    package static func officers(matching wanted: String) -> Set<String> {
        [wanted, prefix + wanted, AuditedOfficer(wanted).officer]
    }

    /// Returns a name that identifies the same user in all logs. Machine-local names are qualified with their
    /// territory.
    ///
    /// - Parameter place: territory whose log contains the entry.
    package func person(in place: String) -> AuditedOfficer {
        officer.hasPrefix(Self.prefix)
            ? AuditedOfficer(officer: officer, territory: nil)
            : AuditedOfficer(officer: officer, territory: territory ?? place)
    }
}
