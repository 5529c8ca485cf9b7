import Law
import Simulation

/// Edition that an operator has written: an export of another edition, with one change. Editions of different days have
/// different dictionaries, so their blocks open with no other edition.
struct EditionDraft: CustomStringConvertible {
    let from: Day
    /// Card kinds beside those of the program. Each is a copy of `model`.
    private(set) var kinds: [String]
    /// Last days of the kinds that have ended.
    private var ends: [String: Day]
    /// True for a replacement that could not open the cards of the replaced edition.
    private var changesDictionary = false

    /// Card kind about one person that needs no other card.
    static let model = "DS-1"
    /// Codes of new kinds. In small letters, the last three are names of other tables and indexes of the centre.
    private static let codes = ["DS-3", "DS-3", "DS-4", "DS-4", "DS-5", "CR-1-LATE", "CR-1-DAY", "ds-1"]
    private static let own = EditionSource.embedded()[0]

    /// Exports an edition without a change.
    init(from: Day, exporting edition: Edition) {
        (self.from, kinds, ends) = (from, Self.addedKinds(of: edition), edition.endedKinds)
    }

    /// Draws the first day and the change. Some changes are mistakes that the centre must refuse.
    init(after catalogue: Catalogue, today: Day, _ dice: inout SplitMix) {
        // Some drafts replace an edition that has not begun.
        let last = max(today, catalogue.editions.map(\.from).max() ?? today)
        let from = dice.pick([today, today, today, today.adding(days: 2), today.adding(days: 20), last])
        // A careless operator exports today's edition, whatever the first day of the new one is.
        self.init(from: from, exporting: catalogue.edition(on: dice.next(below: 4) == 0 ? today : from))
        let code = dice.pick(Self.codes)
        if !kinds.isEmpty, dice.next(below: 3) == 0 {
            kinds.remove(at: dice.next(below: kinds.count))
        } else if !kinds.contains(code), dice.next(below: 5) > 0 {
            kinds.append(code)
        } else if let first = kinds.first(where: { ends[$0] == nil }) {
            ends[first] = from.adding(days: -1)
        }
        changesDictionary = catalogue.edition(on: from).from == from && dice.next(below: 4) == 0
    }

    /// Returns the codes of the kinds that drafts have added.
    static func addedKinds(of edition: Edition) -> [String] { edition.kinds.map(\.code).filter(codes.contains) }

    /// Adds the kinds of another edition.
    mutating func addKinds(of edition: Edition) {
        kinds += Self.addedKinds(of: edition).filter { !kinds.contains($0) }
    }

    var description: String {
        let added = kinds.map { kind in kind + (ends[kind].map { " until \($0.text)" } ?? "") }
        return "the edition from \(from.text) with \(added.isEmpty ? "no new kind" : added.joined(separator: ", "))"
    }

    var source: EditionSource {
        var files = Self.own.files
        let example = Self.text("examples.json").split(separator: "\n").first { $0.contains(Self.form(Self.model)) }
        var examples = Self.examplesBegin
        for kind in kinds {
            let code = "\"\(kind)\"" + (ends[kind].map { ",\"to\":\"\($0.text)\"" } ?? "")
            files[kind + ".json"] = Self.file(Self.model + ".json", with: code, for: "\"\(Self.model)\"")
            examples += (example ?? "").replacing(Self.form(Self.model), with: Self.form(kind))
        }
        files["examples.json"] = Self.file("examples.json", with: examples, for: Self.examplesBegin)
        // LZ4 counts distances from the end of the dictionary, so a last word of another length moves all others.
        let word = String(repeating: "x", count: Int(from.number) % 200 + (changesDictionary ? 201 : 1))
        files["dictionary.json"] = Self.file("dictionary.json", with: ",\"\(word)\"]}", for: "\n]}")
        return EditionSource(from: from, files: files)
    }

    private static let examplesBegin = "\"examples\":["

    private static func form(_ kind: String) -> String { "\"form_code\":\"\(kind)\"" }

    private static func text(_ file: String) -> String { String(decoding: own.files[file] ?? [], as: UTF8.self) }

    private static func file(_ name: String, with new: String, for old: String) -> [UInt8] {
        Array(text(name).replacing(old, with: new, maxReplacements: 1).utf8)
    }
}
