import LawData

/// The files of one edition, from any source.
package struct EditionSource: Sendable {
    /// The first day on which the edition is in force.
    package var from: Day
    /// The content of the files, by name.
    package var files: [String: [UInt8]]

    package init(from: Day, files: [String: [UInt8]]) {
        self.from = from
        self.files = files
    }

    /// Loads the edition and resolves all its references.
    ///
    /// - Throws: the first defect.
    package func load() throws(CatalogueDefect) -> Edition {
        try reading { loader throws(CatalogueDefect) in try loader.load() }
    }

    /// Calls `body` with a loader for the scanned files. They are valid only during the call, so the result must not
    /// point into them.
    func reading<Answer>(_ body: (EditionLoader) throws(CatalogueDefect) -> Answer) throws(CatalogueDefect) -> Answer {
        try DataFiles(files: files).reading { files throws(CatalogueDefect) in
            try body(EditionLoader(from: from, files: files))
        }
    }

    /// Returns the files of the editions that are compiled into the program.
    package static func embedded() -> [EditionSource] {
        var files: [String: [String: [UInt8]]] = [:]
        for position in 0..<esep_law_file_count() {
            let file = esep_law_file_at(position)
            files[String(cString: file.edition), default: [:]][String(cString: file.name)] =
                Array(UnsafeBufferPointer(start: file.bytes, count: file.length))
        }
        return files.keys.sorted().compactMap { name in
            Day(text: name).map { EditionSource(from: $0, files: files[name] ?? [:]) }
        }
    }

    // MARK: Editions that were made with an earlier release

    /// Level of the text from which the edition was made, as `Edition.level`.
    package var level: Int {
        let telling = files.filter { $0.key == "envelope.json" || $0.key == "account_types.json" }
        let level = try? DataFiles(files: telling).reading { files throws(CatalogueDefect) in
            if let stated = try files["envelope.json"]?.root.member("level")?.integer() { return Int(stated) }
            let types = try files["account_types.json"]?.root.elements("types") ?? []
            return types.contains { $0.member("rules") != nil } ? 3 : 4
        }
        // Loading names the defect.
        return level ?? 4
    }

    /// Returns the edition with the text of a later level in place of its release's (`EditionRenewal`), and the names
    /// of the texts that the nation changed. It passes through each level, as it does in a cluster that is upgraded
    /// release by release. It stays at a level if the next text does not fit it, for example because the nation removed
    /// a card that a new rule reads.
    package func renewed(to wanted: Int = ReleasedLaw.presentLevel) -> (source: EditionSource, kept: [String]) {
        var result = (source: self, kept: [String]())
        for level in stride(from: max(3, level), to: wanted, by: 1) {
            guard let next = result.source.renewed(from: level) else { break }
            result = (next.source, result.kept + next.kept.filter { !result.kept.contains($0) })
        }
        return result
    }

    private func renewed(from level: Int) -> (source: EditionSource, kept: [String])? {
        let own = ReleasedLaw.sources(at: level + 1)
        guard let present = own.last(where: { $0.from <= from }) ?? own.first else { return nil }
        let formers = ReleasedLaw.sources(at: level, of: ReleasedLaw.beginning(of: files))
        guard let released = formers.first(where: { $0.from == present.from }) else { return nil }
        let result = try? DataFiles(files: files).reading { own throws(CatalogueDefect) in
            try DataFiles(files: released.files).reading { released throws(CatalogueDefect) in
                try DataFiles(files: present.files).reading { present throws(CatalogueDefect) in
                    var renewal = EditionRenewal(released: released, present: present)
                    return (try renewal.files(own), renewal.kept)
                }
            }
        }
        guard let (renewedFiles, kept) = result else { return nil }
        var renewed = EditionSource(from: from, files: renewedFiles)
        guard level == 4, let marks = renewedFiles[ClearTexts.file], let former = try? load() else {
            return renewed.soundEdition() == nil ? nil : (renewed, kept)
        }
        // Texts that the nation added stay clear: only the nation knows who must read them. If its steps, terms or
        // lists read a text of the release, all texts stay as they were.
        for sealing in [try? ReleasedLaw.catalogue(at: 4).edition(on: from), nil] {
            renewed.files[ClearTexts.file] = try? ClearTexts.file(marks, keeping: former, beyond: sealing)
            guard let edition = renewed.soundEdition(),
                sealing == nil || edition.storage.defect == nil || former.storage.defect != nil
            else { continue }
            return (renewed, kept + (sealing == nil ? [ClearTexts.file] : []))
        }
        return nil
    }

    /// Returns the edition if it loads and has no name twice.
    private func soundEdition() -> Edition? {
        try? reading { loader throws(CatalogueDefect) -> Edition? in
            try DuplicatesValidator(loader: loader).defects().isEmpty ? try loader.load() : nil
        }
    }
}
