import JSON

/// Reads the members of one document into values and changes.
struct DocumentReader {
    /// A rule that a value breaks, and the path of the value.
    struct BrokenRule {
        var code: String
        var path: String
        /// The refused value; nil if the value does not have the shape of its field and was not read.
        var value: RefusedValue?
        /// Limit of a set that has more elements.
        var elementsMost: Int?
    }

    private static let elementsMost = 256

    let bytes: UnsafeBufferPointer<UInt8>
    let plan: KindPlan
    let isCorrection: Bool
    var reader: ValueReader
    var values: [FieldValue] = []
    var changes: [FieldChange] = []
    /// Problems of single values, in the order of the document.
    var found: [BrokenRule] = []
    /// Articles that were written without the prefix of a Code.
    var bareArticles: [Value] = []
    var nullGroups: [String] = []
    /// The path of the member being read.
    private var path: [UInt8] = []
    /// The object whose members are being read.
    private var object = 0

    init(bytes: UnsafeBufferPointer<UInt8>, plan: KindPlan, isCorrection: Bool, reader: ValueReader) {
        self.bytes = bytes
        self.plan = plan
        self.isCorrection = isCorrection
        self.reader = reader
        values.reserveCapacity(64)
        path.reserveCapacity(64)
    }

    /// Reads the members of an object. Members of groups get dotted paths.
    mutating func members(of object: Int, in tape: borrowing Tape) {
        var at = object + 1
        let end = Int(tape.nodes[object].next)
        let prefix = path.count
        let outer = self.object
        self.object = object
        defer { self.object = outer }
        while at < end {
            let name = tape.nodes[at]
            let value = at + 1
            if prefix > 0 { path.append(UInt8(ascii: ".")) }
            appendToPath(name)
            member(value, in: tape)
            path.removeLast(path.count - prefix)
            at = Int(tape.nodes[value].next)
        }
    }

    private mutating func appendToPath(_ name: Tape.Node) {
        if name.hasEscapes {
            path.append(contentsOf: Tape.decoded(name, in: bytes))
        } else {
            path.append(contentsOf: Tape.slice(name, in: bytes))
        }
    }

    private mutating func member(_ value: Int, in tape: borrowing Tape) {
        if let position = path.withUnsafeBufferPointer({ plan.names.position(of: $0) }) {
            return field(plan.entries[position], value, in: tape)
        }
        let node = tape.nodes[value]
        if path.withUnsafeBufferPointer({ plan.groups.position(of: $0) }) != nil {
            if node.kind == .null {
                if isCorrection { nullGroups.append(String(decoding: path, as: UTF8.self)) }
                return
            }
            return node.kind == .object ? members(of: value, in: tape) : report("D002")
        }
        // V008: a field outside the approved list of the form.
        report("V008")
    }

    private mutating func field(_ entry: KindPlan.Entry, _ index: Int, in tape: borrowing Tape) {
        let node = tape.nodes[index]
        let isChange = isCorrection && !entry.isOfAct
        // Many programs write null for an empty field. Only in the changes of a correction does null remove a value.
        if node.kind == .null, !isChange { return }
        guard entry.isWritable else { return report("V008") }
        // The nested and the dotted form of one field would conflict with each other.
        if isChange, changes.contains(where: { $0.field == entry.number }) { return report("D002") }
        if node.kind == .null { return changes.append(.clear(entry.number)) }
        guard entry.isSet else {
            guard let value = element(entry, index, in: tape) else { return }
            if isChange {
                changes.append(.set(entry.number, value))
            } else {
                values.append(FieldValue(field: entry.number, value: value))
            }
            return
        }
        if isChange { return setChange(entry, index, in: tape) }
        guard node.kind == .array else { return report("D002") }
        for element in elements(entry, index, in: tape) {
            values.append(FieldValue(field: entry.number, value: element))
        }
    }

    /// Reads the whole list, or `{"add": […], "remove": […]}`.
    private mutating func setChange(_ entry: KindPlan.Entry, _ index: Int, in tape: borrowing Tape) {
        if tape.nodes[index].kind == .array {
            let known = found.count
            let whole = elements(entry, index, in: tape)
            // Some programs write `[]` for every list that their author has not set.
            if whole.isEmpty, entry.isRequired, found.count == known { return report("V009") }
            changes.append(.clear(entry.number))
            for value in whole { changes.append(.add(entry.number, value)) }
            return
        }
        guard tape.nodes[index].kind == .object else { return report("D002") }
        let add = tape.member("add", of: index, in: bytes)
        let remove = tape.member("remove", of: index, in: bytes)
        guard Int(tape.nodes[index].count) == (add == nil ? 0 : 1) + (remove == nil ? 0 : 1) else {
            return report("D002")
        }
        if let remove {
            // A stored element can have such a day, and must stay removable.
            reader.acceptsEarlyDays = true
            defer { reader.acceptsEarlyDays = false }
            for value in elements(entry, remove, in: tape) { changes.append(.remove(entry.number, value)) }
        }
        if let add {
            for value in elements(entry, add, in: tape) { changes.append(.add(entry.number, value)) }
        }
    }

    private mutating func elements(_ entry: KindPlan.Entry, _ array: Int, in tape: borrowing Tape) -> [Value] {
        guard tape.nodes[array].kind == .array else {
            report("D002")
            return []
        }
        guard tape.nodes[array].count <= Self.elementsMost else {
            report("D003")
            found[found.count - 1].elementsMost = Self.elementsMost
            return []
        }
        var values: [Value] = []
        var at = array + 1
        for _ in 0..<Int(tape.nodes[array].count) {
            if let value = element(entry, at, in: tape) { values.append(value) }
            at = Int(tape.nodes[at].next)
        }
        return values
    }

    /// Reads one value. Returns nil if the value is empty or refused; a refused value is added to `found`.
    private mutating func element(_ entry: KindPlan.Entry, _ index: Int, in tape: borrowing Tape) -> Value? {
        let node = tape.nodes[index]
        if case .group(let table) = entry.form {
            if node.kind == .null { return nil }
            guard node.kind == .object else {
                report("D002")
                return nil
            }
            let element = group(plan.memberTables[Int(table)], index, in: tape)
            if let element, isBareArticle(entry, index, in: tape) { bareArticles.append(element) }
            return element
        }
        do throws(ValueProblem) {
            return try reader.value(node, entry)
        } catch {
            if let sum = sum(node, entry, in: tape) { return sum }
            if let settlement = settlement(node, entry, in: tape) { return settlement }
            let own = error.rule == .outOfLimits ? plan.kind.limitRules[entry.number] : nil
            let seen = Tape.string(node, in: bytes)
            report(own ?? error.code, RefusedValue(seen: seen, form: entry.form, doubt: error.doubt))
            return nil
        }
    }

    private func isBareArticle(_ entry: KindPlan.Entry, _ object: Int, in tape: borrowing Tape) -> Bool {
        guard let path = plan.kind.citationPath, path.set == entry.number,
            let list = reader.edition.codeList(path.list), let code = tape.member("code", of: object, in: bytes),
            tape.nodes[code].kind == .string, list.position(of: Tape.slice(tape.nodes[code], in: bytes)) == nil
        else { return false }
        return list.isBareNumber(Blanks.trimmed(Tape.string(tape.nodes[code], in: bytes)))
    }

    /// Reads a sum with the sign of its currency, as spreadsheets save it: `185 000,00 ₸`. Returns nil unless the
    /// currency beside the sum is the same.
    private func sum(_ node: Tape.Node, _ entry: KindPlan.Entry, in tape: borrowing Tape) -> Value? {
        guard case .decimal = entry.form, node.kind == .string,
            let sum = Spelling.sum(Tape.string(node, in: bytes)),
            code(beside: "currency", in: tape) == sum.currency
        else { return nil }
        return try? reader.value(written: sum.number, entry)
    }

    /// Reads a name that settlements of several regions have, if the document names the region beside it. Returns nil
    /// unless one settlement of the region has the name.
    private func settlement(_ node: Tape.Node, _ entry: KindPlan.Entry, in tape: borrowing Tape) -> Value? {
        guard case .settlement = entry.form, node.kind == .string, let region = code(beside: "region", in: tape) else {
            return nil
        }
        let name = Blanks.trimmed(Tape.string(node, in: bytes))
        let named = name.utf8.count > 200 ? [] : reader.edition.settlements(named: name).filter { $0.region == region }
        return named.count == 1 ? .integer(named[0].id) : nil
    }

    /// Returns the code in a member of the object that is being read. The member has the name of its code list.
    private func code(beside name: StaticString, in tape: borrowing Tape) -> String? {
        guard let index = tape.member(name, of: object, in: bytes), tape.nodes[index].kind == .string,
            let list = reader.edition.codeList(name.description),
            let position = list.position(
                reading: Blanks.trimmed(Tape.string(tape.nodes[index], in: bytes)), on: reader.day)
        else { return nil }
        return list.codes[position].code
    }

    private mutating func group(_ table: KindPlan.Members, _ object: Int, in tape: borrowing Tape) -> Value? {
        var members: [Value.Member] = []
        members.reserveCapacity(8)
        var refused: [FieldNumber] = []
        var at = object + 1
        let end = Int(tape.nodes[object].next)
        let length = path.count
        let outer = self.object
        self.object = object
        defer { self.object = outer }
        while at < end {
            path.append(UInt8(ascii: "."))
            appendToPath(tape.nodes[at])
            let found = path.withUnsafeBufferPointer {
                table.names.position(of: UnsafeBufferPointer(rebasing: $0[(length + 1)...]))
            }
            if let found, table.entries[found].isWritable, !table.entries[found].isSet {
                let (number, known) = (table.entries[found].number, self.found.count)
                if let article = article(at + 1, table, found, of: object, in: tape) {
                    members += article
                } else if let value = element(table.entries[found], at + 1, in: tape) {
                    members.append(Value.Member(field: number, value: value))
                } else if self.found.count > known {
                    refused.append(number)
                }
            } else {
                report("V008")
            }
            path.removeLast(path.count - length)
            at = Int(tape.nodes[at + 1].next)
        }
        members.sort { $0.field < $1.field }
        // A refused value has already been reported and is not missing.
        for entry in table.entries where entry.isRequired && !refused.contains(entry.number) {
            if !members.contains(where: { $0.field == entry.number }) { report("V009") }
        }
        return members.isEmpty ? nil : .group(members)
    }

    /// Reads an article that has its part or point in the same text, such as `188 ч.2`. Returns nil for any other text,
    /// and if the element itself names another part.
    private func article(
        _ index: Int, _ table: KindPlan.Members, _ position: Int, of object: Int, in tape: borrowing Tape
    ) -> [Value.Member]? {
        let node = tape.nodes[index]
        guard case .code(let list, _) = table.entries[position].form, list >= 0, node.kind == .string else {
            return nil
        }
        let codes = reader.edition.codeLists[Int(list)]
        guard !codes.numberPrefix.isEmpty, codes.position(of: Tape.slice(node, in: bytes)) == nil,
            let written = codes.citation(reading: Blanks.trimmed(Tape.string(node, in: bytes)), on: reader.day)
        else { return nil }
        var members = [Value.Member(field: table.entries[position].number, value: .text(written.code))]
        let details: [(path: StaticString, text: String)] = [("part", written.part), ("point", written.point)]
        for (path, text) in details where !text.isEmpty {
            guard let place = table.names.position(of: path.description) else { return nil }
            var own = ""
            if let index = tape.member(path, of: object, in: bytes), tape.nodes[index].kind == .string {
                own = Blanks.trimmed(Tape.string(tape.nodes[index], in: bytes))
            }
            guard own.isEmpty || own == text else { return nil }
            if own.isEmpty { members.append(Value.Member(field: table.entries[place].number, value: .text(text))) }
        }
        return members
    }

    private mutating func report(_ code: String, _ value: RefusedValue? = nil) {
        found.append(BrokenRule(code: code, path: String(decoding: path, as: UTF8.self), value: value))
    }

    /// Sorts the values by field numbers and keeps the order of a set's elements. Insertion sort is fast here, because
    /// documents are nearly sorted.
    mutating func sortValues() {
        for index in values.indices.dropFirst() {
            var at = index
            while at > 0, values[at - 1].field > values[at].field {
                values.swapAt(at - 1, at)
                at -= 1
            }
        }
    }
}
