import LawData

extension EditionSource {
    /// The first days of the program's own editions.
    static let ownDays = Set(
        (0..<esep_law_file_count()).compactMap { Day(text: String(cString: esep_law_file_at($0).edition)) })

    /// The names of the files in the program's own editions.
    static let ownNames = Set((0..<esep_law_file_count()).map { String(cString: esep_law_file_at($0).name) })
}

extension Catalogue {
    /// Returns the editions compiled into the program. They are read once. All references are resolved.
    ///
    /// - Throws: the first defect.
    package static func embedded() throws(CatalogueDefect) -> Catalogue { try loaded.get() }

    private static let loaded = Result<Catalogue, CatalogueDefect>(catching: load)

    /// Reads the editions again. Only a benchmark needs this.
    package static func load() throws(CatalogueDefect) -> Catalogue {
        var files: [String: [String: SourceFile]] = [:]
        for position in 0..<esep_law_file_count() {
            let file = esep_law_file_at(position)
            let name = String(cString: file.name)
            let bytes = UnsafeBufferPointer(start: file.bytes, count: file.length)
            files[String(cString: file.edition), default: [:]][name] = try SourceFile(name: name, bytes: bytes)
        }
        var editions: [Edition] = []
        for name in files.keys.sorted() {
            guard let from = Day(text: name) else {
                throw CatalogueDefect(file: name, place: "", reason: "an edition is named by its first day")
            }
            editions.append(try EditionLoader(from: from, files: files[name] ?? [:]).load())
        }
        return Catalogue(editions: editions)
    }
}
