import JSON

/// A value in a catalogue file. Its errors name file and line.
package struct Cell {
    let file: SourceFile
    let index: Int

    var node: Tape.Node { file.tape.nodes[index] }

    package func member(_ name: StaticString) -> Cell? {
        file.readMembers?.note(name, of: index)
        return file.tape.member(name, of: index, in: file.bytes).map { Cell(file: file, index: $0) }
    }

    package func required(_ name: StaticString) throws(CatalogueDefect) -> Cell {
        guard let cell = member(name) else { throw defect("\(name) is missing") }
        return cell
    }

    /// Returns the elements of an array.
    package func elements() throws(CatalogueDefect) -> [Cell] {
        guard node.kind == .array else { throw defect("an array is expected") }
        var cells: [Cell] = []
        cells.reserveCapacity(Int(node.count))
        var at = index + 1
        for _ in 0..<Int(node.count) {
            cells.append(Cell(file: file, index: at))
            at = Int(file.tape.nodes[at].next)
        }
        return cells
    }

    /// Returns the elements of an optional array; none if it is missing.
    package func elements(_ name: StaticString) throws(CatalogueDefect) -> [Cell] {
        try member(name)?.elements() ?? []
    }

    /// Returns names and values of an object, in the file's order.
    package func members() throws(CatalogueDefect) -> [(name: String, value: Cell)] {
        guard node.kind == .object else { throw defect("an object is expected") }
        file.readMembers?.noteAll(of: index)
        var found: [(name: String, value: Cell)] = []
        var at = index + 1
        for _ in 0..<Int(node.count) {
            found.append((Tape.string(file.tape.nodes[at], in: file.bytes), Cell(file: file, index: at + 1)))
            at = Int(file.tape.nodes[at + 1].next)
        }
        return found
    }

    package func text() throws(CatalogueDefect) -> String {
        guard node.kind == .string else { throw defect("a string is expected") }
        return Tape.string(node, in: file.bytes)
    }

    package func text(_ name: StaticString) throws(CatalogueDefect) -> String { try required(name).text() }

    package func integer() throws(CatalogueDefect) -> Int64 {
        guard node.kind == .number, let integer = Tape.integer(node, in: file.bytes) else {
            throw defect("an integer is expected")
        }
        return integer
    }

    var isNumber: Bool { node.kind == .number }

    /// Returns a number, which can have a fraction.
    func number() throws(CatalogueDefect) -> Double {
        guard node.kind == .number, let number = Double(raw) else { throw defect("a number is expected") }
        return number
    }

    package var isArray: Bool { node.kind == .array }

    /// The value if it is true or false, otherwise nil.
    package var flag: Bool? {
        switch node.kind {
        case .true: true
        case .false: false
        default: nil
        }
    }

    /// The value as JSON, exactly as the file has it.
    package var written: String { node.kind == .string ? "\"\(raw)\"" : raw }

    /// - Throws: a defect if the object has a member with another name.
    package func allow(_ names: StaticString...) throws(CatalogueDefect) {
        for (name, value) in try members() where !names.contains(where: { $0.description == name }) {
            throw value.defect("there is no member \(name) here")
        }
    }

    func flag(_ name: StaticString) -> Bool { member(name)?.node.kind == .true }

    func day() throws(CatalogueDefect) -> Day {
        guard let day = Day(text: try text()) else { throw defect("a day is expected") }
        return day
    }

    func day(_ name: StaticString) throws(CatalogueDefect) -> Day? {
        guard let cell = member(name) else { return nil }
        return try cell.day()
    }

    func labels() throws(CatalogueDefect) -> Labels {
        let texts = try elements()
        guard texts.count == 3 else { throw defect("three labels are expected: en, kk, ru") }
        let labels = Labels(en: try texts[0].text(), kk: try texts[1].text(), ru: try texts[2].text())
        guard !labels.en.isEmpty, !labels.kk.isEmpty, !labels.ru.isEmpty else { throw defect("a label is empty") }
        return labels
    }

    func labels(_ name: StaticString) throws(CatalogueDefect) -> Labels { try required(name).labels() }

    /// The text of the value in the file, without the quotation marks of a string.
    package var raw: String {
        file.readMembers?.noteWhole(index)
        return String(decoding: Tape.slice(node, in: file.bytes), as: UTF8.self)
    }

    /// Returns a defect for a name that the edition does not define.
    package func unresolved(_ reason: String) -> CatalogueDefect {
        var defect = defect(reason)
        defect.remedy = CatalogueDefect.naming
        return defect
    }

    /// Position of the value: `line 17, column 5`.
    var place: String {
        let quote = node.kind == .string ? 1 : 0
        return SourceFile.place(of: Int(node.start) - quote, in: file.bytes)
    }

    package func defect(_ reason: String) -> CatalogueDefect {
        var line = 1
        for byte in file.bytes.prefix(Int(node.start)) where byte == 0x0A { line += 1 }
        return CatalogueDefect(file: file.name, place: "line \(line)", reason: reason)
    }
}
