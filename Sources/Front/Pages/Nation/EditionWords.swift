import Contract
import Law

/// Names for the places and values that a new edition changes. `names.txt` has those of files and members.
///
/// A word without a name stays as the file has it, because the second officer answers for every change.
struct EditionWords {
    private let edition: Edition
    private let visit: Visit
    /// Card kinds whose fields the change can name, the innermost first.
    private let kinds: [CardKind]
    /// Name of the file without its extension, and the members and codes that lead to the value.
    private let parts: [String]

    init(file: String, place: [String], _ visit: Visit) {
        let edition = visit.catalogue.newest
        self.edition = edition
        self.visit = visit
        parts = [file.replacing(".json", with: "")] + place
        kinds = parts.reversed().compactMap { edition.kind($0) }
    }

    var place: String {
        var names: [String] = []
        for (before, part) in zip([""] + parts, parts) {
            let name = name(of: part, after: before)
            if name != names.last { names.append(name) }
        }
        return names.joined(separator: " › ")
    }

    /// Returns a value in words. The node writes a whole object as `kind: CR-4; years: 5`.
    func value(_ text: String) -> String {
        guard text.contains(": ") else { return value(text, of: parts[parts.count - 1]) }
        return text.replacing(/(^|; |\()([a-z_]+): ([^;()]*)/) { match in
            let (whole, start, member, text) = match.output
            guard let name = CodeNames.known(.edition, String(member)) else { return String(whole) }
            return "\(start)\(visit(name)): \(value(String(text), of: String(member)))"
        }
    }

    private func name(of part: String, after before: String) -> String {
        let labels: Labels? =
            switch before {
            case "": edition.proceedings.first { $0.code == part }?.labels
            case "lists": edition.codeList(part)?.labels
            case "fields", "override": field(part)
            case "regions": edition.region(part)?.labels
            case "forms": edition.form(part)?.labels
            default: nil
            }
        // Codes and paths are chosen freely, so one of them can equal the name of a member.
        let member = ["codes", "lists", "fields", "override"].contains(before) ? nil : CodeNames.known(.edition, part)
        return (labels ?? member).map { visit($0).capitalizedFirst } ?? kind(part) ?? visit.day(part)
    }

    private func value(_ text: String, of member: String) -> String {
        if member == "after", let labels = field(text) { return "«" + visit(labels).capitalizedFirst + "»" }
        return Bool(text).map { visit(Labels.word(for: $0)) } ?? kind(text) ?? visit.day(text)
    }

    private func field(_ path: String) -> Labels? { kinds.lazy.compactMap { $0.fieldLabels(at: path) }.first }

    private func kind(_ code: String) -> String? {
        edition.kind(code).map { visit($0.labels).capitalizedFirst + " (" + code + ")" }
    }
}
