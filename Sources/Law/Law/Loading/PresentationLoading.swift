/// Reads the file that says how pages offer and list cards. An edition can lack the file, or name only some kinds.
enum PresentationLoader {
    static let file = "presentation.json"

    /// Data of the program's newest edition.
    private static let own: Presentation = {
        let files = DataFiles(files: EditionSource.embedded().last?.files.filter { $0.key == file } ?? [:])
        let read = try? files.reading { files throws(CatalogueDefect) in try Self.read(files[file], over: .init()) }
        return read ?? Presentation()
    }()

    /// Returns the program's own data with those of the file in their place. A stored edition can have a defect in
    /// this file, so a defect refuses no edition.
    static func presentation(_ file: SourceFile?) -> Presentation { (try? read(file, over: own)) ?? own }

    private static func read(_ file: SourceFile?, over base: Presentation) throws(CatalogueDefect) -> Presentation {
        guard let root = file?.root else { return base }
        var presentation = base
        if let region = root.member("centre_region") { presentation.centreRegion = try region.text() }
        if let kind = root.member("policies") { presentation.policies = try kind.text() }
        for (role, kinds) in try root.member("daily")?.members() ?? [] { presentation.daily[role] = try texts(kinds) }
        for cell in try root.elements("kinds") { presentation.kinds[try cell.text("kind")] = try kind(cell) }
        return presentation
    }

    private static func kind(_ cell: Cell) throws(CatalogueDefect) -> Presentation.Kind {
        let shows = try cell.required("shows")
        guard (1...Presentation.shownMost).contains(try shows.elements().count) else {
            throw shows.defect("1 to \(Presentation.shownMost) fields are expected")
        }
        return Presentation.Kind(
            shows: try texts(shows), follows: try texts(cell.member("follows")), asks: try texts(cell.member("asks")),
            name: try cell.member("name")?.labels())
    }

    private static func texts(_ list: Cell?) throws(CatalogueDefect) -> [String] {
        var texts: [String] = []
        for cell in try list?.elements() ?? [] { texts.append(try cell.text()) }
        return texts
    }

    /// Returns the first defect of the file of a new edition. Entries that equal the program's own are not judged: the
    /// renewal of an edition adds them, whatever the nation has changed in its cards.
    static func defect(of file: SourceFile?, in edition: Edition) -> CatalogueDefect? {
        guard let root = file?.root else { return nil }
        do throws(CatalogueDefect) {
            let stated = try read(file, over: own)
            if let cell = root.member("centre_region"), stated.centreRegion != own.centreRegion,
                edition.region(try cell.text()) == nil
            {
                throw cell.unresolved("no region \(try cell.text())")
            }
            if let cell = root.member("policies"), stated.policies != own.policies { _ = try known(cell, in: edition) }
            for (role, kinds) in try root.member("daily")?.members() ?? [] where stated.daily[role] != own.daily[role] {
                for cell in try kinds.elements() { _ = try known(cell, in: edition) }
            }
            for cell in try root.elements("kinds") where try kind(cell) != own.kinds[cell.text("kind")] {
                let kind = try known(cell.required("kind"), in: edition)
                for path in try cell.elements("shows") + cell.elements("follows") + cell.elements("asks")
                where kind.field(path: try path.text()) == nil {
                    throw path.unresolved("\(kind.code) has no field \(try path.text())")
                }
            }
            return nil
        } catch {
            return error
        }
    }

    private static func known(_ cell: Cell, in edition: Edition) throws(CatalogueDefect) -> CardKind {
        guard let kind = edition.kind(try cell.text()) else { throw cell.unresolved("no card kind \(try cell.text())") }
        return kind
    }
}
