import Contract
import Vault

/// Differences between the files of two editions, for the officer who must agree to the new one.
///
/// Files are compared as JSON values, so another layout is no change. Elements of a list are matched by their codes.
struct EditionChanges {
    struct Change: Equatable {
        var file: String
        /// Names and codes that lead to the value; empty for a whole file.
        var place: [String]
        /// Nil if the edition has no such value.
        var before: String?
        var after: String?
    }

    /// The first `most` changes.
    private(set) var changes: [Change] = []
    private(set) var leftOut = 0
    private(set) var changedFiles: [String] = []

    static let most = 500
    /// Longest text of a list or an object that is shown as one value.
    private static let longest = 300
    /// Members that name an element of a list.
    private static let keys = ["code", "path", "name", "kind"]
    /// File with the first day and the act. The request states both, so an edition may lack it.
    private static let ownFile = "edition.json"

    init(from old: [EditionFile], to new: [EditionFile]) {
        let (old, new) = (Self.texts(old), Self.texts(new))
        for name in Set(old.keys).union(new.keys).sorted() where old[name] != new[name] {
            if name == Self.ownFile, new[name] == nil { continue }
            let count = changes.count + leftOut
            compare(old[name].map(Self.value), new[name].map(Self.value), file: name, place: [])
            if changes.count + leftOut > count { changedFiles.append(name) }
        }
    }

    /// Members that `GET /v1/approvals` adds to the request.
    var members: [JSONValue.Member] {
        let lines = changes.map { change in
            JSONValue.members([
                "file": .string(change.file), "place": .texts(change.place), "before": .text(change.before),
                "after": .text(change.after),
            ])
        }
        return [.init("changed_files", .texts(changedFiles)), .init("changes", .array(lines))]
            + (leftOut > 0 ? [.init("changes_left_out", .integer(Int64(leftOut)))] : [])
    }

    private static func texts(_ files: [EditionFile]) -> [String: String] {
        Dictionary(files.map { ($0.name, $0.text) }) { first, _ in first }
    }

    private static func value(_ text: String) -> JSONValue {
        (try? JSONReader.read(Array(text.utf8))) ?? .string("SHA-256 " + Digest.of(Array(text.utf8)).hex)
    }

    /// The depth is limited, because `JSONReader` refuses deep values.
    private mutating func compare(_ old: JSONValue?, _ new: JSONValue?, file: String, place: [String]) {
        guard old != new else { return }
        let (before, after) = (old.map(Self.text), new.map(Self.text))
        let isLong = max(before?.count ?? 0, after?.count ?? 0) > Self.longest
        let parts: (old: [JSONValue.Member], new: [JSONValue.Member])
        switch (old, new) {
        case (.object(let old)?, .object(let new)?): parts = (old, new)
        case (.object(let old)?, nil) where isLong || place.isEmpty: parts = (old, [])
        case (nil, .object(let new)?) where isLong || place.isEmpty: parts = ([], new)
        case (.array(let old)?, nil) where isLong || old.contains(where: \.isObject): parts = Self.named(old, [])
        case (nil, .array(let new)?) where isLong || new.contains(where: \.isObject): parts = Self.named([], new)
        case (.array(let old)?, .array(let new)?) where isLong || (old + new).contains(where: \.isObject):
            parts = Self.named(old, new)
            // The first rule or step that fits decides, so another order is a change.
            let orders = [(parts.old, parts.new), (parts.new, parts.old)].map { own, other in
                let common = Set(other.map(\.name))
                return own.map(\.name).filter(common.contains).joined(separator: ", ")
            }
            if orders[0] != orders[1] { note(Change(file: file, place: place, before: orders[0], after: orders[1])) }
        default: return note(Change(file: file, place: place, before: before, after: after))
        }
        let values = [parts.old, parts.new].map { Dictionary($0.map { ($0.name, $0.value) }) { first, _ in first } }
        var seen: Set<String> = []
        for name in (parts.new + parts.old).map(\.name) where seen.insert(name).inserted {
            compare(values[0][name], values[1][name], file: file, place: place + [name])
        }
    }

    private mutating func note(_ change: Change) {
        if changes.count < Self.most { changes.append(change) } else { leftOut += 1 }
    }

    /// Names the elements of two lists. Equal elements at both ends are left out, so that a new element without
    /// a code does not move all others.
    private static func named(
        _ old: [JSONValue], _ new: [JSONValue]
    ) -> (old: [JSONValue.Member], new: [JSONValue.Member]) {
        let head = zip(old, new).prefix { $0 == $1 }.count
        let tail = zip(old.dropFirst(head).reversed(), new.dropFirst(head).reversed()).prefix { $0 == $1 }.count
        func members(_ list: [JSONValue]) -> [JSONValue.Member] {
            var counts: [String: Int] = [:]
            return (head..<list.count - tail).map { index in
                let key = key(of: list[index]) ?? "№ \(index + 1)"
                counts[key, default: 0] += 1
                return JSONValue.Member(counts[key] == 1 ? key : "\(key) (№ \(index + 1))", list[index])
            }
        }
        return (members(old), members(new))
    }

    private static func key(of element: JSONValue) -> String? {
        let candidates: [JSONValue?] =
            if case .array(let row) = element { [row.first] } else { keys.map { element[$0] } }
        for case .string(let text)? in candidates + [element] where text.count <= 60 { return text }
        return nil
    }

    private static func text(_ value: JSONValue) -> String {
        func inner(_ value: JSONValue) -> String {
            switch value {
            case .array, .object: "(" + text(value) + ")"
            default: text(value)
            }
        }
        return switch value {
        case .string(let text): text
        case .array(let elements): elements.map(inner).joined(separator: ", ")
        case .object(let members): members.map { $0.name + ": " + inner($0.value) }.joined(separator: "; ")
        default: value.line
        }
    }
}

extension JSONValue {
    fileprivate var isObject: Bool { if case .object = self { true } else { false } }
}
