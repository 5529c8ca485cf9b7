/// Reads the table of audiences. An edition of an earlier release lacks it.
enum AudienceLoader {
    static let file = "audiences.json"

    /// Reads the table. A defect refuses no stored edition: `Catalogue.audiences(on:)` then takes another table.
    static func audiences(_ file: SourceFile?) -> Audiences {
        var table = Audiences()
        guard let root = file?.root else { return table }
        do throws(CatalogueDefect) {
            for (name, codes) in try root.required("registers").members() {
                table.registers[try named(name, at: codes)] = Set(try texts(codes))
            }
            for row in try root.required("rows").elements() { try add(row, to: &table) }
            if let missing = EntryClass.allCases.first(where: { table.rows[$0] == nil }) {
                throw root.defect("the row \(missing.rawValue) is missing")
            }
        } catch {
            table = Audiences()
            table.defect = error
        }
        return table
    }

    /// Finds names that the edition lacks, and states without a class in a register that a certificate or the public
    /// list reads. Either could hide a conviction.
    static func defects(of edition: Edition) -> [CatalogueDefect] {
        let table = edition.audiences
        let read = Set(table.registers.values.joined())
        var found: [CatalogueDefect] = []
        for code in read.union(table.classes.keys).sorted() {
            let states = Set(edition.accountTypes.filter { $0.code == code }.flatMap(\.states).map(\.code))
            let classed = Set(table.classes[code, default: [:]].keys)
            let unknown =
                states.isEmpty
                ? ["no register \(code)"]
                : classed.subtracting(states).sorted().map { "register \(code) has no state \($0)" }
            found += unknown.map { CatalogueDefect(file: file, place: "", reason: $0, remedy: CatalogueDefect.naming) }
            guard read.contains(code) else { continue }
            found += states.subtracting(classed).sorted().map { state in
                CatalogueDefect(
                    file: "account_types.json", place: "",
                    reason: "the state \(state) of register \(code) has no class",
                    remedy: "add the state to a row of \(file)")
            }
        }
        return found
    }

    private static func add(_ row: Cell, to table: inout Audiences) throws(CatalogueDefect) {
        let entryClass: EntryClass = try named(row.text("code"), at: row)
        var audiences: Set<Audience> = []
        for name in try texts(row.required("shown_to")) { audiences.insert(try named(name, at: row)) }
        var delayed: Set<Audience> = []
        for cell in try row.elements("delays") { delayed.insert(try named(cell.text(), at: cell)) }
        let stated = Audiences.Row(
            labels: try row.labels("labels"), audiences: audiences, delayed: delayed,
            basis: Basis(try row.text("basis")),
            needsLawyer: row.flag("needs_lawyer"))
        guard table.rows.updateValue(stated, forKey: entryClass) == nil else {
            throw row.defect("the row \(entryClass.rawValue) occurs twice")
        }
        for group in try row.elements("entries") {
            let states = try texts(group.required("states"))
            for register in try texts(group.required("registers")) {
                for state in states {
                    guard table.classes[register, default: [:]].updateValue(entryClass, forKey: state) == nil else {
                        throw group.defect("the state \(state) of register \(register) has two classes")
                    }
                }
            }
        }
    }

    private static func texts(_ list: Cell) throws(CatalogueDefect) -> [String] {
        try list.elements().map { cell throws(CatalogueDefect) in try cell.text() }
    }

    private static func named<Name: RawRepresentable<String> & CaseIterable>(
        _ name: String, at cell: Cell
    ) throws(CatalogueDefect) -> Name {
        guard let found = Name(rawValue: name) else {
            throw cell.defect("\(name) is none of \(Name.allCases.map(\.rawValue).joined(separator: ", "))")
        }
        return found
    }
}
