import JSON

/// Merges the changes of a release into an edition that the nation made from the text of the release before it.
///
/// Objects are merged member by member, and arrays element by element (`ElementPairing`). If both sides changed one
/// value, the nation's stays.
struct EditionMerge {
    /// First day of the edition.
    let from: Day
    let collisions: Collisions
    /// Parts that the nation changed: `rules.json V303`.
    private(set) var kept: [String] = []

    /// Position of a value in the edition.
    private struct Place {
        /// Name of the enclosing part in `kept`.
        var name: String
        /// The card kinds that the enclosing objects name, among other words.
        var subjects: String
        var member = ""
        var parent = ""
        /// The attributes that the release gives the enclosing article or part on other days.
        var periods: [Cell] = []

        func entering(_ member: String, of object: Cell) -> Place {
            let named = (object["kinds"] ?? object["code"] ?? object["form_code"])?.written ?? ""
            return Place(
                name: name, subjects: subjects + named + member, member: member, parent: self.member,
                periods: self.member == "with" ? periods : EditionMerge.periods(of: object))
        }
    }

    /// Arrays whose parts are only ended. A missing part therefore comes back.
    private static let permanent: Set = ["blocks", "codes", "lists", "rules", "types"]
    /// Arrays whose parts `kept` names.
    private static let listed: Set = permanent.union(["cards", "examples", "fields", "forms", "indicators", "override"])
    /// Objects that have a meaning only as a whole.
    private static let whole: Set = ["layout", "term"]
    /// Arrays with one text for each language.
    private static let translated: Set = ["labels", "message", "remedy", "text"]

    init(from: Day, collisions: Collisions) {
        self.from = from
        self.collisions = collisions
    }

    /// Returns all files of the renewed edition.
    mutating func files(
        _ own: [String: SourceFile], released: [String: SourceFile], present: [String: SourceFile]
    ) -> [String: [UInt8]] {
        var files = present.filter { released[$0.key] == nil }.merging(own) { $1 }.mapValues { Array($0.bytes) }
        for (name, file) in own.sorted(by: { $0.key < $1.key }) {
            guard let new = present[name] else { continue }
            let merged = text(file.root, released[name]?.root, new.root, Place(name: name, subjects: name))
            files[name] = Array((merged + "\n").utf8)
        }
        for name in collisions.places { keep(name) }
        return files
    }

    private mutating func keep(_ name: String) {
        if !kept.contains(name) { kept.append(name) }
    }

    /// Returns the text of a value after the merge.
    ///
    /// - Parameter old: nil if both sides added the value.
    private mutating func text(_ own: Cell, _ old: Cell?, _ new: Cell, _ place: Place) -> String {
        let isUnchanged = own.equals(old)
        if isUnchanged, fits(new, old, place) { return new.written }
        if own.equals(new) { return new.written }
        // The nation entered one of several amendments.
        if place.parent == "with", place.periods.contains(where: { own.equals($0[place.member]) }) {
            return new.written
        }
        if own.isObject, new.isObject, old?.isObject ?? Self.isProvision(place), !Self.whole.contains(place.member) {
            return object(own, old, new, place)
        }
        if own.isArray, new.isArray, let merged = array(own, old, new, place) { return merged }
        keep(place.name)
        return own.written
    }

    /// True for a code, a part of an article, their attributes and a code list. Two such objects of one name describe
    /// the same thing. Two rules or fields of one name need not.
    private static func isProvision(_ place: Place) -> Bool {
        ["codes", "lists", "parts", "with"].contains(place.member)
    }

    /// False if the release's value newly reads a field that the nation removed, or defined in another way.
    private func fits(_ new: Cell, _ old: Cell?, _ place: Place) -> Bool {
        !collisions.unreadable.contains { kind, path in
            new.mentions(path) > old?.mentions(path) ?? 0 && (place.subjects.contains(kind) || new.mentions(kind) > 0)
        }
    }

    // MARK: Objects

    private mutating func object(_ own: Cell, _ old: Cell?, _ new: Cell, _ place: Place) -> String {
        var members: [(name: String, text: String)] = []
        for (name, value) in own.pairs {
            if let after = new[name] {
                members.append((name, text(value, old?[name], after, place.entering(name, of: new))))
            } else if !value.equals(old?[name]) {
                members.append((name, value.written))
                keep(place.name)
            }
        }
        for (name, value) in new.pairs where own[name] == nil {
            if old?[name] != nil {
                keep(place.name)
            } else if name == "dated" {
                members.append((name, Cell.array(value.items.map { period($0, own, old, new) })))
            } else if name == "offences" {
                members.append((name, readable(value)))
            } else if fits(value, nil, place.entering(name, of: new)), describes(name, own, old, place) {
                members.append((name, value.written))
            }
        }
        return Cell.object(members)
    }

    /// Returns the rules for offences without the members that name a field which the release cannot read. Forms need
    /// the rules, and a field that they leave out counts as empty.
    private func readable(_ offences: Cell) -> String {
        func members(_ card: Cell, of kind: String) -> String {
            let paths = collisions.unreadable.filter { $0.kind == kind }.map(\.path)
            let own = card.pairs.filter { member in !paths.contains { member.value.mentions($0) > 0 } }
            return own.count == card.pairs.count ? card.written : Cell.object(own.map { ($0.name, $0.value.written) })
        }
        return Cell.object(
            offences.pairs.map { name, part in
                (name, part["kind"]?.string.map { members(part, of: $0) } ?? part.written)
            })
    }

    /// False if a new member of the release says something that is untrue of the nation's object.
    private func describes(_ member: String, _ own: Cell, _ old: Cell?, _ place: Place) -> Bool {
        switch member {
        case "basis" where place.member != "lists":
            // The act is not the source of a deadline or cause that the nation changed.
            own.pairs.allSatisfy { Self.translated.contains($0.name) || $0.value.equals(old?[$0.name]) }
        case "text" where place.member == "with":
            // The release marks an article whose text it lacks, and the nation has entered that text.
            old != nil
        default: true
        }
    }

    private static func periods(of provision: Cell) -> [Cell] {
        (provision["dated"]?.items ?? []).compactMap { $0["with"] }
    }

    /// Returns a period of the earlier law for an article that the nation changed.
    ///
    /// An edition that began before an amendment cannot contain it. If it has a value of its own, the nation corrected
    /// the earlier law, and the release's period must not hide the correction.
    private func period(_ period: Cell, _ own: Cell, _ old: Cell?, _ new: Cell) -> String {
        guard let last = try? period.day("to"), from <= last, let values = period["with"] else { return period.written }
        let amended = values.pairs.filter { name, _ in
            guard let value = own["with"]?[name] else { return true }
            return ([old?["with"], new["with"]] + Self.periods(of: new)).contains { value.equals($0?[name]) }
        }
        return period.replacing(["with": Cell.object(amended.map { ($0.name, $0.value.written) })])
    }

    // MARK: Arrays

    /// Returns nil if the array cannot be merged in parts.
    private mutating func array(_ own: Cell, _ old: Cell?, _ new: Cell, _ place: Place) -> String? {
        let (mine, before, after) = (own.items, old?.items ?? [], new.items)
        if let pairing = ElementPairing(member: place.member, parent: place.parent, elements: mine + before + after) {
            guard old != nil || Self.isProvision(place) else { return nil }
            return Cell.array(elements(mine, before, after, pairing, place))
        }
        guard let old else { return nil }
        if Self.translated.contains(place.member) { return columns(mine, before, after, place) }
        return ["if", "when"].contains(place.member) && fits(new, old, place) ? condition(own, old, new, place) : nil
    }

    /// Merges the columns of a row, or the languages of a text.
    private mutating func columns(_ own: [Cell], _ old: [Cell], _ new: [Cell], _ place: Place) -> String? {
        guard own.count == old.count, new.count == old.count else { return nil }
        return Cell.array(own.indices.map { text(own[$0], old[$0], new[$0], place) })
    }

    /// Returns nil if both sides changed the same test.
    private mutating func condition(_ own: Cell, _ old: Cell, _ new: Cell, _ place: Place) -> String? {
        let (mine, before, after) = (own.items, old.items, new.items)
        let head = mine.first?.string ?? ""
        // Combines a test that one side added beside the former condition with the other side's change of it.
        for (outer, inner) in [(mine, new), (after, own)] where ["all", "any"].contains(outer.first?.string) {
            guard let position = outer.firstIndex(where: { $0.equals(old) }) else { continue }
            keep(place.name)
            return Cell.array(outer.indices.map { $0 == position ? inner.written : outer[$0].written })
        }
        guard before.first?.string == head, after.first?.string == head, ["all", "any", "in", "not"].contains(head)
        else { return nil }
        let changedByBoth = before.filter { test in !(mine + after).contains { $0.equals(test) } }
        if head == "in" {
            guard mine.count > 1, before.count > 1, after.count > 1, mine[1].equals(before[1]), mine[1].equals(after[1])
            else { return nil }
        } else if !changedByBoth.isEmpty {
            return columns(mine, before, after, place)
        }
        return Cell.array(elements(mine, before, after, .values, place))
    }

    /// Merges the elements of an array. The nation's order stays, and a new element precedes the one that it precedes
    /// in the release, because the first match often decides.
    private mutating func elements(
        _ own: [Cell], _ old: [Cell], _ new: [Cell], _ pairing: ElementPairing, _ place: Place
    ) -> [String] {
        let (ownInOld, oldInNew) = (pairing.pairs(own, old), pairing.pairs(old, new))
        let continued = Set(oldInNew.compactMap(\.self))
        let added = new.indices.filter { !continued.contains($0) }
        var texts: [(position: Int?, text: String)] = []
        for (element, former) in zip(own, ownInOld) {
            var inner = place
            if Self.listed.contains(place.member), let name = pairing.name(of: element) { inner.name += " " + name }
            let before = former.map { old[$0] }
            let position =
                if let former { oldInNew[former] } else { added.first { isTwin(element, new[$0], pairing, old) } }
            if let position {
                texts.append((position, self.element(element, before, new[position], pairing, inner)))
            } else if !element.equals(before) || isNeeded(element, among: added.map { new[$0] }, place) {
                texts.append((nil, element.written))
                if before != nil || pairing.name(of: element) == nil { keep(inner.name) }
            }
        }
        let isPermanent = new.first.flatMap(pairing.name) != nil && Self.isPermanent(place)
        let present = Set(texts.compactMap(\.position))
        let ownAdditions = zip(own, ownInOld).filter { $1 == nil }.map(\.0)
        for position in new.indices where !present.contains(position) {
            if continued.contains(position), !isPermanent {
                keep(place.name)
            } else if fits(new[position], nil, place), !collisions.repeats(new[position], ownAdditions) {
                let next = texts.firstIndex { $0.position ?? -1 > position }
                texts.insert((position, new[position].written), at: next ?? texts.count)
            }
        }
        return texts.map(\.text)
    }

    private static func isPermanent(_ place: Place) -> Bool {
        permanent.contains(place.member) || place.member == "states" || ["grounds", "lists"].contains(place.parent)
    }

    /// True if the release replaced a cause by one that does not fit the edition.
    private func isNeeded(_ element: Cell, among added: [Cell], _ place: Place) -> Bool {
        added.contains { !fits($0, nil, place) && element["kind"]?.equals($0["kind"]) == true }
    }

    /// True if the nation and the release added the same element.
    private func isTwin(_ own: Cell, _ new: Cell, _ pairing: ElementPairing, _ old: [Cell]) -> Bool {
        switch pairing {
        case .values: return own.equals(new)
        case .similar: return ElementPairing.distance(own, new) == 0
        case .named, .rows:
            // No card holds the code of a yearly rate, so its first day identifies it.
            return pairing.name(of: own) == pairing.name(of: new)
                || own["from"]?.equals(new["from"]) == true && !old.isEmpty
                    && old.allSatisfy { $0["from"] != nil && $0["to"] != nil && $0["with"] != nil }
        }
    }

    private mutating func element(
        _ own: Cell, _ old: Cell?, _ new: Cell, _ pairing: ElementPairing, _ place: Place
    ) -> String {
        switch pairing {
        case .similar where !fits(new, old, place):
            keep(place.name)
            return own.written
        case .similar where old == nil: return new.written
        case .rows where !own.equals(old):
            if let merged = columns(own.items, old?.items ?? [], new.items, place) { return merged }
        case .named(let member) where pairing.name(of: own) != pairing.name(of: new):
            // A later edition must have each code of the built-in one.
            let others = own.pairs.map { ($0.name, $0.name == member ? new[member]?.written ?? "" : $0.value.written) }
            keep(place.name)
            return Cell.object(others)
        default: break
        }
        return text(own, old, new, place)
    }
}
