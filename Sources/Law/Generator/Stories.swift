package import Law

/// The generator's knowledge beyond the catalogue, read from data files: how cards are filled, which cards follow each
/// other, how one card breaks one rule. No Swift code names a card, a field or a code of them.
package struct Stories: Sendable {
    let recipes: Recipes
    let lives: [Life]
    /// Lives that are used in turn, so that a run of some thousand lives contains all of them.
    let rareLives: [Life]
    let histories: [History]
    package let faults: [RuleFault]
    package let beside: BesideStories
    let year: RealYear

    /// Card kinds that occur in a life. Officers decide on the others.
    package var kinds: Set<String> { Set((lives + rareLives).flatMap(\.steps).map(\.kind)) }

    /// Returns the stories compiled into the program. They are read once.
    package static func embedded() throws(CatalogueDefect) -> Stories {
        try loaded.get()
    }

    private static let loaded = Result<Stories, CatalogueDefect> { () throws(CatalogueDefect) in
        try Stories(files: .ofGenerator())
    }

    /// Reads `recipes.json`, `lives.json`, `faults.json`, `beside.json` and `offences_of_a_year.csv`.
    ///
    /// - Throws: the first error, with file and line.
    package init(files: DataFiles) throws(CatalogueDefect) {
        self = try Self.load(files, proof: nil)
    }

    /// The proof refers to places in the files, so it ends while they are open.
    private static func load(_ files: DataFiles, proof: StoryValidator?) throws(CatalogueDefect) -> Stories {
        var json = files
        let year = try RealYear(json.files.removeValue(forKey: RealYear.file) ?? [])
        return try json.reading { files throws(CatalogueDefect) in
            let stories = try StoryLoader(files: files, proof: proof).load(year)
            proof?.closing(stories)
            return stories
        }
    }

    init(
        recipes: Recipes, lives: [Life], rareLives: [Life], histories: [History], faults: [RuleFault],
        beside: BesideStories, year: RealYear
    ) {
        self.recipes = recipes
        self.lives = lives
        self.rareLives = rareLives
        self.histories = histories
        self.faults = faults
        self.beside = beside
        self.year = year
    }

    /// Returns the names in the files that the edition lacks (kinds, fields, codes and rules), and names that nothing
    /// uses. If a file cannot be read, the last defect says why.
    package static func defects(of files: DataFiles, against edition: Edition) -> [CatalogueDefect] {
        let proof = StoryValidator(edition: edition)
        do throws(CatalogueDefect) {
            _ = try load(files, proof: proof)
            return proof.found
        } catch {
            return proof.found + [error]
        }
    }
}

/// Reads the four files. With a proof, also checks every name against an edition.
struct StoryLoader {
    let files: [String: SourceFile]
    let proof: StoryValidator?

    func load(_ year: RealYear) throws(CatalogueDefect) -> Stories {
        // Lives come first, because recipes refer to their ways.
        let (lives, rareLives) = try LifeLoader(proof: proof).lives(root("lives.json"))
        let histories = try LifeLoader(proof: proof).histories(root("lives.json"))
        let recipes = try RecipeLoader(proof: proof).recipes(root("recipes.json"))
        let faults = try FaultLoader(proof: proof).faults(root("faults.json"))
        let beside = try BesideLoader(proof: proof).stories(root("beside.json"))
        return Stories(
            recipes: recipes, lives: lives, rareLives: rareLives, histories: histories, faults: faults, beside: beside,
            year: year)
    }

    private func root(_ name: String) throws(CatalogueDefect) -> Cell {
        guard let file = files[name] else {
            throw CatalogueDefect(
                file: name, place: "", reason: "the file is missing", remedy: "put it beside the others")
        }
        return file.root
    }
}

extension Cell {
    func texts() throws(CatalogueDefect) -> [String] {
        var texts: [String] = []
        for cell in try elements() { texts.append(try cell.text()) }
        return texts
    }

    /// Returns a whole number within limits.
    func integer(_ range: ClosedRange<Int>) throws(CatalogueDefect) -> Int {
        let value = try integer()
        guard let number = Int(exactly: value), range.contains(number) else {
            throw defect("a number from \(range.lowerBound) to \(range.upperBound) is expected")
        }
        return number
    }

    /// Returns `chance`, a number of a thousand; 1000 if the cell has none.
    func chance() throws(CatalogueDefect) -> Int {
        guard let cell = member("chance") else { return 1000 }
        return try cell.integer(1...1000)
    }

    /// Returns the range `[least, most]`. Both numbers must be within limits.
    func range(_ limits: ClosedRange<Int>) throws(CatalogueDefect) -> ClosedRange<Int> {
        let ends = try elements()
        guard ends.count == 2 else { throw defect("a range needs two numbers: the least and the greatest") }
        let (least, most) = (try ends[0].integer(limits), try ends[1].integer(limits))
        guard least <= most else { throw defect("the first number is greater than the second") }
        return least...most
    }

    /// Returns the case of an enumeration with this raw value.
    func word<Word: RawRepresentable & CaseIterable>(
        of _: Word.Type
    ) throws(CatalogueDefect) -> Word where Word.RawValue == String {
        let text = try text()
        guard let word = Word(rawValue: text) else {
            throw defect("no such word: \(text); there are \(Word.allCases.map(\.rawValue).joined(separator: ", "))")
        }
        return word
    }
}
