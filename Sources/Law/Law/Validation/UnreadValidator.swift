import JSON

/// Finds files and members that have no effect, because the loader never reads them: `requ` for `req`, `RULES.json`
/// beside `rules.json`. There is no separate list of known names: the loader records what it reads.
struct UnreadValidator {
    let loader: EditionLoader

    /// Members for notes. They are allowed in every object.
    private static let notes: Set<String> = ["about", "source", "licence", "note", "origin", "columns"]

    /// Finds files that are no card and have no known name.
    func files() -> [CatalogueDefect] {
        let known = EditionSource.ownNames.union([ActOfEdition.file, StorageTermLoader.file])
        return loader.files.keys.sorted().compactMap { name in
            guard !known.contains(name), let file = loader.files[name], file.root.member("code") == nil,
                file.root.member("proceeding") == nil
            else {
                return nil
            }
            let meant = NearestName.find(for: name, among: known).map { "did you mean \($0)? Rename it" }
            return CatalogueDefect(
                file: name, place: "", reason: "no file of an edition has this name",
                remedy: "\(meant ?? "rename it"), or remove it from the edition")
        }
    }

    /// Finds members that the loader did not read.
    ///
    /// - Throws: the defect that prevents loading.
    func members() throws(CatalogueDefect) -> [CatalogueDefect] {
        for file in loader.files.values { file.readMembers = ReadMembers() }
        defer { for file in loader.files.values { file.readMembers = nil } }
        _ = try ActOfEdition(loader: loader).defects()
        _ = try loader.load()
        var found: [CatalogueDefect] = []
        for name in loader.files.keys.sorted() {
            guard let file = loader.files[name], let readMembers = file.readMembers else { continue }
            // The walk below must not count as reading.
            file.readMembers = nil
            try walk(file.root, readMembers, &found)
        }
        return found
    }

    private func walk(
        _ cell: Cell, _ readMembers: ReadMembers, _ found: inout [CatalogueDefect]
    ) throws(CatalogueDefect) {
        switch cell.node.kind {
        case .array: for element in try cell.elements() { try walk(element, readMembers, &found) }
        case .object:
            switch readMembers.byObject[cell.index] {
            case nil, .whole: return
            case .all: for (_, value) in try cell.members() { try walk(value, readMembers, &found) }
            case .names(let names):
                for (name, value) in try cell.members() where !Self.notes.contains(name) {
                    guard !names.contains(name) else {
                        try walk(value, readMembers, &found)
                        continue
                    }
                    found.append(Self.unknown(name, at: value, names))
                }
            }
        default: return
        }
    }

    private static func unknown(_ name: String, at value: Cell, _ names: Set<String>) -> CatalogueDefect {
        let meant = NearestName.find(for: name, among: names).map { "did you mean \($0)?" }
        // The tape has the member's name in the node before its value.
        let start = Int(value.file.tape.nodes[value.index - 1].start) - 1
        return CatalogueDefect(
            file: value.file.name, place: SourceFile.place(of: start, in: value.file.bytes),
            reason: "there is no member \(name) here",
            remedy: meant ?? "the known members are \(names.sorted().joined(separator: ", "))")
    }
}

/// Suggests the known name that an unknown name probably means.
package enum NearestName {
    /// Returns the most similar known name, or nil if none is similar.
    package static func find(for name: String, among known: Set<String>) -> String? {
        let name = name.lowercased()
        var best: (name: String, distance: Int)?
        for candidate in known.sorted() {
            let other = candidate.lowercased()
            // `rules.json.txt` is far from `rules.json` by its letters, but it is the same file with an added
            // extension.
            let distance = name.hasPrefix(other) && other.contains(".") ? 1 : distance(Array(name), Array(other))
            guard distance <= max(1, other.count / 3), distance < best?.distance ?? .max else { continue }
            best = (candidate, distance)
        }
        return best?.name
    }

    /// Returns the known names, the most similar first. Names that contain the given one precede all others.
    package static func ranked(for name: String, among known: [String]) -> [String] {
        let name = String(name.lowercased().prefix(64))
        let ranks = Set(known).map { candidate in
            let other = candidate.lowercased()
            return (other.contains(name) ? 0 : 1, distance(Array(name), Array(other)), candidate)
        }
        return ranks.sorted { $0 < $1 }.map(\.2)
    }

    /// Computes the Levenshtein distance.
    private static func distance(_ left: [Character], _ right: [Character]) -> Int {
        var row = Array(0...right.count)
        for (place, character) in left.enumerated() {
            var before = row[0]
            row[0] = place + 1
            for column in right.indices {
                let changed = before + (right[column] == character ? 0 : 1)
                before = row[column + 1]
                row[column + 1] = min(changed, before + 1, row[column] + 1)
            }
        }
        return row[right.count]
    }
}
